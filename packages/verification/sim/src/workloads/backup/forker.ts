import type { Ports } from '@moldau/base';
import { type Admin, type Client, type ClientErrorCode, string } from '@moldau/client';
import { isInternalTopic } from '@moldau/metadata';
import type { SimRandom } from '@moldau/sim-host';
import { newestImage } from '../../checkers/partition-state.ts';
import type { Ghost } from '../../ghost/ghost.ts';
import { pick } from '../../pick.ts';
import type { BackupPlan } from '../../tiering.ts';
import type { Machine } from '../../world/machine.ts';
import { TIERED_DELETION_CODES } from '../administrator.ts';
import { COORDINATOR_CODES, clientMachine, expectMoldauError, sleep } from '../client-machine.ts';
import type { WorkloadContext } from '../context.ts';

const CALL = { timeoutMs: 5_000 };
/** The records that race a deletion. */
const LAST_RECORDS = 12;
const LAST_PAUSE_MS = 20;
/** A fork by time goes back at most this far. */
const BACK_MS_MAX = 1_500;
/**
 * The source is gone, not tiered, not uploaded or compacted beyond the time; the point has expired; brokers are missing;
 * or the response to an earlier attempt was lost.
 */
export const FORK_CODES: readonly ClientErrorCode[] = [
  'UNKNOWN_TOPIC_OR_PARTITION',
  'INVALID_REQUEST',
  'RESOURCE_NOT_FOUND',
  'INVALID_REPLICATION_FACTOR',
  'TOPIC_ALREADY_EXISTS',
  ...COORDINATOR_CODES,
  ...TIERED_DELETION_CODES,
];

interface Forker extends WorkloadContext {
  readonly client: Client;
  readonly admin: Admin;
  readonly ports: Ports;
  readonly random: SimRandom;
}

/** Forks topics, and deletes and undeletes them, at random times under faults. */
export function forkerMachine(context: WorkloadContext, { forks }: BackupPlan): Machine<Client> {
  const { world } = context;
  const random = world.random.fork('workload forker');
  return clientMachine(world, 'forker', (client, ports) => {
    const run = async (name: string): Promise<void> => {
      await sleep(ports, random.between(0.3, 0.9) * world.options.faultPhaseMs);
      const act = pick(random, [forkByTime, forkByTime, forkAtPoint, undelete]);
      try {
        await act?.({ ...context, client, admin: client.admin(), ports, random }, name);
      } catch (error) {
        world.ring.add('forker', 'info', 'no topic is made', {
          name,
          err: expectMoldauError(world, error, FORK_CODES),
        });
      }
    };
    for (let number = 0; number < forks; number++) run(`heir-${number}`).catch((error: unknown) => world.fail(error));
  });
}

async function forkByTime({ world, admin, ports, random }: Forker, name: string): Promise<void> {
  const { ghost } = world;
  const topics = [...(newestImage(world.watch.observation)?.topics.values() ?? [])];
  const source = pick(
    random,
    topics.filter((each) => each.tierId !== '' && isSource(ghost, each.name)),
  );
  if (source === undefined) return;
  const timeMs = random.chance(0.7) ? ports.clock.wallMs() - Math.floor(random.between(0, BACK_MS_MAX)) : undefined;
  const cut = { kind: 'time', timeMs: timeMs ?? Infinity, askedMs: world.nowMs } as const;
  ghost.backup.origins.set(name, { ghost, topicId: source.topicId, cut });
  await admin.forkTopic({ source: source.name, name, timeMs }, CALL);
  ghost.tierCoverage.forksByTime++;
}

async function forkAtPoint({ world: { ghost }, admin, random }: Forker, name: string): Promise<void> {
  const point = pick(random, ghost.backup.saved);
  const source = pick(
    random,
    [...(point?.image.topics.values() ?? [])].filter((each) => isSource(ghost, each.name)),
  );
  if (point === undefined || source === undefined) return;
  ghost.backup.origins.set(name, { ghost, topicId: source.topicId, cut: { kind: 'point', point } });
  await admin.forkTopic({ source: source.name, name, pointId: point.id }, CALL);
  ghost.tierCoverage.forksAtPoints++;
}

/** A producer goes on during the deletion. The topic returns under a new name, so other clients do not find it. */
async function undelete({ world, topics, client, admin, ports, random }: Forker, newName: string): Promise<void> {
  const { ghost } = world;
  const name = topics.names().find((each) => each.startsWith('passing-'));
  if (name === undefined) return;
  ghost.markDeletionRequested(name);
  topics.remove(name);
  const producer = client.producer({ value: string(), deliveryTimeoutMs: 1_000, requestTimeoutMs: 500 });
  const write = async (): Promise<void> => {
    for (let count = 0; count < LAST_RECORDS; count++) {
      await producer.send(name, { value: `${newName} ${count}` });
      await sleep(ports, LAST_PAUSE_MS);
    }
  };
  write().catch((error: unknown) => expectMoldauError(world, error, ['OUTCOME_UNKNOWN', 'UNKNOWN_TOPIC_OR_PARTITION']));
  await admin.deleteTopics([name], CALL);
  await sleep(ports, random.between(0, BACK_MS_MAX) / world.options.pace);
  ghost.backup.origins.set(newName, { ghost, topicId: ghost.topicIds.get(name) ?? '', cut: { kind: 'deletion' } });
  await admin.undeleteTopic({ name, newName }, CALL);
  ghost.tierCoverage.undeletes++;
}

/** The past of a fork is unknown until it has recovered from the bucket. */
function isSource({ backup }: Ghost, name: string): boolean {
  return !isInternalTopic(name) && (backup.unborn.size === 0 || !backup.origins.has(name));
}
