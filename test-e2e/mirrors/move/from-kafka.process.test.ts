/** The steps of docs/guide/move-from-kafka.md, with real Apache Kafka. */
import { type AclOperation, type Client, string } from '@moldau/client';
import { KAFKA_VERSION } from '@moldau/harness';
import { expect, onTestFinished, test } from 'vitest';
import { envelopeOf, type Said } from '../../support/command.ts';
import { STEP_TIMEOUT_MS } from '../../support/installed.ts';
import { sampled } from '../../support/tier.ts';
import { until } from '../../support/until.ts';
import { KAFKA_3_VERSION, type MoveWorld, startMoveWorld } from './move-world.ts';
import { MovingProducer, PARTITIONS } from './moving-producer.ts';

const DONE = { code: 0 };
const SLOWLY = { pollMs: 500 };
const FENCES = { principal: 'User:*', operation: 'write', permission: 'deny' } as const;

test.for(sampled([KAFKA_VERSION, KAFKA_3_VERSION], 1, { isCostly: true }))(
  'move from Kafka %s: topic by topic under load and back, nothing is lost or doubled',
  { timeout: 4 * STEP_TIMEOUT_MS },
  async (version) => {
    const world = await startMoveWorld(version);
    await prepareKafka(world);
    await refuseOpenTopic(world);
    await startMirror(world);
    await refuseFences(world);
    await timeOut(world);
    await moveUnderLoad(world, version);
    await goBack(world);
    await writeLate(world);
    await fenceByHand(world);
  },
);

async function prepareKafka(world: MoveWorld): Promise<void> {
  const { onKafka, admin } = world;
  await admin.kafka
    .admin()
    .alterConfigs([{ type: 'cluster', name: '', setting: 'message.max.bytes', value: '52428800' }]);
  for (const command of [
    `topic create shop.orders -p ${PARTITIONS}`,
    `topic create shop.payments -p ${PARTITIONS} -c min.insync.replicas=1`,
    'topic create shop.stock -p 1',
    'topic create logs -p 1',
    'acl create --user shop --write shop.* --read shop.* --read group:* --write txn:shop',
    // The rights that docs/reference/mirrors.md names for copying.
    'acl create --user mirror --read shop.* --describe-configs shop.* --describe logs --describe group:*',
  ])
    expect(await onKafka(command)).toMatchObject(DONE);
  await allowMirror(world, 'describe');
}

/** Only super users can use a topic without ACLs. */
async function refuseOpenTopic({ onKafka, onMoldau, mirror, startCopier }: MoveWorld): Promise<void> {
  expect(await onKafka('topic create bare -p 1')).toMatchObject(DONE);
  expect(await mirror('create bare --topics bare --groups= --no-acls --no-quotas', 'admin')).toMatchObject(DONE);
  const copier = startCopier('bare', 'admin');
  await until('the copier reports', async () => (await onMoldau('mirror status bare')).out.includes('bare'), SLOWLY);
  expect(await mirror('failover bare --fence -y', 'admin')).toMatchObject(refusal('bare has no ACL in the source'));
  await copier.kill();
}

async function startMirror(world: MoveWorld): Promise<void> {
  const { mirror, onMoldau, startCopier } = world;
  expect((await mirror('check --topics shop.*')).out).toContain('the settings of the clusters could not be compared');
  await allowMirror(world, 'describe-configs');
  const { code, out } = await mirror('check --topics shop.*');
  expect(code).toBe(3);
  for (const text of [
    'logs: not selected',
    'max.message.bytes=52428800',
    'at most message.max.bytes=32505856',
    'auto.create.topics.enable is true',
    'min.insync.replicas=1 is not copied',
  ])
    expect(out).toContain(text);
  expect(out).not.toMatch(/could not be compared|set ssl.principal.mapping.rules/);
  expect(await mirror('create move --topics shop.*')).toMatchObject(DONE);
  expect(await mirror('failover move --topics shop.stock --fence -y')).toMatchObject(refusal('no copier is running'));
  startCopier('move');
  await until(
    'the copier reports',
    async () => (await onMoldau('mirror status move')).out.includes('shop.stock'),
    SLOWLY,
  );
}

async function refuseFences(world: MoveWorld): Promise<void> {
  const refused = await world.mirror('failover move --topics shop.stock --fence -y');
  expect(refused).toMatchObject(refusal('Alter on the cluster'));
  expect(refused.err).not.toContain('may still be read-only');
  await allowMirror(world, 'alter');
}

