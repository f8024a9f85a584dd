import type { Container } from '../api/types';
import { addressOf, placeOfContainer } from '../compose/link';
import { containers } from '../data/containers.svelte';

/** The address of a container's screen. It has the name, so that a link survives the next deployment. */
export function screenOf(container: Pick<Container, 'name' | 'containerId' | 'dockerInstance'>): string {
  return `/ui/containers/${containers.referenceTo(container).split('/').map(encodeURIComponent).join('/')}`;
}

/** The address of the form that edits a container. */
export function editorOf({ dockerInstance, name }: Container): string {
  return `/ui/edit/${dockerInstance}/${name}`;
}

/** The address of the compose file of a container's project, if the person may open one. */
export function composeFileOf(container: Container): string | undefined {
  const place = placeOfContainer(container);
  return place && !place.owner ? addressOf(place, 'files') : undefined;
}
