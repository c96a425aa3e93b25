import { readFileSync } from 'node:fs';
import type { Message, ProducerRecord } from '@moldau/client';
import type { Locator, Page } from 'playwright-core';
import { describe, expect, test } from 'vitest';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { confirm, fill, openDialog, press, shown, siteOfFile, visit } from './site.ts';

const [open, site] = await Promise.all([browserOfFile(), siteOfFile()]);
const PATIENT = { timeout: 60_000 };
const MARKUP = '<img src=x onerror="throw 1"><b>bold</b>';
const T0 = Math.floor(Date.now() / 1000) * 1000 - 3_600_000;

const bytes = (text: string): Uint8Array => new Uint8Array(Buffer.from(text));
const numbers = (count: number, from = 0): number[] => Array.from({ length: count }, (_, index) => from + index);

async function send(topic: string, records: readonly ProducerRecord[]): Promise<void> {
  await using producer = site.client.producer();
  await Promise.all(records.map((record) => producer.send(topic, record)));
}

async function topicWith(name: string, records: readonly ProducerRecord[], partitions = 1): Promise<string> {
  await site.cluster.createTopic(name, { partitions });
  await send(name, records);
  return `${site.url}/#/topics/${name}`;
}

async function recordAt(topic: string, partition: number, from: bigint): Promise<Message | undefined> {
  await using consumer = site.client.consumer({ assignments: [{ topic, partition, from }] });
  for await (const message of consumer) return message;
  return undefined;
}

function offsetLinks(page: Page): Locator {
  return page.locator('.records tbody th a');
}

async function expectOffsets(page: Page, expected: readonly number[]): Promise<void> {
  await expect.poll(async () => (await offsetLinks(page).allTextContents()).map(Number), PATIENT).toEqual(expected);
}

async function downloaded(page: Page, button: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await download.path());
}

const orders = await topicWith(
  'orders',
  numbers(1_200).map((n) => ({ key: bytes(`k${n}`), value: bytes(`{"n":${n}}`), timestamp: T0 + n * 1000 })),
);

