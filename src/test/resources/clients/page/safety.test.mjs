// Sessions, other pages, and the rights of people.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { afterEach, test } from 'node:test';
import { ask, clean, docker, NODES, open, row, sleeper, TOKEN, useBrowser } from './tools.mjs';

useBrowser();
afterEach(clean);

const KEY = 'dockermod.page-key';

test('neither half of a session opens anything, and the token is nowhere', async () => {
  const requests = [];
  const page = await open('/ui/', { prepare: (tab) => tab.on('request', (request) => requests.push(request.url())) });
  const [cookie] = await page.context().cookies();
  assert.deepEqual([cookie.httpOnly, cookie.sameSite], [true, 'Strict']);
  const key = await page.evaluate((name) => localStorage.getItem(name), KEY);
  const both = { Cookie: `${cookie.name}=${cookie.value}`, 'X-DockerMod-Page': key };
  const status = async (headers) => (await fetch(`${NODES[0]}/cluster/containers`, { headers })).status;
  assert.equal(await status(both), 200);
  assert.equal(await status({ Cookie: both.Cookie }), 401);
  assert.equal(await status({ 'X-DockerMod-Page': key }), 401);
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  assert.ok(![...requests, stored, cookie.value].some((text) => text.includes(TOKEN)));
});

test('a page on another port of the host gets nothing', async () => {
  const page = await open();
  const foreign = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end('<p>foreign</p>'));
  await new Promise((resolve) => foreign.listen(0, '0.0.0.0', resolve));
  const tab = await page.context().newPage();
  await tab.goto(`http://127.0.0.1:${foreign.address().port}/`);
  const results = await tab.evaluate(async (node) => {
    const options = { credentials: 'include' };
    const answer = await fetch(`${node}/cluster/containers`, options).then((response) => response.status, () => 'refused');
    const socket = await new Promise((resolve) => {
      const stream = new WebSocket(`${node.replace('http', 'ws')}/cluster/stats?nodes=all`);
      stream.onopen = () => resolve('open');
      stream.onerror = () => resolve('refused');
    });
    return [answer, socket];
  }, NODES[0]);
  foreign.close();
  assert.deepEqual(results, ['refused', 'refused']);
});

test('a reader sees one project with its logs, and is offered nothing that the node would refuse', async () => {
  const run = ['run', '-d', '--stop-signal', 'KILL', '--name', 'shown', '--label', 'com.docker.compose.project=shop'];
  await docker('node1', ...run, '--label', 'com.docker.compose.config-hash=1', 'busybox', 'sh', '-c', 'echo first words; sleep 100000');
  await sleeper('node2', 'secret');
  const { token, id } = await (await ask('/cluster/shares', { method: 'POST', body: '{"project": "shop"}' })).json();
  const page = await open('/ui/', { token });
  const refused = [];
  page.on('response', (response) => response.status() >= 400 && refused.push(response.url()));
  await row(page, 'shown').waitFor();
  assert.doesNotMatch(await page.content(), /secret/);
  assert.equal(await row(page, 'shown').getByRole('button').count(), 0);
  assert.deepEqual(await page.getByRole('navigation', { name: 'Screens' }).getByRole('link').allTextContents(), ['Containers', 'Logs', 'Events']);
  await page.getByRole('link', { name: 'shown', exact: true }).click();
  await page.getByText('first words', { exact: true }).waitFor();
  const tabs = page.getByRole('navigation', { name: 'Parts' }).getByRole('link');
  assert.deepEqual(await tabs.allTextContents(), ['Logs', 'Stats', 'Inspect', 'Events']);
  await tabs.getByText('Stats').click();
  await page.getByText('Memory').first().waitFor();
  assert.deepEqual(refused, []);
  await ask(`/cluster/shares/${id}`, { method: 'DELETE' });
});

test('a viewer gets no button that changes anything, and a user only their own containers', async () => {
  const issue = async (name, role) =>
    (await (await ask('/cluster/tokens', { method: 'POST', body: JSON.stringify({ name, role }) })).json()).token;
  const [viewer, user] = [await issue('eve', 'viewer'), await issue('uma', 'user')];
  await sleeper('node2', 'secret');
  const create = { action: 'create-container', image: 'busybox', name: 'own', overrides: { Cmd: ['sleep', '100000'] } };
  assert.equal((await ask('/', { token: user, method: 'POST', body: JSON.stringify(create) })).status, 200);

  const watching = await open('/ui/', { token: viewer });
  await row(watching, 'secret').waitFor();
  await row(watching, 'own').getByText('uma', { exact: true }).waitFor();
  assert.equal(await row(watching, 'secret').getByRole('button').count(), 0);
  assert.equal(await watching.getByRole('link', { name: 'New container' }).count(), 0);
  assert.equal((await ask('/', { token: viewer, method: 'POST', body: '{"action": "stop-container", "id": "secret"}' })).status, 403);

  const working = await open('/ui/', { token: user });
  await row(working, 'own').waitFor();
  await working.getByText('1 of 1').waitFor();
  assert.doesNotMatch(await working.content(), /secret/);
  await docker('node1', 'rm', '-f', 'secret');
  await ask('/cluster/tokens/eve', { method: 'DELETE' });
  await ask('/cluster/tokens/uma', { method: 'DELETE' });
});
