import { expect, test } from 'vitest';
import type { Container } from '../src/api/types';
import { Arrangement, group, isDescending, type Sort } from '../src/data/arrange';
import { Search } from '../src/data/search';

const NAMES: Sort = { key: 'name', isReverse: false };

function container(name: string, project = ''): Container {
  const labels: Record<string, string> = project ? { 'com.docker.compose.project': project } : {};
  return { containerId: name, dockerInstance: 'node1', name, names: [name], image: '', state: 'running', labels, created: 0 };
}

const names = (containers: Container[]) => containers.map(({ name }) => name);

test('new, changed and removed containers are in order', () => {
  const arrangement = new Arrangement();
  const arrange = (all: Container[], sort = NAMES) => names(arrangement.arrange(all, new Search(''), sort, () => undefined));
  expect(arrange([container('c'), container('a')])).toEqual(['a', 'c']);
  expect(arrange([container('c'), container('b'), container('a')])).toEqual(['a', 'b', 'c']);
  expect(arrange([container('d'), container('b')], { key: 'name', isReverse: true })).toEqual(['d', 'b']);
});

test('the busiest containers come first', () => {
  const load: Record<string, number> = { idle: 1, busy: 90 };
  const all = [container('unknown'), container('idle'), container('busy')];
  const order = new Arrangement().arrange(all, new Search(''), { key: 'cpu', isReverse: false }, (id) => (load[id] ? { cpu: load[id], memory: 0 } : undefined));
  expect(names(order)).toEqual(['busy', 'idle', 'unknown']);
});

test('projects are groups, which can be closed', () => {
  const all = [container('alone'), container('web', 'shop'), container('db', 'shop')];
  expect(group(all, new Set()).map(({ key }) => key)).toEqual(['project shop', 'node1/web', 'node1/db', 'others', 'node1/alone']);
  expect(group(all, new Set(['shop'])).map(({ key }) => key)).toEqual(['project shop', 'others', 'node1/alone']);
  expect(group([container('alone')], new Set()).map(({ key }) => key)).toEqual(['node1/alone']);
});

test('the first order of a load is marked as descending', () => {
  expect((['memory', 'cpu', 'name'] as const).map((key) => isDescending({ key, isReverse: false }))).toEqual([true, true, false]);
});
