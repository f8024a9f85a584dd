import { bytes, number } from '../shared/format';

/** A row of GET /cluster/limits. Sizes count in bytes, and CPUs in billionths. */
export interface Limit {
  owner: string;
  name: string;
  limit: number;
  limitText: string;
  /** Missing for the limits of a single container. */
  used?: number;
  usedText?: string;
  usedBy?: string;
}

/** Containers of one kind. A limit of 0 stands for the owner's default. */
export interface Replicas {
  count: number;
  runs: boolean;
  memory: number;
  processors: number;
  ports: number;
}

/** What a change asks for. */
export interface Needs {
  containers: Replicas[];
  networks: string[];
  volumes: string[];
  /** Whether some of it could not be read, and counts with the defaults. */
  isRough?: boolean;
}

export interface Sized {
  Memory?: number;
  NanoCpus?: number;
  CpuQuota?: number;
  CpuPeriod?: number;
  PortBindings?: Record<string, unknown[] | null> | null;
}

export const OWNER_LABEL = 'dockermod.owner';

export const LIMIT_TITLES: Record<string, string> = {
  containers: 'Containers',
  memory: 'Memory',
  processors: 'CPUs',
  networks: 'Networks',
  volumes: 'Volumes',
  ports: 'Published ports',
  'container-memory': 'Default memory limit',
  'container-processors': 'Default CPU limit',
  'log-size': 'Logs',
};

export const titleOf = (name: string) => LIMIT_TITLES[name] ?? name;

export function amountOf(name: string, value: number): string {
  return name === 'memory' ? bytes(value).replace('.0 ', ' ') : number(name === 'processors' ? value / 1e9 : value);
}

/** Reads what the host configuration of a container counts. */
export function replicasOf(config: Sized, runs: boolean, count = 1): Replicas {
  const byQuota = (Math.max(0, config.CpuQuota ?? 0) / (config.CpuPeriod || 100_000)) * 1e9;
  const ports = Object.values(config.PortBindings ?? {}).reduce((sum, bindings) => sum + (bindings ? Math.max(1, bindings.length) : 0), 0);
  return { count, runs, memory: config.Memory ?? 0, processors: config.NanoCpus || byQuota, ports };
}

/**
 * Counts as the nodes do: an owner who is above a limit may still do what needs no more of it.
 * `needs` has only the networks and volumes that do not exist yet.
 */
export function forecast(limits: Limit[], needs: Needs, replaced: Replicas[]): (Limit & { after: number; more: number; isOver: boolean })[] {
  const usual = (name: string) => limits.find((each) => each.name === `container-${name}`)?.limit ?? 0;
  const sum = (name: string, all: Replicas[]) =>
    all.reduce((total, each) => {
      const isSize = name === 'memory' || name === 'processors' || name === 'ports';
      return total + each.count * (isSize ? Number(each.runs) * (each[name] || usual(name)) : Number(name === 'containers'));
    }, 0);
  return limits.flatMap((limit) => {
    const { name, used } = limit;
    const more = name === 'networks' || name === 'volumes' ? needs[name].length : sum(name, needs.containers) - sum(name, replaced);
    return used === undefined ? [] : [{ ...limit, more, after: Math.max(0, used + more), isOver: more > 0 && used + more > limit.limit }];
  });
}