/** An open transaction holds up a failover for longer than a round of the copier's ACLs. */
async function timeOut({ mirror, admin, shop }: MoveWorld): Promise<void> {
  await using producer = shop.kafka.producer({ value: string(), transactionalId: 'shop' });
  await producer.transaction(async (transaction) => {
    await transaction.send('shop.stock', { value: 'before' });
    const failover = mirror('failover move --topics shop.stock --fence -y --timeout 8s');
    await until('Kafka has the fence', async () => (await fences(admin.kafka)).length > 0, SLOWLY);
    const isLifted = async (): Promise<boolean> => {
      expect(await fences(admin.moldau)).toEqual([]);
      return (await fences(admin.kafka)).length === 0;
    };
    await until('the fence is removed', isLifted, SLOWLY);
    expect(await failover).toMatchObject(refusal('has an open transaction'));
    await transaction.send('shop.stock', { value: 'after' });
  });
}

async function moveUnderLoad(world: MoveWorld, version: string): Promise<void> {
  const { mirror, admin, shop, onKafka, onMoldau } = world;
  const topics = ['shop.orders', 'shop.payments'];
  const producers = new Map(topics.map((topic) => [topic, new MovingProducer(shop, topic)]));
  for (const producer of producers.values()) onTestFinished(() => producer.stop());
  const consume = `consume ${topics.join(' ')} -g billing -n`;
  const seen = linesOf(await onKafka(`${consume} 10000`));
  const hasGroup = async (): Promise<boolean> => (await onMoldau('group list')).out.includes('billing');
  await until('the group is copied', hasGroup, SLOWLY);
  seen.push(...linesOf(await onKafka(`${consume} 1000`)));
  expect(await mirror('failover move --groups billing -y')).toMatchObject(DONE);

  await using consumer = shop.moldau.consumer({ group: 'billing', topics, value: string() });
  const consuming = consumer.run(({ value }) => void seen.push(String(value)));
  const startMs = performance.now();
  const sent = (): string[] => [...producers.values()].flatMap(({ values }) => values);
  const sentBefore = sent().length;
  for (const [topic, producer] of producers) {
    expect(producer.acknowledged.moldau).toBe(0);
    expect(await mirror(`failover move --topics ${topic} --fence -y`)).toMatchObject(DONE);
    await until(`the producer of ${topic} has moved`, () => producer.acknowledged.moldau >= 5_000);
  }
  for (const producer of producers.values()) await producer.stop();
  const rate = ((sent().length - sentBefore) * 1000) / (performance.now() - startMs);
  const stored = linesOf(await onMoldau(`consume ${topics.join(' ')} --until-end`));
  expect(compare(sent(), stored)).toEqual({ lost: 0, doubled: 0, unsent: 0 });
  await until('the group has read all', () => new Set(seen).size >= stored.length, SLOWLY);
  await consumer.close();
  await consuming;
  expect(compare(sent(), seen)).toEqual({ lost: 0, doubled: 0, unsent: 0 });
  expect([await fences(admin.kafka), await fences(admin.moldau)]).toEqual([topics, []]);
  const pauses = [...producers.values()].map(({ pauseMsMax }) => Math.round(pauseMsMax));
  process.stdout.write(
    `Kafka ${version}: ${stored.length} records, ${Math.round(rate)} a second; longest pauses of the producers: ${pauses.join(' and ')} ms\n`,
  );
}

