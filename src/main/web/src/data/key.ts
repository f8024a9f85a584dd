import type { Container } from '../api/types';

/** A container is a node and an id: a cloned host has the ids of its original. The nodes accept this key as a reference. */
export function keyOf({ dockerInstance, containerId }: Pick<Container, 'dockerInstance' | 'containerId'>): string {
  return `${dockerInstance}/${containerId}`;
}
