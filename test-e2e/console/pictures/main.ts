/**
 * Photographs every page of the console on a real cluster: light, dark, and on a phone. Also measures the first view,
 * and how soon each of five troubles shows with default settings.
 *
 *     npm run program -- test-e2e/console/pictures/main.ts FOLDER [PATTERN OF NAMES]
 *
 * `stuck-consumer-light.png` is docs/pictures/overview.png, and `flow-light.png` is docs/pictures/flow.png.
 */
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type { Browser, Page } from 'playwright-core';
import { DESKTOP, installChromium, launchChromium, PHONE } from '../chromium.ts';
import { startDemo } from './demo-cluster.ts';
import { CURABLE, DEAD_BROKER, entryOf, goToCause, type Trouble } from './troubles.ts';

/** A picture: its name, its address, a text that shows that the page is complete, and the buttons to press then. */
type Shot = readonly [name: string, address: string, text: string | RegExp, ...buttons: string[]];

const HEALTHY: readonly Shot[] = [
  ['topics', '/topics', 'clickstream'],
  ['messages', '/topics/payments/messages', 'edsger'],
  ['search', '/topics/payments/messages?by=cel&filter=value.amount+>+490.0', '"amount":49'],
  ['record', '/topics/payments/messages?record=1-990', 'Download record'],
  ['produce', '/topics/payments/produce', 'Value'],
  ['topic-create', '/topics', 'clickstream', 'Create topic'],
  ['topic-delete', '/topics/payments/partitions', 'Partition 2', 'Delete topic'],
  ['topic-configs', '/topics/payments/configs', 'retention.ms'],
  ['topic-consumers', '/topics/signals/consumers', 'Stable'],
  ['groups', '/groups', 'billing'],
  ['group', '/groups/trading-signals', 'Member id'],
  ['group-reset', '/groups/billing', 'Committed', 'Reset offsets', 'Preview'],
  ['transactions', '/transactions', 'checkout-1'],
  ['schemas', '/schemas', 'quotes-value'],
  ['schema', '/schemas/payments-value?compare=1', 'lines added'],
  ['schema-register', '/schemas/payments-value', 'currency', 'New version', 'Check'],
  ['connectors', '/connectors', '1 task failed'],
  ['connector', '/connectors/payments-archive', 'Error of task'],
  ['connector-edit', '/connectors/trading-orders', 'connection.url', 'Edit', 'Validate'],
  ['flow', '/flow?from=topic:prices', 'trading-confirm'],
  ['streams', '/streams', 'trading-signals'],
  ['stream', '/streams/trading-signals', 'Changelog'],
  ['mirrors', '/mirrors', 'shop.visits'],
  ['users', '/users', 'checkout'],
  ['acls', '/acls', 'User:checkout'],
  ['acl-create', '/acls', 'User:checkout', 'Create ACLs'],
  ['quotas', '/quotas', 'analytics'],
  ['audit', '/audit', 'payments-archive'],
  ['reassignment-plan', '/reassignments', 'No partition is moving', 'Plan a reassignment', 'Preview'],
  ['cluster-configs', '/configs', 'Hide defaults'],
  ['overview', '/', 'Brokers online'],
  ['broker', '/brokers/1', 'Data directory'],
  ['broker-configs', '/brokers/1?tab=configs', 'Hide defaults'],
];

/** By the trouble during which they are taken. */
const DURING: Readonly<Record<string, readonly Shot[]>> = {
  'poison-job': [['queues', '/queues', 'mailers']],
  'stuck-consumer': [
    ['flow-stuck', '/flow', 'invoicing'],
    ['groups-stuck', '/groups', 'Reading stopped'],
    ['group-stuck', '/groups/invoicing', 'Member id'],
  ],
  'dead-broker': [
    ['topic-partitions', '/topics/prices/partitions', 'Under-replicated'],
    ['reassignments', '/reassignments', /^[1-9]\d%$/],
    ['time-line', '/events', 'Broker fenced'],
  ],
};
const TROUBLE_MS_MAX = 240_000;

const VARIANTS = {
  light: { colorScheme: 'light', viewport: DESKTOP },
  dark: { colorScheme: 'dark', viewport: DESKTOP },
  phone: { colorScheme: 'light', viewport: PHONE },
} as const;
const PICTURES_ON_A_SHEET = { light: 6, dark: 6, phone: 10 } as const;

