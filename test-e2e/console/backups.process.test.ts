import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { accessibilityFaults, browserOfFile, overflowOnPhone } from './browser.ts';
import { confirm, openDialog, shown, siteOfFile } from './site.ts';

/** Objects are encrypted, so the one with the record is found by its size. */
const VALUE_BYTES = 500_000;

const disk = mkdtempSync(path.join(tmpdir(), 'moldau-console-backups-'));
afterAll(() => rmSync(disk, { recursive: true }));
const [open, site] = await Promise.all([
  browserOfFile(),
  siteOfFile(
    { 'remote.log.storage.scrub.interval.ms': 1000, 'remote.log.manager.task.interval.ms': 500 },
    { brokers: 1, disk },
  ),
]);
const admin = site.client.admin();

/** Overwrites the middle of each large object of the bucket. Returns how many there were. */
function damageBucket(): number {
  const files = readdirSync(path.join(disk, 'bucket'), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => path.join(entry.parentPath, entry.name))
    .filter((file) => (statSync(file, { throwIfNoEntry: false })?.size ?? 0) > VALUE_BYTES);
  for (const file of files) writeFileSync(file, readFileSync(file).fill(0, VALUE_BYTES / 2, VALUE_BYTES / 2 + 100));
  return files.length;
}

test('backups page: a point shows its damage and what it leaves out, and a deleted topic is purged', async (context) => {
  await site.cluster.createTopic('cache', { partitions: 1, configs: { 'remote.storage.enable': 'false' } });
  const page = await open(context, `${site.url}/#/backups`);
  await confirm(await openDialog(page, 'Switch on'), 'Switch on');
  await site.cluster.createTopic('orders', { partitions: 1 });
  await using producer = site.client.producer();
  await producer.send('orders', { value: randomBytes(VALUE_BYTES) });
  const { id } = await admin.createBackup();
  // A disk that still has the record would repair the bucket.
  await admin.deleteTopics(['orders']);
  expect(damageBucket()).toBeGreaterThan(0);

  await page.getByRole('row', { name: new RegExp(`${id} .* Damaged orders 1 left out cache`) }).waitFor();
  await shown(page, 'damaged, so a restore would lose records');
  await shown(page, 'Backup damaged');
  const sound = await admin.createBackup();
  await shown(page, `The newest point without known damage is ${sound.id}`);
  expect([await accessibilityFaults(page), await overflowOnPhone(page)]).toEqual([[], 0]);

  await confirm(await openDialog(page, 'Purge orders', { 'Type orders to confirm': 'orders' }), 'Purge');
  await shown(page, 'None to bring back');
  expect(await admin.listDeletedTopics()).toEqual([]);
});
