import { expect, test } from 'vitest';
import { type Branch, objectionsOf, pathToAccept } from '../src/projects/branch';

const BRANCH: Branch = { project: 'shop', owner: '', url: 'git@host:shop', branch: 'main', paused: false, summary: '', commit: 'abc1234' };
const OBJECTED = { ...BRANCH, objections: { 'host-access': 'one\ntwo', 'open-port': 'three' } };

test('each objection is shown, unless nothing can be accepted', () => {
  expect(objectionsOf(OBJECTED).map(({ kind, text }) => `${kind} ${text}`)).toEqual(['host-access one', 'host-access two', 'open-port three']);
  expect(objectionsOf({ ...OBJECTED, paused: true })).toEqual([]);
  expect(objectionsOf(BRANCH)).toEqual([]);
});

test('an acceptance names the owner, the kinds and the commit that was shown', () => {
  expect(pathToAccept(OBJECTED)).toBe('/cluster/git/shop/check?owner=-&accept=host-access%2Copen-port&commit=abc1234');
  expect(pathToAccept({ ...OBJECTED, owner: '@team' })).toContain('owner=%40team');
});
