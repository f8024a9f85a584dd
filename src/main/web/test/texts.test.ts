import { expect, test } from 'vitest';
import type { Container } from '../src/api/types';
import { type Inspected, needsReason, reasonOf } from '../src/container/inspect';
import { readJson } from '../src/logs/json';
import { age, bytes, count, duration, inZone, percent, tally } from '../src/shared/format';
import { lastMoveOf, promiseOf } from '../src/shared/reschedule';
import { describe as describeState } from '../src/shared/state';

test('numbers are short', () => {
  expect([bytes(0), bytes(999), bytes(125_829_120), bytes(1_610_612_736)]).toEqual(['0 B', '999 B', '120 MiB', '1.5 GiB']);
  expect([percent(0), percent(3.14), percent(97.6)]).toEqual(['0 %', '3.1 %', '98 %']);
  expect([age(0, 5_000), age(0, 200_000), age(0, 9e8)]).toEqual(['now', '3 min', '10 d']);
  expect([duration(0, 200), duration(0, 5_000), duration(0, 200_000)]).toEqual(['1 s', '5 s', '3 min']);
  expect(inZone('2027-01-03T10:43:00Z', 'Asia/Tokyo')).toMatch(/19.43/);
  expect(inZone('2027-01-03T10:43:00Z', 'Mars/Olympus')).toContain('your time');
  expect([count(1, 'container'), count(5000, 'container')]).toEqual(['1 container', '5,000 containers']);
});

test('a container tells its promise and its last move', () => {
  const moved = { from: 'node2', to: 'node1', time: '1970-01-01T00:00:00Z', reason: 'node2 was lost', planned: false };
  expect(promiseOf({ policy: 'on-node-failure' })).toContain('never twice');
  expect(promiseOf({ policy: 'on-node-failure-or-split' })).toContain('rather twice');
  expect(lastMoveOf({ policy: 'on-node-failure' }, 0)).toBe('');
  expect(lastMoveOf({ policy: 'on-node-failure', moved }, 200_000)).toBe('moved from node2 3 min ago: node2 was lost');
});

test('the same failure is told once', () => {
  expect(tally(['lost', 'full', 'lost'])).toEqual(['lost (2 times)', 'full']);
});

test('a line of JSON shows its message first', () => {
  expect(readJson('{"level":"error","msg":"cart failed","id":7}')).toMatchObject({ level: 'error', tone: 'bad', message: 'cart failed', rest: ' id=7' });
  expect(readJson('{"level":50,"time":1,"msg":"cart failed"}')).toMatchObject({ level: 'error', tone: 'bad', rest: '' });
  expect(readJson('{"id":7}')).toBeUndefined();
  expect(readJson('{broken}')).toBeUndefined();
});

test('a state is a word, also when its node is lost', () => {
  const container = { state: 'running', health: 'unhealthy' } as Container;
  expect(describeState(container, 'up').text).toBe('unhealthy');
  expect(describeState(container, 'lost').text).toBe('was running');
  expect(describeState({ state: 'exited', exitCode: 137 } as Container, 'up').text).toBe('exited (137)');
});

test('the end of a container has a reason', () => {
  const ended = (state: object) => reasonOf({ State: { Error: '', OOMKilled: false, ExitCode: 0, ...state } } as Inspected);
  expect(ended({ OOMKilled: true, ExitCode: 137 })).toContain('memory');
  expect(ended({ ExitCode: 127 })).toContain('does not exist');
  expect(ended({ ExitCode: 139 })).toContain('SIGSEGV');
  expect(ended({ ExitCode: 3 })).toContain('3');
});

test('a container needs a reason when it has ended, restarts again and again, or could not start', () => {
  const needs = (Status: string, Error = '') => needsReason({ State: { Status, Error } } as Inspected);
  expect(['exited', 'restarting', 'dead'].every((state) => needs(state))).toBe(true);
  expect(needs('created', 'port is already allocated')).toBe(true);
  expect(needs('created')).toBe(false);
  expect(needs('running')).toBe(false);
});
