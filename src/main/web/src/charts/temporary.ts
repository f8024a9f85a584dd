import type { ClusterEvent, Container } from '../api/types';

/*
 * DockerMod's temporary containers. Only names and verified owners count here, because an image can have any label.
 */

/** The nodes refuse these names to users: helpers, the journals of moves, and the copies of a move or an update. */
const RESERVED = /^dockermod-(move|helper)-x?[0-9a-f]{12,16}[.-]|^dockermod-files-[0-9a-f-]{36}$|\.dockermod-(new|old|done|moved)$/;

/** A deploy names a new replica and the old one so. A user can choose such a name, too. */
const SUCCESSOR = /^[0-9a-f]{12}_/;
const RETIRED = /\.old-[0-9a-f]{12}$/;

const PROJECT = 'com.docker.compose.project';
const MOVED = '.dockermod-moved';
const NEW = '.dockermod-new';

/** An event has only the labels that fit into 16 kB, so one with nearly that many can lack its owner. */
const ALL_LABELS = 15_000;

/** The name without what a move, an update or a deploy has added to it. */
export function realName(name: string): string {
  return name.replace(/\.dockermod-(new|old|done|moved)$/, '').replace(RETIRED, '').replace(SUCCESSOR, '');
}

/** Whether lists leave a container out. The copies of a user's deploy are left out only for those who are no administrator or viewer. */
export function isTemporary({ name, owner, labels }: Pick<Container, 'name' | 'owner' | 'labels'>, role: string | undefined): boolean {
  const isTrusted = role === 'user' || role === 'reader' || (!owner && !hasOwner(labels));
  return RESERVED.test(name) || (isTrusted && PROJECT in labels && (RETIRED.test(name) || SUCCESSOR.test(name)));
}

function hasOwner(labels: Record<string, string>): boolean {
  return Boolean(labels['dockermod.owner']) || JSON.stringify(labels).length > ALL_LABELS;
}

/** An event, or a whole deploy, which has a project and the hosts of its replicas. */
export type Folded = ClusterEvent & {
  project?: string;
  hosts?: string;
  /** It is of a new replica that never took the place of the old one. */
  isTrial?: boolean;
};

/**
 * The events for people, the newest first as in `events`: without those of temporary containers, and with one event
 * `container-moved` for each move, which is `container-moving` until the old container is gone. A move that fails keeps
 * the events of its real containers.
 */
export function foldEvents(events: ClusterEvent[], role: string | undefined): Folded[] {
  const hidden = new Set<ClusterEvent>();
  const moves = new Map<string, ClusterEvent>();
  const ordered = events.toReversed();
  ordered.forEach((left, i) => {
    if (left.event !== 'container-renamed' || !left.name?.endsWith(MOVED)) {
      return;
    }
    const name = realName(left.name);
    const later = ordered.slice(i + 1);
    const end = later.find((each) => each.containerId === left.containerId && each.dockerInstance === left.dockerInstance);
    const until = end ? later.indexOf(end) : later.length;
    const copy = later.slice(0, until).find((each) => each.event === 'container-created' && each.name === name && isOfSameOwner(each, left));
    if (copy && end?.event !== 'container-renamed') {
      const before = ordered.slice(0, i).findLast((each) => each.containerId === left.containerId);
      const ofCopy = later.filter((each) => each.containerId === copy.containerId);
      const start = later.slice(0, until).find((each) => each.event === 'container-started' && each.containerId === copy.containerId);
      const isStop = before?.event === 'container-died' && Date.parse(left.time) - Date.parse(before.time) < 10_000;
      [copy, start, isStop ? before : undefined, ofCopy.find((each) => each.event === 'container-rescheduled')].forEach((each) => each && hidden.add(each));
      const key = `${left.dockerInstance} ${copy.labels?.['dockermod.request'] ?? copy.id}`;
      const first = moves.get(key);
      moves.set(key, first ? { ...first, reason: `${first.reason ? `${first.reason},` : 'with'} ${name}` } : { ...copy, event: end ? 'container-moved' : 'container-moving', from: left.dockerInstance });
    }
  });
  const trials = new Set<ClusterEvent>();
  const deploys = foldDeploys(ordered, hidden, trials);
  const shown = events.flatMap((event) => (hidden.has(event) ? [] : tidy(trials.has(event) ? { ...event, isTrial: true } : event, role)));
  return [...deploys, ...shown, ...moves.values()].sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
}