/** Markers and aborted records make the offsets of the clusters differ. The group `audit` is below the failover point. */
async function goBack({ mirror, onKafka, onMoldau, withGuide, admin, shop }: MoveWorld): Promise<void> {
  const topic = 'shop.orders';
  await using producer = shop.moldau.producer({ transactionalId: 'shop' });
  const binary = Uint8Array.of(0, 0xff, 10);
  const record = { partition: 0, key: binary, value: binary, headers: { trace: binary } };
  const aborted = producer.transaction(async (transaction) => {
    await transaction.send(topic, record);
    throw new Error('no');
  });
  await expect(aborted).rejects.toThrow('no');
  for (const value of [binary, null, new Uint8Array(0)])
    await producer.transaction((transaction) => transaction.send(topic, { ...record, value }));
  await admin.moldau.admin().alterGroupOffsets('audit', [{ topic, partition: 0, offset: 7n }]);

  // A repeated failover shows the failover points again.
  const points = envelopeOf(await mirror(`failover move --topics ${topic} -y -o json`)).items;
  const place = (partition: number): string => `${topic} ${partition} ${points[partition]?.['endOffset']}`;
  const positions = async (client: Client, group: string) =>
    (await client.admin().describeGroup(group)).partitions.filter((each) => each.topic === topic);
  const lines = points.map((_, partition) => `send_back ${place(partition)}`);
  for (const group of ['billing', 'audit'])
    for (const { partition, committedOffset } of await positions(admin.moldau, group))
      lines.push(`seek_back ${place(partition)} ${group} ${committedOffset}`);
  expect(await onMoldau(`acl create --deny --user * --write ${topic}`)).toMatchObject(DONE);
  expect(await onKafka(`acl delete --deny --user * --write ${topic} -y`)).toMatchObject(DONE);
  expect(await withGuide(lines)).toMatchObject(DONE);

  for (const partition of points.keys()) {
    const all = { topic, partition, from: 0n };
    expect(await recordsOf(admin.kafka, all)).toEqual(await recordsOf(admin.moldau, all));
  }
  const unread = async (client: Client, group: string): Promise<string[][]> =>
    await Promise.all(
      (await positions(client, group)).map(({ partition, committedOffset: from = 0n }) =>
        recordsOf(client, { topic, partition, from }),
      ),
    );
  expect((await unread(admin.kafka, 'billing')).map(({ length }) => length)).toEqual([3, 0]);
  for (const group of ['billing', 'audit'])
    expect(await unread(admin.kafka, group)).toEqual(await unread(admin.moldau, group));
  await using returned = shop.kafka.producer({ value: string() });
  await returned.send(topic, { value: 'back' });
}

/** No ACL stops a super user. */
async function writeLate({ admin, onMoldau }: MoveWorld): Promise<void> {
  await using producer = admin.kafka.producer({ value: string() });
  await producer.send('shop.payments', { value: 'late' });
  const report = 'topic shop.payments: the topic has moved here, but the source has 1 offset beyond';
  await until('it is reported', async () => (await onMoldau('mirror status move')).err.includes(report), SLOWLY);
}

/** The mirror cannot tell an operator's own fence from a lasting denial. */
async function fenceByHand({ admin, mirror, onKafka }: MoveWorld): Promise<void> {
  expect(await onKafka('acl create --deny --user * --write shop.stock')).toMatchObject(DONE);
  await until('Kafka has the denial', async () => (await fences(admin.kafka)).includes('shop.stock'));
  const warned = { code: 0, err: expect.stringContaining('already denies all writes to shop.stock') };
  expect(await mirror('failover move --topics shop.stock --fence -y')).toMatchObject(warned);
  expect(await fences(admin.moldau)).toContain('shop.stock');
}

/** Allows the user `mirror` an operation on Kafka's cluster, and waits until the broker knows that. */
async function allowMirror({ admin }: MoveWorld, operation: AclOperation): Promise<void> {
  const acl = { principal: 'User:mirror', operation, resourceType: 'cluster', resourceName: 'kafka-cluster' } as const;
  await admin.kafka.admin().createAcls([acl]);
  await until('Kafka has the ACL', async () => (await admin.kafka.admin().describeAcls(acl)).length > 0);
}

function refusal(text: string): object {
  return { code: 1, err: expect.stringContaining(text) };
}

async function fences(client: Client): Promise<string[]> {
  return (await client.admin().describeAcls(FENCES)).map(({ resourceName }) => resourceName).sort();
}

function linesOf({ code, out, err }: Said): string[] {
  expect(code, err).toBe(0);
  return out.trimEnd().split('\n');
}

function compare(sent: readonly string[], found: readonly string[]): { lost: number; doubled: number; unsent: number } {
  const distinct = new Set(found);
  const lost = sent.filter((value) => !distinct.has(value)).length;
  return { lost, doubled: found.length - distinct.size, unsent: distinct.size - (sent.length - lost) };
}

/** Returns the committed records without their offsets. */
async function recordsOf(
  client: Client,
  assignment: { topic: string; partition: number; from: bigint },
): Promise<string[]> {
  await using consumer = client.consumer({ assignments: [assignment], until: 'end' });
  const hex = (bytes: Uint8Array | null): string | null => bytes && Buffer.from(bytes).toString('hex');
  const records: string[] = [];
  for await (const { key, value, headers, timestamp } of consumer)
    records.push(
      JSON.stringify([hex(key), hex(value), headers.map((each) => [each.name, hex(each.value)]), timestamp]),
    );
  return records;
}
