/**
 * Prints the requests of three brokers to their bucket in virtual time, with the intervals of production. Each partition gets
 * one batch a minute. Followers make no requests, so partitions have one replica.
 *
 * Arguments: partitions, bytes a minute in each, minutes, `local.retention.bytes`, and a divisor of the load and of all sizes.
 * A further argument of 1 switches backups on.
 */

import { pureChecksum, storageSecret } from '@moldau/base';
import { BrokerWorld } from '@moldau/broker/test-support';
import { METADATA_VERSION_DEFAULT } from '@moldau/metadata';
import { TIER_LIMITS_DEFAULT } from '@moldau/object-storage';
import { AlterConfigsRequest, ApiService, ConfigChange } from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { SimObjectStore, SimRandom } from '@moldau/sim-host';
import { FigureTable, prefixed } from '../src/figure-table.ts';
import { printTable } from '../src/table.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const STEPS_PER_MINUTE = 10;
const BROKERS = [1, 2, 3];
/** Dollars for a million requests to S3 Standard. */
const PRICES = { put: 5, list: 5, get: 0.4, delete: 0 };
const KINDS = ['put', 'list', 'get', 'delete'] as const;

const [partitions = 1000, bytes = 100, minutes = 60, localBytes = -2, divisor = 1, backups = 0] = process.argv
  .slice(2)
  .map(Number);
// The cache keeps its size, because the roots in it do not shrink with the load.
const sizes = Object.entries(TIER_LIMITS_DEFAULT).filter(([name]) => name.endsWith('Bytes') && name !== 'cacheBytes');
const world = new BrokerWorld('cost');
const bucket = new SimObjectStore(world.scheduler, new SimRandom('cost'));
world.storageOf = ({ timers, crypto }) => ({
  store: bucket.connect(timers),
  location: 'sim://bucket',
  secrets: [storageSecret(crypto, 'secret')],
  tuning: Object.fromEntries(sizes.map(([name, size]) => [name, size / divisor])),
});
await world.open(0);
world.controller.setMetadataVersion(METADATA_VERSION_DEFAULT);
for (const id of BROKERS) await world.startBroker(id);
await world.run(1000);
const leaders = Array.from({ length: partitions }, (_, partition) => [1 + (partition % BROKERS.length)]);
const topicId = world.controller.createTopic('t', leaders, { 'local.retention.bytes': String(localBytes) });
const changes = [
  ConfigChange.create({ resourceType: 'topic', resourceName: 't', name: 'remote.storage.enable', value: 'true' }),
  ConfigChange.create({ resourceType: 'cluster', name: 'backup.enable', value: String(backups === 1) }),
];
const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'cost' });
await world.settle(
  channel.call(ApiService.alterConfigs, AlterConfigsRequest.create({ changes }), { timeoutMs: MINUTE_MS }),
);
await world.run(10_000);
const producers = BROKERS.map((id) => world.producer(id));
const table = new FigureTable();

await load(2);
const hourlyDollars = await report('an hour', 60 / minutes, () => load(minutes));
table.add('', { '30 days: price, $': 30 * 24 * hourlyDollars });
await report('a change of day and four garbage collections, without load', 1, async () => {
  for (let garbageCollections = 0; garbageCollections < 4; garbageCollections++) {
    for (const id of BROKERS) world.node(id).process.wallOffsetMs += 6 * HOUR_MS;
    await world.run(2 * MINUTE_MS);
  }
});
for (const [partition, [id = 0]] of leaders.entries()) {
  const end = world.broker(id).replica(topicId, partition)?.history.uploadedEnd();
  if (end !== minutes + 2) throw new Error(`partition ${partition} is uploaded up to ${end}`);
}
await printTable(table.table());

async function load(count: number): Promise<void> {
  for (let step = 0; step < count * STEPS_PER_MINUTE; step++) {
    const builder = new BatchBuilder();
    const value = new Uint8Array(Math.round(bytes / divisor));
    builder.append({ key: null, value, headers: [] }, Math.floor(world.client.clock.wallMs()));
    const batch = builder.finish(pureChecksum);
    for (let partition = step % STEPS_PER_MINUTE; partition < partitions; partition += STEPS_PER_MINUTE)
      producers[partition % BROKERS.length]?.send(topicId, batch, { partition });
    await world.run(MINUTE_MS / STEPS_PER_MINUTE);
  }
}

/** Adds the requests of the run to the table, and returns their price. */
async function report(what: string, factor: number, run: () => Promise<void>): Promise<number> {
  const before = { ...bucket.requests, bytes: bucket.bytes.put };
  await run();
  const count = (kind: (typeof KINDS)[number]): number => Math.round((bucket.requests[kind] - before[kind]) * factor);
  const dollars = KINDS.reduce((sum, kind) => sum + (count(kind) * PRICES[kind]) / 1e6, 0);
  const megabytes = ((bucket.bytes.put - before.bytes) * factor * divisor) / 1e6;
  const counts = Object.fromEntries(KINDS.map((kind) => [`${kind}s`, count(kind)]));
  table.add('', prefixed(what, { ...counts, 'MB put': megabytes, 'price, $': dollars }));
  return dollars;
}
