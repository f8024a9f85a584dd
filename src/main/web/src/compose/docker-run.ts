import { readCommand } from '../create/syntax';
import { ENDPOINT, LISTS, MAPS, NUMBERS, SHORT, SWITCHES, TEXTS } from './run-flags';

type Value = string | number | boolean | Value[] | Tree;

interface Tree {
  [key: string]: Value;
}

export interface Converted {
  text: string;
  /** The flags and commands that the file lacks, as they were written. */
  left: string[];
}

const RUN = /^(?:\$+ +)?(?:sudo +)?docker +(?:container +)?run\s/;

export const isDockerRun = (text: string) => /^(?:\s*#.*\n)*\s*(?:\$ +)?(?:sudo +)?docker /.test(text) && /\bdocker +(container +)?run\s/.test(text);

const tree = (): Tree => Object.create(null) as Tree;

const branch = (root: Tree, keys: string[]) => keys.reduce((at, key) => (at[key] ??= tree()) as Tree, root);

/** Turns the `docker run` commands of a text into the services of a compose file. Throws a sentence about a mistake. */
export function convert(text: string): Converted {
  const file = tree();
  const left: string[] = [];
  for (const command of commandsIn(text, left)) {
    if (RUN.test(command)) {
      addService(file, readCommand(command.replace(RUN, '')), left);
    } else {
      left.push(command);
    }
  }
  const [first] = Object.keys(file.services ?? {});
  if (!first) {
    throw new Error('The text has no command that begins with “docker run”.');
  }
  const notes = left.map((each) => `# Not converted: ${each.replace(/\s+/g, ' ')}\n`).join('');
  return { text: notes + yamlOf({ name: first, ...file }, ''), left };
}

/** Splits a script. Compose fills in variables as a shell does, so a dollar that the shell leaves alone is doubled. */
function commandsIn(text: string, left: string[]): string[] {
  const expand = (piece: string) =>
    piece.replace(/\\.|\$\(pwd\)|`pwd`|\$PWD\b|\$\{PWD\}|\$\([^)]*\)|`[^`]*`/gs, (part) => {
      if (part[0] === '\\') {
        return part === '\\$' ? '$$' : part === '\\\n' ? '' : part;
      }
      if (/^\W+pwd\W?$/i.test(part)) {
        return '.';
      }
      left.push(`${part}, which only a shell can run: set RESULT_${left.length + 1} in .env`);
      return `\${RESULT_${left.length}:?}`;
    });
  const commands = [''];
  const pieces = /'[^']*'|"(?:\\.|[^"\\])*"|\\.|\$\([^)]*\)|`[^`]*`|\$PWD\b|\$\{[^}]*\}|(?<=^|\s)#[^\n]*|&&|\|\||(?:(?<=\s)\d)?[<>]+&?|./gs;
  for (const [piece] of text.replaceAll('\r\n', '\n').replace(/\\[ \t]+\n/g, '\\\n').matchAll(pieces)) {
    if (/^([\n;&|]|&&|\|\|)$/.test(piece)) {
      commands.push('');
    } else if (/^\d?[<>]/.test(piece)) {
      commands.push(piece);
    } else if (!/^#./.test(piece)) {
      commands.push(commands.pop()! + (piece[0] === "'" ? piece.replaceAll('$', '$$$$') : expand(piece)));
    }
  }
  return commands.map((command) => command.trim()).filter((command) => command && command !== '#');
}

/** Takes the flags from the beginning of the words. */
function* flagsIn(words: string[]): Generator<{ flag: string; value: string; written: string }> {
  while (words[0]?.startsWith('-')) {
    const word = words.shift()!;
    if (word === '--') {
      return;
    }
    const [, name = '', rest] = (word[1] === '-' ? /^(--[^=]*)(=.*)?$/s : /^(-.?)(.+)?$/s).exec(word) ?? [];
    const flag = name[1] === '-' ? name.slice(2) : (SHORT.get(name.slice(1)) ?? name);
    if (SWITCHES.has(flag)) {
      const value = rest?.[0] === '=' ? rest : '';
      words.unshift(...(rest && !value ? [`-${rest}`] : []));
      yield { flag, value: value.slice(1), written: name + value };
    } else {
      const value = rest?.replace(/^=/, '') ?? (/^-\D/.test(words[0] ?? '') ? '' : (words.shift() ?? ''));
      yield { flag, value, written: `${name} ${value}`.trim() };
    }
  }
}

function addService(file: Tree, words: string[], left: string[]): void {
  const services = branch(file, ['services']);
  const service = tree();
  const flags = [...flagsIn(words)];
  // the flags for a network's addresses can stand before the network
  for (const { flag, value, written } of [...flags.filter((each) => !ENDPOINT.has(each.flag)), ...flags.filter((each) => ENDPOINT.has(each.flag))]) {
    if (!addFlag(file, service, flag, value)) {
      left.push(written);
    }
  }
  const [image, ...command] = words;
  if (!image) {
    const unknown = left.length > 0 ? ` These flags are not converted, and one may have taken it for its value: ${left.join(', ')}.` : '';
    throw new Error(`The command names no image: write it after the flags.${unknown}`);
  }
  const base = String(service.container_name ?? image.replace(/@.*/, '').split('/').at(-1)!.replace(/:.*/, '')).toLowerCase().replace(/[^a-z\d_-]+/g, '-').replace(/^[-_]+/, '') || 'app';
  let name = base;
  for (let number = 2; name in services; number++) {
    name = `${base}-${number}`;
  }
  services[name] = { image, ...service, ...(command.length > 0 && { command }) };
}

