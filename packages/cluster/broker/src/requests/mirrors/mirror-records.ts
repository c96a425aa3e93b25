/** Reads and changes the record of a mirror, and confirms its fence (docs/design/mirror.md#state). */
import { checkCount, type Denial, enforce, errorNumber, RequestError } from '@moldau/base';
import {
  CLUSTER_RESOURCE,
  type ClusterImage,
  closesTopic,
  isInScope,
  isUndecided,
  MIRRORS_MAX,
  MIRRORS_TOPIC,
  mirrorKey,
} from '@moldau/metadata';
import {
  type AlterMirrorRequest,
  AlterMirrorResponse,
  ControllerService,
  type DescribeMirrorRequest,
  type FinalEndsRequest,
  type MirroredPartition,
  MirroredResult,
  MirrorFence,
  type MirrorSourceRequest,
  type MirrorSourceResponse,
  MirrorTarget,
} from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { changeMetadata } from '../../controller-link/controller-requests.ts';
import { withAudit } from '../forwarding/forward.ts';
import { ledPartition } from '../leadership.ts';
import type { RequestContext } from '../request-context.ts';
import type { Services } from '../services.ts';

/** Partitions of a question, and names of a fence. A mirror has at most half as many partitions. */
const ITEMS_MAX = 20_000;
/** Limits for a user who may close only some topics, so that records and generations are left for the others. */
const TENANT_MIRRORS_MAX = MIRRORS_MAX / 2;
const TENANT_AHEAD_MS_MAX = 86_400_000;

/** Returns the record as this broker knows it, to those who may read the links. @throws RequestError */
export function describeMirror(
  context: RequestContext,
  access: Access,
  of: DescribeMirrorRequest,
): AlterMirrorResponse {
  const { mirrors, offset: metadataOffset } = context.image();
  const nowMs = Math.floor(context.clock.wallMs());
  const record = access.allows('consume', MIRRORS_TOPIC) ? mirrors.get(mirrorKey(of)) : undefined;
  return AlterMirrorResponse.create({ metadataOffset, ...(record && { record, nowMs }) });
}

/** @throws RequestError */
export async function alterMirror(
  services: Services,
  access: Access,
  request: AlterMirrorRequest,
): Promise<AlterMirrorResponse> {
  const { name, peerClusterId, change } = request;
  enforce(rejectionOf(services.requests, access, request));
  const what = request.validateOnly ? undefined : auditText(change);
  const resource = `mirror ${name}${peerClusterId && ` with cluster ${peerClusterId}`}: ${what}`;
  const response = await withAudit(
    access,
    () => changeMetadata(services, ControllerService.alterMirror, request),
    () => (what === undefined ? [] : [{ action: 'alterMirror', resource }]),
  );
  if (access.allows('alterMirror', CLUSTER_RESOURCE)) return response;
  // Any copier may learn how far its source has followed and when it has taken over, but no names.
  const { generation = 0, state = 'open' } = response.record?.fence ?? {};
  const own = response.record?.target;
  const target = own && MirrorTarget.create({ takeoverGeneration: own.takeoverGeneration });
  return {
    ...response,
    record: { name, peerClusterId, ...(target && { target }), fence: MirrorFence.create({ generation, state }) },
  };
}

/** Answers a target, which reaches its source only by Kafka's protocol. @throws RequestError */
export async function answerTarget(
  services: Services,
  access: Access,
  { clusterId, question }: MirrorSourceRequest,
): Promise<Partial<MirrorSourceResponse>> {
  const own = services.requests.image().clusterId;
  if (clusterId !== own)
    throw new RequestError('INCONSISTENT_CLUSTER_ID', `cluster ${own} answered, not the source: check the addresses`);
  if (question === undefined) throw new RequestError('INVALID_REQUEST', 'the request of the mirror has no question');
  if (question.kind === 'cut') return { cut: await services.cuts.answer(access, question.value) };
  return question.kind === 'alter'
    ? { altered: await alterMirror(services, access, question.value) }
    : confirmFence(services.requests, access, question.value);
}

