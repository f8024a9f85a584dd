import type { ClusterNode } from '../api/types';
import { containers } from '../data/containers.svelte';

/** The containers of a node as the list shows them. The node's own numbers include temporary ones, and serve when the page lacks the rows. */
export function countsOf(node: ClusterNode): { running: number; all: number } {
  void containers.version;
  if (!containers.isLoaded || containers.isRemote || !node.registered) {
    return { running: node.running ?? 0, all: node.containers ?? 0 };
  }
  const rows = containers.listed().filter(({ dockerInstance }) => dockerInstance === node.dockerInstance);
  return { running: rows.filter(({ state }) => state === 'running').length, all: rows.length };
}
