import { expect, it } from 'vitest';
import { acceptance, allAccepted, findingsOf } from '../src/projects/findings';
import type { Finding } from '../src/projects/types';

const FINDINGS: Finding[] = [
  { kind: 'open-port', level: 'objection', text: 'db is open' },
  { kind: 'open-port', level: 'objection', text: 'cache is open' },
  { kind: 'unset-variable', level: 'problem', text: 'TAG is unset' },
  { kind: 'downtime', level: 'warning', text: 'web pauses' },
];

it('a kind is accepted only with all of its texts', () => {
  expect(allAccepted(FINDINGS, ['db is open'])).toBe(false);
  expect(acceptance(FINDINGS, ['db is open'])).toEqual({});
  expect(allAccepted(FINDINGS, ['db is open', 'cache is open'])).toBe(true);
  expect(acceptance(FINDINGS, ['db is open', 'cache is open'])).toEqual({ accept: ['open-port'] });
  expect(acceptance(FINDINGS, ['TAG is unset'])).toEqual({ accept: ['unset-variable'] });
});

it('objections without kinds are accepted together', () => {
  const findings = findingsOf({ dockerInstance: 'a', folder: '/srv', services: [], objections: ['one'], warnings: ['two'] });
  expect(acceptance(findings, [])).toEqual({});
  expect(acceptance(findings, ['one'])).toEqual({ accept: true });
});
