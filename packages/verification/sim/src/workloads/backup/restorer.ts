/** What an operator does to have backups, and to come back from them. */

import { present } from '@moldau/base';
import { isInternalTopic } from '@moldau/metadata';
import { newestImage } from '../../checkers/partition-state.ts';
import type { GroupPosition, PointGhost } from '../../ghost/backup-ghost.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import { pick } from '../../pick.ts';
import type { BackupPlan } from '../../tiering.ts';
import { PURGED_TOPIC } from '../../world/topics.ts';
import { expectMoldauError } from '../client-machine.ts';
import type { Errand } from './errand.ts';

const INTERVAL_MS = 1_000;
const PAUSE_MS = 3_600_000;
const CALL = { timeoutMs: 10_000 };
/** Share of restores that take the newest point. The others take any with records. */
const NEWEST_SHARE = 0.8;

/** Also gives the cluster a user, a quota and an ACL. */
export async function startBackups({ client }: Errand, { retentionMs, purges, pauses }: BackupPlan): Promise<void> {
  const admin = client.admin();
  if (purges) await admin.createTopics([{ name: PURGED_TOPIC, partitions: 1, replicationFactor: 3 }]);
  const configs = {
    'backup.enable': true,
    'backup.interval.ms': pauses ? PAUSE_MS : INTERVAL_MS,
    'backup.retention.ms': retentionMs,
    'log.undelete.retention.ms': 2_500,
  };
  await Promise.all([
    admin.setPassword({ name: 'ann', password: 'password of the simulation', mechanisms: ['scram-sha-256'] }),
    admin.alterQuotas([{ entity: { user: 'ann' }, values: { producer_byte_rate: 1_000_000 } }]),
    admin.createAcls([{ principal: 'User:ann', operation: 'read', resourceType: 'topic', resourceName: 'other' }]),
    admin.alterConfigs(
      Object.entries(configs).map(([setting, value]) => ({ type: 'cluster', name: '', setting, value: String(value) })),
    ),
  ]);
}

export async function resumePoints({ client, insist }: Errand): Promise<void> {
  const change = { type: 'cluster', name: '', setting: 'backup.interval.ms', value: String(INTERVAL_MS) } as const;
  await insist(() =>
    client
      .admin()
      .alterConfigs([change], CALL)
      .then(() => true),
  );
}

/** Stops the uploads of a topic, so that points do not wait for it. */
export async function leaveOut({ world, client, insist }: Errand, name: string): Promise<void> {
  const configs = {
    'remote.log.copy.disable': 'true',
    'local.retention.ms': undefined,
    'local.retention.bytes': undefined,
  };
  const changes = Object.entries(configs).map(([setting, value]) => ({ type: 'topic', name, setting, value }) as const);
  await insist(() =>
    client
      .admin()
      .alterConfigs(changes, CALL)
      .then(() => true),
  ).catch((error: unknown) => expectMoldauError(world, error, ['UNKNOWN_TOPIC_OR_PARTITION']));
}

/** Begins the restore of a point that the bucket lists. Takes another if it expires first. */
export function beginRestore({ world, client, insist }: Errand, original: Ghost): Promise<PointGhost> {
  const [admin, random] = [client.admin(), world.random.fork('workload restorer')];
  const attempt = async (): Promise<PointGhost | undefined> => {
    // A cluster folder that was lost and reset may have got one more cluster manifest.
    const { storeId } = original.backup.images.at(-1)?.image ?? {};
    const store = (await admin.listBackups({ ...CALL, allStores: true })).find((each) => each.storeId === storeId);
    const any = pick(random, store?.points.filter(({ bytes }) => bytes > 0) ?? []);
    const chosen = any === undefined || random.chance(NEWEST_SHARE) ? store?.points.at(-1) : any;
    if (store === undefined || chosen === undefined) return undefined;
    const point = present(
      original.backup.points.find(({ id }) => id === chosen.id),
      'the ghost of a listed point',
    );
    for (const { name, topicId } of point.image.topics.values())
      world.ghost.backup.origins.set(name, { ghost: original, topicId, cut: { kind: 'point', point } });
    const spec = { storeId: store.storeId, pointId: point.id, partial: chosen.leftOutCount > 0 };
    await insist(() => admin.restoreBackup(spec, CALL));
    return point;
  };
  return insist(attempt, ['RESOURCE_NOT_FOUND']);
}

/** Waits for the end of the restore, and shows the checkers what the cluster has then. */
export async function finishRestore(
  { world, client, insist }: Errand,
  original: Ghost,
  point: PointGhost,
): Promise<void> {
  const admin = client.admin();
  await insist(async () => (await admin.describeRestore(CALL))?.isDone || undefined);
  const positions: GroupPosition[] = [];
  for (const group of new Set(point.positions.flatMap((each) => (each.isShared ? [] : each.group)))) {
    for (const { topic, partition, offset } of await insist(() => admin.listGroupOffsets(group, CALL)))
      if (offset !== undefined) positions.push({ group, isShared: false, topic, partition, offset: Number(offset) });
  }
  const { ghost, watch } = world;
  const earlier = original.backup.images.filter(({ atMs }) => atMs <= point.beganMs);
  const atStart = earlier.at(-1)?.image;
  const deleted = [...(atStart?.topics.values() ?? [])].flatMap(({ name }) =>
    point.image.topicIds.has(name) ? [] : name,
  );
  const returning = point.positions.flatMap(({ topic, topicId }) =>
    topicId && !point.image.topicIds.has(topic) && !earlier.some(({ image }) => image.topics.has(topicId)) ? topic : [],
  );
  ghost.backup.restores.push({
    point,
    positions,
    deleted,
    returning,
    image: present(newestImage(watch.observation), 'the metadata'),
  });
  ghost.tierCoverage.restoredOffsets += positions.length;
  ghost.isAlarmed = true;
}

/** Forks a topic from the point of another cluster, unless the point has expired. */
export async function forkForeign({ world, client }: Errand, original: Ghost, point: PointGhost): Promise<void> {
  const topics = [...point.cuts.values()].map(({ topic }) => topic).filter((topic) => !isInternalTopic(topic));
  const [source, name] = [pick(world.random.fork('workload foreign fork'), topics), 'foreign-heir'];
  if (source === undefined) return;
  const { storeId, topicIds } = point.image;
  world.ghost.backup.origins.set(name, {
    ghost: original,
    topicId: topicIds.get(source) ?? '',
    cut: { kind: 'point', point },
  });
  try {
    await client.admin().forkTopic({ source, name, storeId, pointId: point.id });
    world.ghost.tierCoverage.foreignForks++;
  } catch (error) {
    expectMoldauError(world, error, ['RESOURCE_NOT_FOUND']);
  }
}

/** Deletes all topics and restore points, so that only pins hold their objects. */
export async function eraseCluster({ world, client, insist }: Errand): Promise<void> {
  const admin = client.admin();
  const configs = { 'backup.enable': 'false', 'backup.retention.ms': '0', 'log.undelete.retention.ms': '0' };
  const changes = Object.entries(configs).map(
    ([setting, value]) => ({ type: 'cluster', name: '', setting, value }) as const,
  );
  await insist(() => admin.alterConfigs(changes).then(() => true));
  const names = [...(newestImage(world.watch.observation)?.topics.values() ?? [])]
    .map(({ name }) => name)
    .filter((name) => !isInternalTopic(name));
  for (const name of names) world.ghost.markDeletionRequested(name);
  await admin.deleteTopics(names);
}
