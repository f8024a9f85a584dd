import { node } from '../api/node.svelte';
import type { NodeHistory } from './series';

const INTERVAL = 10_000;

/** The last hour, read again in each step while the page is in sight. Create it while a component starts. */
export class History {
  nodes = $state.raw<NodeHistory[]>();
  error = $state('');

  /** Reads nothing while the query is empty. */
  constructor(query: () => string) {
    const wanted = $derived(query());
    $effect(() => {
      const path = wanted && `/cluster/history?${wanted}`;
      const leaving = new AbortController();
      const read = () => path && !document.hidden && void this.read(path, leaving.signal);
      this.nodes = undefined;
      const first = setTimeout(read);
      const timer = setInterval(read, INTERVAL);
      document.addEventListener('visibilitychange', read, { signal: leaving.signal });
      return () => {
        clearTimeout(first);
        clearInterval(timer);
        leaving.abort();
      };
    });
  }

  private async read(path: string, signal: AbortSignal): Promise<void> {
    try {
      this.nodes = (await node.json<{ nodes: NodeHistory[] }>(path, { signal })).nodes;
      this.error = '';
    } catch (failure) {
      this.error = signal.aborted ? '' : `The last hour cannot be read: ${(failure as Error).message}`;
    }
  }
}
