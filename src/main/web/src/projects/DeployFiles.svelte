<script lang="ts">
  import { node } from '../api/node.svelte';
  import Difference from '../compose/Difference.svelte';
  import { type Files, OPTIONS } from '../compose/files';
  import type { Project } from '../compose/project.svelte';
  import type { Deployed } from './types';

  let { project, before, after }: { project: Project; before: number; after: number } = $props();

  async function filesOf(number: number): Promise<Files> {
    const { deploys } = await node.json<{ deploys: Deployed[] }>(project.path('deploys', { all: 'true', files: `${number}` }));
    const files = deploys.find((deploy) => deploy.number === number)?.files;
    if (!files) {
      throw new Error(`The node has not sent the files of deploy ${number}.`);
    }
    // a deploy from the web UI has no file of options, which means the same as an empty one
    return { [OPTIONS]: '{}', ...files };
  }
</script>

{#await Promise.all([filesOf(before), filesOf(after)])}
  <div class="soft">Reading the files …</div>
{:then [older, newer]}
  {#if Object.keys({ ...older, ...newer }).some((name) => older[name] !== newer[name])}
    <Difference before={older} after={newer} />
  {:else}
    <div class="soft">The same files as in deploy {before}.</div>
  {/if}
{:catch failure}
  <div class="bad" role="alert">{failure.message}</div>
{/await}