/** Returns whether the service now has what the flag means. */
function addFlag(file: Tree, service: Tree, flag: string, value: string): boolean {
  const set = (path: string, to: Value) => ((branch(service, path.split('.').slice(0, -1))[path.split('.').at(-1)!] = to), true);
  const add = (key: string, item: Value, to = service) => ((to[key] ??= []) as Value[]).push(item) > 0;
  // a volume keeps its name, and with it the data that it has
  const declare = (volume: string) => /^[a-z\d][\w.-]+$/i.test(volume) && (branch(file, ['volumes'])[volume] = { name: volume });
  const [, key, rest = ''] = /^([^=]+)=(.*)$/s.exec(value) ?? [];
  if (SWITCHES.has(flag)) {
    return SWITCHES.get(flag) ? set(SWITCHES.get(flag)!, !/^(false|f|0)$/i.test(value)) : flag === 'detach' || flag === 'quiet';
  } else if (flag === 'entrypoint') {
    return set('entrypoint', value ? [value] : []);
  } else if (!value) {
    return false;
  } else if (TEXTS.has(flag)) {
    return set(TEXTS.get(flag)!, flag === 'memory-swap' && value === '-1' ? -1 : value);
  } else if (NUMBERS.has(flag)) {
    return /^-?\d+$/.test(value) && set(NUMBERS.get(flag)!, Number(value));
  } else if (LISTS.has(flag)) {
    return add(LISTS.get(flag)!, flag === 'env' && !key && /^\w+$/.test(value) ? `${value}=\${${value}}` : value);
  } else if (MAPS.has(flag) && key) {
    branch(service, MAPS.get(flag)!.split('.'))[key] = rest;
    return true;
  } else if (ENDPOINT.has(flag)) {
    const [network] = Object.values(service.networks ?? {}) as Tree[];
    return network !== undefined && (flag.endsWith('alias') ? add('aliases', value, network) : Boolean((network[ENDPOINT.get(flag)!] = value)));
  }
  switch (flag) {
    case 'volume':
      declare(value.includes(':') ? value.split(':')[0]! : '');
      return add('volumes', value);
    case 'mount': {
      const mount = mountOf(value);
      declare(mount?.type === 'volume' ? String(mount.source ?? '') : '');
      return mount !== undefined && add('volumes', mount);
    }
    case 'net':
    case 'network':
      if (/^(host|none|bridge|default|container:.+)$/.test(value)) {
        return set('network_mode', value === 'default' ? 'bridge' : value);
      }
      return !key && Boolean(branch(service, ['networks', value])) && Boolean((branch(file, ['networks'])[value] = { external: true }));
    case 'volumes-from':
      return add('volumes_from', `container:${value}`);
    case 'stop-timeout':
      return /^\d+$/.test(value) && set('stop_grace_period', `${value}s`);
    case 'ulimit': {
      const [soft = 0, hard = soft] = rest.split(':').map(Number);
      return /^\w+=-?\d+(:-?\d+)?$/.test(value) && set(`ulimits.${key}`, { soft, hard });
    }
    case 'gpus':
      return /^(all|\d+)$/.test(value) && set('deploy.resources.reservations.devices', [{ count: Number(value) || value, capabilities: ['gpu'] }]);
    default:
      return false;
  }
}

function mountOf(value: string): Tree | undefined {
  const keys = new Map(Object.entries({ type: 'type', source: 'source', src: 'source', target: 'target', destination: 'target', dst: 'target', readonly: 'read_only', ro: 'read_only' }));
  const mount: Tree = { type: 'volume' };
  for (const [, option = '', text = ''] of value.matchAll(/([^,=]+)=?([^,]*)/g)) {
    const key = keys.get(option);
    if (!key) {
      return undefined;
    }
    mount[key] = key === 'read_only' ? !/^(false|0)$/.test(text) : text;
  }
  return mount;
}

/** Quotes all that YAML could take for something else than a text. */
function scalar(value: string | number | boolean): string {
  const isPlain = typeof value !== 'string' || (/^([a-z/$]|\.\.?\/)[\w./:=@+${}-]*(?<!:)$/i.test(value) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(value));
  return isPlain ? String(value) : JSON.stringify(value);
}

function yamlOf(value: Tree | Value[], indent: string): string {
  const lines = Object.entries(value).map(([key, item]) => {
    const head = indent + (Array.isArray(value) ? '-' : `${scalar(key)}:`);
    if (typeof item !== 'object' || Object.keys(item).length === 0) {
      return `${head} ${typeof item === 'object' ? JSON.stringify(item) : scalar(item)}\n`;
    }
    const below = yamlOf(item, `${indent}  `);
    return Array.isArray(value) ? `${head} ${below.trimStart()}` : `${head}\n${below}`;
  });
  return lines.join('');
}
