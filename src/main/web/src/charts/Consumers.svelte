<!-- What the containers of a host used: at most in the last hour, and at the chosen time. -->
<script lang="ts">
  import { containers } from '../data/containers.svelte';
  import { keyOf } from '../data/key';
  import { screenOf } from '../list/links';
  import { bytes, count, percent, timeOfDay } from '../shared/format';
  import { peakOf, type Track } from './series';

  interface Props {
    dockerInstance: string;
    tracks: Track[];
    times: number[];
    /** The number of smaller containers that the node has left out. */
    omitted: number;
    chosen: number | undefined;
    onchoose: (time: number) => void;
  }

  let { dockerInstance, tracks, times, omitted, chosen, onchoose }: Props = $props();

  const FEW = 10;

  let showsAll = $state(false);

  const index = $derived(chosen === undefined ? -1 : times.indexOf(chosen));
  const rows = $derived.by(() => {
    void containers.version;
    const at = (values: Track['cpu']) => (index < 0 ? (values.at(-1) ?? values.at(-2)) : values[index]) ?? undefined;
    return tracks
      .map((track) => ({ track, now: containers.get(keyOf({ dockerInstance, ...track })), memory: at(track.memory), cpu: at(track.cpu), peak: peakOf(track.memory) }))
      .sort((a, b) => (index < 0 ? 0 : (b.memory ?? -1) - (a.memory ?? -1)) || b.peak.value - a.peak.value);
  });
</script>

<section class="card" aria-labelledby="consumers">
  <h3 id="consumers">Containers {index < 0 ? 'by their peak of memory' : `at ${timeOfDay(times[index]! * 1000)}`}</h3>
  <table class="fitted">
    <thead><tr><th>Container</th><th>Memory</th><th>CPU</th><th>Peak of memory</th></tr></thead>
    <tbody>
      {#each showsAll ? rows : rows.slice(0, FEW) as { track, now, memory, cpu, peak } (track.containerId)}
        <tr>
          <td class="long">
            {#if now}<a href={screenOf(now)}>{track.name}</a>{:else}{track.name}{/if}
            {#if track.owner}<span class="soft">{track.owner}</span>{/if}
            {#if now ? now.state !== 'running' : containers.isLoaded && !containers.isRemote}<span class="badge soft">{now?.state ?? 'removed'}</span>{/if}
          </td>
          <td data-title="Memory">{memory === undefined ? '–' : bytes(memory)}</td>
          <td data-title="CPU">{cpu === undefined ? '–' : percent(cpu)}</td>
          <td data-title="Peak">
            {#if peak.index >= 0}
              <button class="plain" onclick={() => onchoose(times[peak.index]!)}>{bytes(peak.value)} <span class="soft">at {timeOfDay(times[peak.index]! * 1000)}</span></button>
            {/if}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if rows.length > FEW && !showsAll}
    <p><button onclick={() => (showsAll = true)}>Show {rows.length - FEW} more</button></p>
  {:else if omitted > 0}
    <p class="soft">Not shown: {count(omitted, 'smaller container')}. Each one has its charts under Stats.</p>
  {/if}
</section>

<style>
  section {
    gap: var(--space-1);
  }

  table {
    font-variant-numeric: tabular-nums;
  }

  tr,
  tr > :first-child {
    padding-left: 0;
  }

  @media (width > 60rem) {
    td {
      padding-block: var(--space-1);
    }
  }

  @media (width <= 60rem) {
    table td:last-child {
      margin-left: 0;
    }
  }

  p {
    margin: var(--space-2) 0 0;
  }
</style>
