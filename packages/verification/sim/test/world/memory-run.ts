/**
 * Runs a cluster with the intervals of production for days of virtual time, with backups, tiering, compaction,
 * transactions and a group. Its arguments are the hours at which it prints a line of JSON with the memory of each node.
 */
import { assert, type Ports, sleep, storageSecret } from '@moldau/base';
import { start as startBroker } from '@moldau/broker';
import { Client, string } from '@moldau/client';
import { start as startController } from '@moldau/controller';
import { LogRing, Scheduler, SimDisk, SimNetwork, SimObjectStore, SimRandom } from '@moldau/sim-host';
import { Machine } from '../../src/world/machine.ts';
import { brokerAddress, controllerAddress } from '../../src/world/names.ts';
import { Measured, reachableMemory } from './reachable-memory.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const BROKERS = [1, 2];
const CONTROLLER = 11;

const random = new SimRandom('memory');
const scheduler = new Scheduler(random.fork('scheduler'));
const network = new SimNetwork(scheduler, random.fork('network'));
const bucket = new SimObjectStore(scheduler, random.fork('bucket'));
const parts = { scheduler, network, ring: new LogRing(scheduler, 100), random, tap: {} };
let rounds = 0;

run(`c${CONTROLLER}`, (ports) =>
  startController(ports, {
    nodeId: CONTROLLER,
    directory: '/controller',
    listenAddress: controllerAddress(CONTROLLER),
    initialVoters: [{ nodeId: CONTROLLER, address: controllerAddress(CONTROLLER) }],
  }),
);
for (const nodeId of BROKERS) {
  run(`b${nodeId}`, (ports) =>
    startBroker(ports, {
      nodeId,
      logDirectories: ['/log'],
      metadataDirectory: '/metadata',
      listenAddress: brokerAddress(nodeId),
      controllers: [controllerAddress(CONTROLLER)],
      groups: { topicPartitions: 1 },
      transactions: { topicPartitions: 1 },
      objectStorage: {
        store: bucket.connect(ports.timers),
        location: 'sim://bucket',
        secrets: [storageSecret(ports.crypto, 'secret')],
        tuning: {},
      },
    }),
  );
}
run('client', work);

for (const hours of process.argv.slice(2).map(Number)) {
  const roundsBefore = rounds;
  await scheduler.run({ untilMs: hours * HOUR_MS });
  assert(rounds > roundsBefore, 'the client makes progress');
  process.stdout.write(`${JSON.stringify({ hours, nodes: await reachableMemory() })}\n`);
}

function run(host: string, boot: (ports: Ports) => Promise<unknown>): void {
  const disk = new SimDisk(random.fork(`disk ${host}`));
  const onCrash = (_: unknown, reason: unknown): never => {
    throw new Error(`${host} has crashed`, { cause: reason });
  };
  const measured = async (ports: Ports) => new Measured(host, await boot(ports));
  new Machine(parts, { host, clockRate: 1, disk, boot: measured, stop: () => Promise.resolve(), onCrash }).start();
}

/** Once a minute: a transaction over both topics, and a commit of the group that reads them. */
async function work(ports: Ports): Promise<void> {
  await sleep(ports.timers, MINUTE_MS);
  const client = new Client(ports, { bootstrap: BROKERS.map(brokerAddress) });
  const admin = client.admin();
  const backups = { 'backup.enable': 'true', 'backup.retention.ms': String(24 * HOUR_MS) };
  await admin.alterConfigs(
    Object.entries(backups).map(([setting, value]) => ({ type: 'cluster', name: '', setting, value })),
  );
  const short = { 'segment.ms': String(10 * MINUTE_MS), 'local.retention.ms': String(HOUR_MS) };
  await admin.createTopics([
    { name: 'events', partitions: 2, replicationFactor: 2, configs: { ...short, 'retention.ms': String(6 * HOUR_MS) } },
    { name: 'state', partitions: 1, replicationFactor: 2, configs: { ...short, 'cleanup.policy': 'compact' } },
  ]);
  const producer = client.producer({ transactionalId: 'writer', key: string(), value: string() });
  const consumer = client.consumer({ group: 'reader', topics: ['events', 'state'], autoOffsetReset: 'earliest' });
  const messages = consumer[Symbol.asyncIterator]();
  for (; ; rounds++) {
    const record = { key: `key-${rounds % 10}`, value: 'v'.repeat(100) };
    await producer.transaction(async (transaction) => {
      await Promise.all([transaction.send('events', record), transaction.send('state', record)]);
    });
    await messages.next();
    await messages.next();
    await sleep(ports.timers, MINUTE_MS);
  }
}
