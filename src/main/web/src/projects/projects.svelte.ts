import { node } from '../api/node.svelte';
import type { Container } from '../api/types';
import { addressOf, type Place, placeOfContainer } from '../compose/link';
import { containers } from '../data/containers.svelte';
import { isTemporary } from '../charts/temporary';
import type { Backup, Stored } from './types';

export interface Overview extends Place {
  address: string;
  members: Container[];
  stored?: Stored;
  backup?: Backup;
}

export const serviceOf = ({ labels, name }: Container) => labels['com.docker.compose.service'] ?? name;

/** All projects: those with containers, and those of which only the files are left. */
class Projects {
  /** Why the stored projects are missing. */
  error = $state('');

  private stored = $state.raw<Stored[]>();

  readonly all = $derived.by(() => {
    void containers.version;
    const found = new Map<string, Overview>();
    const at = (place: Place, address = addressOf(place)) => found.get(address) ?? found.set(address, { ...place, address, members: [] }).get(address)!;
    for (const container of [...containers.all()].sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }))) {
      const place = placeOfContainer(container);
      if (place && !isTemporary(container, node.me?.role)) {
        at(place).members.push(container);
      }
    }
    for (const stored of this.stored ?? []) {
      const place = { name: stored.name, host: stored.dockerInstance };
      Object.assign((stored.changed ? at(place) : found.get(addressOf(place))) ?? {}, { backup: stored.backup }, stored.changed && { stored });
    }
    return [...found.values()].sort((one, other) => Number(!one.members.length) - Number(!other.members.length) || one.name.localeCompare(other.name));
  });

  get isLoaded(): boolean {
    return containers.isLoaded && this.stored !== undefined;
  }

  async load(): Promise<void> {
    try {
      this.stored = node.may('create') ? (await node.json<{ projects: Stored[] }>('/cluster/projects?all=true')).projects : [];
      this.error = '';
    } catch (failure) {
      this.stored ??= [];
      this.error = (failure as Error).message;
    }
  }
}

export const projects = new Projects();
