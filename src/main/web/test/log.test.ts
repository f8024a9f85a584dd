import { expect, test, vi } from 'vitest';

const page = vi.hoisted(() => ({
  sockets: [] as { path: () => string; bring: (lines: object[]) => void }[],
}));

vi.mock('../src/api/socket', () => ({
  LineSocket: class {
    constructor(path: () => string, bring: (lines: object[]) => void) {
      page.sockets.push({ path, bring });
    }
  },
}));

test('the log of a container goes on after a deployment', async () => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  const { Log } = await import('../src/logs/log.svelte');
  const log = new Log({ containers: ['web'], query: '', since: '', search: '', isExpression: false, context: 0 });
  expect(page.sockets.map(({ path }) => path())).toEqual(['/cluster/logs?container=web&replaced=true&follow=true&tail=500']);
  const line = { time: '2026-11-28T04:19:58Z', containerId: 'new', line: 'ready' };
  page.sockets[0]!.bring([{ notice: 'It is cut', incomplete: true }, { ...line, containerId: 'old', line: 'bye' }, { added: 'present', containerId: 'new' }, line]);
  // a new connection repeats the last line
  page.sockets[0]!.bring([line]);
  expect(log.entries.map(({ text }) => text)).toEqual(['It is cut', 'bye', 'ready']);
  expect(page.sockets[0]!.path()).toContain('since=2026-11-28T04%3A19%3A58Z');
});
