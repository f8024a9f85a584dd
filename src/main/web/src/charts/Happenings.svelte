<!-- The marks of the charts, in words. -->
<script lang="ts">
  import { timeOfDay } from '../shared/format';
  import { colourOf, type Happening } from './series';

  let { marks }: { marks: Happening[] } = $props();

  const FEW = 10;

  let showsAll = $state(false);
</script>

<section class="card" aria-labelledby="happenings">
  <h3 id="happenings">Deploys, restarts and moves</h3>
  {#each showsAll ? marks : marks.slice(0, FEW) as { time, kind, text }, i (i)}
    <p><i style:background={colourOf(kind)}></i><time class="soft">{timeOfDay(time * 1000)}</time> <span>{text}</span></p>
  {:else}
    <p class="soft">None in this time.</p>
  {/each}
  {#if marks.length > FEW && !showsAll}<p><button onclick={() => (showsAll = true)}>Show all {marks.length}</button></p>{/if}
</section>

<style>
  section {
    gap: var(--space-2);
  }

  p {
    display: flex;
    gap: var(--space-2);
    align-items: baseline;
    margin: 0;
    font-variant-numeric: tabular-nums;
  }

  span {
    overflow-wrap: anywhere;
  }

  i {
    flex: none;
    width: 0.55rem;
    height: 0.55rem;
    border-radius: 50%;
  }
</style>
