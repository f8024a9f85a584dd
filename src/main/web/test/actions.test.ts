import { expect, test, vi } from 'vitest';
import type { Container } from '../src/api/types';

const ask = vi.hoisted(() => vi.fn());

vi.mock('../src/api/node.svelte', () => ({ node: { ask, onBack: () => undefined }, Refusal: class extends Error {} }));

test('a retry that succeeds ends the report of the failures', async () => {
  const { actions } = await import('../src/list/actions.svelte');
  const [web, db] = ['web', 'db'].map((name) => ({ containerId: name, name }) as Container);
  ask.mockRejectedValueOnce(new Error('busy'));
  await actions.run('stop', [web!, db!]);
  expect(actions.work?.failures.map(({ container }) => container.name)).toEqual(['web']);
  await actions.retry();
  expect(actions.work).toBeUndefined();
});

test('an update whose answer is an error stops the others', async () => {
  const { actions } = await import('../src/list/actions.svelte');
  ask.mockClear();
  ask.mockResolvedValueOnce({ json: async () => ({ statusCode: 201 }) });
  ask.mockResolvedValueOnce({ json: async () => ({ statusCode: 409, Response: { Body: { message: 'it ended' } } }) });
  await actions.run('update', ['a', 'b', 'c'].map((name) => ({ containerId: name, name, dockerInstance: 'node1' }) as Container), { image: 'web:2' });
  expect(ask.mock.calls.map(([, { body }]) => body)).toEqual([
    { action: 'update-container', id: 'node1/a', image: 'web:2' },
    { action: 'update-container', id: 'node1/b', image: 'web:2' },
  ]);
  expect(actions.work?.failures.map(({ container, reason }) => [container.name, reason])).toEqual([
    ['b', 'it ended'],
    ['c', 'skipped, because b failed'],
  ]);
});

test('an update that fails stops only the containers of its image', async () => {
  const { actions } = await import('../src/list/actions.svelte');
  ask.mockClear();
  ask.mockResolvedValueOnce({ json: async () => ({ statusCode: 409, error: 'it ended' }) });
  ask.mockResolvedValueOnce({ json: async () => ({ statusCode: 201 }) });
  const chosen = Object.entries({ a: 'api', b: 'api', c: 'app' }).map(([name, image]) => ({ containerId: name, name, image, dockerInstance: 'node1', labels: {} }));
  await actions.run('update', chosen as Container[]);
  expect(ask.mock.calls.map(([, { body }]) => body.id)).toEqual(['node1/a', 'node1/c']);
  expect(actions.work?.failures.map(({ isSkipped }) => isSkipped)).toEqual([false, true]);
});

test('an action that somebody stops sends no more requests', async () => {
  const { actions } = await import('../src/list/actions.svelte');
  ask.mockClear();
  const running = actions.run('delete', Array.from({ length: 30 }, (_, i) => ({ containerId: `${i}` }) as Container));
  actions.stopHere();
  await running;
  expect(ask).toHaveBeenCalledTimes(8);
});
