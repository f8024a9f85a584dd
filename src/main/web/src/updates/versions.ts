import type { Container } from '../api/types';
import { count } from '../shared/format';

/** The containers of one image that have the same status. */
export interface ImageVersion {
  image: string;
  status: 'outdated' | 'unknown' | 'current' | 'local' | 'pinned';
  error?: string;
  /** Why an update to the newer image has failed before. */
  failure?: string;
  containers: Pick<Container, 'containerId' | 'name' | 'dockerInstance'>[];
}

export interface ImageVersions {
  images: ImageVersion[];
  /** The errors of the nodes that did not list their containers. */
  errors: string[];
}

const SHOWN_NAMES = 5;

export function namesOf({ containers }: ImageVersion): string {
  const names = containers.slice(0, SHOWN_NAMES).map(({ name }) => name).join(', ');
  return containers.length > SHOWN_NAMES ? `${names} and ${containers.length - SHOWN_NAMES} more` : names;
}

/** The list of a large cluster does not have all containers, so the actions get them from here. */
export function containersOf(versions: ImageVersion[]): Container[] {
  return versions.flatMap(({ image, containers }) =>
    containers.map((container) => ({ ...container, image, names: [container.name], state: 'running', labels: {}, created: 0 })),
  );
}

/** Counts the containers that need no update. */
export function restOf(versions: ImageVersion[]): string {
  return Object.entries({ current: 'the newest image', local: 'an image that was made in this cluster', pinned: 'an image with a fixed digest or id' })
    .map(([wanted, text]) => ({ text, total: containersOf(versions.filter(({ status }) => status === wanted)).length }))
    .filter(({ total }) => total > 0)
    .map(({ text, total }) => `${count(total, 'container')} ${total === 1 ? 'has' : 'have'} ${text}.`)
    .join(' ');
}
