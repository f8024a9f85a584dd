<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import uPlot from 'uplot';
  import 'uplot/dist/uPlot.min.css';
  import { theme } from '../frame/theme.svelte';
  import { colourOf, COLOURS, scaleOf, type Happening, type Values } from '../charts/series';
  import { bytes, percent, timeOfDay } from '../shared/format';

  interface Props {
    title: string;
    /** Seconds since 1970, as all times here. */
    times: number[];
    series: { name: string; values: Values; colour?: string }[];
    unit: 'bytes' | 'percent';
    /** Whether the title has the figure of the first series, also if there are several. */
    leads?: boolean;
    /** The left edge, if it is not the first time. */
    begin?: number;
    /** Shown as a dashed line. */
    limit?: number;
    marks?: Happening[];
    /** The time that a click has chosen. */
    chosen?: number;
    onchoose?: (time: number) => void;
  }

  let { title, times, series, unit, leads, begin, limit, marks = [], chosen, onchoose }: Props = $props();

  const HEIGHT = 170;

  /** The pointer is on a mark within this many pixels. */
  const NEAR = 8;

  const dark = new MediaQuery('prefers-color-scheme: dark');

  let width = $state(0);
  let pointed = $state<number>();
  let near = $state('');
  let place: HTMLElement;
  let chart = $state.raw<uPlot>();

  const format = $derived(unit === 'bytes' ? bytes : percent);
  const colours = $derived(series.map(({ colour }, i) => colour ?? COLOURS[i % COLOURS.length]!).join());
  const isShown = $derived(width > 0);
  const index = $derived(pointed ?? (chosen === undefined ? -1 : times.indexOf(chosen)));
  /** The newest step can still lack its value. */
  const figures = $derived(series.map(({ values }) => (index < 0 ? (values.at(-1) ?? values.at(-2)) : values[index])).map((value) => (value == null ? '–' : format(value))));

  function line({ ctx }: uPlot, colour: string, dash: number[], from: [number, number], to: [number, number]): void {
    ctx.beginPath();
    ctx.strokeStyle = ctx.fillStyle = colour;
    ctx.lineWidth = devicePixelRatio;
    ctx.setLineDash(dash.map((length) => length * devicePixelRatio));
    ctx.moveTo(...from);
    ctx.lineTo(...to);
    ctx.stroke();
  }

  function drawMarks(plot: uPlot): void {
    const { left, top, width, height } = plot.bbox;
    const xOf = (time: number) => Math.min(plot.valToPos(time, 'x', true), left + width);
    plot.ctx.save();
    if (limit) {
      const y = plot.valToPos(limit, 'y', true);
      line(plot, '#d64545', [6, 4], [left, y], [left + width, y]);
    }
    for (const { time, kind } of marks.filter(({ time }) => xOf(time) >= left)) {
      line(plot, colourOf(kind), [2, 3], [xOf(time), top], [xOf(time), top + height]);
      plot.ctx.beginPath();
      plot.ctx.arc(xOf(time), top, 3.5 * devicePixelRatio, 0, 2 * Math.PI);
      plot.ctx.fill();
    }
    if (chosen !== undefined && xOf(chosen) >= left) {
      line(plot, getComputedStyle(place).color, [], [xOf(chosen), top], [xOf(chosen), top + height]);
    }
    plot.ctx.restore();
  }

  function point(plot: uPlot): void {
    const { idx, left = -1 } = plot.cursor;
    pointed = left < 0 ? undefined : (idx ?? undefined);
    near = left < 0 ? '' : marks.filter(({ time }) => Math.abs(plot.valToPos(time, 'x') - left) < NEAR).map(({ text }) => text).join('; ');
  }

  /** A value between two gaps makes no line, so it gets a dot. */
  function lonely({ data }: uPlot, series: number): number[] {
    const values = Array.from(data[series] ?? []);
    return values.flatMap((value, i) => (value != null && values[i - 1] == null && values[i + 1] == null ? [i] : []));
  }

  function create(colours: string[]): uPlot {
    const axis = { font: '11px system-ui, sans-serif', stroke: () => getComputedStyle(place).color, ticks: { show: false } };
    let scale = scaleOf(0, false);
    const plot = new uPlot(
      {
        width: place.clientWidth,
        height: HEIGHT,
        padding: [10, 16, 0, 0],
        series: [{}, ...colours.map((stroke, i) => ({ stroke, width: 1.5, fill: colours.length < 3 && i === 0 ? `${stroke}22` : undefined, points: { show: false, filter: lonely, size: 4, fill: stroke } }))],
        axes: [
          { ...axis, size: 26, space: 48, incrs: [60, 120, 300, 600, 900, 1800], grid: { show: false }, values: (_, ticks) => ticks.map((tick) => timeOfDay(tick * 1000).slice(0, 5)) },
          {
            ...axis,
            size: 58,
            grid: { stroke: () => getComputedStyle(place).borderColor, width: 1 },
            splits: () => Array.from({ length: Math.round(scale.top / scale.tick) + 1 }, (_, i) => i * scale.tick),
            values: (_, ticks) => ticks.map((tick) => format(tick).replace('.0 ', ' ')),
          },
        ],
        scales: {
          x: { range: (_, first, last) => [begin ?? Math.min(first, last - 60), last] },
          y: { range: (_, __, highest) => [0, (scale = scaleOf(Math.max(highest ?? 0, limit ?? 0), unit === 'bytes')).top] },
        },
        legend: { show: false },
        cursor: { y: false, drag: { x: false, y: false } },
        hooks: { draw: [drawMarks], setCursor: [point] },
      },
      [[], ...colours.map(() => [])],
      place,
    );
    plot.over.addEventListener('click', ({ offsetX }) => onchoose?.(times[plot.posToIdx(offsetX)]!));
    return plot;
  }

  $effect(() => {
    // a canvas keeps its colours
    void [theme.choice, dark.current];
    const created = isShown ? create(colours.split(',')) : undefined;
    chart = created;
    return () => created?.destroy();
  });

  $effect(() => {
    void [marks, chosen, limit, begin];
    if (chart?.series.length === series.length + 1) {
      chart.setData([times, ...series.map(({ values }) => values)]);
    }
  });

  $effect(() => {
    chart?.setSize({ width, height: HEIGHT });
  });
