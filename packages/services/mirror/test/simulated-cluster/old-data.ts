/** What mirrors have stored below level 18 of `metadata.version`. */
import { present } from '@moldau/base';
import { FailoverPoint, MirrorLink } from '@moldau/proto';
import { announceTakeover } from '../../src/failover/takeover.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { CALL, LINK, type MirrorWorld, type Site } from './mirror-world.ts';

async function idOf({ admin }: Site, topic: string): Promise<string> {
  return present((await admin.describeTopics([topic]))[0], 'the topic').topicId;
}

/** Stores a link without a record, over new and empty topics. The originals of those that have moved are closed by configs. */
export async function storeOldLink(
  { east, west }: MirrorWorld,
  { state, topics, moved }: Pick<MirrorLink, 'state' | 'topics'> & { readonly moved: readonly string[] },
): Promise<void> {
  const groups = state === 'failed-over' ? { 'mirror.closed.groups': '*', 'mirror.closed.queues': '*' } : {};
  const closed = { 'mirror.state': 'stopped', 'mirror.link': LINK, ...groups };
  const failoverPoints: FailoverPoint[] = [];
  for (const name of topics) {
    const hasMoved = moved.includes(name);
    await east.admin.createTopics([{ name, partitions: 1, configs: hasMoved ? closed : {} }]);
    const sourceTopicId = await idOf(east, name);
    const copy = { 'mirror.state': 'mirroring', 'mirror.link': LINK, 'mirror.source.topic.id': sourceTopicId };
    await west.admin.createTopics([{ name, partitions: 1, configs: hasMoved ? {} : copy }]);
    if (hasMoved)
      failoverPoints.push(
        FailoverPoint.create({ topic: name, topicId: await idOf(west, name), sourceTopicId, endOffsets: [0] }),
      );
  }
  const source = { sourceAddresses: east.kafka, sourceClusterId: (await east.admin.describeCluster()).clusterId };
  const generation = state === 'active' ? 0 : 7;
  const link = { name: LINK, ...source, state, topics, groups: ['*'], marksOffsets: true, generation, failoverPoints };
  await using store = new LinkStore(west.client);
  await store.create(CALL);
  await store.putLink(MirrorLink.create(link), CALL);
  await store.refresh(CALL);
  if (state === 'failed-over')
    await announceTakeover({ target: west.client, name: LINK, note: () => undefined }, store, CALL);
}

/** Turns the link into one from below level 17, which has copied an offset of a group without a mark. */
export async function storeUnmarked(
  { west }: MirrorWorld,
  group: string,
  topic: string,
  offset: bigint,
): Promise<void> {
  await west.admin.alterGroupOffsets(group, [{ topic, partition: 0, offset }]);
  await using store = new LinkStore(west.client);
  await store.updateLink(LINK, () => ({ marksOffsets: false }), CALL);
}

/** Leaves the copies without the epochs of their source. */
export async function removeHistory({ west }: MirrorWorld): Promise<void> {
  await using store = await LinkStore.open(west.client, CALL);
  await store.removeKeys([...store.memberKeys(LINK).values()].flat(), CALL);
}
