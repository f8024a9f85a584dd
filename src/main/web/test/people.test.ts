import { expect, test } from 'vitest';
import { manifestOf } from '../src/backups/archive';
import { isExact } from '../src/files/text';
import { pullQuery } from '../src/objects/pull';
import { inWords } from '../src/people/audit';
import { forecast, type Limit, replicasOf } from '../src/people/limits';
import { needsOfProject } from '../src/people/project-needs';
import { readYaml } from '../src/people/yaml';

const M = 1024 ** 2;

const limit = (name: string, most: number, used?: number): Limit => ({ owner: 'ann', name, limit: most, limitText: '', used });

test('a container without a limit counts with the default, and one that is replaced makes room', () => {
  const limits = [limit('containers', 3, 2), limit('memory', 600 * M, 300 * M), limit('container-memory', 256 * M)];
  const needs = { containers: [replicasOf({}, true, 2)], networks: [], volumes: [] };
  const outcome = (replaced: Parameters<typeof forecast>[2]) => forecast(limits, needs, replaced).map(({ after, isOver }) => [after, isOver]);
  expect(outcome([])).toEqual([[4, true], [812 * M, true]]);
  expect(outcome([replicasOf({ Memory: 250 * M }, true)])).toEqual([[3, false], [562 * M, false]]);
});

test('an owner above a limit may do what needs no more of it', () => {
  expect(forecast([limit('memory', M, 2 * M)], { containers: [replicasOf({ Memory: M }, false)], networks: [], volumes: [] }, [])[0]?.isOver).toBe(false);
});

test('a compose file is read with its escapes, block scalars, tags and merges', () => {
  const text = '\ufeffa: &a {b: "\\x31g", c: 1}\r\nd:\r\n  <<: [*a, {e}]\r\n  c: >-\r\n    2\r\n  f: !override [true]\r\n  g:\r\n';
  expect(readYaml(text, (scalar) => scalar)).toEqual({ a: { b: '1g', c: '1' }, d: { b: '1g', c: '2', e: '', f: ['true'], g: '' } });
});

test.each(['', 'a: *hunter2', 'a: "hunter2', 'a: hunter2: b'])('a wrong compose file gives nothing, and no error that quotes it: %s', (text) => {
  expect(readYaml(text, (scalar) => scalar)).toBeUndefined();
});

test('a project counts its anchors, variables, overrides, init services and mounted files', () => {
  const files = {
    '.env': 'SIZE="64m" # small\n',
    'site/a.conf': '',
    'compose.override.yaml': 'services: {web: {ports: ["9000-9001:90-91"]}}',
    'compose.yaml': `x-small: &small {mem_limit: "\${SIZE}", cpus: 0.5}
services:
  web:
    <<: *small
    ports: [8080:80]
    volumes: ["./site:/site:ro", "data:/data", "old:/old", /cache]
    depends_on: {job: {condition: service_completed_successfully}}
  job:
    networks: [back]
    deploy: {resources: {limits: {memory: "\${OTHER:-1g}"}}}
networks: {back: {name: rear}, unused: {}}
volumes:
  data:
  old: {external: true}
`,
  };
  expect(needsOfProject('shop', files, [{ service: 'web', containers: 2 }, { service: 'job', containers: 1 }, { service: 'gone', containers: 0 }])).toEqual({
    containers: [{ count: 2, runs: true, memory: 64 * M, processors: 5e8, ports: 3 }, { count: 1, runs: false, memory: 1024 * M, processors: 0, ports: 0 }],
    networks: ['shop_default', 'rear'],
    volumes: ['shop_data', 'shop_dockermod-files'],
    isRough: false,
  });
  expect(needsOfProject('shop', { 'compose.yaml': 'include: [a.yaml]' }, [{ service: 'web', containers: 1 }]).isRough).toBe(true);
});

test('a backup is whole only if it ends with its manifest', async () => {
  const whole = ['volumes/a', 'manifest.json', '{"complete":true}', '', ''].map((text) => text.padEnd(512, '\0')).join('');
  expect(await manifestOf(new Blob([whole]))).toEqual({ complete: true });
  expect((await manifestOf(new Blob([whole, '\nDockerMod: db did not start\n']))).note).toBe('db did not start');
  await expect(manifestOf(new Blob([whole.slice(0, -1024)]))).rejects.toThrow('broke off');
  await expect(manifestOf(new Blob([whole, 'volumes/b'.padEnd(2048, '\0')]))).rejects.toThrow('broke off');
  await expect(manifestOf(new Blob([whole.slice(0, 700), '\nDockerMod: node2 is lost\n']))).rejects.toThrow('node2 is lost');
});

test.each([['nginx', 'nginx', 'latest'], ['host:5000/a', 'host:5000/a', 'latest'], ['host:5000/a:1', 'host:5000/a', '1'], ['a@sha256:f0', 'a', 'sha256:f0']])('a pull of %s names one tag', (image, fromImage, tag) => {
  expect(Object.fromEntries(pullQuery(image, ''))).toEqual({ fromImage, tag });
});

test("the audit uses Docker's words", () => {
  expect(['POST /containers/{id}/stop', 'DELETE /volumes/{name}', 'create-raw-container', 'POST /cluster/backups', 'POST /new'].map(inWords)).toEqual(['container stop', 'volume rm', 'container create', 'backup create', 'POST /new']);
});

test('a file in another encoding cannot be edited', () => {
  expect([isExact('é', Uint8Array.of(0xc3, 0xa9)), isExact('é', Uint8Array.of(0xe9))]).toEqual([true, false]);
});
