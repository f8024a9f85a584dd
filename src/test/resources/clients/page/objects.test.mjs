// Editing a container, unused volumes, and the files of containers and volumes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterEach, test } from 'node:test';
import { ask, barriers, clean, docker, engine, eventually, hasFocus, open, useBrowser } from './tools.mjs';

useBrowser();
afterEach(async () => {
  await clean();
  await engine('node2', 'volume', 'rm', '-f', 'shelf-used', 'shelf-spare', 'shelf-kept', 'shelf-late');
});

const inspect = async (name) => JSON.parse(await engine('node2', 'inspect', name))[0];

test('an edit says why the old container is back, and keeps the values that the form does not show', async () => {
  const health = ['--health-cmd', 'true', '--health-interval', '500ms', '--stop-signal', 'KILL'];
  await engine('node2', 'run', '-d', '--name', 'edited', ...health, '-e', 'KEY=one\ntwo', '-e', 'LEVEL=info', '-v', '/data', '--mount', 'type=tmpfs,dst=/fast', 'busybox', 'sleep', '100000');
  await engine('node2', 'exec', 'edited', 'touch', '/data/mine');
  const page = await open('/ui/containers/edited');
  await page.getByRole('link', { name: 'Edit', exact: true }).click();
  await page.getByLabel('Ports').fill('80:');
  await page.getByText('Correct “Ports” first').waitFor();
  await page.getByLabel('Ports').fill('127.0.0.1:8099:80/udp');
  await page.getByLabel('Command').fill('no-such-program');
  await page.getByRole('button', { name: 'Apply' }).click();
  await page.getByText(/the old one is back.*no-such-program/s).waitFor();

  await page.getByLabel('Command').fill('sleep 100000');
  const change = async (label, how) => page.getByLabel(label).fill(how(await page.getByLabel(label).inputValue()));
  await change('Variables', (text) => text.replace('=info', '=debug'));
  await change('Volumes', (text) => `${text}\nshelf-used:/more:ro`);
  await page.getByLabel('Restart').selectOption('always');
  await page.getByText('+ LEVEL=debug').waitFor();
  assert.deepEqual(await barriers(page), []);
  await page.getByRole('button', { name: 'Apply' }).press('Enter');
  assert.ok(await page.evaluate(() => document.activeElement.matches('main, main :not(:disabled)')));
  await page.getByRole('heading', { name: 'edited', exact: true }).waitFor();
  const { Config, HostConfig, Mounts } = await inspect('edited');
  assert.deepEqual(Config.Env.filter((each) => /^(KEY|LEVEL)/.test(each)).sort(), ['KEY=one\ntwo', 'LEVEL=debug']);
  assert.deepEqual(HostConfig.PortBindings, { '80/udp': [{ HostIp: '127.0.0.1', HostPort: '8099' }] });
  assert.equal(HostConfig.RestartPolicy.Name, 'always');
  assert.deepEqual(Mounts.map(({ Destination }) => Destination).sort(), ['/data', '/fast', '/more']);
  assert.equal(await engine('node2', 'exec', 'edited', 'ls', '/data'), 'mine');
  assert.deepEqual(page.mistakes, []);
  await engine('node2', 'rm', '-f', 'edited');
  await engine('node2', 'volume', 'rm', Mounts.find(({ Destination }) => Destination === '/data').Name);
  await page.close();
});

