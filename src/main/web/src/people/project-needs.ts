import { readMemory, readPorts } from '../create/syntax';
import { type Needs, replicasOf } from './limits';
import { listOf, mapOf, readYaml, type Yaml } from './yaml';

const NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

const at = (value: Yaml, path: string) => path.split('.').reduce((inner, key) => mapOf(inner)[key], value);

const textAt = (value: Yaml, ...paths: string[]) => paths.map((path) => at(value, path)).find((found) => typeof found === 'string') ?? '';

/** An override file adds to the lists of the main one. */
function merged(first: Yaml, second: Yaml): Yaml {
  if (typeof first !== 'object' || typeof second !== 'object') {
    return second ?? first;
  }
  const keys = Object.keys({ ...mapOf(first), ...mapOf(second) });
  return Array.isArray(first) ? [...new Set([...first, ...listOf(second)])] : Object.fromEntries(keys.map((key) => [key, merged(first[key], mapOf(second)[key])]));
}

/**
 * Reads what a project counts against the limits of its owner. The check of the node tells the services and their
 * replicas, and the files tell the rest. `isRough` says that they use something that this reader does not follow.
 */
export function needsOfProject(project: string, files: Record<string, string>, steps: { service: string; containers: number }[]): Needs {
  const variables = new Map([...(files['.env'] ?? '').matchAll(/^(?:export )?(\w+) *= *["']?(.*?)["']?(?: +#.*)? *\r?$/gm)].map(([, name, value]) => [name, value]));
  const fill = (text: string) => text.replace(/\$(?:(\w+)|\{(\w+)(?::?-([^}]*)|:?\?[^}]*)?\})/g, (_, plain, braced, usual = '') => variables.get(plain ?? braced) || usual);
  const read = (names: string[]) => readYaml(names.map((name) => files[name]).find(Boolean) ?? '', fill);
  const model = merged(read(NAMES), read(NAMES.map((name) => name.replace('.', '.override.'))));
  const active = steps.filter(({ containers }) => containers > 0).map((step) => ({ ...step, spec: mapOf(at(model, 'services'))[step.service] }));
  let isRough = variables.has('COMPOSE_FILE') || active.some(({ spec }) => !spec || at(spec, 'extends'));

  function orRough(count: () => number): number {
    try {
      return count();
    } catch {
      isRough = true;
      return 0;
    }
  }

  const containers = active.map(({ service, containers: count, spec }) => ({
    count,
    runs: !active.some((other) => at(mapOf(at(other.spec, 'depends_on'))[service], 'condition') === 'service_completed_successfully'),
    memory: orRough(() => readMemory(textAt(spec, 'deploy.resources.limits.memory', 'mem_limit'))),
    processors: Math.round(Number(textAt(spec, 'deploy.resources.limits.cpus', 'cpus')) * 1e9) || 0,
    ports: listOf(at(spec, 'ports')).reduce((sum: number, port) => sum + (typeof port === 'string' ? orRough(() => replicasOf({ PortBindings: readPorts(port) }, true).ports) : 1), 0),
  }));

  /** Compose creates only the networks and volumes that a service uses. */
  const created = (section: string, keys: string[]) =>
    [...new Set(keys)].flatMap((key) => {
      const entry = mapOf(at(model, section))[key];
      return (at(entry, 'external') ?? 'false') === 'false' ? [textAt(entry, 'name') || `${project}_${key}`] : [];
    });
  const networks = active.flatMap(({ spec }) => {
    const named = [...listOf(at(spec, 'networks')).map(String), ...Object.keys(mapOf(at(spec, 'networks')))];
    return named.length > 0 || at(spec, 'network_mode') ? named : ['default'];
  });
  const mounts = active.flatMap(({ spec }) => listOf(at(spec, 'volumes'))).map((mount) => {
    const [source = '', , options = ''] = typeof mount === 'string' ? mount.split(':') : [textAt(mount, 'source')];
    return { source, isReadOnly: options.split(',').includes('ro') || at(mount, 'read_only') === 'true' };
  });
  // the nodes keep the mounted files of a project in two volumes
  const ofFiles = mounts.filter(({ source }) => Object.keys(files).some((name) => `./${name}/`.startsWith(`${source.replace(/\/$/, '')}/`))).map(({ isReadOnly }) => (isReadOnly ? 'dockermod-files' : 'dockermod-data'));
  const ofConfigs = ['configs', 'secrets'].some((section) => Object.values(mapOf(at(model, section))).some((entry) => at(entry, 'file'))) ? ['dockermod-files'] : [];
  const volumes = mounts.map(({ source }) => source).filter((source) => Object.hasOwn(mapOf(at(model, 'volumes')), source));
  return { containers, networks: created('networks', networks), volumes: created('volumes', [...volumes, ...ofFiles, ...ofConfigs]), isRough };
}
