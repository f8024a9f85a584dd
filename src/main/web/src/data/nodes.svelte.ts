import { rememberNodes } from '../api/elsewhere';
import { node } from '../api/node.svelte';
import type { ClusterNode } from '../api/types';
import { events } from './events.svelte';

const INTERVAL = 15_000;

/** A node that takes longer counts as lost to this page. */
const PATIENCE = 5_000;

/** The nodes of the cluster, with their states. */
class Nodes {
  all = $state.raw<ClusterNode[]>([]);
  isLoaded = $state(false);

  /** The hosts of the cluster whose containers nobody can reach. */
  readonly down = $derived(this.all.filter(({ state, registered }) => state !== 'up' && registered));

  private timer: ReturnType<typeof setTimeout> | undefined;

  start(): void {
    void this.load();
    events.on(({ event }) => {
      if (event.startsWith('node-') || event.startsWith('engine-')) {
        this.loadSoon();
      }
    });
    events.onGap(() => this.loadSoon());
    node.onBack(() => this.loadSoon());
    setInterval(() => !document.hidden && this.load(), INTERVAL);
  }

  find(name: string): ClusterNode | undefined {
    return this.all.find((each) => each.dockerInstance === name);
  }

  /** Whether the daemon of a node answers, so that its containers can be changed. */
  isUp(name: string): boolean {
    return (this.find(name)?.state ?? 'up') === 'up';
  }

  loadSoon(): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.load(), 200);
  }

  private async load(): Promise<void> {
    const answer = await node.json<{ nodes: ClusterNode[] }>('/cluster/nodes', { patience: PATIENCE }).catch(() => undefined);
    if (answer) {
      this.all = answer.nodes;
      this.isLoaded = true;
      rememberNodes(answer.nodes);
    }
  }
}

export const nodes = new Nodes();