test('"Remove unused" deletes only the chosen volumes that are still unused', async () => {
  await engine('node2', 'run', '--rm', '-v', 'shelf-spare:/a', '-v', 'shelf-kept:/b', '-v', 'shelf-late:/c', 'busybox', 'sh', '-c', 'head -c 2097152 /dev/zero >/a/file');
  await engine('node2', 'create', '--name', 'reader', '-v', 'shelf-used:/a', 'busybox', 'true');
  const page = await open('/ui/volumes?q=shelf');
  await page.getByRole('row').filter({ hasText: 'shelf-used' }).getByRole('link', { name: 'reader' }).waitFor();
  await page.getByRole('button', { name: 'Remove unused' }).click();
  assert.ok(await page.getByRole('button', { name: 'Remove 0 volumes' }).isDisabled());
  await page.getByLabel('Also choose the 3 volumes with a name').check();
  await page.getByRole('checkbox', { name: 'shelf-kept' }).uncheck();
  await page.getByText('This frees about 2.0 M').waitFor();
  await engine('node2', 'create', '-v', 'shelf-late:/a', 'busybox', 'true');
  await page.getByRole('button', { name: 'Remove 2 volumes' }).click();
  await page.getByText('1 of 2 volumes removed.').waitFor();
  await page.getByText('shelf-late: A container uses it now').waitFor();
  assert.ok(await hasFocus(page.getByRole('dialog')));
  assert.equal(await docker('node1', 'volume', 'ls', '-qf', 'name=shelf'), 'shelf-kept\nshelf-late\nshelf-used');
  await page.close();
});

test('the files of an unused volume can be read and replaced, and stay text', async () => {
  await engine('node2', 'run', '--rm', '-v', 'shelf-kept:/v', 'busybox', 'sh', '-c', 'mkdir /v/site; echo old >/v/site/é.html; chmod 600 /v/site/*; chown -R 70:71 /v');
  const html = '<script>document.title = "run"</script>';
  const page = await open('/ui/volumes?q=shelf');
  await page.getByRole('link', { name: 'Files' }).click();
  await page.getByRole('link', { name: 'site/' }).click();
  await page.getByRole('link', { name: 'é.html' }).waitFor();
  assert.deepEqual(await barriers(page), []);
  await page.locator('input[type=file]').setInputFiles({ name: 'é.html', mimeType: 'text/html', buffer: Buffer.from(html) });
  await page.getByRole('button', { name: 'Replace' }).click();
  await page.getByRole('row').filter({ hasText: `${html.length} B` }).filter({ hasText: '70:71 600' }).getByRole('link').click();
  await page.getByText(html).waitFor();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Download this file' }).click()]);
  assert.equal(readFileSync(await download.path(), 'utf8'), html);
  await eventually(async () => assert.equal(await engine('node2', 'ps', '-aq'), ''));
  assert.deepEqual([...page.violations, ...page.mistakes], []);
  await page.close();
});

test('callers reach only their own files, also in a container that never ran', async (t) => {
  const issue = async (name, role) => {
    const { id, token } = await (await ask('/cluster/tokens', { method: 'POST', body: JSON.stringify({ name, role }) })).json();
    t.after(() => ask(`/cluster/tokens/${id}`, { method: 'DELETE' }));
    return token;
  };
  const [owner, stranger, viewer] = [await issue('olga', 'user'), await issue('sam', 'user'), await issue('vic', 'viewer')];
  await engine('node2', 'volume', 'create', '--label', 'dockermod.owner=olga', 'shelf-kept');
  await docker('node2', 'create', '--name', 'own', '--label', 'dockermod.owner=olga', '-e', 'constraint:node==node2', 'busybox', 'true');
  for (const source of ['container=own', 'volume=shelf-kept&node=node2']) {
    const [list, file] = [`/cluster/files?${source}`, `/cluster/files/content?${source}&path=/note`];
    const statuses = async (token) => [await ask(file, { token, method: 'PUT', body: 'mine' }), await ask(file, { token }), await ask(list, { token })].map(({ status }) => status);
    assert.deepEqual(await statuses(owner), [204, 200, 200]);
    assert.deepEqual(await statuses(stranger), [404, 404, 404]);
    assert.deepEqual(await statuses(viewer), [403, 403, 403]);
  }
  await eventually(async () => assert.equal(await engine('node2', 'ps', '-a', '--format', '{{.Names}}'), 'own'));
});
