<script lang="ts">
  import type { Container } from '../api/types';
  import { nodes } from '../data/nodes.svelte';

  let { members }: { members: Container[] } = $props();

  const known = $derived(members.filter(({ dockerInstance }) => nodes.isUp(dockerInstance)));
  const running = $derived(known.filter(({ state }) => state === 'running').length);
  const unhealthy = $derived(known.filter(({ state, health }) => state === 'running' && health === 'unhealthy').length);
  const hasFailed = $derived(known.some(({ state, exitCode }) => state === 'restarting' || (state !== 'running' && exitCode)));
</script>

{#if members.length === 0}
  <span class="badge soft">Removed</span>
{:else if known.length > 0}
  <span class="badge {running === 0 ? 'soft' : hasFailed || unhealthy > 0 ? 'warn' : 'good'}">{running === 0 ? 'Not running' : running < members.length ? `${running} of ${members.length} running` : `${running} running`}</span>
{/if}
{#if unhealthy > 0}<span class="badge bad">{unhealthy} unhealthy</span>{/if}
{#if known.length < members.length}<span class="badge warn">{members.length - known.length} unknown</span>{/if}
