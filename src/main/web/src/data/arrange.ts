import type { Container } from '../api/types';
import { keyOf } from './key';
import { projectOf, type Search } from './search';

/** A line of the list: a container, or the head of a group. */
export type Item =
  | { kind: 'container'; key: string; container: Container }
  | { kind: 'group'; key: string; name: string; members: Container[] };

export type SortKey = 'name' | 'node' | 'image' | 'owner' | 'state' | 'since' | 'created' | 'cpu' | 'memory';

/** A key, with a minus before it for the reverse order. */
export interface Sort {
  key: SortKey;
  isReverse: boolean;
}

/** A load begins with the largest value, and everything else with the smallest. */
export function isDescending({ key, isReverse }: Sort): boolean {
  return isReverse !== (key === 'cpu' || key === 'memory');
}

export type Measured = (id: string) => { cpu: number; memory: number } | undefined;

/**
 * Filters, sorts and groups the containers. It keeps the last order, since an order that is nearly right is sorted in
 * no time.
 */
export class Arrangement {
  private order: Container[] = [];

  arrange(all: Iterable<Container>, search: Search, sort: Sort, measured: Measured): Container[] {
    const missing = new Map<string, Container>();
    for (const container of all) {
      if (search.matches(container)) {
        missing.set(keyOf(container), container);
      }
    }
    const next: Container[] = [];
    for (const key of this.order.map(keyOf)) {
      const container = missing.get(key);
      if (container) {
        next.push(container);
        missing.delete(key);
      }
    }
    next.push(...missing.values());
    const direction = sort.isReverse ? -1 : 1;
    const value = valueOf(sort.key, measured);
    this.order = next.sort((a, b) => direction * compare(value(a), value(b)) || compare(a.name, b.name));
    return this.order;
  }
}

function valueOf(key: SortKey, measured: Measured): (container: Container) => string | number {
  switch (key) {
    case 'node':
      return (container) => container.dockerInstance;
    case 'owner':
      return (container) => container.owner ?? '';
    case 'created':
      return (container) => -container.created;
    case 'since':
      return (container) => -(container.since ?? container.created);
    case 'cpu':
    case 'memory':
      return (container) => -(measured(keyOf(container))?.[key] ?? -1);
    default:
      return (container) => container[key];
  }
}

function compare(a: string | number, b: string | number): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Puts the containers of each compose project below a head. The others follow. */
export function group(containers: Container[], closed: ReadonlySet<string>): Item[] {
  const projects = new Map<string, Container[]>();
  const others: Container[] = [];
  for (const container of containers) {
    const name = projectOf(container);
    if (!name) {
      others.push(container);
    } else if (projects.has(name)) {
      projects.get(name)!.push(container);
    } else {
      projects.set(name, [container]);
    }
  }
  const items: Item[] = [];
  for (const name of [...projects.keys()].sort()) {
    const members = projects.get(name)!;
    items.push({ kind: 'group', key: `project ${name}`, name, members });
    if (!closed.has(name)) {
      items.push(...list(members));
    }
  }
  if (projects.size > 0 && others.length > 0) {
    items.push({ kind: 'group', key: 'others', name: '', members: others });
    return closed.has('') ? items : [...items, ...list(others)];
  }
  return [...items, ...list(others)];
}

export function list(containers: Container[]): Item[] {
  return containers.map((container) => ({ kind: 'container', key: keyOf(container), container }));
}
