import { beforeEach, expect, test, vi } from 'vitest';
import type { ClusterEvent, Container } from '../src/api/types';

/** Plays the node that the page asks. */
const cluster = vi.hoisted(() => ({
  rows: [] as Container[],
  listeners: [] as ((event: ClusterEvent) => void)[],
  connect: () => {},
  /** An answer has the rows of the moment of its request. */
  delay: Promise.resolve(),
}));

vi.mock('../src/api/node.svelte', () => ({
  node: {
    onBack: () => undefined,
    json: async (path: string) => {
      const query = new URLSearchParams(path.split('?')[1]);
      const [offset, limit, ids] = [Number(query.get('offset')), Number(query.get('limit')), query.getAll('id')];
      const found = cluster.rows.filter(({ containerId }) => ids.length === 0 || ids.includes(containerId));
      const answer = { containers: found.slice(offset, offset + limit), total: found.length, complete: true, nodes: [] };
      await cluster.delay;
      return answer;
    },
  },
}));

vi.mock('../src/data/events.svelte', () => ({
  events: { on: (listener: (event: ClusterEvent) => void) => cluster.listeners.push(listener), onGap: (listener: () => void) => (cluster.connect = listener) },
}));

const container = (id: string, state = 'running'): Container => ({
  containerId: id,
  dockerInstance: 'node1',
  name: id,
  names: [id],
  image: '',
  state,
  labels: {},
  created: 0,
});

function tell(event: string, containerId?: string, from?: string): void {
  const told = { id: '', event, dockerInstance: 'node1', time: new Date().toISOString(), containerId, name: containerId, from } as ClusterEvent;
  cluster.listeners.forEach((listener) => listener(told));
}

async function open(rows: Container[]) {
  cluster.rows = rows;
  const { containers } = await import('../src/data/containers.svelte');
  containers.start();
  await vi.advanceTimersByTimeAsync(100);
  return containers;
}

beforeEach(() => {
  vi.resetModules();
  vi.useFakeTimers();
  vi.stubGlobal('document', { hidden: false });
  cluster.listeners = [];
  cluster.delay = Promise.resolve();
});

test('all pages of a long list are read', async () => {
  const containers = await open(Array.from({ length: 2990 }, (_, i) => container(`c${i}`)));
  expect(containers.total).toBe(2990);
});

test('the rows of a node that is back are read again, although their number is the same', async () => {
  const containers = await open([container('web')]);
  tell('node-back');
  cluster.rows = [container('web', 'exited')];
  await vi.advanceTimersByTimeAsync(20_000);
  expect(containers.get('web')?.state).toBe('exited');
});

test('a change that the node learns of only after the events begin is found', async () => {
  const containers = await open([container('web')]);
  cluster.connect();
  await vi.advanceTimersByTimeAsync(100);
  cluster.rows = [container('web', 'exited')];
  await vi.advanceTimersByTimeAsync(1_500);
  expect(containers.get('web')?.state).toBe('exited');
});

test('a lost event is found, although other events arrive all the time', async () => {
  const containers = await open([container('web'), container('lost')]);
  cluster.rows = [container('web')];
  const busy = setInterval(() => tell('container-started', 'web'), 100);
  await vi.advanceTimersByTimeAsync(40_000);
  clearInterval(busy);
  expect(containers.get('lost')).toBeUndefined();
});

test('a slow list does not replace what is newer', async () => {
  const containers = await open([container('web'), container('gone')]);
  let answer = () => {};
  cluster.delay = new Promise((resolve) => (answer = resolve));
  const loaded = containers.load();
  cluster.delay = Promise.resolve();
  cluster.rows = [container('web', 'exited')];
  tell('container-died', 'web');
  tell('container-removed', 'gone');
  await vi.advanceTimersByTimeAsync(5_000);
  answer();
  await loaded;
  expect([...containers.all()].map(({ name, state }) => `${name} ${state}`)).toEqual(['web exited']);
});

test('a rescheduled container gets its move, and the row of its old copy goes', async () => {
  const containers = await open([container('web'), { ...container('web'), containerId: 'old', dockerInstance: 'node2' }]);
  const reschedule = { policy: 'on-node-failure' as const, moved: { from: 'node2', to: 'node1', time: '', reason: 'node2 was lost', planned: false } };
  cluster.rows = [{ ...container('web'), reschedule }];
  tell('container-rescheduled', 'web', 'node2');
  await vi.advanceTimersByTimeAsync(1_500);
  expect(containers.get('web')?.reschedule).toEqual(reschedule);
  expect(containers.get('old')).toBeUndefined();
});

test('a host and its clone each have a row for one id', async () => {
  const [original, copy] = [container('web'), { ...container('web'), dockerInstance: 'node2' }];
  const containers = await open([original, copy]);
  expect([...containers.all()].map((row) => containers.idOf(row))).toEqual(['node1/web', 'node2/web']);
  cluster.rows = [copy];
  tell('container-removed', 'web');
  await vi.advanceTimersByTimeAsync(1_500);
  expect([...containers.all()]).toEqual([copy]);
  expect(containers.idOf(copy)).toBe('web');
});
