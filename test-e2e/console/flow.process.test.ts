import { createClient, string } from '@moldau/client';
import type { Flow } from '@moldau/console';
import { streams, topic } from '@moldau/streams';
import { afterAll, expect, test } from 'vitest';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { shown, siteOfFile, visit } from './site.ts';

const SOON = { timeout: 60_000, interval: 200 };
const ODD = '<img src=x id=planted>:&#';

const [open, site] = await Promise.all([browserOfFile(), siteOfFile()]);
const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
const admin = site.client.admin();
const kafka = [`kafka://${site.cluster.kafka[0]}`];
const createTopics = (names: string[]) =>
  admin.createTopics(names.map((name) => ({ name, partitions: 1, replicationFactor: 1 })));
await createTopics(['words', 'counts']);

const builder = streams();
builder
  .stream(topic('words', string(), string()))
  .filter((word) => {
    if (word === 'secret') throw new Error(`cannot count ${word}`);
    return true;
  })
  .groupByKey()
  .count({ store: 'seen' })
  .toStream()
  .mapValues(String)
  .to(topic('counts', string(), string()));
const application = stack.use(await builder.run({ applicationId: 'counter', client: site.client }));
await site.client.worker('counts', { group: 'mail', deadLetterTopic: 'dlq.mail' }, () => undefined).ready;
await admin.alterGroupOffsets('audit', [{ topic: 'words', partition: 0, offset: 0n }]);
// The words are not JSON, so the task of this connector fails.
await fetch(`${site.workerUrl}/connectors/archive/config`, {
  method: 'PUT',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({
    'connector.class': 'FileSink',
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    topics: 'words',
    file: 'out.txt',
  }),
});
const producer = stack
  .use(createClient({ bootstrap: kafka, clientId: ODD }))
  .producer({ key: string(), value: string() });
stack.adopt(
  setInterval(() => producer.enqueue('words', { key: 'a', value: 'word' }), 100),
  clearInterval,
);

async function flowAt(url: string, query = ''): Promise<Flow> {
  return (await (await fetch(`${url}/api/flow${query}`)).json()) as Flow;
}

function arrows({ edges }: Flow): string[] {
  return edges.map(({ from, to, rate }) => `${from} ${rate ? '=>' : '->'} ${to}`).sort();
}

test('flow: each program is one node, with a rate where records move, and plumbing is hidden', async () => {
  await expect
    .poll(async () => arrows(await flowAt(site.url)), SOON)
    .toEqual([
      'application:counter => topic:counts',
      `producer:${ODD} => topic:words`,
      'queue:mail -> topic:dlq.mail',
      'topic:counts => queue:mail',
      'topic:words -> connector:archive',
      'topic:words -> group:audit',
      'topic:words => application:counter',
    ]);
  const { nodes, edges } = await flowAt(site.url);
  expect(nodes).toHaveLength(8);
  // The reason of the failed task may quote a record, which a console with masks must not show.
  expect(JSON.stringify(nodes)).not.toContain('JSON');
  expect(edges.find(({ to }) => to === 'group:audit')?.lag).toBeGreaterThan(0);
});

test('flow: by the Kafka protocol it has the readers and their lag, and names what it lacks', async () => {
  const flow = await flowAt(await site.serve({ client: { bootstrap: kafka } }));
  expect(flow.edges).toContainEqual(
    expect.objectContaining({ to: 'application:counter', rate: null, lag: expect.any(Number) }),
  );
  expect(flow.gaps.map(({ part }) => part)).toEqual([
    'connectors, topologies and mirrors',
    'producers',
    'queues',
    'rates',
  ]);
});

test('flow page: the failed place is marked and leads to its cause, and an application shows its steps', async (context) => {
  const page = await open(context, `${site.url}/#/flow`);
  const picture = page.getByRole('region', { name: /^Picture of/ });
  const failed = picture.locator('a.bad', { hasText: 'archive' });
  await failed.waitFor();
  expect(await failed.textContent()).toMatch(/failed/i);
  expect(await picture.locator('g.bad').count()).toBe(1);
  await picture.getByRole('link', { name: ODD }).waitFor();
  await picture.locator('.flow-figures', { hasText: /to audit .*lag at most \d/ }).waitFor();
  expect([await accessibilityFaults(page), await overflowOnPhone(page)]).toEqual([[], 0]);
  await failed.press('Enter');
  await shown(page, 'Error of task');

  await visit(page, '/groups/counter');
  await page.getByRole('link', { name: 'Show in flow' }).click();
  await picture.locator('[aria-current]', { hasText: 'counter' }).click();
  await shown(page, 'store seen');
  const steps = await picture.locator('bdi').allTextContents();
  expect(steps).toEqual(['words', 'filter', 'count', 'mapValues', 'counts']);
});

test('flow page: a large flow starts from one node, and the keyboard reaches its folded neighbours', async (context) => {
  const names = Array.from({ length: 30 }, (_, at) => `shop-${10 + at}`);
  await createTopics(names);
  await admin.alterGroupOffsets(
    'lake',
    names.map((topic) => ({ topic, partition: 0, offset: 0n })),
  );
  const page = await open(context, `${site.url}/#/flow`);
  await page.waitForURL(/from=/);
  await page.getByLabel('Start from').fill('lak');
  await page.keyboard.press('Enter');
  await page.getByRole('button', { name: /^and 2\d more$/ }).press('Enter');
  await page.keyboard.press('Tab');
  await page.keyboard.type('shop-39');
  await shown(page, '1 of 30');
  await page.getByRole('link', { name: 'shop-39' }).press('Enter');
  await page.getByRole('link', { name: '+29' }).press('Enter');
  await page.waitForURL(/from=group%3Alake/);
});

test('reports: their counts become series, and a failed application says where, without quoting the record', async () => {
  const filter = { scope: 'application', measures: ['recordsIn'], steps: 1 } as const;
  await expect.poll(async () => (await admin.describeSeries(filter)).series[0]?.values[0], SOON).toBeGreaterThan(0);
  const { offset } = await producer.send('words', { key: 'a', value: 'secret' });
  await expect(application.closed).rejects.toThrow('cannot count secret');
  const reason = `processing has failed in words/filter at offset ${offset} of words/0; its log has the error`;
  await expect
    .poll(async () => (await admin.describeReports()).reports, SOON)
    .toMatchObject([
      { name: 'counter', tasks: [{ state: 'failed', reason }] },
      {
        name: 'archive',
        groupId: 'connect-archive',
        tasks: [{ state: 'failed', reason: expect.stringContaining('JSON') }],
      },
    ]);
});
