import { node } from '../api/node.svelte';
import { KINDS, type Kind, type Listed, type Row, type Volume } from './kinds';
import { type UsedRow, withUsers } from './use';

export const INCOMPLETE = 'X-DockerMod-Incomplete';

/** A daemon looks at each file of each volume. */
const MEASURING = 5 * 60_000;

/** The images, networks or volumes of all nodes, with their users and sizes. */
export class Inventory {
  /** Names the nodes that did not answer. Nobody knows what their containers use. */
  missing = $state('');
  error = $state('');
  isLoaded = $state(false);
  isMeasuring = $state(false);

  private listed = $state.raw<UsedRow[]>([]);
  private sizes = $state.raw(new Map<string | undefined, number>());

  readonly rows = $derived(
    this.listed.map((row) => {
      const size = this.sizes.get(row.keys[0]);
      return size === undefined ? row : { ...row, size, ownSize: size };
    }),
  );
  /** Why the page cannot say what is unused, or an empty text. */
  readonly doubt = $derived(this.error || this.missing);
  readonly unused = $derived(this.doubt ? [] : this.rows.filter((row) => row.users.length === 0 && mayDelete(row)));

  readonly kind: Kind;

  constructor(kind: Kind) {
    this.kind = kind;
  }

  async load(): Promise<void> {
    const { path, read } = KINDS[this.kind];
    try {
      // in this order, so that a new object never comes without its container
      const objects = await list<unknown>(path);
      const containers = await list<Listed[]>('/containers/json?all=1').catch((failure: Error) => ({ body: [], missing: `the containers (${failure.message})` }));
      this.listed = withUsers(this.kind, read(objects.body), containers.body).sort((a, b) => a.name.localeCompare(b.name));
      this.missing = objects.missing || containers.missing;
      this.error = '';
    } catch (failure) {
      this.error = (failure as Error).message;
    }
    this.isLoaded = true;
  }

  /** Asks for the sizes of volumes, which no list has. After a failure, they stay unknown. */
  async measure(): Promise<void> {
    if (this.kind !== 'volumes' || this.isMeasuring) {
      return;
    }
    this.isMeasuring = true;
    type Usage = { Volumes?: Volume[] | null; VolumeUsage?: { Items?: Volume[] } };
    const usage = await node.json<Usage>('/system/df?type=volume&verbose=1', { patience: MEASURING }).catch((): Usage => ({}));
    const volumes = [...(usage.Volumes ?? []), ...(usage.VolumeUsage?.Items ?? [])];
    this.sizes = new Map(volumes.flatMap(({ Name, Nodes, UsageData }) => (UsageData && UsageData.Size >= 0 ? [[`${Nodes[0]}/${Name}`, UsageData.Size]] : [])));
    this.isMeasuring = false;
  }
}

async function list<T>(path: string): Promise<{ body: T; missing: string }> {
  const response = await node.ask(path);
  return { body: (await response.json()) as T, missing: response.headers.get(INCOMPLETE) ?? '' };
}

export function mayDelete(row: Row): boolean {
  return !row.isFixed && node.may(row.isCommon ? 'administer' : 'change');
}

/** Deletes an object, never by force. Returns the reason of a failure, or an empty text. */
export async function remove(row: Row): Promise<string> {
  try {
    const response = await node.ask(row.path, { method: 'DELETE', patience: MEASURING });
    await response.text();
    return response.headers.has(INCOMPLETE) ? `It may remain on ${response.headers.get(INCOMPLETE)}` : '';
  } catch (failure) {
    return (failure as Error).message;
  }
}
