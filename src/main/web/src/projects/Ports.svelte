<script lang="ts">
  import ExternalLink from '@lucide/svelte/icons/external-link';
  import type { Container } from '../api/types';
  import { portsOf } from '../container/ports';
  import { nodes } from '../data/nodes.svelte';
  import { ports as published } from '../data/ports.svelte';

  let { members, most = Infinity }: { members: Container[]; most?: number } = $props();

  const ports = $derived(
    members
      .filter(({ state, dockerInstance }) => state === 'running' && nodes.isUp(dockerInstance))
      .flatMap((each) => portsOf({ NetworkSettings: { Ports: published.of(each) }, HostConfig: {} }, nodes.find(each.dockerInstance)?.address ?? '', location.hostname).map((port) => ({ ...port, host: each.dockerInstance }))),
  );
  const isSpread = $derived(ports.some(({ host }) => host !== ports[0]?.host));
</script>

<span class="bar mono">
  {#each ports.slice(0, most) as { short, link, host }, i (i)}
    {const text = $derived(isSpread ? `${host} ${short}` : short)}
    {#if link}<a href={link} target="_blank" rel="noreferrer" title="Open {link}">{text} <ExternalLink /></a>{:else}<span>{text}</span>{/if}
  {/each}
  {#if ports.length > most}<span class="soft">and {ports.length - most} more</span>{/if}
</span>

<style>
  .bar {
    gap: 0 var(--space-3);
  }

  a {
    line-height: 24px;
    text-decoration: none;
    white-space: nowrap;
  }
</style>
