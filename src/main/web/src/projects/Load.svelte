<!-- What some containers use now. The screen around it asks for the measurements. -->
<script lang="ts">
  import Cpu from '@lucide/svelte/icons/cpu';
  import MemoryStick from '@lucide/svelte/icons/memory-stick';
  import type { Container } from '../api/types';
  import { keyOf } from '../data/key';
  import { nodes } from '../data/nodes.svelte';
  import { stats } from '../data/stats.svelte';
  import { bytes, percent } from '../shared/format';

  let { members }: { members: Container[] } = $props();

  const measured = $derived((void stats.version, members.flatMap((each) => (each.state === 'running' && nodes.isUp(each.dockerInstance) && stats.get(keyOf(each))) || [])));
  const sum = (figure: 'cpu' | 'memory') => measured.reduce((total, each) => total + each[figure], 0);
</script>

<span class="load soft">
  {#if measured.length > 0}
    <span title="CPU. 100 % is one CPU."><Cpu /><span class="unseen">CPU</span> {percent(sum('cpu'))}</span>
    <span title="Memory"><MemoryStick /><span class="unseen">Memory</span> {bytes(sum('memory'))}</span>
  {/if}
</span>

<style>
  .load {
    position: relative;
    display: inline-grid;
    grid-template-columns: minmax(4.5rem, auto) auto;
    gap: var(--space-2);
    justify-content: start;
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }

  .load:not(:has(span)) {
    grid-template-columns: none;
  }
</style>
