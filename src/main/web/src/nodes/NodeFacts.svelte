<script lang="ts">
  import type { ClusterNode } from '../api/types';

  let { node }: { node: ClusterNode } = $props();

  const facts = $derived([
    ['Address', node.address],
    ['Docker', node.engineVersion],
    ['DockerMod', node.version],
    ['Labels', Object.entries(node.labels ?? {}).map(([key, value]) => `${key}=${value}`).join(' ')],
  ]);
</script>

<dl>
  {#if node.containers !== undefined}
    <div><dt>Containers</dt><dd><a href="/ui/?q=node:{node.dockerInstance}">{node.running} of {node.containers} running</a></dd></div>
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
