<script lang="ts">
  import { LineSocket } from '../api/socket';
  import { containers } from '../data/containers.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { isMeasured, type Stats } from '../data/stats.svelte';
  import Happenings from '../charts/Happenings.svelte';
  import { History } from '../charts/history.svelte';
  import { beginOf, happeningsOf, timesOf } from '../charts/series';
  import { realName } from '../charts/temporary';
  import Warning from '../shared/Warning.svelte';
  import Chart from './Chart.svelte';

  let { id, isRunning }: { id: string; isRunning: boolean } = $props();

  /** One hour, one measurement each two seconds. */
  const MOST = 1800;

  /** The history can lack the values of its last seconds. */
  const UNSURE = 15;

  let points = $state.raw<Stats[]>([]);
  /** Why nothing is measured. */
  let notice = $state('');

  const container = $derived((void containers.version, containers.get(id)));
  /** The name also finds the containers that a deploy, an update or a move has replaced with this one. */
  const history = new History(() => (container ? `container=${encodeURIComponent(realName(container.name))}` : ''));

  $effect(() => {
    if (isRunning) {
      const socket = new LineSocket<Stats>(
        () => `/cluster/stats?container=${id}`,
        (lines) => {
          points = [...points, ...lines.filter(isMeasured)].slice(-MOST);
          notice = lines.at(-1)?.notice ?? '';
        },
        undefined,
        (reason) => (notice = reason),
      );
      return () => socket.close();
    }
    return undefined;
  });

  const liveTimes = $derived(points.map(({ time }) => Date.parse(time) / 1000));
  const latest = $derived(points.at(-1));
  /** Without a limit of its own, a container has that of its host. */
  const limit = $derived(latest && (latest.memoryLimit ?? 0) < (nodes.find(latest.dockerInstance)?.memory ?? Infinity) ? latest.memoryLimit : undefined);
  const lack = $derived(history.error || history.nodes?.find((part) => part.dockerInstance === container?.dockerInstance)?.notice);
  /** Each move has a mark on both hosts. */
  const marks = $derived(happeningsOf((history.nodes ?? []).flatMap((part) => part.marks ?? []).filter(({ owner, kind }) => owner === container?.owner && kind !== 'moved-away')));
  const tracks = $derived(
    (history.nodes ?? []).flatMap((part) =>
      (part.containers ?? [])
        .filter(({ owner }) => owner === container?.owner)
        .map((track) => ({ ...track, times: timesOf(part, track.memory), isOwn: track.containerId === container?.containerId && part.dockerInstance === container.dockerInstance })),
    ),
  );
  /** The steps of the history, up to the first live measurement, and then the live ones. */
  const steps = $derived([...new Set(tracks.flatMap(({ times }) => times))].filter((time) => time < (liveTimes[0] ?? Infinity) - UNSURE && time > (liveTimes.at(-1) ?? 0) - 3600).sort((a, b) => a - b));
  const times = $derived([...steps, ...liveTimes]);
  const memory = $derived(seriesOf('memory'));
  const begin = $derived(beginOf(times, memory.map(({ values }) => values)));

  function seriesOf(figure: 'cpu' | 'memory') {
    const past = (isOwn: boolean) => {
      const highest = new Map<number, number>();
      for (const track of tracks.filter((each) => each.isOwn === isOwn)) {
        track[figure].forEach((value, i) => value !== null && highest.set(track.times[i]!, Math.max(value, highest.get(track.times[i]!) ?? 0)));
      }
      return steps.map((time) => highest.get(time) ?? null);
    };
    const own = { name: 'this container', values: [...past(true), ...points.map((point) => point[figure])] };
    const others = { name: 'replaced containers', values: [...past(false), ...points.map(() => null)], colour: '#86929e' };
    return others.values.some((value) => value !== null) ? [own, others] : [own];
  }

  /** The change of a total in a second. */
  function speed(field: 'received' | 'sent' | 'read' | 'written') {
    const values = points.map((point, i) => {
      const before = points[i - 1];
      const seconds = (liveTimes[i] ?? 0) - (liveTimes[i - 1] ?? 0);
      return before && seconds > 0 ? Math.max(0, ((point[field] ?? 0) - (before[field] ?? 0)) / seconds) : null;
    });
    return { name: field, values };
  }
</script>

<div class="sheet">
  {#if isRunning && notice}<Warning tone="bad" text={notice} />{/if}
  {#if lack}<Warning tone="info" text={lack} />{/if}
  {#if times.length > 0}
    <div class="charts">
      <Chart title="CPU" leads {times} {begin} {marks} series={seriesOf('cpu')} unit="percent" />
      <Chart title="Memory" leads {times} {begin} {marks} series={memory} {limit} unit="bytes" />
      {#if latest}
        <Chart title="Network I/O per second" times={liveTimes} series={[speed('received'), speed('sent')]} unit="bytes" />
        <Chart title="Block I/O per second" times={liveTimes} series={[speed('read'), speed('written')]} unit="bytes" />
      {/if}
    </div>
    <p class="soft">100 % is one CPU. CPU and memory reach back up to an hour, and I/O begins when you open this page.</p>
  {:else if isRunning && !notice}
    <p class="soft">The first measurement takes two seconds …</p>
  {:else if !isRunning}
    <p class="soft">The container is not running{history.nodes && !lack ? ', and its node has no measurement from the last hour' : ''}.</p>
  {/if}
  {#if marks.length > 0}<Happenings {marks} />{/if}
</div>

<style>
  .charts {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(max(26rem, 40%), 100%), 1fr));
    gap: var(--space-4);
  }

  p {
    margin: 0;
  }
</style>
