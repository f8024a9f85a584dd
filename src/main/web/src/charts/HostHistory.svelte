<!-- The last hour of a host, and of its containers that the caller may see. -->
<script lang="ts">
  import Chart from '../container/Chart.svelte';
  import { count, timeOfDay } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import Consumers from './Consumers.svelte';
  import Happenings from './Happenings.svelte';
  import { History } from './history.svelte';
  import { beginOf, byName, COLOURS, happeningsOf, peakOf, timesOf, type Track } from './series';
  import { isTemporary } from './temporary';

  let { name }: { name: string } = $props();

  const history = new History(() => `node=${encodeURIComponent(name)}`);

  let picked = $state<number>();

  const part = $derived(history.nodes?.[0]);
  const host = $derived(part?.host);
  const tracks = $derived((part?.containers ?? []).filter(isWorthShowing));
  const named = $derived(byName(tracks));
  const times = $derived(part && host ? timesOf(part, host.memory) : []);
  const begin = $derived(beginOf(times, [host?.memory ?? [], ...tracks.map(({ memory }) => memory)]));
  const chosen = $derived(picked !== undefined && picked >= begin ? picked : undefined);
  const marks = $derived(happeningsOf(part?.marks ?? []));
  const onchoose = (time: number) => (picked = time);
  const common = $derived({ times, begin, marks, chosen, onchoose });

  /** A helper of DockerMod stays out, unless it explains a load. */
  function isWorthShowing(track: Track): boolean {
    return !isTemporary({ ...track, labels: {} }, undefined) || peakOf(track.memory).value > 64 * 2 ** 20 || peakOf(track.cpu).value > 25;
  }

  function largest(figure: 'cpu' | 'memory') {
    return named
      .map((track) => ({ id: track.containerId, name: track.name, values: track[figure], peak: peakOf(track[figure]).value }))
      .sort((a, b) => b.peak - a.peak)
      .slice(0, COLOURS.length);
  }

  const byMemory = $derived(largest('memory'));
  /** A container has the same colour in both charts. */
  const byCpu = $derived.by(() => {
    const lines = largest('cpu').map((line) => ({ ...line, colour: COLOURS[byMemory.findIndex(({ id }) => id === line.id)] }));
    const free = COLOURS.filter((colour) => lines.every((line) => line.colour !== colour));
    return lines.map((line) => ({ ...line, colour: line.colour ?? free.shift() }));
  });

  const titleOf = (figure: string) => `${figure} of ${named.length === 1 ? named[0]!.name : named.length > COLOURS.length ? 'the top containers' : 'containers'}`;
</script>

<div class="bar">
  <h2>Last hour</h2>
  {#if host}
    {const text = $derived(chosen === undefined ? 'now' : timeOfDay(chosen * 1000))}
    <label class="bar push">
      <span class="soft">Time</span>
      <input type="range" min={begin} max={times.at(-1)} step={part?.step} value={chosen ?? times.at(-1)} aria-valuetext={text} oninput={({ currentTarget }) => onchoose(currentTarget.valueAsNumber)} />
    </label>
    <button disabled={chosen === undefined} onclick={() => (picked = undefined)}>Now</button>
  {/if}
</div>
{#if history.error}<Warning tone="bad" text={history.error} />{/if}
{#if part?.notice}
  <Warning tone="info" text={part.notice} />
{:else if part && host}
  {#if part.unmeasured}<Warning text="{name} runs too many containers to keep the last hour of all: it lacks {count(part.unmeasured, 'container')}." />{/if}
  <div class="charts">
    <Chart title="CPU" {...common} series={[{ name: 'used', values: host.cpu }]} unit="percent" />
    <Chart title="Memory" {...common} series={[{ name: 'used', values: host.memory }]} limit={host.memoryTotal} unit="bytes" />
    {#if host.diskTotal}<Chart title="Disk" {...common} series={[{ name: 'used', values: host.disk }]} limit={host.diskTotal} unit="bytes" />{/if}
  </div>
  {#if tracks.length > 0}
    <div class="charts">
      <Chart title={titleOf('CPU')} {...common} series={byCpu} unit="percent" />
      <Chart title={titleOf('Memory')} {...common} series={byMemory} unit="bytes" />
    </div>
  {/if}
  <div class="lists">
    {#if tracks.length > 0}<Consumers dockerInstance={name} {tracks} {times} omitted={part.omitted ?? 0} {chosen} {onchoose} />{/if}
    <Happenings {marks} />
  </div>
{:else if !history.error}
  <p class="soft">Loading …</p>
{/if}

<style>
  h2 {
    font-size: 1.1rem;
  }

  input[type='range'] {
    width: min(20rem, 36vw);
    padding: 0;
    accent-color: var(--accent);
  }

  .charts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(22rem, 100%), 1fr));
    gap: var(--space-4);
  }

  .lists {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-4);
    align-items: start;
  }

  .lists > :global(*) {
    flex: 1 1 22rem;
  }

  .lists > :global(:first-child) {
    flex: 2 1 44rem;
  }
</style>
