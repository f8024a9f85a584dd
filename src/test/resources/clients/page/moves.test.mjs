// A project moves to another host, and back with a drain.
import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';
import { ask, barriers, clean, docker, engine, eventually, open, row, sleeper, useBrowser } from './tools.mjs';

const HOSTS = ['node1', 'node2', 'node3'];

const lines = async (host, ...words) => (await engine(host, ...words)).split('\n').filter(Boolean);
const volumesOf = (host) => lines(host, 'volume', 'ls', '-q');

/** A drain also moves the volumes that other tests have left. */
async function empty() {
  await ask('/cluster/nodes/node2/undrain', { method: 'POST' });
  await clean();
  await Promise.all(
    HOSTS.map(async (host) => {
      const volumes = await volumesOf(host);
      const images = await lines(host, 'images', '-aq', '-f', 'label=dockermod.helper=tools');
      await (volumes.length > 0 && engine(host, 'volume', 'rm', '-f', ...volumes));
      await (images.length > 0 && engine(host, 'rmi', '-f', ...images));
    }),
  );
}

useBrowser();
beforeEach(empty);
afterEach(empty);

test('a project moves with its data, a reload finds the move, and a drain moves the project on', async () => {
  // the file "hold" keeps the move from its end
  const health = ['--health-cmd', 'test ! -e /data/hold', '--health-interval', '300ms', '--health-retries', '1000'];
  await sleeper('node1', 'paged-web-1', '-l', 'com.docker.compose.project=paged', '-v', 'paged_data:/data', ...health);
  await docker('node1', 'exec', 'paged-web-1', 'sh', '-c', 'echo kept > /data/file; touch /data/hold');
  const page = await open('/ui/volumes', { colorScheme: 'dark' });
  const dialog = page.getByRole('dialog');
  await page.getByRole('button', { name: 'Move paged_data', exact: true }).click();
  await dialog.getByRole('button', { name: 'Check again' }).waitFor();
  assert.match(await dialog.getByRole('status').innerText(), /compose project paged.*name the project instead/);
  await page.keyboard.press('Escape');

  await page.getByRole('link', { name: 'Containers', exact: true }).click();
  await page.getByRole('button', { name: 'More for the project paged' }).press('Enter');
  await page.getByRole('button', { name: 'Move …', exact: true }).press('Enter');
  await dialog.getByRole('combobox').selectOption('node2');
  await dialog.getByText('paged_data').waitFor();
  assert.deepEqual(await barriers(page), []);
  await dialog.getByRole('button', { name: 'Move to node2' }).press('Enter');
  await page.getByRole('dialog', { name: 'paged moves from node1 to node2' }).waitFor();

  await page.emulateMedia({ colorScheme: 'light' });
  await page.reload();
  await page.getByRole('button', { name: 'Details of the move of paged' }).press('Enter');
  await dialog.getByText('node2 starts paged').waitFor();
  assert.deepEqual(await barriers(page), []);
  await eventually(() => engine('node2', 'exec', 'paged-web-1', 'rm', '/data/hold'));
  await dialog.getByText(/It was unavailable for \d+/).waitFor();
  await dialog.getByRole('button', { name: 'Delete the old volumes' }).press('Enter');
  await dialog.getByText('The old volumes are deleted').waitFor();
  assert.deepEqual(await volumesOf('node1'), []);
  await page.keyboard.press('Escape');
  await page.getByRole('region', { name: 'Moves' }).waitFor({ state: 'detached' });
  await row(page, 'paged-web-1').getByText('node2').waitFor();

  await page.goto(new URL('/ui/nodes/node2', page.url()).href);
  await page.getByRole('button', { name: 'Drain …' }).click();
  await page.getByLabel('Also move its projects').check();
  await dialog.getByRole('button', { name: 'Drain node2 and move' }).click();
  await page.getByText('1 moved. node2 has nothing more to move').waitFor();
  assert.equal(await engine('node2', 'ps', '-aq'), '');
  assert.equal(await docker('node1', 'exec', 'paged-web-1', 'cat', '/data/file'), 'kept');
  assert.deepEqual([...page.violations, ...page.mistakes], []);
});
