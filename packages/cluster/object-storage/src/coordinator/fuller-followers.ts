/**
 * A *fuller follower* has older records than its leader. When a topic gives up its copy in the bucket, the leader's
 * local start becomes the log start, and the follower deletes those records. Any replica may be elected during that
 * change or after it. So the broker that gets such a request first asks the leaders whether all replicas start alike.
 */
import { type Denial, NO_LEADER, type NodeId, RequestError, type RpcChannel, RpcError } from '@moldau/base';
import type { PartitionState, TopicImage } from '@moldau/metadata';
import { type LeaderStart, TierUploadsService } from '@moldau/proto';

/** Timeout of the call to a leader, which answers from memory. */
const LEADER_TIMEOUT_MS = 2000;
const RISK = 'so older records that only some replicas have could be lost';

interface Channels {
  to(brokerId: NodeId): Pick<RpcChannel, 'call'> | undefined;
}

/** A leader's answer, by tier id and partition. */
type Starts = ReadonlyMap<string, LeaderStart>;

/**
 * Returns, by name, why topics must not give up their copy in the bucket.
 *
 * @throws RequestError NOT_CONTROLLER, after which clients try again, while a leader cannot tell
 */
export async function fullerFollowerDenials(
  channels: Channels,
  topics: readonly TopicImage[],
): Promise<Map<string, Denial>> {
  const replicated = topics.flatMap((topic) =>
    topic.partitions.filter(({ replicas }) => replicas.length > 1).map((state) => ({ topic, state })),
  );
  const leaders = new Set(replicated.map(({ state }) => state.leader));
  const tierIds = topics.map(({ tierId }) => tierId);
  const answers = new Map(
    await Promise.all([...leaders].map(async (id) => [id, await startsOn(channels, id, tierIds)] as const)),
  );
  const denials = new Map<string, Denial>();
  for (const { topic, state } of replicated) {
    const reason = denials.has(topic.name) ? undefined : refusalOf(topic, state, answers.get(state.leader));
    if (reason !== undefined)
      denials.set(topic.name, { code: 'POLICY_VIOLATION', message: `Nothing was changed: ${reason}` });
  }
  return denials;
}

/** @throws RequestError while the leader cannot tell */
function refusalOf(topic: TopicImage, state: PartitionState, starts: Starts | undefined): string | undefined {
  const { partition, leader, leaderEpoch, isRecoveringFromBucket } = state;
  const name = `${topic.name}/${partition}`;
  if (leader === NO_LEADER) return `${name} has no leader, ${RISK}. Start its brokers, or use the option force.`;
  const start = starts?.get(`${topic.tierId}/${partition}`);
  if (start === undefined || start.leaderEpoch < leaderEpoch) throw untold(`the leader of ${name} is not ready`);
  const { fuller, shorter, startOffset, isKnown } = start;
  const giveUp = 'To give them up, use the option force or delete these records first.';
  if (fuller !== undefined)
    return `broker ${fuller.brokerId} has offsets ${fuller.startOffset} to ${startOffset - 1} of ${name}, which the leader lacks, and would delete them. Wait until the leader has downloaded them, or make broker ${fuller.brokerId} the leader. ${giveUp}`;
  if (shorter !== undefined)
    return `broker ${shorter.brokerId} lacks offsets ${startOffset} to ${shorter.startOffset - 1} of ${name}, and its election would delete them on all replicas. Wait until it has downloaded them, or reassign the partition without that broker. ${giveUp}`;
  if (isKnown) return undefined;
  throw untold(
    isRecoveringFromBucket
      ? `${name} is recovering from the bucket`
      : `the leader of ${name} has not heard from all replicas`,
  );
}

async function startsOn(channels: Channels, brokerId: NodeId, tierIds: readonly string[]): Promise<Starts | undefined> {
  const channel = channels.to(brokerId);
  if (channel === undefined) return undefined;
  try {
    const { starts } = await channel.call(
      TierUploadsService.describeStarts,
      { tierIds },
      { timeoutMs: LEADER_TIMEOUT_MS },
    );
    return new Map(starts.map((each) => [`${each.tierId}/${each.partition}`, each]));
  } catch (cause) {
    if (!(cause instanceof RpcError)) throw cause;
    throw untold(`broker ${brokerId} does not answer`, { cause });
  }
}

function untold(reason: string, options?: ErrorOptions): RequestError {
  const message = `Nothing was changed: ${reason}, ${RISK}. Try again when all replicas are in sync, or use the option force.`;
  return new RequestError('NOT_CONTROLLER', message, options);
}
