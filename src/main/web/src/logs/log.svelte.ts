import { LineSocket } from '../api/socket';

/** A line of GET /cluster/logs: a line of a log, or what the nodes say about it. */
export interface Sent {
  time?: string;
  dockerInstance?: string;
  name?: string;
  containerId?: string;
  stream?: 'stdout' | 'stderr';
  line?: string;
  cut?: boolean;
  hit?: boolean;
  gap?: boolean;
  notice?: string;
  omitted?: number;
  live?: boolean;
  searched?: number;
  hits?: number;
  done?: boolean;
}

/** One line of the log on the page. */
export interface LogEntry {
  key: number;
  time: string;
  node: string;
  name: string;
  text: string;
  isError: boolean;
  isHit: boolean;
  /** A sentence of the nodes, and not of a container. */
  isNotice: boolean;
}

export interface Source {
  /** References to containers. */
  containers: string[];
  /** A search for containers, instead of references. */
  query: string;
  since: string;
  search: string;
  isExpression: boolean;
  context: number;
}

const MOST = 20_000;

/** Lines of which somebody reads the beginning stay, up to this number. */
const MOST_WHILE_READING = 2 * MOST;

const TAIL = 500;

/** The last line that a connection has brought, and all lines of that moment. A new connection continues there. */
interface Position {
  time: string;
  latest: string[];
}

/** The merged log of several containers, as it grows. */
export class Log {
  /** Changes when there are new entries. */
  version = $state(0);
  isLive = $state(false);
  searched = $state<{ lines: number; hits: number; isDone: boolean }>();
  entries: LogEntry[] = [];
  /** Somebody has scrolled up, so old lines must stay. */
  isRead = false;

  private last = 0;
  private redraw: number | undefined;
  private readonly socket: LineSocket<Sent>;
  private readonly position: Position = { time: '', latest: [] };

  constructor(readonly source: Source) {
    this.socket = new LineSocket<Sent>(
      () => pathOf(source, this.position.time),
      (lines) => this.add(lines),
      undefined,
      (reason) => this.add([{ notice: reason }, { live: true }]),
    );
  }

  close(): void {
    this.socket.close();
    if (this.redraw !== undefined) {
      cancelAnimationFrame(this.redraw);
    }
  }

  private add(lines: Sent[]): void {
    for (const sent of lines) {
      if (sent.line !== undefined) {
        this.addLine(sent, this.position);
      } else if (sent.searched !== undefined) {
        this.searched = { lines: sent.searched, hits: sent.hits ?? 0, isDone: sent.done ?? false };
      } else if (sent.live) {
        this.isLive = true;
      } else if (sent.omitted) {
        this.say(`${sent.omitted.toLocaleString('en')} lines left out, because they came too fast. A search finds them.`);
      } else if (sent.notice) {
        this.say(sent.notice);
      } else if (sent.gap) {
        this.say('');
      }
    }
    const most = this.isRead ? MOST_WHILE_READING : MOST;
    if (this.entries.length > most) {
      this.entries = this.entries.slice(-MOST);
    }
    this.redraw ??= requestAnimationFrame(() => {
      this.redraw = undefined;
      this.version++;
    });
  }

  private addLine(sent: Sent, position: Position): void {
    const time = sent.time ?? '';
    const identity = `${time} ${sent.dockerInstance} ${sent.containerId} ${sent.line}`;
    if (time === position.time) {
      if (position.latest.includes(identity)) {
        // a new connection repeats the lines of the last moment
        return;
      }
      position.latest.push(identity);
    } else if (time > position.time) {
      position.time = time;
      position.latest = [identity];
    }
    if (this.isLive && this.searched && sent.hit) {
      this.searched = { ...this.searched, hits: this.searched.hits + 1 };
    }
    this.entries.push({
      key: this.last++,
      time,
      node: sent.dockerInstance ?? '',
      name: sent.name ?? '',
      text: sent.line ?? '',
      isError: sent.stream === 'stderr',
      isHit: sent.hit ?? false,
      isNotice: false,
    });
  }

  private say(text: string): void {
    if (text && this.entries.at(-1)?.text === text) {
      return;
    }
    this.entries.push({ key: this.last++, time: '', node: '', name: '', text, isError: false, isHit: false, isNotice: true });
  }
}

/** A new connection continues after the last line. */
function pathOf(source: Source, last: string): string {
  const parameters = parametersOf({ ...source, since: last || source.since });
  parameters.set('follow', 'true');
  if (!parameters.has('since') && !source.search) {
    parameters.set('tail', String(TAIL));
  }
  return `/cluster/logs?${parameters}`;
}

export function parametersOf({ containers, query, since, search, isExpression, context }: Source): URLSearchParams {
  const parameters = new URLSearchParams(query ? [['q', query]] : containers.map((name) => ['container', name]));
  parameters.set('replaced', 'true');
  if (search) {
    parameters.set('search', search);
    parameters.set('regex', String(isExpression));
    parameters.set('context', String(context));
  }
  if (since) {
    parameters.set('since', since);
  }
  return parameters;
}
