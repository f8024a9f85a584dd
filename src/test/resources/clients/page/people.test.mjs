// Tokens, limits and the audit, and what a person creates in the lists of volumes and networks.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, test } from 'node:test';
import { ask, barriers, docker, engine, eventually, open, useBrowser } from './tools.mjs';

useBrowser();
after(async () => {
  await docker('node1', 'rm', '-f', 'meal').catch(() => undefined);
  await docker('node1', 'network', 'rm', 'table').catch(() => undefined);
  await engine('node2', 'volume', 'rm', '-f', 'pantry', 'cellar');
});

const press = (page, name) => page.getByRole('button', { name, exact: true }).click();

test('a new user sees their limits in the preview, works up to them, and loses the revoked token', async () => {
  const admin = await open('/ui/people');
  await press(admin, 'Issue a token');
  // the lab gives this name 1 GiB
  await admin.getByLabel('Name').fill('hungry');
  await press(admin, 'Issue');
  const token = await admin.getByLabel('The new token').inputValue();
  const { tokens } = await (await ask('/cluster/tokens')).json();
  const { id } = tokens.filter(({ name }) => name === 'hungry').sort((a, b) => b.issued.localeCompare(a.issued))[0];
  assert.deepEqual(await barriers(admin), []);
  await press(admin, 'Close');

  const user = await open('/ui/create', { token });
  await user.getByLabel('Image').fill('busybox');
  await user.getByLabel('Name', { exact: true }).fill('meal');
  await user.getByLabel('Command').fill('sleep 100000');
  await user.getByLabel('Memory limit').fill('2g');
  await user.getByText('Memory: this needs 2 GiB more, and the limit leaves 1 GiB.').waitFor();
  assert.deepEqual(await barriers(user), []);
  await user.getByLabel('Memory limit').fill('1g');
  await press(user, 'Create and start 1 container');
  await user.getByRole('link', { name: 'meal', exact: true }).waitFor();

  await admin.getByRole('navigation', { name: 'People' }).getByRole('link', { name: 'Limits' }).click();
  await admin.getByRole('region', { name: 'hungry' }).getByText('1 GiB of 1 GiB').waitFor();
  await admin.getByRole('link', { name: /^Tokens/ }).click();
  await admin.getByRole('row').filter({ hasText: id }).getByRole('button', { name: 'Revoke' }).click();
  await press(admin, 'Revoke');
  await eventually(async () => assert.equal((await ask('/cluster/me', { token })).status, 401));
  await admin.getByRole('link', { name: 'Audit', exact: true }).click();
  await admin.getByLabel('Who').fill('hungry');
  await admin.getByLabel('What').fill('meal');
  await press(admin, 'Search');
  await admin.getByRole('row').filter({ hasText: 'container start' }).filter({ hasText: 'meal' }).first().waitFor();
  assert.deepEqual(await barriers(admin), []);
  assert.deepEqual([...admin.violations, ...admin.mistakes, ...user.mistakes], []);
});

test('a new volume and a new network have their owner and their node', async () => {
  const page = await open('/ui/volumes');
  for (const [noun, name] of [['volume', 'pantry'], ['network', 'table']]) {
    await page.goto(new URL(`/ui/${noun}s`, page.url()).href);
    await press(page, `Create a ${noun}`);
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill(name);
    await dialog.getByLabel('Node').selectOption('node2');
    await dialog.getByLabel('Owner').fill('@cooks');
    await press(dialog, 'Create');
    await page.getByRole('row').filter({ hasText: name }).filter({ hasText: '@cooks' }).filter({ hasText: 'node2' }).waitFor();
  }
});

test('an edit overwrites no newer file unasked, and comes back from the backup', async () => {
  await engine('node2', 'volume', 'create', 'cellar');
  const put = (body) => ask('/cluster/files/content?volume=cellar&node=node2&path=/list&replace=true', { method: 'PUT', body });
  await put('wine');
  const page = await open('/ui/volumes/node2/cellar?path=/list');
  await press(page, 'Edit');
  await page.getByLabel('Text of /list').fill('rosé');
  await put('beer');
  await press(page, 'Save');
  await press(page, 'Overwrite');
  await page.getByText('Saved /list').waitFor();

  await page.getByRole('main').getByRole('link', { name: 'Volumes' }).click();
  await press(page, 'Back up cellar');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Back up')]);
  await page.getByText('is complete').waitFor();
  assert.deepEqual(await barriers(page), []);
  assert.equal(execFileSync('tar', ['-xOf', await download.path(), '--wildcards', 'volumes/cellar/*list'], { encoding: 'utf8' }), 'rosé');

  await press(page, 'Close');
  await page.getByRole('link', { name: 'Projects' }).click();
  await press(page, 'Restore …');
  await page.getByLabel('Archive').setInputFiles(await download.path());
  await press(page, 'Restore');
  await page.getByRole('alert').filter({ hasText: 'already has a volume cellar' }).waitFor();
  await ask('/volumes/cellar', { method: 'DELETE' });
  await page.getByRole('dialog').getByLabel('Node').selectOption('node2');
  await press(page, 'Restore');
  await page.getByText('The data are restored on node2.').waitFor();
  assert.equal(await (await ask('/cluster/files/content?volume=cellar&node=node2&path=/list')).text(), 'rosé');
  assert.deepEqual([...page.violations, ...page.mistakes], []);
});
