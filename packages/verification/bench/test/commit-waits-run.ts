/**
 * Prints how long commits wait for restore points. Three brokers share a directory as their bucket, and four producers
 * commit without a pause. Arguments: the number of further, idle partitions, and of points.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { createClient } from '@moldau/client';
import { HOST, LocalCluster } from '@moldau/local-cluster';

const TOPIC_PARTITIONS = 1000;
const [partitions = 0, points = 20] = process.argv.slice(2).map(Number);

await using stack = new AsyncDisposableStack();
const root = mkdtempSync(path.join(tmpdir(), 'moldau-bench-'));
stack.defer(() => rmSync(root, { recursive: true }));
const [data, bucket] = [path.join(root, 'data'), path.join(root, 'bucket')];
mkdirSync(bucket);
const settings = new Map([
  ['remote.log.storage.system.enable', 'true'],
  ['remote.log.storage.url', pathToFileURL(bucket).href],
  ['remote.log.storage.secrets', 'the-public-secret-of-a-benchmark'],
  ['backup.enable', 'true'],
]);
const cluster = await LocalCluster.start({ data, brokers: 3, controllers: 1, port: 0, restart: false, settings });
stack.defer(() => cluster.killAll());
await cluster.untilReady();
const client = stack.use(createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' }));
const admin = client.admin();
await admin.createTopics([{ name: 'debits' }, { name: 'credits' }]);
for (let left = partitions; left > 0; left -= TOPIC_PARTITIONS)
  await admin.createTopics([{ name: `idle-${left}`, partitions: Math.min(left, TOPIC_PARTITIONS) }]);

const times = { transaction: [] as number[], point: [] as number[], 'mean wait in a point': [] as number[] };
await Promise.all([makePoints(), ...['a', 'b', 'c', 'd'].map(transact)]);
for (const [name, values] of Object.entries(times)) {
  const [median, longest] = [values.length >> 1, -1].map((at) =>
    values
      .sort((a, b) => a - b)
      .at(at)
      ?.toFixed(0),
  );
  process.stdout.write(`${name}: median ${median} ms, at most ${longest} ms, of ${values.length}\n`);
}

async function transact(transactionalId: string): Promise<void> {
  await using producer = client.producer({ transactionalId });
  while (times.point.length < points) {
    const beganMs = performance.now();
    await producer.transaction((open) =>
      Promise.all(['debits', 'credits'].map((to) => open.send(to, { value: null }))),
    );
    times.transaction.push(performance.now() - beganMs);
  }
}

async function makePoints(): Promise<void> {
  while (times.transaction.length < 200) await admin.createBackup();
  times.transaction.length = 0;
  for (let before = await waited(); times.point.length < points; ) {
    const beganMs = performance.now();
    await admin.createBackup();
    times.point.push(performance.now() - beganMs);
    const after = await waited();
    if (after.count > before.count)
      times['mean wait in a point'].push((after.ms - before.ms) / (after.count - before.count));
    before = after;
  }
}

async function waited(): Promise<{ count: number; ms: number }> {
  const pages = await Promise.all(
    ['1', '2', '3'].map(async (id) =>
      (await fetch(`http://${HOST}:${cluster.node(id).plan.adminPort}/metrics`)).text(),
    ),
  );
  const sum = (pattern: RegExp): number => pages.reduce((all, page) => all + Number(pattern.exec(page)?.[1]), 0);
  return {
    count: sum(/^\w+_transaction_holds_total (\S+)/m),
    ms: 1000 * sum(/^\w+_transaction_hold_seconds_total (\S+)/m),
  };
}
