<script lang="ts">
  import type { ClusterNode } from '../api/types';
  import { countsOf } from './counts';

  let { node }: { node: ClusterNode } = $props();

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
    <div><dt>Containers</dt><dd><a href="/ui/?q=node:{node.dockerInstance}">{node.state === 'up' ? `${counts.running} of ${counts.all} running` : `${counts.all} unreachable`}</a></dd></div>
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

  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
