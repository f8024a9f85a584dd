<script lang="ts">
  import type { ClusterNode } from '../api/types';
  import Health from '../shared/Health.svelte';
  import { countsOf, rowsOf } from './counts';

  let { node }: { node: ClusterNode } = $props();

  const members = $derived(rowsOf(node));
  const counts = $derived(countsOf(node));
  const facts = $derived([
    ['Address', node.address],
    ['Docker', node.engineVersion],
    ['DockerMod', node.version],
    ['Labels', Object.entries(node.labels ?? {}).map(([key, value]) => `${key}=${value}`).join(' ')],
  ]);
</script>

<dl>
  {#if node.containers !== undefined}
    <div>
      <dt>Containers</dt>
      <dd><a href="/ui/?q=node:{node.dockerInstance}">{#if members?.length}<Health {members} />{:else if node.state === 'up'}{counts.running} of {counts.all} running{:else}{counts.all} unreachable{/if}</a></dd>
    </div>
  {/if}
  {#each facts as [title, value] (title)}
    {#if value}<div><dt>{title}</dt><dd>{value}</dd></div>{/if}
  {/each}
</dl>

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-5);
    margin: 0;
  }

  dt {
    font-size: 0.86rem;
    color: var(--soft);
  }

  a:has(:global(.badge)) {
    text-decoration: none;
  }

  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
