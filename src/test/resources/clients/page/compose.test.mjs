import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { ask, barriers, clean, engine, hasFocus, NODES, open, useBrowser } from './tools.mjs';

useBrowser();

after(async () => {
  await clean();
  await ask('/cluster/projects/blog/files?node=node2', { method: 'DELETE' });
});

const FILE = `name: blog
services:
  web:
    image: busybox
    command: httpd -f
    stop_signal: KILL
    network_mode: none
    env_file: web.env
    volumes: ['./httpd.conf:/etc/httpd.conf:ro']
`;

test('a person starts a project, breaks it through another node, goes back, and removes it', async () => {
  const page = await open('/ui/compose');
  await page.locator('input[type=file]').setInputFiles({ name: 'docker-compose.yml', mimeType: 'text/plain', buffer: Buffer.from(`\ufeff${FILE}`, 'utf16le') });
  await page.getByRole('button', { name: 'Add web.env' }).click();
  await page.getByLabel('Text of web.env').fill('GREETING=<b>hello</b>');
  await page.getByLabel('Apply anyway').check();
  await page.getByRole('button', { name: 'Start', exact: true }).click({ trial: true });
  await page.getByLabel('Apply anyway').uncheck();
  assert.ok(await page.getByRole('button', { name: 'Start', exact: true }).isDisabled());
  await page.getByRole('button', { name: 'Add httpd.conf' }).click();
  await page.getByLabel('Text of httpd.conf').fill('A:*');
  await page.getByLabel('Host').selectOption('node2');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await page.getByText('The last run succeeded').waitFor();
  assert.ok(await hasFocus(page.getByRole('region', { name: 'Progress' })));
  assert.equal(await engine('node2', 'exec', 'blog-web-1', 'sh', '-c', 'echo "$GREETING"'), '<b>hello</b>');

  const other = await open('/ui/', { url: NODES[2], colorScheme: 'dark' });
  await other.getByRole('link', { name: 'Edit the compose file of blog' }).click();
  await other.getByText(/blog-web-1 +Running/).waitFor();
  await other.getByLabel('Text of compose.yaml').fill(FILE.replace('httpd -f', `sh -c 'echo no database; exit 3'`));
  await other.getByText('web is replaced').waitFor();
  assert.deepEqual(await barriers(other), []);
  await other.getByRole('button', { name: 'Apply' }).click();
  await other.getByRole('alert').filter({ hasText: /exit code 3.*no database/s }).waitFor();
  assert.ok(await hasFocus(other.getByRole('region', { name: 'Progress' })));
  await other.reload();
  await other.getByRole('alert').filter({ hasText: 'no database' }).waitFor();
  assert.deepEqual(await barriers(other), []);
  await other.getByRole('button', { name: 'Roll back to the previous files' }).click();
  await other.getByText('The last run succeeded').waitFor();
  assert.equal(await engine('node2', 'ps', '--format', '{{.Command}}'), '"httpd -f"');

  await other.getByRole('button', { name: 'Remove …' }).click();
  await other.getByLabel('Also delete the files').check();
  await other.getByRole('button', { name: 'Remove', exact: true }).click();
  await other.waitForURL('**/ui/');
  assert.equal(await engine('node2', 'ps', '-aq'), '');
  assert.deepEqual([...page.mistakes, ...page.violations, ...other.mistakes, ...other.violations], []);
});
