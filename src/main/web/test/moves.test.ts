import { beforeEach, expect, test, vi } from 'vitest';
import type { Container } from '../src/api/types';
import { commandFor, orderFor } from '../src/moves/order';
import { amount, duration, report } from '../src/moves/texts';
import type { Move } from '../src/moves/types';

const { json, ask, isUp } = vi.hoisted(() => ({ json: vi.fn(), ask: vi.fn(), isUp: vi.fn() }));

vi.mock('../src/api/node.svelte', () => ({ node: { json, ask } }));
vi.mock('../src/data/nodes.svelte', () => ({ nodes: { isUp } }));

const JOURNAL = { name: 'dockermod-move-a1.copying', dockerInstance: 'node1' } as Container;

const move = (fields: Partial<Move> = {}): Move => ({
  ...{ id: 'a1', kind: 'project', name: 'shop', from: 'node1', to: 'node2', by: 'ann', began: '', state: 'running', step: 'copying' },
  ...{ pass: 1, bytes: 0, totalBytes: 0, warnings: [], oldVolumes: [] },
  ...fields,
});

const lists = (...listed: Move[]) => json.mockResolvedValue({ moves: listed, complete: true });

const load = async () => (await import('../src/moves/moves.svelte')).moves;

beforeEach(() => {
  vi.resetModules();
  vi.resetAllMocks();
  vi.useFakeTimers();
  vi.clearAllTimers();
  isUp.mockReturnValue(true);
});

test('the page asks nothing while nothing moves', async () => {
  const moves = await load();
  moves.lookFor([{ ...JOURNAL, name: 'web' }]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(json).not.toHaveBeenCalled();
});

test('a journal shows its move up to the end, and no earlier one', async () => {
  const moves = await load();
  const changed = vi.fn();
  moves.onChange(changed);
  lists(move(), move({ id: 'earlier', state: 'moved' }));
  moves.lookFor([JOURNAL]);
  await vi.advanceTimersByTimeAsync(0);
  moves.forget();
  expect(moves.all).toEqual([move()]);
  lists(move({ state: 'moved' }));
  moves.lookFor([]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(moves.all).toEqual([move({ state: 'moved' })]);
  expect(json.mock.calls).toEqual([['/cluster/moves?node=node1'], ['/cluster/moves?node=node1']]);
  expect(changed).toHaveBeenCalledOnce();
  moves.forget('a1');
  expect(moves.all).toEqual([]);
});

test('a late answer does not revive a move that has ended', async () => {
  const moves = await load();
  moves.add(move({ state: 'undone' }));
  moves.add(move());
  expect(moves.all[0]?.state).toBe('undone');
});

test('a move waits while its node is lost, and its end is not known if the node has forgotten it', async () => {
  const moves = await load();
  isUp.mockReturnValue(false);
  moves.add(move());
  await vi.advanceTimersByTimeAsync(5_000);
  expect(moves.all[0]?.waiting).toContain('node1');
  expect(json).not.toHaveBeenCalled();
  isUp.mockReturnValue(true);
  lists();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(moves.all[0]?.state).toBe('unknown');
  expect(json).toHaveBeenCalledOnce();
});

test('old volumes stay on offer until all nodes have deleted them', async () => {
  const moves = await load();
  const ended = move({ state: 'moved', oldVolumes: ['data.dockermod-old-a1'] });
  moves.add(ended);
  json.mockResolvedValueOnce({ complete: false, errors: ['node1 is lost'] });
  await expect(moves.clean(ended)).rejects.toThrow('node1 is lost');
  expect(moves.all).toEqual([ended]);
  json.mockResolvedValueOnce({ complete: true, errors: [] });
  await moves.clean(ended);
  expect(moves.all[0]?.oldVolumes).toEqual([]);
});

test('a drain counts each move once, and is not complete without its last line', async () => {
  vi.useRealTimers();
  const { Evacuation } = await import('../src/nodes/evacuation.svelte');
  const drain = async (...lines: object[]) => {
    ask.mockResolvedValue(new Response(lines.map((line) => `${JSON.stringify(line)}\n`).join('')));
    const evacuation = new Evacuation('node1');
    await vi.waitUntil(() => evacuation.isOver, 30_000);
    return [evacuation.moved, evacuation.failures.map(({ name }) => name), evacuation.isComplete];
  };
  const [moved, undone] = [move({ state: 'moved' }), move({ id: 'b2', name: 'wiki', state: 'undone' })];
  expect(await drain(move(), moved, moved, undone, { name: 'db', state: 'refused' }, { moved: 1, failed: 2 })).toEqual([1, ['wiki', 'db'], false]);
  expect(await drain(moved)).toEqual([1, [], false]);
  expect(await drain({ detached: true }, moved, { moved: 1, failed: 0 })).toEqual([1, [], true]);
});

test('the command does the same as the order', () => {
  const order = orderFor({ kind: 'project', name: 'shop', hosts: [] }, 'node1', '', ' /srv/my files\n\n/srv/x\n');
  expect(order).toEqual({ project: 'shop', from: 'node1', leave: ['/srv/my files', '/srv/x'] });
  expect(commandFor(order)).toBe("dockermod move shop --from node1 --leave '/srv/my files' --leave /srv/x");
  expect(commandFor({ volume: 'data', from: 'node1', to: 'node2' })).toBe('dockermod move --volume data node2 --from node1');
});

test('the texts give sizes and times', () => {
  expect([0.2, 99, 100, 3599, 5400].map(duration)).toEqual(['1 s', '99 s', '2 min', '1 h 0 min', '1 h 30 min']);
  expect(amount(move({ bytes: 2048, totalBytes: 4096, remainingSeconds: 40 }))).toBe('2.0 KiB of 4.0 KiB, about 40 s left');
  expect(amount(move({ bytes: 5000, totalBytes: 4096 }))).toBe('4.0 KiB of 4.0 KiB');
  expect(amount(move({ step: 'starting', totalBytes: 4096 }))).toBe('');
  expect(report(move({ state: 'moved', awaySeconds: 12.3 }))).toBe('It was unavailable for 12 s.');
  expect(report(move({ state: 'undone', error: 'The disk is full.' }))).toBe('The move was rolled back. The disk is full.');
});
