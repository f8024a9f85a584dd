// The list of all containers, and what people do with it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterEach, test } from 'node:test';
import { ask, clean, docker, engine, eventually, open, row, sleeper, useBrowser, NODES } from './tools.mjs';

useBrowser();
afterEach(clean);

/** Chooses an entry of the menu at the end of a row. */
async function choose(page, name, action) {
  await page.getByRole('button', { name: `More for ${name}` }).click();
  await page.getByRole('button', { name: action, exact: true }).click();
}

test('signing in shows the containers of all hosts, and nothing is shown before', async () => {
  await Promise.all([sleeper('node1', 'apple'), sleeper('node2', 'berry'), sleeper('node3', 'cherry')]);
  const page = await open('/ui/', { token: '' });
  await page.getByLabel('Token', { exact: true }).waitFor();
  assert.doesNotMatch(await page.content(), /apple|berry|cherry/);
  await page.close();
  const signedIn = await open();
  for (const [node, name] of [['node1', 'apple'], ['node2', 'berry'], ['node3', 'cherry']]) {
    await row(signedIn, name).getByText(node, { exact: true }).waitFor();
  }
  assert.deepEqual(signedIn.mistakes, []);
});

test('a container that its daemon starts and kills is shown without a reload', async () => {
  const page = await open();
  await page.getByText('There is no container yet').waitFor();
  await engine('node2', 'run', '-d', '--name', 'direct', 'busybox', 'sleep', '1000');
  await row(page, 'direct').getByText('running').waitFor();
  await engine('node2', 'kill', 'direct');
  await row(page, 'direct').getByText('exited (137)').waitFor();
});

test('problems are listed with their reasons, and a viewer sees no output of a check', async () => {
  await Promise.all([
    sleeper('node3', 'sick', '-p', '8099:80', '--health-cmd', 'echo "<b>no database"; false', '--health-interval', '1s', '--health-retries', '1'),
    engine('node2', 'run', '-d', '--name', 'loop', '--restart', 'always', 'busybox', 'sh', '-c', 'exit 3'),
    assert.rejects(docker('node1', 'run', '-d', '--name', 'never', 'busybox', '/missing')),
  ]);
  const page = await open();
  const problems = page.getByRole('list', { name: 'Problems' });
  // a nearly full disk of this machine makes the list longer
  await eventually(async () => {
    await page.getByRole('button', { name: /^All \d+$/ }).evaluateAll((buttons) => buttons[0]?.click());
    assert.equal(await problems.getByRole('link', { name: /^(sick|loop|never) on/ }).count(), 3);
  });
  await problems.getByText(/loop on node2 restarts again and again \(\d+ restarts\): its command ended with 3/).waitFor();
  await problems.getByText(/never on node\d could not start: .*\/missing/).waitFor();
  await page.getByRole('list', { name: 'Nodes' }).getByRole('meter', { name: 'Disk' }).nth(2).waitFor();
  await row(page, 'sick').getByText('unhealthy').waitFor();
  await row(page, 'sick').locator(`a[href="http://${new URL(NODES[2]).hostname}:8099/"]`, { hasText: '8099:80' }).waitFor();
  await problems.getByRole('link', { name: 'sick on node3 is unhealthy' }).click();
  await page.getByText('sick on node3 is unhealthy').and(page.locator('span')).waitFor();
  await page.getByRole('button', { name: 'Details' }).click();
  await page.getByText('<b>no database', { exact: true }).waitFor();
  await page.locator(`a[href="http://${new URL(NODES[2]).hostname}:8099/"]`).waitFor();
  const { token, id } = await (await ask('/cluster/tokens', { method: 'POST', body: '{"name": "vic", "role": "viewer"}' })).json();
  const viewer = await open('/ui/containers/sick', { token });
  await viewer.getByText('sick on node3 is unhealthy').waitFor();
  await viewer.getByText('0, policy no').waitFor();
  assert.doesNotMatch(await viewer.content(), /no database/);
  assert.deepEqual([...page.mistakes, ...viewer.mistakes], []);
  await Promise.all([page.close(), viewer.close(), ask(`/cluster/tokens/${id}`, { method: 'DELETE' })]);
});

