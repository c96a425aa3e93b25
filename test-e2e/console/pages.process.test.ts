import { string } from '@moldau/client';
import { streams, topic } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { describe, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { sized } from '../support/tier.ts';
import { until } from '../support/until.ts';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { PHONE } from './chromium.ts';
import { confirm, fill, offered, openDialog, press, shown, siteOfFile, visit } from './site.ts';

/** Markup, the characters that links reserve, a change of direction, and no place for a line break. */
const ODD = `<img src=x id=planted>"'/%2F%?#&\u202e${'w'.repeat(120)}`;
const ODD_SHOWN = ODD.replace('\u202e', '\\u202e');
const TOPIC = `long.${'w'.repeat(200)}`;
const odd = encodeURIComponent(ODD);

const [open, site] = await Promise.all([browserOfFile(), siteOfFile()]);
const admin = site.client.admin();
await site.cluster.createTopic(TOPIC, { partitions: 2, replicationFactor: 2 });

async function plantOddNames(stack: AsyncDisposableStack): Promise<void> {
  await admin.alterGroupOffsets('..', [{ topic: TOPIC, partition: 0, offset: 0n }]);
  await admin.setPassword({ name: ODD, password: 'long enough' });
  await admin.createAcls([{ principal: `User:${ODD}`, operation: 'read', resourceType: 'group', resourceName: ODD }]);
  await admin.alterQuotas([{ entity: { clientId: ODD }, values: { producer_byte_rate: 1_000 } }]);
  await site.registry.register(ODD, { schemaType: 'JSON', schema: JSON.stringify({ type: 'string' }) });
  await site.registry.register(ODD, {
    schemaType: 'JSON',
    schema: JSON.stringify({ type: 'string', description: ODD }),
  });
  const member = site.cluster.client({ clientId: ODD }).consumer({ group: ODD, topics: [TOPIC] });
  // The member joins when it begins to read. The topic has no records, so the read ends with the member.
  const reading = member[Symbol.asyncIterator]().next();
  stack.defer(async () => {
    await member.close();
    await reading;
  });
  const created = await fetch(`${site.url}/api/connect/main/connectors/${odd}/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json', 'x-csrf-token': 'none' },
    body: JSON.stringify({ 'connector.class': 'FileSink', topics: TOPIC, file: 'out.txt', note: ODD }),
  });
  expect(created.status, await created.text()).toBe(201);
  const builder = streams();
  builder
    .stream(topic(TOPIC, string(), string()))
    .groupByKey()
    .count({ store: 'counts' });
  stack.use(await builder.run({ applicationId: 'counter', client: site.client }));
  const source = stack.use(await startCluster({ topics: ['copied'] }));
  const mirror = [
    'mirror',
    'create',
    'east',
    '--source',
    `kafka://${source.kafka[0]}`,
    '--topics',
    'copied',
    '--no-acls',
  ];
  expect(await moldau(['-b', site.cluster.bootstrap.join(), ...mirror])).toMatchObject({ code: 0 });
}

/** Each address with a text that its data brings, and the buttons whose dialogs are checked too. */
const PAGES: readonly (readonly [address: string, text: string, ...buttons: string[]])[] = [
  ['/', 'Broker 2'],
  ['/brokers/1', 'Data directory', 'Move replicas away'],
  ['/brokers/1?tab=configs', 'Hide defaults'],
  ['/configs', 'Hide defaults'],
  ['/topics', TOPIC, 'Create topic'],
  [`/topics/${TOPIC}/partitions`, 'Partition 1', 'Delete topic'],
  [`/topics/${TOPIC}/traffic`, 'Bytes out'],
  [`/topics/${TOPIC}/consumers`, ODD_SHOWN],
  [`/topics/${TOPIC}/configs`, 'retention.ms'],
  ['/groups', ODD_SHOWN],
  [`/groups/${odd}`, 'Member id', 'Reset offsets'],
  ['/schemas', ODD_SHOWN, 'Register schema'],
  [`/schemas/${odd}?compare=1`, '<img src=x'],
  ['/connectors', ODD_SHOWN],
  [`/connectors/${odd}`, 'out.txt', 'Edit'],
  ['/streams', 'counter'],
  ['/streams/counter', 'Changelog'],
  ['/mirrors', 'No copier runs'],
  ['/reassignments', 'No partition is moving'],
  ['/backups', 'No restore points'],
  ['/users', ODD_SHOWN],
  ['/acls', ODD_SHOWN, 'Create ACLs'],
  ['/quotas', ODD_SHOWN],
  ['/sessions', 'No sessions'],
  ['/audit', '<img src=x'],
  [`/events?group=${odd}`, ODD_SHOWN],
  ['/nothing', 'no page at this address'],
];

/**
 * A check of accessibility takes about a second. So every tenth page and its dialogs get one, and all pages at night. The
 * same pages are measured on a phone.
 */
const ACCESSIBILITY_STRIDE = sized({ usual: 10, nightly: 1 });

describe('console pages', () => {
  test('each is accessible in both themes, fits a phone, and shows odd names as text', {
    timeout: 600_000,
  }, async (context) => {
    const page = await open(context, site.url);
    await using stack = new AsyncDisposableStack();
    await plantOddNames(stack);
    for (const [index, [address, text, ...buttons]] of PAGES.entries()) {
      await visit(page, '/menu');
      await shown(page, 'No such page');
      await visit(page, address);
      await shown(page, text);
      const isInSample = index % ACCESSIBILITY_STRIDE === 0;
      if (isInSample) expect.soft(await accessibilityFaults(page), address).toEqual([]);
      if (isInSample) expect.soft(await overflowOnPhone(page), address).toBe(0);
      expect(await page.locator('#planted').count(), address).toBe(0);
      expect(await page.locator('body').textContent(), address).not.toContain('\u202e');
      for (const button of buttons) {
        await press(page, button);
        await page.getByRole('dialog').waitFor();
        if (isInSample) expect.soft(await accessibilityFaults(page), button).toEqual([]);
        await page.keyboard.press('Escape');
      }
    }
    await visit(page, '/mirrors');
    for (const button of ['Pause', 'Resume']) await confirm(await openDialog(page, button), button);
    const links = [
      ['/groups', ODD_SHOWN, 'Member id'],
      ['/groups', '..', 'Committed'],
      ['/schemas', ODD_SHOWN, '<img src=x'],
      ['/connectors', ODD_SHOWN, 'out.txt'],
    ] as const;
    for (const [list, name, text] of links) {
      await visit(page, list);
      await page.getByRole('link', { name, exact: true }).click();
      await page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
      await shown(page, text);
    }
  });

  test('the checks of a page find a faint text, a field without a label, and a wide box', async (context) => {
    const page = await open(context, `${site.url}/#/nothing`);
    await shown(page, 'No such page');
    await page.evaluate(`document.querySelector('h1').style.cssText = 'color: #222; min-width: 500px';
      document.querySelector('main').append(document.createElement('input'))`);
    const found = (await accessibilityFaults(page)).map((fault) => fault.split(': ', 2).join(' '));
    expect(found).toEqual(['dark color-contrast', 'light label']);
    expect(await overflowOnPhone(page)).toBeGreaterThan(100);
  });

  test('the first view transfers less than 100 kB', async (context) => {
    const page = await open(context, site.url);
    await shown(page, 'Broker 2');
    await page.getByRole('link', { name: 'All events' }).waitFor();
    const sizes = await page.evaluate<[string, number][]>(`['navigation', 'resource']
      .flatMap((type) => performance.getEntriesByType(type)).map(({ name, transferSize }) => [name, transferSize])`);
    // A slow machine may have polled again.
    const once = new Map(sizes);
    expect(once.get(`${site.url}/main.js`)).toBeGreaterThan(5_000);
    expect([...once.values()].reduce((sum, bytes) => sum + bytes)).toBeLessThan(100_000);
  });

  test('the keyboard reaches a page, a dialog, and the way back', async (context) => {
    const page = await open(context, site.url);
    await shown(page, 'Broker 2');
    const focusOn = (text: string): Promise<void> => page.locator(':focus').getByText(text, { exact: true }).waitFor();
    await page.keyboard.press('Tab');
    await focusOn('Skip to the content');
    await page.keyboard.press('Enter');
    await focusOn('Overview');
    await page.getByRole('link', { name: 'Topics', exact: true }).press('Enter');
    await page.locator('h1:focus').getByText('Topics').waitFor();
    expect(await page.title()).toBe('Topics · Moldau');
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByRole('dialog').getByLabel('Name').and(page.locator(':focus')).waitFor();
    await page.keyboard.press('Escape');
    await focusOn('Create topic');
    await visit(page, `/topics/${TOPIC}/partitions`);
    await page.getByRole('link', { name: 'Consumers', exact: true }).press('Enter');
    await page.locator('[aria-current]:focus').getByText('Consumers').waitFor();
  });

  test('on a phone the menu opens, and the chosen theme stays after a reload', async (context) => {
    const page = await open(context, site.url, { viewport: PHONE, colorScheme: 'light' });
    const background = (): Promise<string> => page.evaluate('getComputedStyle(document.body).backgroundColor');
    await press(page, 'Menu');
    const light = await background();
    await fill(page, { Theme: 'Theme: dark' });
    await page.getByRole('link', { name: 'Quotas' }).click();
    await page.getByRole('navigation', { name: 'Main' }).waitFor({ state: 'hidden' });
    await page.reload();
    await shown(page, 'Limits on each broker');
    expect(await background()).not.toBe(light);
  });

  test('a read-only console offers no change', async (context) => {
    const page = await open(context, await site.serve({ readOnly: true, title: 'production' }));
    await page.getByText('Read-only').waitFor();
    const pages = [
      ['/topics', TOPIC],
      [`/topics/${TOPIC}/partitions`, 'Partition 1'],
      [`/topics/${TOPIC}/configs`, 'retention.ms'],
      ['/schemas', 'Backward'],
      ['/users', 'Users with'],
      ['/quotas', 'Limits on'],
      ['/backups', 'No restore points'],
      [`/topics/${TOPIC}/produce`, 'This console is read-only'],
    ] as const;
    for (const [address, text] of pages) {
      await visit(page, address);
      await shown(page, text);
      expect(
        (await offered(page)).filter((button) => button !== 'Show in flow'),
        address,
      ).toEqual([]);
      expect(await page.getByRole('link', { name: 'Produce' }).count()).toBe(0);
    }
  });

  test('over the Kafka protocol and without services, each missing part says what to do', async (context) => {
    const client = { bootstrap: site.cluster.kafka.map((address) => `kafka://${address}`) };
    const page = await open(context, await site.serve({ client, registry: undefined, connect: undefined }));
    await shown(page, 'Broker 2');
    const pages = [
      ['/brokers/1', 'The Kafka protocol provides no history'],
      ['/events', 'Not available here'],
      ['/queues/mails', 'only queues whose workers use it'],
      ['/schemas', 'moldau console --registry URL'],
      ['/connectors', 'moldau console --connect URL'],
      ['/topics/absent/partitions', 'Not found'],
    ] as const;
    for (const [address, text] of pages) {
      await visit(page, address);
      await shown(page, text);
    }
  });

  test('a group has its past at the first view, by pointer, finger and keys, and its lag has a trend', async (context) => {
    await site.cluster.createTopic('charted', { partitions: 1 });
    await using producer = site.client.producer({ value: string() });
    await Promise.all(Array.from({ length: 5_000 }, () => producer.send('charted', { value: 'v' })));
    const commit = (offset: bigint) => admin.alterGroupOffsets('charted', [{ topic: 'charted', partition: 0, offset }]);
    await commit(0n);
    await until(
      'a sample',
      async () => (await admin.describeSeries({ scope: 'group', names: ['charted'] })).series.length > 0,
    );
    const page = await open(context, `${site.url}/#/groups`, { hasTouch: true });
    let offset = 0n;
    await until(
      'a trend',
      async () => {
        await commit(++offset);
        return await page.getByRole('row', { name: /^charted.*Falling.*catches up in about \d/ }).isVisible();
      },
      { pollMs: 20 },
    );
    await visit(page, '/groups/charted');
    const chart = page.getByRole('slider', { name: 'Offsets behind over time' });
    const box = chart.locator('.chart-box');
    const position = { x: 1, y: 20 };
    for (const pointAtStart of [
      () => chart.press('Home'),
      () => chart.tap({ position }),
      () => chart.hover({ position }),
    ]) {
      await pointAtStart();
      await box.getByText('5,000').waitFor();
      // A rate needs two samples.
      await page
        .getByRole('figure', { name: /^Offsets consumed\s*Unknown/ })
        .locator('.chart-unknown')
        .first()
        .waitFor();
      await chart.press('End');
      await box.getByText(/^4,\d{3}$/).waitFor();
    }
    expect(await accessibilityFaults(page)).toEqual([]);
  });

  test('700 topics and groups are listed at once, sorted, filtered and paged', {
    timeout: 600_000,
  }, async (context) => {
    const page = await open(context, `${site.url}/#/nothing`);
    const names = Array.from({ length: 700 }, (_, at) => `many-${at}`);
    // In parts, so that no request comes near its deadline on a busy machine.
    for (let at = 0; at < names.length; at += 100) {
      const part = names.slice(at, at + 100);
      await admin.createTopics(part.map((name) => ({ name, partitions: 1, replicationFactor: 1 })));
      await Promise.all(
        part.map((name) => admin.alterGroupOffsets(name, [{ topic: TOPIC, partition: 0, offset: 0n }])),
      );
    }
    for (const address of ['/topics', '/groups']) {
      await visit(page, address);
      await page
        .getByRole('searchbox', { name: address === '/topics' ? 'Filter: All topics' : 'Filter: Consumer groups' })
        .fill('MANY-');
      await shown(page, 'Rows 1 to 100 of 700');
      const firstIs = (name: string): Promise<void> =>
        page.locator('tbody th').first().getByText(name, { exact: true }).waitFor();
      expect(await page.locator('tbody tr').count()).toBe(100);
      await press(page, 'Next');
      await firstIs('many-100');
      await press(page, 'Name');
      await firstIs('many-699');
    }
  });

  test('the overview says what is wrong and since when, and the timeline says why', async (context) => {
    // This page asks the cluster nothing, so no request is on its way at the kill.
    const page = await open(context, `${site.url}/#/nothing`);
    await site.cluster.kill(2);
    await until('broker 2 is fenced', async () => (await admin.describeCluster()).brokers.some(({ fenced }) => fenced));
    await visit(page, '/');
    const problem = page.locator('.problem').filter({ hasText: /^Broker down.*for \d.*Why.*Next/ });
    await problem.waitFor();
    await page.locator('.chart-plot .chart-event').first().waitFor();
    expect(await accessibilityFaults(page)).toEqual([]);
    expect(await overflowOnPhone(page)).toBe(0);
    await problem.getByRole('link', { name: 'Timeline' }).click();
    await fill(page, { Kind: 'Brokers' });
    await press(page, 'Filter');
    await page.waitForURL(/#\/events\?node=2&kind=Brokers$/);
    await page
      .locator('.event')
      .first()
      .filter({ hasText: /Broker fenced.*Cause: / })
      .waitFor();
  });
});
