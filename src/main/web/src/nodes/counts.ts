import type { ClusterNode, Container } from '../api/types';
import { containers } from '../data/containers.svelte';

/** The containers of a node as the list shows them, unless the page lacks the rows. */
export function rowsOf(node: ClusterNode): Container[] | undefined {
  void containers.version;
  const hasRows = containers.isLoaded && !containers.isRemote && node.registered;
  return hasRows ? containers.listed().filter(({ dockerInstance }) => dockerInstance === node.dockerInstance) : undefined;
}

/** The node's own numbers include temporary containers, so they serve only when the page lacks the rows. */
export function countsOf(node: ClusterNode): { running: number; all: number } {
  const rows = rowsOf(node);
  return rows ? { running: rows.filter(({ state }) => state === 'running').length, all: rows.length } : { running: node.running ?? 0, all: node.containers ?? 0 };
}
