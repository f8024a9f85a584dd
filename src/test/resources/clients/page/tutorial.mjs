// tutorial.mjs URL signs in to the tutorial's Miniflux with the password in PASSWORD, and prints the address that follows.
import { createRequire } from 'node:module';

const { chromium } = createRequire(`${process.env.NODE_PATH}/`)('playwright-core');

const browser = await chromium.launch({ executablePath: '/usr/bin/chromium-headless-shell', args: ['--disable-gpu', '--disable-quic'] });
try {
  // the reader accepts the warning about the unknown authority
  const page = await browser.newPage({ ignoreHTTPSErrors: true });
  await page.goto(process.argv[2]);
  await page.fill('[name=username]', 'admin');
  await page.fill('[name=password]', process.env.PASSWORD);
  await page.press('[name=password]', 'Enter');
  await page.waitForURL('**/unread');
  console.log(page.url());
} finally {
  await browser.close();
}
