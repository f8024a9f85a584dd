// The last hour of a host.
import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { ask, barriers, docker, eventually, open, useBrowser } from './tools.mjs';

useBrowser();
after(() => docker('node1', 'rm', '-f', 'history-hog'));

const HOG = 60 * 2 ** 20;

test('the screen of a node shows what filled its memory, also after the container is gone', async () => {
  const fill = `head -c ${HOG} /dev/zero >/dev/shm/hog && sleep 1000`;
  const id = await docker('node1', 'run', '-d', '--name', 'history-hog', '--stop-signal', 'KILL', '-e', 'constraint:node==node2', 'busybox', 'sh', '-c', fill);
  const tracks = async (token) => (await (await ask(`/cluster/history?node=node2&container=${id}`, { token })).json()).nodes[0].containers;
  await eventually(async () => assert.ok((await tracks())[0]?.memory.some((value) => value >= HOG)));
  const issued = await ask('/cluster/tokens', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: '{"name":"history-user","role":"user"}' });
  assert.deepEqual(await tracks((await issued.json()).token), []);

  const page = await open('/ui/containers/history-hog?tab=stats');
  await page.getByText('history-hog started').first().waitFor();
  await docker('node1', 'rm', '-f', 'history-hog');

  await page.goto(new URL('/ui/nodes/node2', page.url()).href);
  const containers = page.getByRole('region', { name: /^Containers/ });
  await containers.waitFor();
  for (const more of await containers.getByRole('button', { name: /^Show/ }).all()) {
    await more.click();
  }
  const hog = containers.getByRole('row').filter({ hasText: /history-hog\s+removed/ }).first();
  await hog.getByRole('button', { name: /^6\d MiB at/ }).click();
  await page.getByRole('heading', { name: /^Containers at \d/ }).waitFor();
  assert.match(await hog.getByRole('cell').nth(1).innerText(), /^6\d MiB/);
  assert.deepEqual([await barriers(page), page.violations, page.mistakes], [[], [], []]);

  await page.setViewportSize({ width: 390, height: 800 });
  await eventually(async () => assert.ok(await containers.evaluate((section) => section.getBoundingClientRect().right <= 390)));
});