</script>

<figure class="card">
  <figcaption class="bar">
    <strong>{title}{leads || series.length === 1 ? `: ${figures[0]}${limit ? ` of ${format(limit)}` : ''}` : ''}</strong>
    {#if index >= 0}<span class="soft push">at {timeOfDay((times[index] ?? 0) * 1000)}</span>{/if}
  </figcaption>
  <div bind:this={place} bind:clientWidth={width} role="img" aria-label="{title}: {series.map(({ name }, i) => `${name} ${figures[i]}`).join(', ')}{limit ? `, limit ${format(limit)}` : ''}"></div>
  {#if near}<p class="panel">{near}</p>{/if}
  {#if series.length > 1}
    <ul>
      {#each series as { name }, i (i)}<li><i style:background={colours.split(',')[i]}></i><span class="cut">{name}</span> <span class="soft">{figures[i]}</span></li>{/each}
    </ul>
  {/if}
</figure>

<style>
  figure {
    position: relative;
    gap: var(--space-2);
    margin: 0;
  }

  div {
    height: 170px;
    overflow: hidden;
    color: var(--soft);
    border-color: var(--line);
  }

  p {
    position: absolute;
    top: var(--space-2);
    right: var(--space-2);
    max-width: calc(100% - var(--space-4));
    padding: var(--space-1) var(--space-2);
    margin: 0;
    overflow-wrap: anywhere;
    pointer-events: none;
    box-shadow: var(--shadow);
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
    gap: var(--space-1) var(--space-4);
    padding: 0;
    margin: 0;
    font-size: 0.86rem;
  }

  li {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    white-space: nowrap;
  }

  i {
    flex: none;
    width: 0.75rem;
    height: 3px;
  }
</style>
