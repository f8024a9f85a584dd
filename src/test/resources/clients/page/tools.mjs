// What the tests of the web page share: the lab's hosts, and a browser.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { after, afterEach, before } from 'node:test';
import { promisify } from 'node:util';

const require = createRequire(`${process.env.NODE_PATH}/`);
const { chromium } = require('playwright-core');
const AXE = readFileSync(require.resolve('axe-core/axe.min.js'), 'utf8');

const run = promisify(execFile);

export const { TOKEN, LAB, CLONE } = process.env;
export const NODES = process.env.NODES.split(' ');

/** Longer than anything takes on a slow machine. */
const PATIENCE = Number(process.env.PATIENCE ?? 60_000);

/** Runs docker on a node's socket, and returns what it prints. */
export async function docker(node, ...words) {
  return (await run('docker', ['-H', `unix://${LAB}/${node}/api/docker.sock`, ...words])).stdout.trim();
}

/** Runs docker directly on the daemon of a host, past the cluster. */
export async function engine(node, ...words) {
  return (await run('docker', ['-H', `unix://${LAB}/${node}/docker.sock`, ...words])).stdout.trim();
}

/** Runs script/cluster, to break something and to repair it. */
export async function cluster(...words) {
  await run(`${CLONE}/script/cluster`, words);
}

export async function sleeper(node, name, ...options) {
  return docker('node1', 'run', '-d', '--name', name, '--stop-signal', 'KILL', '-e', `constraint:node==${node}`, ...options, 'busybox', 'sleep', '100000');
}

/** Deletes the containers of a test, on all hosts. */
export async function clean() {
  for (const node of ['node1', 'node2', 'node3']) {
    const ids = (await engine(node, 'ps', '-aq')).split('\n').filter(Boolean);
    if (ids.length > 0) {
      await engine(node, 'rm', '-f', '-v', ...ids);
    }
  }
}

export async function ask(path, { token = TOKEN, url = NODES[0], ...options } = {}) {
  const headers = { Authorization: `Bearer ${token}`, ...options.headers };
  return fetch(url + path, { ...options, headers });
}

/** Repeats an assertion until it holds. */
export async function eventually(assertion) {
  const end = Date.now() + PATIENCE;
  for (;;) {
    try {
      return await assertion();
    } catch (failure) {
      if (Date.now() > end) {
        throw failure;
      }
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}

let browser;

export async function startBrowser() {
  browser = await chromium.launch({
    executablePath: process.env.CHROMIUM ?? '/usr/bin/chromium-headless-shell',
    args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-component-update', '--disable-sync'],
  });
  return browser;
}

/** Starts a browser for the tests of a file, and ends it. */
export function useBrowser() {
  before(startBrowser);
  // an open page would follow the events of all later tests
  afterEach(() => Promise.all(browser.contexts().map((context) => context.close())));
  after(() => browser?.close());
}

/**
 * Opens the page in a new profile, and signs in. `page.violations` has what the policy of the page refused, and
 * `page.mistakes` what its scripts threw.
 */
export async function open(path = '/ui/', { url = NODES[0], token = TOKEN, prepare, ...options } = {}) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 }, ...options });
  context.setDefaultTimeout(PATIENCE);
  const page = await context.newPage();
  page.violations = [];
  page.mistakes = [];
  page.on('console', (message) => message.text().includes('Content Security Policy') && page.violations.push(message.text()));
  page.on('pageerror', (mistake) => page.mistakes.push(mistake.stack));
  await prepare?.(page, context);
  await page.goto(url + path);
  if (token) {
    await signIn(page, token);
  }
  return page;
}

export async function signIn(page, token) {
  await page.getByLabel('Token', { exact: true }).fill(token);
  await page.getByRole('button', { name: 'Sign in' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

/** The row of a container in the list. */
export function row(page, name) {
  return page.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) });
}

/** Whether the keyboard's focus is on an element, or inside it. */
export function hasFocus(locator) {
  return locator.evaluate((element) => element.contains(document.activeElement));
}

/** Returns what axe-core says against WCAG 2.2 AA. */
export async function barriers(page) {
  if (!(await page.evaluate(() => 'axe' in globalThis))) {
    await page.evaluate(`(() => { ${AXE} })(); undefined`).catch(() => undefined);
  }
  return page.evaluate(async () => {
    const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
    const { violations } = await globalThis.axe.run(document, { runOnly, resultTypes: ['violations'] });
    return violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html.slice(0, 200)} ${node.failureSummary}`));
  });
}
