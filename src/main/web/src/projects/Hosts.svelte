<!-- Names hosts, and says which of them are in trouble. -->
<script lang="ts">
  import { node } from '../api/node.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { describeNode } from '../shared/state';

  let { names }: { names: string[] } = $props();
</script>

<span>
  {#each [...new Set(names)].sort() as name, i (name)}
    {const { text, tone } = $derived(describeNode(nodes.find(name) ?? { state: 'up' }))}
    {i > 0 ? ', ' : ''}{#if tone === 'bad' && node.me?.role !== 'reader'}<a class="bad" href="/ui/nodes/{name}">{name} ({text})</a>{:else}{name}{/if}
  {/each}
</span>