async function photographAll(folder: string, wanted: RegExp): Promise<void> {
  mkdirSync(folder, { recursive: true });
  const installed = await installChromium();
  if (installed.missing !== undefined) throw new Error(installed.missing);
  await using stack = new AsyncDisposableStack();

  const demo = await startDemo(stack);
  const browser = stack.use(await launchChromium(installed.folder));
  const page = await browser.newPage({ viewport: DESKTOP });
  page.setDefaultTimeout(90_000);
  // It shows why, if a page never gets its text.
  stack.defer(() => photograph(page, path.join(folder, 'last')));
  const names: string[] = [];
  const keep = async (name: string): Promise<void> => {
    await photograph(page, path.join(folder, name));
    names.push(name);
  };
  const take = async (url: string, shot: Shot): Promise<void> => {
    if (!wanted.test(shot[0])) return;
    await open(page, url, shot);
    await keep(shot[0]);
  };
  const show = async (trouble: Trouble): Promise<void> => {
    await using cure = new AsyncDisposableStack();
    await open(page, demo.url, ['', '/', trouble === DEAD_BROKER ? 'Brokers online' : /^Data flows/]);
    await trouble.stage(demo, cure);
    const stagedMs = performance.now();
    await entryOf(page, trouble).waitFor({ timeout: TROUBLE_MS_MAX });
    process.stdout.write(`${trouble.name}: shown after ${Math.round((performance.now() - stagedMs) / 1000)} s\n`);
    await keep(trouble.name);
    await goToCause(page, trouble);
    await keep(`${trouble.name}-cause`);
    for (const shot of DURING[trouble.name] ?? []) await take(demo.url, shot);
  };
  for (const trouble of CURABLE) if (wanted.test(trouble.name)) await show(trouble);
  for (let round = 0; round < 3; round++)
    process.stdout.write(`first view: ${await measureFirstView(browser, demo.url)}\n`);
  await take(await demo.furnish(), ['sign-in', '/', 'Use a token']);
  for (const shot of HEALTHY) await take(demo.url, shot);
  await demo.reassign();
  await show(DEAD_BROKER);
  await contactSheets(browser, folder, names);
  process.stdout.write(`${names.length} pages are in ${folder}\n`);
}

async function open(page: Page, url: string, [, address, text, ...buttons]: Shot): Promise<void> {
  await page.setViewportSize(DESKTOP);
  await page.keyboard.press('Escape');
  await page.goto(`${url}/#${address}`);
  await page.getByRole('main').getByText(text).first().waitFor();
  for (const name of buttons) await page.getByRole('button', { name, exact: true }).click();
  // A button for a preview or a check is disabled until its response is there.
  if (buttons.length > 1)
    await page.getByRole('button', { name: buttons.at(-1) ?? '', exact: true, disabled: false }).waitFor();
  await page.locator('.loading').first().waitFor({ state: 'detached' });
  await page.mouse.move(0, 0);
}

async function photograph(page: Page, file: string): Promise<void> {
  for (const [variant, { colorScheme, viewport }] of Object.entries(VARIANTS)) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize(viewport);
    await page.screenshot({ path: `${file}-${variant}.png` });
  }
  await page.setViewportSize(DESKTOP);
}

/** Opens the overview with an empty cache. Returns the bytes and the time until its brokers are shown. */
async function measureFirstView(browser: Browser, url: string): Promise<string> {
  await using page = await browser.newPage();
  await page.goto(url, { waitUntil: 'commit' });
  // The waits of Playwright look less and less often, which would add to the time.
  const shownMs = await page.evaluate(`new Promise(function look(resolve) {
    requestAnimationFrame(() => (document.querySelector('tbody tr') ? resolve(Math.round(performance.now())) : look(resolve)));
  })`);
  const bytes = await page.evaluate(
    'performance.getEntries().reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0)',
  );
  return `${bytes} bytes, ${shownMs} ms`;
}

async function contactSheets(browser: Browser, folder: string, names: readonly string[]): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 2_000, height: 600 } });
  for (const [variant, count] of Object.entries(PICTURES_ON_A_SHEET)) {
    for (let first = 0; first < names.length; first += count) {
      const figures = names.slice(first, first + count).map((name) => {
        const picture = readFileSync(path.join(folder, `${name}-${variant}.png`), 'base64');
        return `<div>${name}<img width="100%" src="data:image/png;base64,${picture}"></div>`;
      });
      const grid = `display:grid;gap:8px;grid-template-columns:repeat(${variant === 'phone' ? 5 : 2},1fr)`;
      await page.setContent(`<body style="${grid};background:#999;font:16px Inter">${figures.join('')}`);
      await page.screenshot({ path: path.join(folder, `sheet-${variant}-${first / count + 1}.png`), fullPage: true });
    }
  }
}

const [folder, pattern = ''] = process.argv.slice(2);
if (folder === undefined) throw new Error('name the folder for the pictures');
await photographAll(folder, new RegExp(pattern));
