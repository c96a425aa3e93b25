import { errorNumber, type Ports, sleep } from '@moldau/base';
import { type ClusterImage, checkMirrorGuard, isInternalTopic } from '@moldau/metadata';
import type { CreateTopicsRequest, CreateTopicsResponse, NewTopic } from '@moldau/proto';
import { withinBudget } from '../managers/metadata-budget.ts';
import { withinPartitionMemory } from '../managers/partition-memory.ts';
import { createTopics, REPLICATION_FACTOR_MAX } from '../managers/topics.ts';
import type { QuorumController } from '../quorum-controller.ts';

const RETRY_MS = 100;
/** Share of the caller's time for the wait. A rejection must still reach the client. */
const WAIT_SHARE = 0.8;
const WAIT_MS_MAX = 20_000;
const PLACEMENT_ERRORS = [errorNumber('INVALID_REPLICATION_FACTOR'), errorNumber('INVALID_REPLICA_ASSIGNMENT')];

/**
 * Creates topics, but waits while one of them lacks brokers that are still starting. No client repeats a request after
 * these errors.
 *
 * @throws RequestError as {@link QuorumController.submit} does
 */
export async function createWhenStarted(
  { clock, timers }: Pick<Ports, 'clock' | 'timers'>,
  controller: QuorumController,
  request: CreateTopicsRequest,
  deadlineMs: number,
): Promise<CreateTopicsResponse> {
  const endMs = clock.nowMs() + Math.min((deadlineMs - clock.nowMs()) * WAIT_SHARE, WAIT_MS_MAX) - RETRY_MS;
  for (;;) {
    const response = await controller.submit<CreateTopicsResponse | undefined>((image, context) => {
      checkMirrorGuard(image, request.guard);
      const nowMs = clock.nowMs();
      const decision = createTopics(image, request, context);
      const { topics } = decision.respond(image.offset);
      const unplaced = request.topics.filter((_, at) => PLACEMENT_ERRORS.includes(topics[at]?.outcome?.errorCode ?? 0));
      const waits = nowMs < endMs && unplaced.some((topic) => mayFitSoon(controller, image, topic, nowMs));
      if (waits) return { records: [], respond: () => undefined };
      return withinPartitionMemory(image, withinBudget(image, decision, context), context);
    });
    if (response !== undefined) return response;
    await sleep(timers, RETRY_MS);
  }
}

function mayFitSoon(
  { starting, writer }: QuorumController,
  image: ClusterImage,
  { name, replicationFactor }: NewTopic,
  nowMs: number,
): boolean {
  if (replicationFactor > REPLICATION_FACTOR_MAX) return false;
  const voterIds = writer.quorum.state.voters.map(({ nodeId }) => nodeId);
  if (!isInternalTopic(name))
    return starting.expects(replicationFactor, image, voterIds, nowMs) || starting.mayGrow(nowMs);
  // After a rejection it begins with fewer replicas, so each broker counts. A single node would always wait in vain.
  return starting.expects(1, image, voterIds, nowMs) || (voterIds.length > 1 && starting.mayGrow(nowMs));
}
