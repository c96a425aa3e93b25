import { present } from '@moldau/base';
import { defineQueue, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { streams, topic } from '@moldau/streams';
import type { Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { DESKTOP, PHONE } from './chromium.ts';
import { stageQueue, stageTransaction } from './jobs.ts';
import { confirm, fill, offered, openDialog, press, shown, siteOfFile, visit } from './site.ts';

const [open, site] = await Promise.all([browserOfFile(), siteOfFile()]);
const client = site.cluster.client({ logger: pinoLogger({ level: 'silent' }) });
const PATIENT = { timeout: 60_000 };

async function expectUsable(page: Page, what: string): Promise<void> {
  expect.soft([await accessibilityFaults(page), await overflowOnPhone(page)], what).toEqual([[], 0]);
}

const rowNames = (page: Page) => page.getByRole('rowheader').allTextContents();

describe('console', () => {
  test('a queue shows among the groups, and its dead letters are sent back when no other group would get them', async (context) => {
    await using stack = new AsyncDisposableStack();
    const done = await stageQueue(stack, client);
    const page = await open(context, `${site.url}/#/topics/mails/consumers`);
    await expect.poll(() => rowNames(page), PATIENT).toEqual(['archive', 'mailers']);
    await visit(page, '/queues');
    await shown(page, 'Idle');
    await expectUsable(page, 'queues');
    await page.getByRole('link', { name: 'mailers', exact: true }).click();
    const row = page.getByRole('row', { name: '<bob@example.org> has no mailbox' });
    await row.waitFor();
    expect(await page.locator('.stats .stat-value').allTextContents()).toEqual(['0', '2', '0', '3', 'None', '1']);
    await expectUsable(page, 'queue');
    expect(await row.getByRole('rowheader').textContent()).toMatch(/^@1:0:[0-9a-f]+$/);
    await page.setViewportSize(PHONE);
    for (const each of [row, page.getByRole('row', { name: 'dee@example.org' })]) {
      const value = present((await each.locator('.mono .name').boundingBox()) ?? undefined, 'the value');
      const buttons = present((await each.locator('.actions').boundingBox()) ?? undefined, 'the buttons');
      expect(buttons.y, 'the buttons are below the value').toBeGreaterThanOrEqual(value.y + value.height);
      expect(Math.max(value.x + value.width, buttons.x + buttons.width)).toBeLessThan(PHONE.width);
    }
    await page.setViewportSize(DESKTOP);
    await row.getByRole('button', { name: 'Send back' }).click();
    await shown(page, 'Group archive');
    await expectUsable(page, 'send-back');
    expect(await page.getByRole('dialog').getByRole('button', { name: 'Send back' }).isDisabled()).toBe(true);
    await page.keyboard.press('Escape');
    await client.admin().deleteGroup('archive');
    await row.getByRole('button', { name: 'Send back' }).click();
    await shown(page, 'Only this queue gets it.');
    await confirm(page.getByRole('dialog'), 'Send back');
    await row.waitFor({ state: 'detached' });
    await expect.poll(() => done, PATIENT).toEqual(['bob@example.org']);
    const dialog = await openDialog(page, 'Send all back');
    await shown(page, 'Send 2 jobs back?');
    await confirm(dialog, 'Send back');
    await shown(page, 'No dead letters');
    await expect.poll(() => done, PATIENT).toHaveLength(3);
  });

  test('jobs and schedules are run and removed, and their queue is paused and deleted', async (context) => {
    const queue = client.queue(
      defineQueue('bills', { value: string(), orderBy: 'key', rateLimit: { jobs: 100, per: '1m' } }),
    );
    const bill = (at: number) => queue.send(`<b>Bill ${at}</b>`, { id: `bill-${at}`, delay: '1h' });
    await Promise.all(Array.from({ length: 23 }, (_, at) => bill(at)));
    await queue.schedules.set('nightly', { cron: '0 2 * * *', timeZone: 'Europe/Prague', value: 'reminders' });
    const page = await open(context, `${site.url}/#/queues/bills`);
    await confirm(await openDialog(page, 'Pause'), 'Pause');
    for (const text of [/^Paused$/, 'Ordered by key', 'At most 100 jobs']) await shown(page, text);
    await press(page, 'Next');
    await confirm(await openDialog(page, 'Run now bill-20'), 'Run now');
    await page.getByRole('row', { name: 'bill-20 Waiting <b>Bill 20</b>' }).waitFor();
    await expectUsable(page, 'jobs');
    await confirm(await openDialog(page, 'Cancel bill-21'), 'Cancel the job');
    const late = await openDialog(page, 'Cancel bill-22');
    await queue.cancel('bill-22');
    await press(late, 'Cancel the job');
    await shown(page, 'is finished');
    await confirm(late, 'Back');
    await confirm(await openDialog(page, 'Run now nightly'), 'Run now');
    await confirm(await openDialog(page, 'Remove nightly'), 'Remove');
    await shown(page, 'No schedules');
    await fill(page, { 'Show jobs': 'Waiting' });
    await expect.poll(() => rowNames(page), PATIENT).toEqual(['bill-20', expect.stringMatching(/^run-/), 'bills']);
    await confirm(await openDialog(page, 'Resume'), 'Resume');
    const deletion = await openDialog(page, 'Delete', { 'Type bills to confirm': 'bills' });
    await shown(page, '22 unfinished jobs will not run');
    await confirm(deletion, 'Delete');
    await expect.poll(() => client.admin().describeQueues(['bills']), PATIENT).toEqual([]);
  });

  test('a job is found by its id, a long dead letter is discarded, and the queue is purged', async (context) => {
    const fines = defineQueue('fines', { value: string(), retries: 0 });
    const queue = client.queue(fines);
    await queue.send('now', { id: 'fine-1' });
    const uuid = '3f2b8c1e-7a4d-4e9b-b6f0-5d1c2a9e8f47';
    await queue.send('W'.repeat(80), { id: uuid });
    await queue.send('W'.repeat(80), { id: uuid.replace('3f', '4f'), delay: '1h' });
    await using _ = client.worker(fines, {}, () => Promise.reject(new Error('<b>no such car</b>')));
    await expect.poll(async () => (await queue.job('fine-1')).error, PATIENT).toBeDefined();
    const page = await open(context, `${site.url}/#/queues/fines`);
    await fill(page, { 'Job id': 'fine-1' });
    const fate = await openDialog(page, 'Find');
    await fate.getByText('<b>no such car</b>').waitFor();
    await expectUsable(page, 'fate');
    await confirm(fate, 'Close');
    const discard = page.getByRole('row', { name: uuid }).getByRole('button', { name: 'Discard' });
    await discard.waitFor();
    await shown(page, 'Run now');
    await page.setViewportSize({ ...DESKTOP, width: 1280 });
    const isCut = "[...document.querySelectorAll('.scroll')].some((box) => box.scrollWidth > box.clientWidth)";
    expect(await page.evaluate(isCut), 'a table is wider than its card').toBe(false);
    await page.setViewportSize({ ...DESKTOP, width: 850 });
    const isOff =
      "[...document.querySelectorAll('td.actions')].some((cell) => cell.getBoundingClientRect().right > innerWidth)";
    expect(await page.evaluate(isOff), 'a button is off the screen').toBe(false);
    await discard.click();
    await confirm(page.getByRole('dialog'), 'Discard');
    await discard.waitFor({ state: 'detached' });
    await confirm(await openDialog(page, 'Purge', { 'Type fines to confirm': 'fines' }), 'Purge');
    await shown(page, 'No unfinished jobs');
  });

  test('a masked console shows no masked value of a queue and sends back the true one; a read-only one only shows', async (context) => {
    const secret = (name: string): string => JSON.stringify({ name, card: `qzqz-${name}` });
    const charges = defineQueue('charges', { value: string(), retries: 0 });
    const queue = client.queue(charges);
    for (const id of ['ann', 'bob']) await queue.send(secret(id), { id });
    await queue.send(secret('cy'), { id: 'cy', delay: '1h' });
    await queue.schedules.set('monthly', { cron: '0 2 1 * *', value: secret('dee') });
    const started: unknown[] = [];
    await using _ = client.worker(charges, {}, ({ value }) => {
      if (started.push(value) <= 2) throw new Error(`declined: ${value}`);
    });
    const rows = ['ann', 'bob', 'cy', 'monthly'];

    const page = await open(context, `${await site.serve({ readOnly: true })}/#/queues/charges`);
    await expect.poll(() => rowNames(page), PATIENT).toEqual(expect.arrayContaining(rows));
    expect(await offered(page)).toEqual(['Show in flow', 'Find']);

    const url = await site.serve({ masks: [{ topic: 'charges', part: 'value', path: '$.card' }] });
    const masked = await open(context, `${url}/#/connectors`);
    await shown(masked, 'No connectors');
    expect(await offered(masked)).toEqual([]);
    const answers: string[] = [];
    await masked.route('**/api/**', async (route) => {
      const response = await route.fetch();
      answers.push(await response.text());
      await route.fulfill({ response });
    });
    await visit(masked, '/queues/charges');
    const pressIn = (name: string, button: string) =>
      masked
        .getByRole('row', { name: new RegExp(`^${name} `) })
        .getByRole('button', { name: button })
        .click();
    const dialog = masked.getByRole('dialog');
    await fill(masked, { 'Job id': 'ann' });
    await confirm(await openDialog(masked, 'Find'), 'Close');
    await press(masked, 'Purge');
    await fill(dialog, { 'Type charges to confirm': 'charges' });
    await dialog.getByRole('button', { name: 'Purge', disabled: false }).waitFor();
    await confirm(dialog, 'Cancel');
    for (const [name, button] of [
      ['ann', 'Discard'],
      ['bob', 'Send back'],
      ['cy', 'Run now'],
      ['monthly', 'Run now'],
    ] as const) {
      await pressIn(name, button);
      await confirm(dialog, button);
    }
    await expect.poll(() => started.slice(2).toSorted(), PATIENT).toEqual(['bob', 'cy', 'dee'].map(secret));
    await masked.unrouteAll({ behavior: 'wait' });
    expect(answers.join()).toContain('[hidden]');
    expect(answers.filter((answer) => answer.includes('qzqz'))).toEqual([]);
  });

  test('an open transaction shows whom it holds up, and is aborted', async (context) => {
    await using stack = new AsyncDisposableStack();
    await stageTransaction(stack, client);
    const page = await open(context, `${site.url}/#/transactions`);
    await page.getByRole('row', { name: /checkout-1 Open.* 2 ledger/ }).waitFor();
    await expectUsable(page, 'transactions');
    // The request is made twice, and the answer to the second one comes when the row is gone.
    await page.route('**/abort?*', async (route) => {
      await route.fetch();
      await shown(page, 'No open transactions');
      await route.fulfill({ response: await route.fetch() });
    });
    const dialog = await openDialog(page, 'Abort checkout-1');
    await press(dialog, 'Abort');
    await dialog.getByText('nothing was aborted').waitFor();
    await confirm(dialog, 'Cancel');
    await visit(page, '/topics/payments/partitions');
    await shown(page, 'at most 3');
  });

  test('plumbing is hidden and lookalikes are not; the search finds all by keyboard', async (context) => {
    const configs = { 'cleanup.policy': 'compact' };
    for (const name of ['shop', 'shop-price-changelog', 'shop-status'])
      await site.cluster.createTopic(name, { partitions: 1, configs });
    const builder = streams();
    builder
      .stream(topic('shop', string(), string()))
      .repartition({ name: 'spread' })
      .groupByKey()
      .count({ store: 'counts' });
    await using _ = await builder.run({ applicationId: 'shop', client });
    await site.registry.register('shop-value', { schemaType: 'JSON', schema: '{}' });
    const page = await open(context, `${site.url}/#/topics`);
    await shown(page, 'shop-status');
    expect((await rowNames(page)).filter((name) => /^(shop|_)|connect/.test(name))).toEqual([
      'shop',
      'shop-price-changelog',
      'shop-status',
    ]);
    await page.keyboard.press('/');
    await page.keyboard.type('shop');
    await expect
      .poll(() => page.getByRole('dialog').getByRole('option').allTextContents(), PATIENT)
      .toEqual([
        'shop Topic',
        'shop Group',
        'shop Application',
        'shop-value Subject',
        'shop-status Topic',
        'shop-price-changelog Topic',
        'shop-topology Internal topic',
        'shop-counts-changelog Internal topic',
        'shop-spread-repartition Internal topic',
      ]);
    await expectUsable(page, 'search');
    for (const key of ['ArrowDown', 'Enter']) await page.keyboard.press(key);
    await expect.poll(() => page.url(), PATIENT).toContain('#/groups/shop');
    await page.route('**/api/registry/subjects', (route) => route.fulfill({ status: 502, json: { message: 'down' } }));
    await page.keyboard.press('Control+k');
    await page.getByText('Could not search all: subjects').waitFor();
    for (const word of ['undelete', 'brokers', 'controller']) {
      await page.getByRole('combobox', { name: 'Name' }).fill(word);
      await page.getByRole('option', { name: new RegExp(`^${word}.* Page`, 'i') }).waitFor();
    }
  });

  test('fields are columns with all their digits, and keys lead from record to record', async (context) => {
    await site.cluster.createTopic('orders', { partitions: 1 });
    await using producer = client.producer({ value: string() });
    const order = (at: number) =>
      `{"id":1234567890123456789${at},"buyer":{"name":"Ann","city":"Prague"},"note":"${'long '.repeat(99)}","lines":[{"price":${at}.10}]}`;
    await Promise.all(
      [order(0), order(1), 'no JSON', order(3), order(4)].map((value) => producer.send('orders', { value })),
    );
    const page = await open(context, `${site.url}/#/topics/orders/messages?limit=3`);
    await press(page, 'id');
    await fill(page, { 'Another field': 'buyer.city, lines[0].price' });
    await page.keyboard.press('Enter');
    await page.reload();
    await expect
      .poll(() => page.locator('.records .preview').allTextContents(), PATIENT)
      .toEqual(['12345678901234567894', 'Prague', '4.10', '12345678901234567893', 'Prague', '3.10', 'no JSON']);
    await expectUsable(page, 'columns');
    const opened = (offset: number) => page.getByRole('heading', { name: `Offset ${offset} of` }).waitFor();
    await page.getByRole('link', { name: 'Offset 3 of' }).click();
    await press(page, 'Next record');
    await shown(page, '3 of 5');
    for (const [key, offset] of [
      ['ArrowRight', 1],
      ['j', 0],
      ['ArrowLeft', 1],
    ] as const) {
      await page.keyboard.press(key);
      await opened(offset);
    }
    await expectUsable(page, 'record');
    await visit(page, '/topics/orders/messages?filter=nothing&record=0-3');
    await shown(page, 'Not in the list');
    await page.keyboard.press('k');
    await opened(4);
    await page.keyboard.press('k');
    await shown(page, 'has no later record');
  });

  test('a partial or failed answer keeps the last known rows with their age, but not for the next viewer', async (context) => {
    await site.cluster.createTopic('kept', { partitions: 1 });
    await client.admin().alterGroupOffsets('keeper', [{ topic: 'kept', partition: 0, offset: 0n }]);
    const page = await open(context, 'about:blank');
    await page.clock.install();
    await page.goto(`${site.url}/#/topics/kept/consumers`);
    await shown(page, 'keeper');
    const after = async (path: string, answer: { status?: number; json: object }, text: string): Promise<void> => {
      await page.route(`**/${path}*`, (route) => route.fulfill(answer));
      await expect
        .poll(() => page.clock.fastForward(15_000).then(() => page.getByRole('main').textContent()), PATIENT)
        .toContain(text);
    };
    const partial = {
      json: { data: [], gaps: [{ part: 'some groups', code: '', message: 'moving', lacks: ['data'] }] },
    };
    await after('consumer-group-summaries', { status: 503, json: { message: 'Away' } }, 'not up to date. Away as of');
    await after('consumer-group-summaries', partial, 'Not known right now: some groups');
    expect(await rowNames(page)).toEqual([expect.stringMatching(/^keeperas of \d+ /)]);
    const session = await (await page.request.get(`${site.url}/api/session`)).json();
    await after('session', { json: { ...session, user: 'another' } }, 'Not known until');
    expect(await rowNames(page)).toEqual([]);
  });

  test('a validation config without effect is named until it is reset', async (context) => {
    const name = 'schema.validation.formats.enable';
    const page = await open(context, `${site.url}/#/topics`);
    await confirm(
      await openDialog(page, 'Create topic', { Name: 'checked', 'Other configs': `${name}=true` }),
      'Create',
    );
    await shown(page, `${name} has no effect`);
    await confirm(await openDialog(page, `Reset ${name}`), 'Reset');
    await page.getByText(`${name} has no effect`).waitFor({ state: 'detached' });
  });
});
