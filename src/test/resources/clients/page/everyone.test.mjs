// The page works for everybody: with a screen reader, on a phone, and without a mouse.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { barriers, clean, CLONE, docker, eventually, NODES, open, row, sleeper, useBrowser } from './tools.mjs';

useBrowser();
afterEach(clean);

const SCREENS = {
  '': 'apple',
  'containers/apple': 'Created',
  'containers/apple?tab=inspect': 'Command',
  'containers/apple?tab=stats': 'CPU:',
  'containers/apple?tab=terminal': 'Ctrl+Shift+. leaves the terminal',
  'logs?c=apple': 'apple',
  projects: 'New project',
  compose: 'What will change',
  people: 'Issue a token',
  nodes: 'Examine the cluster',
  'nodes/node1': 'Drain …',
  create: 'Where it will go',
  images: 'busybox:latest',
  networks: 'bridge',
  volumes: 'Volumes',
  events: 'started',
};

test('no screen has a barrier, in light or in dark, and none scrolls sideways at 320 pixels', async () => {
  await sleeper('node1', 'apple');
  const page = await open();
  const found = [];
  for (const [path, text] of Object.entries(SCREENS)) {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto(`${NODES[0]}/ui/${path}`);
    await page.getByText(text).first().waitFor();
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' });
      found.push(...(await barriers(page)).map((barrier) => `/ui/${path}, ${colorScheme}: ${barrier}`));
    }
    await page.setViewportSize({ width: 320, height: 256 });
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    const width = await page.evaluate(() => Math.max(document.documentElement.scrollWidth, document.querySelector('main').scrollWidth));
    if (width > 320) {
      found.push(`/ui/${path} is ${width} pixels wide`);
    }
  }
  assert.deepEqual(found, []);
  assert.deepEqual(page.violations, []);
  assert.deepEqual(page.mistakes, []);
});

test('the keyboard alone finds a container, reads its log, restarts it and opens its form', async () => {
  await docker('node1', 'run', '-d', '--name', 'target', '--stop-signal', 'KILL', 'busybox', 'sh', '-c', 'echo hello from $$; sleep 100000');
  await sleeper('node2', 'other');
  const page = await open();
  await row(page, 'target').waitFor();
  const started = () => docker('node1', 'inspect', '-f', '{{.State.StartedAt}}', 'target');
  const before = await started();
  await page.keyboard.press('/');
  await page.keyboard.type('targ');
  await row(page, 'other').waitFor({ state: 'detached' });
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('l');
  await page.getByText('hello from').waitFor();
  // the test's browser does not know Alt+Left
  await page.goBack();
  await row(page, 'target').waitFor();
  await page.keyboard.press('/');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('r');
  await page.getByRole('dialog', { name: 'Restart 1 container?' }).waitFor();
  for (const key of ['Tab', 'Tab', 'Enter']) {
    await page.keyboard.press(key);
  }
  await eventually(async () => assert.notEqual(await started(), before));
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page.getByRole('grid').press('e');
  await page.getByRole('heading', { name: 'Edit target' }).waitFor();
});

test('the scripts are small', () => {
  const folder = `${CLONE}/target/page/ui`;
  const size = (name) => gzipSync(readFileSync(`${folder}/assets/${name}`)).length;
  const scripts = readdirSync(`${folder}/assets`).filter((name) => name.endsWith('.js'));
  const first = readFileSync(`${folder}/index.html`, 'utf8').match(/[\w-]+\.js/g);
  assert.ok(first.reduce((sum, name) => sum + size(name), 0) <= 100_000);
  assert.ok(scripts.reduce((sum, name) => sum + size(name), 0) <= 450_000);
});
