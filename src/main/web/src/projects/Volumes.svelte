<script lang="ts">
  import { Answer } from '../api/answer.svelte';
  import { node } from '../api/node.svelte';
  import { listingOf } from '../compose/link';
  import { nodes } from '../data/nodes.svelte';
  import { KINDS } from '../objects/kinds';
  import Warning from '../shared/Warning.svelte';
  import Hosts from './Hosts.svelte';
  import type { Overview } from './projects.svelte';

  let { project }: { project: Overview } = $props();

  const path = $derived(listingOf('volumes', project.name));
  /** A deploy, a move or a lost host can change the list. */
  const version = $derived(`${project.members.map(({ containerId }) => containerId)} ${nodes.down.length}`);
  const answer = new Answer<unknown>(() => (void version, path));
  const volumes = $derived((answer.value ? KINDS.volumes.read(answer.value) : []).filter(({ name, owner }) => !name.endsWith('_dockermod-files') && (node.me?.role === 'user' || owner === project.owner)));
</script>

<section class="card" aria-label="Volumes">
  <h2>Volumes</h2>
  {#each volumes as { id, keys, nodes: names } (id)}
    <div class="bar">
      {#if node.may('change')}<a href="/ui/volumes/{keys[0]}">{keys[1]}</a>{:else}{keys[1]}{/if}
      <span class="soft push"><Hosts {names} /></span>
    </div>
  {:else}
    {#if answer.value && !answer.missing}<p class="soft">No named volume.</p>{/if}
  {/each}
  {#if answer.error}
    <Warning text="The volumes cannot be read.">{answer.error}</Warning>
  {:else if answer.missing}
    <p class="soft">Volumes on <Hosts names={answer.missing.match(/(?<=^|[,;] )[\w.-]+(?=:)/g) ?? []} /> are not listed until it answers again.</p>
  {/if}
</section>
