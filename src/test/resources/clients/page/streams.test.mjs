// Logs, terminals and stats.
import assert from 'node:assert/strict';
import { afterEach, test } from 'node:test';
import { clean, docker, eventually, open, useBrowser, ask } from './tools.mjs';

useBrowser();
afterEach(clean);

async function writer(node, name, script) {
  await docker('node1', 'run', '-d', '--name', name, '--stop-signal', 'KILL', '-e', `constraint:node==${node}`, 'busybox', 'sh', '-c', script);
}

async function typeInto(page, text) {
  await page.locator('.xterm-helper-textarea').pressSequentially(text);
  await page.keyboard.press('Enter');
}

test('the logs of three containers on three nodes are one stream in the order of time', async () => {
  await Promise.all([1, 2, 3].map((i) => writer(`node${i}`, `writer-${i}`, `for n in $(seq 20); do echo line of ${i}; sleep 0.1; done; touch /written; sleep 100000`)));
  for (const i of [1, 2, 3]) {
    await eventually(() => docker('node1', 'exec', `writer-${i}`, 'ls', '/written'));
  }
  const page = await open('/ui/logs?c=writer-1&c=writer-2&c=writer-3');
  for (const i of [1, 2, 3]) {
    await page.getByText(`line of ${i}`).first().waitFor();
    await page.getByText(`writer-${i} node${i}`).first().waitFor();
  }
  const times = await page.locator('.lines time').evaluateAll((all) => all.map((time) => time.dateTime));
  assert.deepEqual(times, [...times].sort());
});

test('a search finds a word far back, with its neighbours', async () => {
  await writer('node2', 'long', 'seq 1 20000; echo the needle; seq 20001 70000; sleep 100000');
  await eventually(async () => assert.match(await docker('node1', 'logs', '--tail', '1', 'long'), /70000/));
  const page = await open('/ui/containers/long');
  await page.getByText('70000', { exact: true }).waitFor();
  await page.getByRole('searchbox', { name: 'Search in the logs' }).fill('needle');
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  await page.locator('mark').getByText('needle').waitFor();
  await page.getByRole('checkbox', { name: '± 3 lines' }).check();
  await page.getByText('20000', { exact: true }).waitFor();
  await page.getByText('20001', { exact: true }).waitFor();
  await page.getByText(/1 hit in 70,001 lines/).waitFor();
});

test('a reader who has scrolled up stays there, and the button leads to the end', async () => {
  await writer('node3', 'chatty', 'seq 1 400; while [ ! -e /go ]; do sleep 0.1; done; seq 1001 2000; sleep 100000');
  const page = await open('/ui/containers/chatty');
  await page.getByText('400', { exact: true }).waitFor();
  const log = page.getByRole('log');
  await log.hover();
  await page.mouse.wheel(0, -2000);
  await page.getByRole('button', { name: 'To the end' }).waitFor();
  const first = () => log.evaluate((list) => {
    const top = list.getBoundingClientRect().top;
    return [...list.querySelectorAll('.line')].find((line) => line.getBoundingClientRect().bottom > top + 1)?.textContent;
  });
  const before = await first();
  await docker('node1', 'exec', 'chatty', 'touch', '/go');
  await page.getByRole('button', { name: '1,000 new lines' }).waitFor();
  assert.equal(await first(), before);
  await page.getByRole('button', { name: '1,000 new lines' }).click();
  await page.getByText('2000', { exact: true }).waitFor();
});

test('a terminal has the size that is seen, its colours and its exit code, and the keyboard leaves it', async () => {
  await writer('node2', 'shell', 'sleep 100000');
  const page = await open('/ui/containers/shell?tab=terminal');
  await page.getByText('sh', { exact: true }).waitFor();
  const size = async () => {
    await typeInto(page, 'clear; echo "size $(stty size)"');
    return eventually(async () => {
      const [, rows, columns] = /size (\d+) (\d+)/.exec(await page.locator('.xterm-rows').innerText());
      return { rows: Number(rows), columns: Number(columns) };
    });
  };
  const large = await size();
  assert.equal(await page.locator('.xterm-rows > div').count(), large.rows);
  await page.setViewportSize({ width: 700, height: 500 });
  await eventually(async () => {
    const small = await size();
    assert.ok(small.columns < large.columns && small.rows < large.rows);
    assert.equal(await page.locator('.xterm-rows > div').count(), small.rows);
  });
  await typeInto(page, "printf '\\033[38;2;1;200;3mgreen\\033[0m\\n'");
  await eventually(async () => {
    const colours = await page.locator('.xterm-rows span', { hasText: 'green' }).evaluateAll((all) => all.map((each) => getComputedStyle(each).color));
    assert.ok(colours.includes('rgb(1, 200, 3)'), colours.join());
  });
  await page.keyboard.press('Control+Shift+Period');
  assert.equal(await page.locator('.xterm-helper-textarea').evaluate((area) => area === document.activeElement), false);
  await page.locator('.xterm-helper-textarea').focus();
  await typeInto(page, 'exit 3');
  await page.getByText('ended with exit code 3').waitFor();
  assert.deepEqual(page.violations, []);
  assert.deepEqual(page.mistakes, []);
});

test('an image without a shell gets a sentence', async () => {
  await docker('node1', 'run', '-d', '--name', 'bare', '--stop-signal', 'KILL', 'busybox', 'sleep', '100000');
  await docker('node1', 'exec', 'bare', 'rm', '-f', '/bin/sh', '/bin/bash', '/bin/ash');
  const page = await open('/ui/containers/bare?tab=terminal');
  await page.getByText(/no shell/).waitFor();
});

test('stats show the limit, and cost nothing after the tab is closed', async () => {
  await docker('node1', 'run', '-d', '--name', 'limited', '--memory', '64m', '--stop-signal', 'KILL', 'busybox', 'sh', '-c', 'while :; do sleep 0.01; done');
  const streams = async () => Number(/^dockermod_page_streams_open\S* (\S+)/m.exec(await (await ask('/actuator/prometheus')).text())[1]);
  const before = await streams();
  const page = await open('/ui/containers/limited?tab=stats');
  await page.getByText(/Memory: .* of 64 MiB/).waitFor();
  await eventually(async () => assert.ok((await page.locator('canvas').count()) >= 4));
  await page.context().close();
  await eventually(async () => assert.ok((await streams()) <= before));
});
