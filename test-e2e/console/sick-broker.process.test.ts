import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { browserOfFile } from './browser.ts';
import { shown, siteOfFile } from './site.ts';

const open = await browserOfFile();
const { cluster, client, url } = await siteOfFile({}, { brokers: 3 });

test('sick broker: the first screen shows the evidence, and the broker as demoted', async (context) => {
  await cluster.createTopic('orders', { partitions: 3, configs: { durability: 'flushed' } });
  const hang = cluster.hangDisk(2);
  context.onTestFinished(() => hang.cancel());
  const producer = client.producer({ value: string() });
  await Promise.all([0, 1, 2].map((partition) => producer.send('orders', { partition, value: 'v' })));
  const page = await open(context, url);
  await shown(page, /broker 2 is demoted, because a disk of it stalls/i);
  await shown(page, /^Demoted$/);
  expect(await page.getByRole('row').filter({ hasText: 'Demoted' }).count()).toBe(1);
});