test('an empty log fills, is saved as a whole, and names a wrong expression', async () => {
  await sleeper('node2', 'quiet');
  const page = await open('/ui/containers/quiet');
  await page.getByText('The log is empty').waitFor();
  await docker('node1', 'exec', 'quiet', 'sh', '-c', 'seq 2000 >/proc/1/fd/1');
  await page.getByText('The log is empty').waitFor({ state: 'detached' });
  await eventually(async () => assert.equal(await docker('node1', 'logs', '--tail', '1', 'quiet'), '2000'));
  await page.reload();
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'Save the whole log' }).click()]);
  assert.equal(file.suggestedFilename(), 'quiet.log');
  assert.equal(readFileSync(await file.path(), 'utf8').match(/Z \d+\n/g).length, 2000);
  await page.getByLabel('Regex').check();
  await page.getByLabel('Search in the logs').fill('(');
  await page.keyboard.press('Enter');
  await page.getByText(/The regular expression .* is wrong/).waitFor();
  await page.getByText('not searched').waitFor();
  await page.close();
});

test('an action on a project includes its hidden containers, and goes on after a reload', async () => {
  await Promise.all(['web', 'db'].map((name) => sleeper('node1', name, '-l', 'com.docker.compose.project=shop')));
  let isHeld = true;
  const page = await open('/ui/?q=web', { prepare: (tab) => tab.route(`${NODES[0]}/`, (route) => isHeld || route.continue()) });
  await eventually(async () => assert.equal((await (await ask('/cluster/containers?state=running')).json()).total, 2));
  await page.reload();
  await page.getByRole('button', { name: 'Stop shop' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Stop 2 containers' }).click();
  await page.getByText('Stop: 0 of 2').waitFor();
  await Promise.all([page.waitForEvent('dialog').then((question) => question.accept()), page.reload()]);
  await page.getByText('is not done for 2 containers').waitFor();
  isHeld = false;
  await page.getByRole('button', { name: 'Go on' }).click();
  await eventually(async () => assert.equal(await docker('node1', 'ps', '-q'), ''));
  await page.close();
});

test('the address keeps a search, for a reload, for Back and for another tab', async () => {
  await Promise.all([sleeper('node1', 'apple'), sleeper('node2', 'berry'), sleeper('node2', 'stopped')]);
  await docker('node1', 'stop', 'stopped');
  const page = await open();
  const box = page.getByRole('combobox', { name: 'Search the containers' });
  await box.fill('node:node2 state:running');
  const onlyBerry = async (tab) => {
    await row(tab, 'berry').waitFor();
    await row(tab, 'apple').waitFor({ state: 'detached' });
    await row(tab, 'stopped').waitFor({ state: 'detached' });
  };
  await onlyBerry(page);
  await page.reload();
  await onlyBerry(page);
  await row(page, 'berry').getByRole('link', { name: 'berry', exact: true }).click();
  await page.getByRole('heading', { name: 'berry' }).waitFor();
  await page.goBack();
  await onlyBerry(page);
  const other = await page.context().newPage();
  await other.goto(page.url());
  await onlyBerry(other);
});

test('a hidden container is neither selected nor deleted', async () => {
  await Promise.all([sleeper('node1', 'keep-1'), sleeper('node2', 'keep-2'), sleeper('node3', 'drop-1')]);
  const page = await open();
  await row(page, 'drop-1').waitFor();
  const sent = [];
  page.on('request', (request) => request.method() === 'POST' && sent.push(request.postData() ?? ''));
  await page.getByRole('checkbox', { name: 'Select all' }).check();
  await page.getByText('3 selected on 3 nodes').waitFor();
  await page.getByRole('combobox', { name: 'Search the containers' }).fill('drop');
  await page.getByText('1 selected on 1 node').waitFor();
  await page.getByRole('button', { name: 'Remove …' }).click();
  const dialog = page.getByRole('dialog', { name: 'Remove 1 container?' });
  assert.match(await dialog.innerText(), /drop-1 on node3/);
  assert.doesNotMatch(await dialog.innerText(), /keep/);
  await dialog.getByRole('button', { name: 'Remove 1 container' }).click();
  await page.getByText('drop-1 is removed').waitFor();
  assert.equal(sent.filter((body) => body.includes('delete-container')).length, 1);
  assert.equal((await docker('node1', 'ps', '-q')).split('\n').length, 2);
});

test('stopping many sends one request for each, and repeats only those that failed', async () => {
  const names = Array.from({ length: 20 }, (_, i) => `many-${String(i).padStart(2, '0')}`);
  await Promise.all(names.map((name, i) => sleeper(`node${(i % 3) + 1}`, name)));
  const refused = new Set();
  const sent = [];
  const page = await open('/ui/', {
    prepare: (tab) =>
      tab.route(`${NODES[0]}/`, async (route) => {
        const message = route.request().postDataJSON();
        sent.push(message);
        if (sent.length > 18 && refused.size < 2 && !refused.has(message.id)) {
          refused.add(message.id);
          await route.fulfill({ status: 500, json: { error: 'the daemon is busy' } });
        } else {
          await route.continue();
        }
      }),
  });
  await row(page, 'many-19').waitFor();
  await page.getByRole('checkbox', { name: 'Select all' }).check();
  await page.getByRole('region', { name: 'Selection' }).getByRole('button', { name: 'Stop', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Stop 20 containers' }).click();
  await page.getByText('Stop: 2 of 20 failed').waitFor();
  assert.equal(await page.getByText('the daemon is busy').count(), 2);
  assert.equal(new Set(sent.map(({ id }) => id)).size, 20);
  assert.ok(sent.every((message) => message.action === 'stop-container' && !('all' in message)));
  sent.length = 0;
  await page.getByRole('button', { name: 'Try these 2 again' }).click();
  await eventually(async () => assert.equal(await docker('node1', 'ps', '-q'), ''));
  assert.deepEqual(new Set(sent.map(({ id }) => id)), refused);
});

test('a deletion needs more than Enter, and gives the focus back', async () => {
  await sleeper('node2', 'precious');
  const page = await open();
  await row(page, 'precious').waitFor();
  await choose(page, 'precious', 'Remove …');
  const dialog = page.getByRole('dialog', { name: 'Remove 1 container?' });
  assert.match(await dialog.innerText(), /precious on node2/);
  await page.keyboard.press('Enter');
  await dialog.waitFor({ state: 'detached' });
  assert.equal(await docker('node1', 'ps', '--format', '{{.Names}}'), 'precious');
  assert.notEqual(await page.evaluate(() => document.activeElement?.tagName), 'BODY');
});

test('temporary containers stay out of the list and its counts, and a search finds them', async () => {
  await Promise.all([sleeper('node1', 'apple'), engine('node2', 'create', '--name', 'berry.dockermod-done', 'busybox', 'true')]);
  const page = await open('/ui/?q=dockermod');
  await row(page, 'berry.dockermod-done').waitFor();
  await page.getByRole('combobox', { name: 'Search the containers' }).fill('');
  await row(page, 'apple').waitFor();
  await page.getByText('1 of 1', { exact: true }).waitFor();
  assert.equal(await row(page, 'berry.dockermod-done').count(), 0);
});

test('a stopped container starts again with one click', async () => {
  await sleeper('node3', 'needed');
  const page = await open();
  await row(page, 'needed').waitFor();
  await choose(page, 'needed', 'Stop');
  await row(page, 'needed').getByText('exited (137)').waitFor();
  await page.getByRole('button', { name: 'Start again' }).click();
  await row(page, 'needed').getByText('running').waitFor();
});
