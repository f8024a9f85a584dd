<script lang="ts">
  import { nodes } from '../data/nodes.svelte';
  import type { Inspected } from './inspect';
  import { portsOf } from './ports';

  let { inspected, node }: { inspected: Inspected; node: string } = $props();
</script>

{#each portsOf(inspected, nodes.find(node)?.address ?? '', location.hostname) as { text, link } (text)}
  <span>{#if link}<a href={link} target="_blank" rel="noreferrer" title="Open {link}">{text}</a>{:else}{text}{/if}</span>
{/each}

<style>
  a {
    display: inline-block;
    min-height: 24px;
  }
</style>
