import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { browserOfFile } from './browser.ts';
import { confirm, openDialog, press, shown, siteOfFile, visit } from './site.ts';

const [open, site] = await Promise.all([browserOfFile(), siteOfFile({}, { brokers: 4 })]);
const PATIENT = { timeout: 120_000 };

test('console with four brokers: one is emptied, and each partition keeps its copies and records', async (context) => {
  const admin = site.client.admin();
  const partitions = async () =>
    (await admin.describeTopics(await admin.listTopics())).flatMap((each) => each.partitions);
  await site.cluster.createTopic('orders', { partitions: 8, replicationFactor: 3 });
  await using producer = site.client.producer({ value: string() });
  await Promise.all(Array.from({ length: 800 }, (_, at) => producer.send('orders', { value: 'x', partition: at % 8 })));
  const before = await partitions();
  expect(before.some(({ replicas }) => replicas.includes(4))).toBe(true);

  const page = await open(context, `${site.url}/#/brokers/4`);
  const dialog = await openDialog(page, 'Move replicas away');
  await press(dialog, 'Preview');
  await dialog.getByRole('table').waitFor();
  expect(await dialog.getByRole('alert').allTextContents()).toEqual([]);
  await confirm(dialog, 'Start');
  await expect
    .poll(async () => (await partitions()).filter(({ replicas }) => replicas.includes(4)), PATIENT)
    .toEqual([]);
  await shown(page, 'No partition is moving');
  expect((await partitions()).map(({ isr }) => isr.length)).toEqual(before.map(({ replicas }) => replicas.length));

  await visit(page, '/brokers/4');
  const figures = () => page.locator('.stats .stat-value').allTextContents();
  await expect.poll(async () => (await figures()).slice(0, 3), PATIENT).toEqual(['0', '0', '0']);
  await press(await openDialog(page, 'Move replicas away'), 'Preview');
  await shown(page, 'Nothing needs to move');
  await visit(page, '/topics/orders/partitions');
  await expect.poll(async () => (await figures()).slice(0, 3), PATIENT).toEqual(['8', '3', '800']);
});
