import { beforeEach, expect, test, vi } from 'vitest';

/** What the node answers to a path and a page key. */
let answer: (path: string, key: string) => Response | Promise<Response>;

const listeners = new Map<string, (event: object) => void>();

const replace = vi.fn();

const stored = new Map<string, string>();

async function open() {
  return (await import('../src/api/node.svelte')).node;
}

const json = (body: unknown, status = 200) => new Response(JSON.stringify(body), { status, headers: { 'X-DockerMod-Node': 'node1' } });

beforeEach(() => {
  vi.resetModules();
  stored.clear();
  vi.stubGlobal('document', { querySelector: (wanted: string) => (wanted.includes('page-key') ? { content: 'own' } : null) });
  replace.mockClear();
  vi.stubGlobal('location', { replace });
  vi.stubGlobal('addEventListener', (type: string, listener: (event: object) => void) => listeners.set(type, listener));
  vi.stubGlobal('localStorage', { getItem: (key: string) => stored.get(key) ?? null, setItem: (key: string, value: string) => stored.set(key, value) });
  vi.stubGlobal('fetch', async (path: string, { headers }: { headers: Record<string, string> }) => answer(path, headers['X-DockerMod-Page']!));
});

test('a slow daemon does not make the node lost', async () => {
  const node = await open();
  answer = (path) => (path === '/cluster/me' ? json({}) : Promise.reject(new DOMException('', 'TimeoutError')));
  await expect(node.ask('/images/json')).rejects.toThrow('a Docker engine is slow');
  expect(node.brokenSince).toBeUndefined();
});

test('a tab goes on with the session of another one, if that is newer', async () => {
  const node = await open();
  stored.set('dockermod.page-key', 'newest');
  answer = (_, key) => (key === 'newest' ? json({ name: 'ann' }) : json({ error: 'sign in' }, 401));
  await node.start();
  expect(node.me?.name).toBe('ann');
  expect(node.signIn).toBeUndefined();
});

test('a wrong session does not replace the one that other tabs have', async () => {
  const node = await open();
  answer = () => json({ error: 'sign in' }, 401);
  await node.start();
  expect(node.signIn).toBeDefined();
  expect(stored.size).toBe(0);
});

test('the error of several containers is a sentence', async () => {
  const node = await open();
  answer = () => json({ containers: [{ statusCode: 404, error: 'no such image' }] }, 404);
  await expect(node.ask('/', { method: 'POST', body: {} })).rejects.toThrow(/^no such image$/);
});

const ANN = { name: 'ann', role: 'admin', groups: [] };

async function openAsAnn() {
  const node = await open();
  answer = () => json(ANN);
  await node.start();
  return node;
}

const hear = (newValue: string) => listeners.get('storage')!({ key: 'dockermod.page-key', newValue });

test.each([
  [ANN, true],
  [{ ...ANN, name: 'bob' }, false],
  [{ ...ANN, role: 'reader', project: 'shop' }, false],
])('a page goes on only for the same person: %j', async (next, goesOn) => {
  const node = await openAsAnn();
  answer = () => json({ ...next, key: 'next' });
  await node.signInWith('token');
  expect([node.me?.name, replace.mock.calls.length]).toEqual(goesOn ? ['ann', 0] : [undefined, 1]);
  expect(stored.get('dockermod.page-key')).toBe('next');
});

test('a tab forgets its person when another tab signs out', async () => {
  const node = await openAsAnn();
  hear('');
  expect(node.me).toBeUndefined();
  expect(replace).toHaveBeenCalledWith('/ui/');
});

test('a tab forgets its person when another one signs in, also if the node answers only later', async () => {
  const node = await openAsAnn();
  answer = () => Promise.reject(new TypeError());
  hear('of-bob');
  await vi.waitFor(() => expect(node.brokenSince).toBeDefined(), 30_000);
  answer = () => json({ ...ANN, name: 'bob' });
  await node.ask('/cluster/nodes');
  await vi.waitFor(() => expect(replace).toHaveBeenCalled(), 30_000);
  expect(node.me).toBeUndefined();
});

test('a failed sign-out does not look like one', async () => {
  const node = await openAsAnn();
  answer = () => json({ error: 'broken' }, 500);
  await expect(node.signOut()).rejects.toThrow('broken');
  expect(node.me?.name).toBe('ann');
  expect(replace).not.toHaveBeenCalled();
});

test('a revoked person is not told to sign in again', async () => {
  const node = await openAsAnn();
  answer = () => new Response('{}', { status: 401, headers: { 'X-DockerMod-Cause': 'ENDED_TOKEN' } });
  await expect(node.ask('/cluster/me')).rejects.toThrow();
  expect(node.signIn).toBe('Your token was revoked. Ask an administrator for a new one.');
});
