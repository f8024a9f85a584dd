import { node } from '../api/node.svelte';
import type { Container } from '../api/types';

/** A project is its name on its home. Only one whose files belong to somebody else has an owner here. */
export interface Place {
  name: string;
  host: string;
  owner?: string;
}

/** The address of a project's screen, or of one of its tabs. */
export function addressOf({ name, host, owner }: Place, tab: '' | 'files' | 'secrets' | 'history' = ''): string {
  const query = new URLSearchParams({ ...(host && { node: host }), ...(owner && { owner }) });
  return `/ui/projects/${encodeURIComponent(name)}${tab && `/${tab}`}${query.size > 0 ? `?${query}` : ''}`;
}

/** The address of a project's files. */
export function filesOf(name: string, host: string): string {
  return addressOf({ name, host }, 'files');
}

export function placeOfContainer({ labels, dockerInstance, owner }: Pick<Container, 'labels' | 'dockerInstance' | 'owner'>): Place | undefined {
  const name = labels['com.docker.compose.project'];
  return name ? { name, host: labels['dockermod.home'] || dockerInstance, owner: node.me?.role === 'user' ? undefined : owner } : undefined;
}

/** The address of the project of a container, if it has one. */
export function projectOf(container: Container): string | undefined {
  const place = placeOfContainer(container);
  return place && addressOf(place);
}

/** The path of Docker's list of a project's containers or volumes. Unlike the page's own list, it has all labels. */
export function listingOf(kind: 'containers/json' | 'volumes', project: string): string {
  return `/${kind}?${new URLSearchParams({ ...(kind !== 'volumes' && { all: '1' }), filters: JSON.stringify({ label: [`com.docker.compose.project=${project}`] }) })}`;
}
