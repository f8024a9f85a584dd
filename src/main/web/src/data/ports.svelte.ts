import { SvelteMap } from 'svelte/reactivity';
import { node } from '../api/node.svelte';
import type { Container } from '../api/types';
import type { Inspected } from '../container/inspect';
import { keyOf } from './key';

/** A row of Docker's own list. */
interface Listed {
  Id: string;
  Nodes?: string[];
  Ports?: { IP?: string; PrivatePort: number; PublicPort?: number; Type: string }[] | null;
}

type Bindings = NonNullable<Inspected['NetworkSettings']['Ports']>;

/** Rows that only scroll by cost no request. */
const PAUSE = 200;

const RETRY = 15_000;

/** So many ids fit into the URL of a request. */
const IDS_AT_ONCE = 200;

const MOST_KEPT = 2_000;

/** A container can get other ports at each start. */
const runOf = (container: Container) => `${keyOf(container)} ${Math.floor(container.since ?? 0)}`;

/** The published ports of the containers in sight. Only the daemons know them, so they are asked once for each start. */
class Ports {
  private readonly known = new SvelteMap<string, Bindings>();
  private wanted: Container[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;
  private lastAsked = { runs: '', time: 0 };
  private isAsking = false;

  of(container: Container): Bindings | undefined {
    return this.known.get(runOf(container));
  }

  look(running: Container[]): void {
    this.wanted = running;
    this.timer ??= setTimeout(() => this.load(), PAUSE);
  }

  private async load(): Promise<void> {
    this.timer = undefined;
    if (this.known.size > MOST_KEPT) {
      this.known.clear();
    }
    const missing = this.wanted.filter((container) => !this.of(container)).slice(0, IDS_AT_ONCE);
    if (missing.length === 0) {
      return;
    }
    const runs = missing.map(runOf).join();
    const isTooSoon = runs === this.lastAsked.runs && Date.now() - this.lastAsked.time < RETRY;
    this.timer = setTimeout(() => this.load(), PAUSE);
    if (this.isAsking || isTooSoon || document.hidden) {
      return;
    }
    this.isAsking = true;
    const filters = JSON.stringify({ id: missing.map(({ containerId }) => containerId.slice(0, 12)) });
    const rows = await node.json<Listed[]>(`/containers/json?${new URLSearchParams({ filters })}`).catch(() => []);
    this.isAsking = false;
    this.lastAsked = { runs, time: Date.now() };
    for (const container of missing) {
      const row = rows.find(({ Id, Nodes }) => Id === container.containerId && (Nodes?.includes(container.dockerInstance) ?? true));
      if (row) {
        this.known.set(runOf(container), bindingsOf(row));
      }
    }
  }
}

/** Gives the ports of a row the form that they have in `docker inspect`. */
function bindingsOf({ Ports: all }: Listed): Bindings {
  const bindings: Bindings = {};
  for (const { IP = '', PrivatePort, PublicPort, Type } of [...(all ?? [])].sort((a, b) => a.PrivatePort - b.PrivatePort)) {
    if (PublicPort) {
      (bindings[`${PrivatePort}/${Type}`] ??= []).push({ HostIp: IP, HostPort: `${PublicPort}` });
    }
  }
  return bindings;
}

export const ports = new Ports();