/**
 * Returns one event for each deploy that replaces containers, and hides its steps. It names each new replica, so nobody
 * can hide a container behind such a name. The end of a new replica stays, because it can say why the deploy failed.
 */
function foldDeploys(ordered: ClusterEvent[], hidden: Set<ClusterEvent>, trials: Set<ClusterEvent>): Folded[] {
  const lives = groupBy(ordered, ({ containerId }) => containerId?.slice(0, 12) ?? '');
  const successors = ordered.filter(({ event, name = '', labels }) => event === 'container-created' && SUCCESSOR.test(name) && labels?.[PROJECT]);
  const deploys = groupBy(successors, ({ id, labels }) => `${labels?.['dockermod.owner']} ${labels?.[PROJECT]} ${labels?.['dockermod.request'] ?? id}`);
  return [...deploys.values()].map((created) => {
    const results = created.map((first) => {
      const since = (id = '') => (lives.get(id.slice(0, 12)) ?? []).filter((each) => Date.parse(each.time) >= Date.parse(first.time));
      const [own, old] = [since(first.containerId), since(first.name).filter(({ labels }) => labels?.[PROJECT] === first.labels?.[PROJECT] && labels?.['dockermod.owner'] === first.labels?.['dockermod.owner'])];
      const back = old.findIndex(({ name = '', oldName = '' }) => RETIRED.test(oldName) && !RETIRED.test(name));
      const hasFailed = back >= 0 || own.some(({ event, name }) => event === 'container-removed' && name === first.name);
      const isDone = !hasFailed && old.some(({ event }) => event === 'container-removed');
      const firstOf = (kind: string) => own.find(({ event, health }) => event === kind || health === kind);
      const steps = [first, firstOf('container-started'), firstOf('healthy'), own.find(({ oldName }) => oldName === first.name), hasFailed ? firstOf('container-removed') : undefined];
      [...steps, ...(isDone ? old : old.slice(0, back + 1))].forEach((each) => each && hidden.add(each));
      own.filter(({ name }) => hasFailed && name === first.name).forEach((each) => trials.add(each));
      return hasFailed ? 'deploy-failed' : isDone ? 'deployed' : 'deploying';
    });
    const first = created[0]!;
    const event = ['deploy-failed', 'deploying', 'deployed'].find((result) => results.some((each) => each === result))!;
    const distinct = (texts: string[]) => [...new Set(texts)].sort().join(', ');
    return { ...first, event, name: undefined, project: first.labels?.[PROJECT], hosts: distinct(created.map(({ dockerInstance }) => dockerInstance)), reason: distinct(created.map(({ name = '' }) => realName(name))) };
  });
}

function groupBy<T>(all: T[], keyOf: (each: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  all.forEach((each) => groups.get(keyOf(each))?.push(each) ?? groups.set(keyOf(each), [each]));
  return groups;
}

function isOfSameOwner(copy: ClusterEvent, left: ClusterEvent): boolean {
  return copy.dockerInstance !== left.dockerInstance && copy.labels?.['dockermod.owner'] === left.labels?.['dockermod.owner'];
}

/** The new container of an update or a deploy is the one that stays, so its events get the name that it will have. */
function tidy(event: Folded, role: string | undefined): Folded[] {
  const { name, oldName, labels = {} } = event;
  const isCopy = (one: string | undefined) => one !== undefined && isTemporary({ name: one, labels }, role);
  if (oldName !== undefined) {
    return isCopy(name) || isCopy(oldName) ? [] : [event];
  }
  if (name === undefined || !isCopy(name)) {
    return [name && PROJECT in labels ? { ...event, name: realName(name) } : event];
  }
  return name.endsWith(NEW) || (SUCCESSOR.test(name) && !RETIRED.test(name)) ? [{ ...event, name: realName(name) }] : [];
}
