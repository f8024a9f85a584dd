/** One value for each step, or null where nothing was measured. */
export type Values = (number | null)[];

export interface Track {
  containerId: string;
  name: string;
  owner?: string;
  /** Percent of one CPU. */
  cpu: Values;
  memory: Values;
}

export interface Mark {
  time: string;
  kind: string;
  containerId: string;
  name: string;
  owner?: string;
  from?: string;
}

/** A node's part of GET /cluster/history. With a notice, it has nothing else. */
export interface NodeHistory {
  dockerInstance: string;
  notice?: string;
  start?: string;
  step?: number;
  host?: { cpu: Values; memory: Values; disk: Values; memoryTotal: number; diskTotal: number };
  containers?: Track[];
  omitted?: number;
  unmeasured?: number;
  marks?: Mark[];
}

/** Marks of one kind that belong together, as those of a project's deploy do. */
export interface Happening {
  /** Seconds since 1970. */
  time: number;
  kind: string;
  text: string;
}

/** The colours of lines, which have enough contrast in light and dark mode. */
export const COLOURS = ['#3583d1', '#d97a1e', '#2e9e6b', '#a163d6', '#d9578c', '#1fa0b0'];

/** A chart of a node that has just started shows this many seconds. */
const SHORTEST = 300;

const TOGETHER = 30;
const NAMED = 3;

const WORDS: Record<string, string> = { 'deploy-failed': 'rolled back after a failed deploy', 'out-of-memory': 'ran out of memory', 'moved-away': 'stopped for a move', 'failed-over': 'failed over' };

/** The time of each value, in seconds since 1970. */
export function timesOf({ start = '', step = 0 }: NodeHistory, values: Values): number[] {
  return values.map((_, i) => Date.parse(start) / 1000 + i * step);
}

/** The time at which charts begin: with the first value, but not in the last minutes. */
export function beginOf(times: number[], lines: Values[]): number {
  const first = times.find((_, i) => lines.some((values) => values[i] != null)) ?? Infinity;
  return Math.min(first, (times.at(-1) ?? 0) - SHORTEST);
}

/** The highest value, and its position. */
export function peakOf(values: Values): { value: number; index: number } {
  const value = Math.max(0, ...values.map((each) => each ?? 0));
  return { value, index: values.indexOf(value) };
}

/** Joins the containers of one name and owner, so that a replica keeps one line through its deploys. Side by side, they add up. */
export function byName(tracks: Track[]): Track[] {
  const joined = new Map<string, Track>();
  const sum = (one: Values, other: Values) => one.map((value, i) => (value === null ? (other[i] ?? null) : value + (other[i] ?? 0)));
  for (const track of tracks) {
    const key = `${track.owner}/${track.name}`;
    const known = joined.get(key);
    joined.set(key, known ? { ...known, cpu: sum(known.cpu, track.cpu), memory: sum(known.memory, track.memory) } : track);
  }
  return [...joined.values()];
}

/** Groups marks, the newest first. */
export function happeningsOf(marks: Mark[]): Happening[] {
  const groups: { time: number; kind: string; from?: string; names: string[] }[] = [];
  const failed = new Set(marks.filter(({ kind }) => kind === 'deploy-failed').map(({ containerId }) => containerId));
  const kept = marks.filter(({ kind, containerId }) => kind !== 'deployed' || !failed.has(containerId));
  for (const mark of kept.toSorted((a, b) => Date.parse(a.time) - Date.parse(b.time))) {
    const time = Date.parse(mark.time) / 1000;
    const group = groups.findLast(({ kind, from }) => kind === mark.kind && from === mark.from);
    if (group && time - group.time < TOGETHER) {
      group.names.push(mark.name);
    } else {
      groups.push({ time, kind: mark.kind, from: mark.from, names: [mark.name] });
    }
  }
  return groups.reverse().map(({ time, kind, from, names }) => {
    const all = [...new Set(names)];
    const who = all.slice(0, NAMED).join(', ') + (all.length > NAMED ? ` and ${all.length - NAMED} more` : '');
    const times = all.length === 1 && names.length > 1 ? ` ${names.length} times` : '';
    return { time, kind, text: `${who} ${WORDS[kind] ?? kind}${from ? ` from ${from}` : ''}${times}` };
  });
}

/** The colour of a mark: trouble, a restart, a change of host, or a new container. */
export function colourOf(kind: string): string {
  return kind === 'out-of-memory' || kind === 'failed-over' || kind === 'deploy-failed' ? '#d64545' : kind === 'restarted' ? '#c98200' : kind.startsWith('moved') ? '#a163d6' : '#2e9e6b';
}

/** The top of a scale and the distance of its ticks: round numbers, which for bytes are powers of two. */
export function scaleOf(highest: number, isBytes: boolean): { top: number; tick: number } {
  const least = Math.max(highest, isBytes ? 4096 : 1) / 4;
  const decade = 10 ** Math.floor(Math.log10(least));
  const tick = isBytes ? 2 ** Math.ceil(Math.log2(least)) : decade * ((decade === 10 ? [1, 2, 2.5, 5] : [1, 2, 5]).find((factor) => decade * factor >= least) ?? 10);
  return { top: tick * Math.ceil((least * 4) / tick), tick };
}
