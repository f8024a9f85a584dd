import { describe, expect, it } from 'vitest';
import type { ClusterEvent } from '../src/api/types';
import { byName, happeningsOf, scaleOf } from '../src/charts/series';
import { foldEvents, isTemporary } from '../src/charts/temporary';

const PROJECT = { 'com.docker.compose.project': 'shop' };

/** Each line is `node id event name oldName`, the oldest first. */
function fold(...lines: string[]): string[] {
  const events = lines.map((line, i): ClusterEvent => {
    const [dockerInstance = '', containerId, event, name, oldName] = line.split(' ');
    return { id: `${i}`, time: new Date(i * 1000).toISOString(), dockerInstance, containerId, event: `container-${event}`, name, oldName, labels: { ...PROJECT, 'dockermod.request': 'r' } };
  });
  return foldEvents(events.reverse(), 'admin')
    .reverse()
    .map(({ dockerInstance, event, name, from, reason }) => [dockerInstance, event.replace('container-', ''), name, from, reason].filter(Boolean).join(' '));
}

describe('temporary containers', () => {
  it('are known by names that no user can choose, and never by a label', () => {
    const of = (name: string, labels = {}) => ({ name, owner: 'ann', labels: { ...PROJECT, ...labels } });
    expect(isTemporary(of('web.dockermod-old'), 'admin')).toBe(true);
    expect(isTemporary(of('dockermod-helper-0123456789ab-source'), 'admin')).toBe(true);
    expect(isTemporary(of('dockermod-helper-mine', { 'dockermod.helper': 'x', 'dockermod.move': '{}' }), 'admin')).toBe(false);
    expect(isTemporary(of('web.old-0123456789ab'), 'admin')).toBe(false);
    expect(isTemporary(of('web.old-0123456789ab'), 'user')).toBe(true);
  });

  it('leave one line of a move', () => {
    const leave = (id: string, name: string) => [`a ${id} died ${name}`, `a ${id} renamed ${name}.dockermod-moved ${name}`];
    expect(
      fold('a h died dockermod-helper-0123456789ab-source', ...leave('1', 'web'), ...leave('2', 'db'), 'b 3 created web', 'b 4 created db', 'b 4 started db', 'b 3 started web', 'a 1 removed web.dockermod-moved', 'a 2 removed db.dockermod-moved', 'b 3 died web'),
    ).toEqual(['b moved web a with db', 'b died web']);
  });

  it('do not make a failed move look like a move', () => {
    expect(fold('a 1 died web', 'a 1 renamed web.dockermod-moved web', 'b 2 created web', 'b 2 started web', 'b 2 died web', 'a 1 renamed web web.dockermod-moved', 'a 1 started web')).toEqual([
      'a died web',
      'b created web',
      'b started web',
      'b died web',
      'a started web',
    ]);
  });

  it('show the new replica of a deploy under its name', () => {
    expect(fold('a 2 started 0123456789ab_web', 'a 1 renamed web.old-0123456789ab web', 'a 2 renamed web 0123456789ab_web', 'a 1 died web.old-0123456789ab')).toEqual(['a started web']);
  });

  const [OLD, NEW] = ['0123456789ab', 'ba9876543210'];
  const begin = [`a ${NEW} created ${OLD}_web`, `a ${NEW} started ${OLD}_web`];

  it('leave one line of a deploy', () => {
    const end = [`a ${OLD} renamed web.old-${NEW} web`, `a ${OLD} died web.old-${NEW}`, `a ${NEW} renamed web ${OLD}_web`, `a ${OLD} removed web.old-${NEW}`];
    expect(fold(...begin)).toEqual(['a deploying web']);
    expect(fold(...begin, ...end, `a ${NEW} died web`)).toEqual(['a deployed web', 'a died web']);
  });

  it('show that a deploy has failed, and the end of its replica', () => {
    expect(fold(...begin, `a ${NEW} died ${OLD}_web`, `a ${NEW} removed ${OLD}_web`)).toEqual(['a deploy-failed web', 'a died web']);
  });
});

describe('charts', () => {
  it('have a scale of round, different figures, also without any use', () => {
    expect(scaleOf(0, true)).toEqual({ top: 4096, tick: 1024 });
    expect(scaleOf(100, false)).toEqual({ top: 100, tick: 25 });
    expect(scaleOf(0.2, false)).toEqual({ top: 1, tick: 0.5 });
  });

  it('have one line for a replica, and no green mark of a failed deploy', () => {
    const track = (containerId: string, memory: (number | null)[]) => ({ containerId, name: 'web', cpu: memory, memory });
    expect(byName([track('1', [1, 2, null, null]), track('2', [null, 3, 4, null])]).map(({ memory }) => memory)).toEqual([[1, 5, 4, null]]);
    const marks = ['deployed', 'deploy-failed'].map((kind) => ({ time: new Date(0).toISOString(), kind, containerId: '2', name: 'web' }));
    expect(happeningsOf(marks).map(({ kind }) => kind)).toEqual(['deploy-failed']);
  });

  it('have one mark for a deploy', () => {
    const marks = ['web', 'db'].map((name, i) => ({ time: new Date(i * 5000).toISOString(), kind: 'deployed', containerId: name, name }));
    expect(happeningsOf(marks).map(({ text }) => text)).toEqual(['web, db deployed']);
  });
});
