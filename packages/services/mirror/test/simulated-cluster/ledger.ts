import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { listCopies } from '../../src/cluster/topics.ts';
import { compareClusters, type NewLink, repairCopies } from '../../src/index.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import type { SyncRound } from '../../src/sync/state-sync.ts';
import { CALL, LINK, type MirrorWorld, type Site } from './mirror-world.ts';

export const COMPACTED = {
  'cleanup.policy': 'compact',
  'segment.ms': '1000',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '5000',
};

/** Creates the topic `t` in the east, with a replica on each broker. One of them is enough for a write. */
export async function createLedger({ east }: MirrorWorld, configs: Record<string, string> = COMPACTED): Promise<void> {
  const assignments = [{ partition: 0, brokerIds: east.brokers.map((_, index) => index + 1) }];
  await east.admin.createTopics([{ name: 't', assignments, configs: { ...configs, 'min.insync.replicas': '1' } }]);
}

/** Returns the record for `key=value`, or a tombstone for `key`. */
export function recordOf(text: string): { key: string; value: string | null } {
  const [key = '', value = null] = text.split('=');
  return { key, value };
}

export async function put(site: Site, ...records: string[]): Promise<void> {
  await using producer = site.producer({ idempotent: false });
  for (const text of records) await producer.send('t', recordOf(text));
}

/** Returns what `read_committed` gives, in the form of {@link recordOf}. */
export async function recordsOf(site: Site, topic = 't', partition = 0): Promise<string[]> {
  const assignments = [{ topic, partition, from: 'earliest' }] as const;
  await using consumer = site.client.consumer({ assignments, until: 'end', key: string(), value: string() });
  const read: string[] = [];
  await consumer.run(({ key, value }) => void read.push(value === null ? String(key) : `${key}=${value}`));
  return read.filter((text) => !text.startsWith('tick'));
}

export async function tableOf(site: Site, topic = 't'): Promise<string[]> {
  const latest = new Map((await recordsOf(site, topic)).map((text) => [recordOf(text).key, text]));
  return [...latest.values()].filter((text) => text.includes('=')).sort();
}

/** Lets segments roll and compactions run until the retention of tombstones, and a copier's hold on them, are over. */
export async function age(world: MirrorWorld, site = world.east, rounds = 10): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    await put(site, 'tick=x');
    await world.sleep(8_000);
  }
}

export function caughtUp(world: MirrorWorld): Promise<void> {
  const endsOf = async (site: Site): Promise<string> =>
    `${(await site.range('t'))[1]} ${(await site.range('t', 0, 'read-committed'))[1]}`;
  return world.until('the ends are equal', async () => (await endsOf(world.east)) === (await endsOf(world.west)));
}

/** Makes the east, which has two brokers, lose what is written meanwhile by an unclean election. */
export async function losing(world: MirrorWorld, meanwhile: () => Promise<void>): Promise<void> {
  const { admin, brokers } = world.east;
  const state = async () => present((await admin.describeTopics(['t']))[0]?.partitions[0], 'the partition');
  await world.until('both replicas are in sync', async () => (await state()).isr.length === 2);
  const [leader, follower] = (await state()).leaderId === 1 ? brokers : brokers.toReversed();
  follower?.kill();
  await meanwhile();
  leader?.kill();
  follower?.start();
  await world.sleep(6_000);
  await admin.electLeaders([{ topic: 't', partition: 0 }], { unclean: true });
  leader?.start();
}

export async function savedTopics(site: Site): Promise<string[]> {
  return (await site.admin.listTopics()).filter((name) => name.startsWith('__failback.'));
}

export const SAVED = '__failback.1.t';

export function repair(world: MirrorWorld, options: { isAnew?: boolean; validateOnly?: boolean } = {}) {
  return repairCopies(world.clusters(), { name: LINK, topics: ['t'], ...options }, CALL);
}

export async function check(world: MirrorWorld): Promise<string> {
  const found = await compareClusters(world.clusters(), (await world.status()).link, CALL);
  return found.flatMap(({ kind, message }) => (kind.includes('records') ? message : [])).join();
}

export function reported(world: MirrorWorld, pattern: RegExp): Promise<void> {
  return world.until(`the status has ${pattern}`, async () => pattern.test(await world.problems()));
}

export async function mirrored(
  world: MirrorWorld,
  records: string[],
  configs: Record<string, string> = COMPACTED,
  link: Partial<NewLink> = {},
) {
  await createLedger(world, configs);
  await put(world.east, ...records);
  await world.link(link);
  const copier = world.copier();
  await caughtUp(world);
  return copier;
}

/** Returns a round of a new copier, before it has compared the logs. */
export async function earlyRound({ west: { client } }: MirrorWorld): Promise<SyncRound> {
  const store = new LinkStore(client);
  await store.refresh(CALL);
  const link = store.link(LINK);
  return {
    link,
    store,
    copies: await listCopies(client, link, CALL),
    mayChange: async () => true,
    awaitPoint: async () => undefined,
  };
}