describe('console messages', () => {
  test('a key is found in the index of a topic that has one, and otherwise by a scan', async (context) => {
    const page = await open(context, `${site.url}/#/topics`);
    const fields = { Name: 'accounts', Partitions: '1', 'Index of keys': 'The history of each key' };
    await confirm(await openDialog(page, 'Create topic', fields), 'Create');
    const key = '007/\\E. <b>';
    const records = [key, `${key}x`, key].map((each) => ({ key: bytes(each), value: bytes('{"paid":5}') }));
    await site.client.admin().createTopics([{ name: 'latest', partitions: 1, configs: { 'key.index': 'last' } }]);
    await Promise.all([send('accounts', records), send('latest', records), topicWith('unindexed', records)]);
    const search = (topic: string, filter: string) =>
      visit(page, `#/topics/${topic}/messages?${new URLSearchParams({ by: 'key', filter })}`);
    const scans: string[] = [];
    page.on('request', (request) => void (request.url().includes('/scan') && scans.push(request.url())));
    await search('accounts', key);
    await expectOffsets(page, [2, 0]);
    await shown(page, 'version 2@0');
    expect(await overflowOnPhone(page)).toBe(0);
    await search('latest', key);
    await expectOffsets(page, [2]);
    await search('latest', '7');
    await shown(page, 'The key is new or deleted');
    expect(scans).toEqual([]);
    await search('unindexed', key);
    await expectOffsets(page, [2, 0]);
    await visit(page, '#/topics/accounts/partitions');
    await shown(page, 'key.index=history');
    expect(await page.getByRole('button', { name: /Add partitions|Delete records/ }).count()).toBe(0);
  });

  test('Enter searches, the address has the search, and each end has its reason', async (context) => {
    const page = await open(context, `${orders}/messages`);
    await expectOffsets(page, numbers(100, 1_100).reverse());
    await fill(page, { 'Filter by': 'CEL', Filter: 'value.n % 500 == 1' });
    await page.getByLabel('Filter', { exact: true }).press('Enter');
    await expectOffsets(page, [1_001, 501, 1]);
    await shown(page, '1,200 records read');
    await fill(page, { Order: 'Oldest first' });
    await expectOffsets(page, [1, 501, 1_001]);
    await page.reload();
    await expectOffsets(page, [1, 501, 1_001]);
    await page.goBack();
    await expectOffsets(page, [1_001, 501, 1]);

    await page.getByText('Partitions, offset, time and formats').click();
    const time = (seconds: number): string => new Date(T0 + seconds * 1000).toISOString().replace(/(:00)?\.000Z$/, '');
    await fill(page, { Filter: '', Since: time(10), Until: time(12) });
    await press(page, 'Search');
    await expectOffsets(page, [12, 11, 10]);

    await visit(page, '/topics/orders/messages?by=cel&filter=value.n+>');
    await page.getByRole('alert').getByText('not valid at character').waitFor();
    await visit(page, '/topics/orders/messages?offset=5000&order=oldest');
    await shown(page, 'have the offsets 0 to 1199');
    await visit(page, '/topics/orders/messages?by=cel&filter=value.n+<+3+||+value.price+>+1');
    await shown(page, 'The filter failed for 1,197 records');
    await expectOffsets(page, [2, 1, 0]);
    expect(await accessibilityFaults(page)).toEqual([]);
    expect(await overflowOnPhone(page)).toBe(0);
  });

  test('the list continues without a gap, also after a lost connection, and stays bounded', async (context) => {
    const page = await open(context, `${orders}/messages?order=oldest&limit=500`);
    await expectOffsets(page, numbers(500));
    await page.route('**/scan?*', (route) => route.fulfill({ contentType: 'text/event-stream', body: '' }), {
      times: 1,
    });
    await page.getByText('Load more').click();
    await shown(page, 'The connection to the console was lost');
    await page.getByText('Continue', { exact: true }).click();
    await expectOffsets(page, numbers(1_000));
    await page.locator('.search-status').getByText('More to read').waitFor();
    await page.getByText('Load more').click();
    await expectOffsets(page, numbers(1_000, 200));
    await shown(page, 'the first 200 have left it');
  });

  test('a live list pauses, stops and continues, and counts what it drops', async (context) => {
    const page = await open(context, `${await topicWith('live', [{ value: bytes('old') }])}/messages?order=live`);
    const add = (count: number): Promise<void> =>
      send(
        'live',
        numbers(count).map(() => ({ value: bytes('new') })),
      );
    await shown(page, 'Waiting for new records');
    await add(1);
    await expectOffsets(page, [1]);
    await press(page, 'Pause');
    await add(1);
    await shown(page, '1 waiting');
    await expectOffsets(page, [1]);
    await press(page, 'Resume');
    await press(page, 'Stop');
    await add(1);
    await press(page, 'Continue');
    await expectOffsets(page, [3, 2, 1]);
    await add(10_000);
    await page.locator('.search-status').getByText('10,003 records', { exact: true }).waitFor();
    expect(await page.locator('.search-facts').textContent()).toMatch(/records\/s · [1-9][\d,]* dropped/);
    expect(await offsetLinks(page).count()).toBeLessThanOrEqual(500);
  });

  test('a record shows markup and hidden characters as text, by keyboard and by its link', async (context) => {
    const value = `{"id":9007199254740993,"note":${JSON.stringify(`${MARKUP}\u202e`)}}`;
    const large = bytes('x'.repeat(300_000));
    const url = await topicWith('odd', [
      { key: bytes(MARKUP), value: bytes(value), headers: { [MARKUP]: `${MARKUP}\u0085` } },
      { value: large },
    ]);
    const page = await open(context, `${url}/messages?filter=<b>`, {
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    await shown(page, MARKUP);
    await offsetLinks(page).press('Enter');
    const dialog = page.getByRole('dialog');
    const part = (name: string): Locator => dialog.getByRole('region', { name });
    await part('Value').getByText('"id": 9007199254740993').waitFor();
    expect(await part('Value').textContent()).toContain('<b>bold</b>\\u202e');
    expect(await part('Key').locator('pre').textContent()).toBe(MARKUP);
    expect(await part('Headers').locator('dl').textContent()).toBe(`${MARKUP} ${MARKUP}\\u0085`);
    expect(await page.locator('main img, main b').count()).toBe(0);
    expect(await accessibilityFaults(page)).toEqual([]);
    expect(await overflowOnPhone(page)).toBe(0);
    await press(dialog, 'Copy the value');
    await expect.poll(() => page.evaluate('navigator.clipboard.readText()'), PATIENT).toBe(value);
    expect(String(await downloaded(page, 'Download record'))).toContain(`"data":${value}`);
    await press(part('Value'), 'Hex');
    await part('Value').getByText('7b 22 69 64').waitFor();
    await page.keyboard.press('Escape');
    await page.locator('dialog').waitFor({ state: 'detached' });
    await page.locator('.records a:focus').waitFor();

    await visit(page, '/topics/odd/messages?record=0-1');
    await dialog.getByText('This is only the start').waitFor();
    expect((await downloaded(page, 'Download the value')).equals(large)).toBe(true);
    await visit(page, '/topics/odd/messages?record=0-7');
    await dialog.getByText('no record at offset 7. The next record will get the offset 2').waitFor();
  });

  test('a masked record is not shown in hex, and not sent again', async (context) => {
    await topicWith('cards', [{ value: bytes('{"card":"qzqz"}') }]);
    const url = await site.serve({ masks: [{ topic: 'cards', part: 'value', path: '$.card' }] });
    const page = await open(context, `${url}/#/topics/cards/messages?record=0-0`);
    await press(page, 'Hex');
    expect(await page.locator('.hex').textContent()).toContain('5b 68 69 64');
    expect(await page.getByRole('main').textContent()).not.toMatch(/qzqz|71 7a|Send again/);
    await visit(page, '/topics/cards/produce?record=0-0');
    await shown(page, 'cannot send it again');

    const schema = JSON.stringify({ type: 'record', name: 'Card', fields: [{ name: 'card', type: 'string' }] });
    const id = await site.registry.register('cards-value', { schemaType: 'AVRO', schema });
    await send('cards', [{ value: Uint8Array.of(0, 0, 0, 0, id, 8, ...bytes('qzqz')) }]);
    await visit(page, '/topics/cards/messages?record=0-1');
    await page.getByRole('dialog').getByText('[hidden]').waitFor();
    expect(await page.getByRole('main').textContent()).not.toMatch(/qzqz|Send again/);
    await visit(page, '/topics/cards/produce?record=0-1');
    await shown(page, 'cannot send it again');
  });
});

describe('console produce', () => {
  test('the form writes a key, headers and a tombstone, and says what is wrong', async (context) => {
    const page = await open(context, `${await topicWith('written', [], 2)}/produce`);
    await fill(page, { 'Key format': 'Hex', Key: '00 ff', 'Value format': 'JSON', Value: '{"a":', Partition: '2' });
    await press(page, 'Add a header');
    await fill(page.getByRole('group', { name: 'Header 1' }), { Name: 'source', Value: 'ü' });
    await press(page, 'Produce');
    await page.locator('.field:has(textarea[aria-invalid="true"])').getByText('Correct the JSON').waitFor();
    await fill(page, { 'Value format': 'Tombstone' });
    await press(page, 'Produce');
    await page
      .getByRole('alert')
      .getByText(/partition/i)
      .waitFor();
    await fill(page, { Partition: '1' });
    await press(page, 'Produce');
    await shown(page, 'offset 0 of partition 1');
    const headers = [{ name: 'source', value: bytes('ü') }];
    expect(await recordAt('written', 1, 0n)).toMatchObject({ key: Uint8Array.of(0, 255), value: null, headers });
    expect(await accessibilityFaults(page)).toEqual([]);
    expect(await overflowOnPhone(page)).toBe(0);
  });

  test('a sample of a schema is written, and read with its schema', async (context) => {
    const fields = [{ name: 'amount', type: 'long' }];
    await site.registry.register('typed-value', {
      schema: JSON.stringify({ type: 'record', name: 'Payment', fields }),
    });
    const page = await open(context, `${await topicWith('typed', [])}/produce`);
    const value = (): Promise<string> => page.getByLabel('Value', { exact: true }).inputValue();
    await expect.poll(value, PATIENT).toContain('"amount": ');
    await fill(page, { Value: '' });
    await press(page, 'Insert a sample value');
    await expect.poll(value, PATIENT).toContain('"amount": ');
    await fill(page, { Value: '{"amount": "much"}' });
    await press(page, 'Produce');
    await shown(page, '$.amount');
    await fill(page, { Value: '{"amount": 9223372036854775807}' });
    await press(page, 'Produce');
    await page.getByRole('link', { name: 'offset 0 of partition 0' }).click();
    await page.getByRole('dialog').getByText('"amount": 9223372036854775807').waitFor();
    await press(page, 'Schema');
    await page.getByRole('dialog').getByText('"Payment"').waitFor();
  });

  test('a record is sent again with its exact bytes', async (context) => {
    const headers = [
      { name: 'twice', value: null },
      { name: 'twice', value: bytes('two\nlines') },
      { name: '', value: new Uint8Array() },
    ];
    const record = { key: bytes('\ufeffcr\r\n'), value: bytes(' {"n": 1.0, "😀": 1}\n'), headers, partition: 1 };
    const page = await open(context, `${await topicWith('again', [record], 2)}/messages?record=1-0`);
    await page.getByRole('link', { name: 'Send again' }).click();
    await press(page, 'Produce');
    await shown(page, 'offset 1 of partition 1');
    expect(await recordAt('again', 1, 1n)).toMatchObject(record);
  });

  test('numbers reach the server as they were typed', async (context) => {
    const decimal = { type: 'bytes', logicalType: 'decimal', precision: 30, scale: 2 };
    await site.registry.register('exact-value', { schema: JSON.stringify(decimal) });
    await site.registry.register('vast', { schemaType: 'JSON', schema: '{}' });
    const page = await open(context, `${await topicWith('exact', [])}/produce`);
    await fill(page, { Value: '1234567890123456.78' });
    await press(page, 'Produce');
    await shown(page, 'Put a decimal in quotes');
    await fill(page, { 'Subject of the value': 'vast', Value: '{"n":1e400}' });
    expect(await page.getByRole('alert').count()).toBe(0);
    await press(page, 'Produce');
    await shown(page, 'does not fit schema');
    await fill(page, { Value: '0.12345678901234567890' });
    await press(page, 'Produce');
    await shown(page, 'offset 0 of partition 0');
    expect((await recordAt('exact', 0, 0n))?.value?.slice(5)).toEqual(bytes('0.12345678901234567890'));
  });

  test('Enter, a double click and a lost answer write no second record, and edits survive Back', async (context) => {
    const page = await open(context, `${await topicWith('once', [])}/produce`);
    await press(page, 'Add a header');
    await page.getByLabel('Name', { exact: true }).press('Enter');
    await press(page, 'Remove header 1');
    await fill(page, { Value: 'first' });
    await page.getByRole('button', { name: 'Produce', exact: true }).dblclick({ delay: 100 });
    await page.getByRole('link', { name: 'offset 0 of partition 0' }).click();
    await page.getByRole('dialog').getByText('first').waitFor();
    await page.goBack();
    await press(page, 'Write another copy');
    await shown(page, 'offset 1 of partition 0');
    const loseAnswer = (isDelivered: boolean) =>
      page.route(
        '**/records?*',
        async (route) => {
          if (isDelivered) await route.fetch();
          await route.fulfill({ status: 502 });
        },
        { times: 1 },
      );
    for (const [Value, isDelivered, outcome] of [
      ['lost', true, 'offset 2 of partition 0'],
      ['sent elsewhere', false, 'knows nothing of the first attempt'],
    ] as const) {
      await fill(page, { Value });
      await loseAnswer(isDelivered);
      await press(page, 'Produce');
      await shown(page, 'The record may have been written');
      await press(page, 'Produce');
      await shown(page, outcome);
    }
    await press(page, 'Write another copy');
    await shown(page, 'offset 3 of partition 0');
    expect((await recordAt('once', 0, 1n))?.value).toEqual(bytes('first'));
  });

  test('without its registry the form warns, and does not begin as text', async (context) => {
    const page = await open(context, `${site.url}/#/nothing`);
    await page.route('**/sample', (route) => route.fulfill({ status: 502, json: { message: 'it is down' } }));
    await visit(page, '/topics/orders/produce');
    await shown(page, 'not known whether this topic has a schema');
    expect(await page.getByLabel('Value format').inputValue()).toBe('schema');
  });

  test('a record is sent again decoded, with its own schema and message, and formats convert', async (context) => {
    const schema = 'syntax = "proto3"; message A { int32 n = 1; } message B { string name = 1; }';
    const id = await site.registry.register('other', { schemaType: 'PROTOBUF', schema });
    const framed = (letter: string): Uint8Array => Uint8Array.of(0, 0, 0, 0, id, 2, 2, 10, 1, ...bytes(letter));
    const persian = 'می\u200cخواهم';
    const url = await topicWith('decoded', [{ key: bytes(persian), value: framed('x') }]);
    const page = await open(context, `${url}/produce?record=0-0`);
    const typed = (label: string): Promise<string> => page.getByLabel(label, { exact: true }).inputValue();
    expect([await typed('Key'), JSON.parse(await typed('Value'))]).toEqual([persian, { name: 'x' }]);
    await fill(page, { 'Key format': 'Base64', 'Value format': 'Hex' });
    expect(await typed('Key')).toBe(Buffer.from(persian).toString('base64'));
    expect(await typed('Value')).toMatch(/^00 .* 0a 01 78$/);
    await fill(page, { 'Value format': 'By schema', Value: '{"name":"y"}' });
    await press(page, 'Produce');
    await shown(page, 'offset 1 of partition 0');
    expect(await recordAt('decoded', 0, 1n)).toMatchObject({ key: bytes(persian), value: framed('y') });
  });
});
