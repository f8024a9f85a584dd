import { expect, test } from 'vitest';
import { textOf } from '../src/files/text';
import { KINDS } from '../src/objects/kinds';
import { freedBy, withUsers } from '../src/objects/use';

test('a container uses only the volume of its own node, and a helper uses none', () => {
  const rows = KINDS.volumes.read({ Volumes: ['a', 'b'].map((on) => ({ Name: `${on}/data`, Nodes: [on] })) });
  const db = { Id: '1', Names: ['/db'], Nodes: ['a'], State: 'exited', Image: 'db', ImageID: 'sha256:1', Mounts: [{ Type: 'volume', Name: 'data' }] };
  const helper = { ...db, Nodes: ['b'], ImageID: '', Labels: { 'dockermod.files': 'data' } };
  expect(withUsers('volumes', rows, [db, helper]).map(({ users }) => users)).toEqual([[db], []]);
});

test('an image frees its own layers on each node, and only with its last name', () => {
  const rows = KINDS.images.read([{ Id: 'sha256:1', RepoTags: ['app:1', 'app:latest'], Size: 100, SharedSize: 30, Nodes: ['a', 'b'] }]);
  expect(freedBy(rows.slice(1), rows)).toBe(0);
  expect(freedBy(rows, rows)).toBe(140);
});

test.each([
  [[0xef, 0xbb, 0xbf, 0xc3, 0xa9], false, 'é'],
  [[0xff, 0xfe, 0xe9, 0], false, undefined],
  [[0x61, 0xe9, 0x62], false, 'a\ufffdb'],
  [[0xc3, 0xa9, 0xc3], true, 'é'],
  [[0x7f, 0x45, 0, 0], false, undefined],
])('a file shows as the text that somebody saved: %j', (bytes, isCut, text) => {
  expect(textOf(new Uint8Array(bytes), isCut)).toBe(text);
});
