<script lang="ts">
  import type { Container } from '../api/types';
  import { portsOf } from '../container/ports';
  import { nodes } from '../data/nodes.svelte';
  import { ports } from '../data/ports.svelte';

  let { container }: { container: Container } = $props();

  const all = $derived(
    portsOf({ NetworkSettings: { Ports: ports.of(container) }, HostConfig: {} }, nodes.find(container.dockerInstance)?.address ?? '', location.hostname),
  );
  /** The column has room for about so many characters. The container's screen has all ports. */
  const shown = $derived(all.slice(0, all.length === 2 && all.map(({ short }) => short).join('').length <= 14 ? 2 : 1));
</script>

{#each shown as { text, short, link } (text)}
  {#if link}<a class="cut" href={link} target="_blank" rel="noreferrer" tabindex="-1" title="Open {link}">{short}</a>{:else}<span class="cut soft" title={text}>{short}</span>{/if}
{/each}
{#if all.length > shown.length}
  <span class="soft" title={all.map(({ text }) => text).join('\n')}>+{all.length - shown.length}</span>
{/if}

<style>
  a {
    line-height: 24px;
  }

  a:not(:hover) {
    text-decoration: none;
  }
</style>
