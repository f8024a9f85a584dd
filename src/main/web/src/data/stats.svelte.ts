import { node } from '../api/node.svelte';
import { LineSocket } from '../api/socket';
import { keyOf } from './key';

/** A measurement, as GET /cluster/stats sends it. */
export interface Stats {
  time: string;
  dockerInstance: string;
  containerId?: string;
  /** Percent of one processor for a container, of all processors for a node. */
  cpu: number;
  cpus: number;
  memory: number;
  memoryLimit?: number;
  memoryTotal?: number;
  received?: number;
  sent?: number;
  read?: number;
  written?: number;
  /** Why a node measures nothing, in a line without measurements. */
  notice?: string;
}

export const isMeasured = ({ cpu }: Partial<Stats>) => cpu !== undefined;

const MOST = 100;

/** Scrolling should not begin a measurement for each row that flies past. */
const REST = 400;

/** The processor time and memory of the rows in sight, and of the nodes. The nodes measure only what somebody looks at. */
class StatsInSight {
  /** Changes with each new measurement. */
  version = $state(0);
  nodes = $state.raw<Record<string, Stats>>({});

  private readonly latest = new Map<string, Stats>();
  private socket: LineSocket<Stats> | undefined;
  private nodeSocket: LineSocket<Stats> | undefined;
  private wanted: string[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;
  private watchers = 0;

  get(key: string): Stats | undefined {
    return this.latest.get(key);
  }

  /** Begins to measure, until the returned function is called. A hidden page measures nothing. */
  watch(): () => void {
    this.watchers++;
    const look = () => (document.hidden || this.watchers === 0 ? this.close() : this.open());
    look();
    document.addEventListener('visibilitychange', look);
    return () => {
      this.watchers--;
      document.removeEventListener('visibilitychange', look);
      look();
    };
  }

  /** Tells which containers are in sight and run. */
  look(ids: string[]): void {
    const next = node.may('logs') ? ids.slice(0, MOST) : [];
    if (next.join() !== this.wanted.join()) {
      this.wanted = next;
      clearTimeout(this.timer);
      this.timer = setTimeout(() => this.socket?.send({ containers: this.wanted }), REST);
    }
  }

  private open(): void {
    this.socket ??= new LineSocket<Stats>(
      () => '/cluster/stats',
      (lines) => {
        lines.filter(isMeasured).forEach((line) => line.containerId && this.latest.set(keyOf({ ...line, containerId: line.containerId }), line));
        this.version++;
      },
      () => this.socket?.send({ containers: this.wanted }),
    );
    this.nodeSocket ??= new LineSocket<Stats>(
      () => '/cluster/stats?nodes=all',
      (lines) => (this.nodes = { ...this.nodes, ...Object.fromEntries(lines.filter(isMeasured).map((line) => [line.dockerInstance, line])) }),
    );
  }

  private close(): void {
    this.socket?.close();
    this.nodeSocket?.close();
    this.socket = undefined;
    this.nodeSocket = undefined;
  }
}

export const stats = new StatsInSight();