function confirmFence(
  context: RequestContext,
  access: Access,
  request: FinalEndsRequest,
): Partial<MirrorSourceResponse> {
  checkCount(request.partitions.length, ITEMS_MAX, 'partitions');
  const image = context.image();
  const fence = image.mirrors.get(mirrorKey(request))?.fence;
  if (fence?.generation !== request.generation)
    throw new RequestError('OFFSET_NOT_AVAILABLE', 'a broker of the source has not confirmed the fence');
  if (fence.state === 'open' && fence.movedTopics.length === 0)
    throw new RequestError('POLICY_VIOLATION', 'an operator has opened the source');
  if (request.partitions.length > 0) return { ends: finalEnds(context, access, request.partitions) };
  const topics = [...image.topics.values()].filter(({ name }) => isInScope(fence.scope, name));
  for (const { topicId } of topics) enforce(access.topicIdRejection('describeTopic', topicId));
  return {
    topics: topics.map(({ name, topicId, partitions }) => ({ name, topicId, partitionCount: partitions.length })),
  };
}

/** A leader that has the fence appends only the markers of open transactions, and every later leader has it too. */
function finalEnds(
  context: RequestContext,
  access: Access,
  partitions: readonly MirroredPartition[],
): MirroredResult[] {
  return partitions.map((at) => {
    try {
      enforce(access.topicIdRejection('describeTopic', at.topicId));
      const { log, config, highWatermark, topic } = ledPartition(context, at);
      const notYet = (why: string): RequestError =>
        new RequestError('OFFSET_NOT_AVAILABLE', `the leader of ${topic}/${at.partition} ${why}`);
      if (config.mirrorState === 'none') throw notYet('still accepts records');
      if (highWatermark < log.endOffset) throw notYet('has records that are not replicated');
      return MirroredResult.create({ endOffset: log.endOffset, openTransactions: log.openTransactions.length });
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      return MirroredResult.create({ errorCode: errorNumber(error.code), message: error.message });
    }
  });
}

function rejectionOf(context: RequestContext, access: Access, request: AlterMirrorRequest): Denial | undefined {
  const [{ change }, image, wallMs] = [request, context.image(), context.clock.wallMs()];
  if (change === undefined) return undefined;
  if (change.kind !== 'fence') return access.clusterRejection('alterMirror');
  const stored = image.mirrors.get(mirrorKey(request))?.fence;
  const isTenant = !access.allows('alterMirror', CLUSTER_RESOURCE) && !access.allows('alterTopicConfigs', '*');
  const isExcessive =
    change.value.generation > wallMs + TENANT_AHEAD_MS_MAX ||
    (stored === undefined && image.mirrors.size >= TENANT_MIRRORS_MAX);
  if (isTenant && isExcessive) return access.clusterRejection('alterMirror');
  // Replacing a fence may open its topics, or outdate the next one of its term.
  const replaced =
    stored?.state === 'open' && stored.term !== change.value.term ? { ...stored, scope: undefined } : stored;
  return fenceRejection(image, access, change.value) ?? (replaced && fenceRejection(image, access, replaced));
}

/** A fence needs the right to change the configs of all its topics, also of those that do not exist yet. */
function fenceRejection(image: ClusterImage, access: Access, fence: MirrorFence): Denial | undefined {
  const patterns = [...(fence.scope?.topics ?? []), ...fence.movedTopics];
  checkCount(patterns.length + (fence.scope?.excludedTopics.length ?? 0), 2 * ITEMS_MAX, 'topics');
  if (!access.isRestricted) return undefined;
  // No topic has a "*" in its name, so only an ACL for the whole prefix allows a pattern.
  const wide = patterns.find((pattern) => !access.allows('alterTopicConfigs', pattern));
  if (wide !== undefined && !access.allows('alterMirror', CLUSTER_RESOURCE))
    return access.rejection('alterTopicConfigs', wide);
  for (const { name, topicId } of image.topics.values()) {
    if (!closesTopic(fence, name)) continue;
    // A planned failover would leave the records of a hidden topic behind.
    const denial =
      access.topicIdRejection('alterTopicConfigs', topicId) ??
      (isUndecided(fence) ? access.topicIdRejection('describeTopic', topicId) : undefined);
    if (denial !== undefined) return denial;
  }
  return undefined;
}

/** Returns undefined for a request that decides nothing. */
function auditText(change: AlterMirrorRequest['change']): string | undefined {
  if (change?.kind === 'fence') return `fence ${change.value.state} in generation ${change.value.generation}`;
  if (change?.kind === 'opening') return `open ${change.value.topics.join() || 'all topics'}`;
  return change === undefined || change.value.event === 'renew' || change.value.event === 'raise-epoch'
    ? undefined
    : `${change.value.event} in turn ${change.value.turn}`;
}
