import { beforeEach, expect, test, vi } from 'vitest';

const { node, route } = vi.hoisted(() => ({ node: { json: vi.fn(), beginSession: vi.fn() }, route: { replace: vi.fn() } }));

vi.mock('../src/api/node.svelte', () => ({ node, meta: () => 'login.example.com' }));
vi.mock('../src/shared/route.svelte', () => ({ route }));

import { comeBackFromProvider, goToProvider } from '../src/api/provider';

const stored = new Map<string, string>();

const assign = vi.fn();

const at = (pathname: string, search: string) => vi.stubGlobal('location', { pathname, search, assign });

async function begin(): Promise<void> {
  at('/ui/logs', '?c=web');
  node.json.mockResolvedValue({ address: 'https://login.example.com/auth', state: 'own' });
  await goToProvider();
}

beforeEach(() => {
  vi.resetAllMocks();
  stored.clear();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
  });
});

test('a sign-in comes back to the screen at which it began', async () => {
  await begin();
  expect(assign).toHaveBeenCalledWith('https://login.example.com/auth');
  at('/ui/signed-in', '?code=c&state=own');
  expect(await comeBackFromProvider()).toBe('');
  expect(node.beginSession).toHaveBeenCalledWith('/ui/signed-in', { code: 'c', state: 'own' });
  expect(route.replace).toHaveBeenCalledWith('/ui/logs?c=web');
});

test('a link with the code of somebody else signs nobody in', async () => {
  at('/ui/signed-in', '?code=c&state=foreign');
  expect(await comeBackFromProvider()).toContain('did not begin in this tab');
  await begin();
  at('/ui/signed-in', '?code=c&state=foreign');
  expect(await comeBackFromProvider()).toContain('did not begin in this tab');
  expect(node.beginSession).not.toHaveBeenCalled();
});

test('the person reads why the provider or the node refused', async () => {
  await begin();
  at('/ui/signed-in', '?error=access_denied&state=own');
  expect(await comeBackFromProvider()).toContain('(access_denied)');
  await begin();
  at('/ui/signed-in', '?code=c&state=own');
  node.beginSession.mockRejectedValue(new Error('ann is in no group'));
  expect(await comeBackFromProvider()).toBe('ann is in no group');
});
