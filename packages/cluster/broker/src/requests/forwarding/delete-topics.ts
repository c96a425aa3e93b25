import { type ErrorCode, errorNumber, NO_ERROR, present, RequestError, RpcError, type TopicId } from '@moldau/base';
import { topicByName, topicsToKeep, unkeptText } from '@moldau/metadata';
import {
  ControllerService,
  type DeletedTopic,
  type DeleteTopicsRequest,
  type DeleteTopicsResponse,
  type Outcome,
  TierForksService,
} from '@moldau/proto';
import { APPLY_WAIT_MS, changeMetadata } from '../../controller-link/controller-requests.ts';
import type { Forwarding } from './forward.ts';

/**
 * Timeout of the deletion of tiered topics. It exceeds the storage coordinator's waits for uploads, the cluster
 * manifest and the controller.
 */
const TIERED_DELETION_MS_MAX = 28_000;

/** After a slower response the client may have given up, deleted the topic elsewhere and created a new one. */
const LOOK_AGAIN_MS_MAX = 1500;

interface Result {
  readonly topic: DeletedTopic;
  readonly outcome: Outcome;
}

/**
 * Deletes topics. Names are passed on as ids, because a request can arrive after this broker has given up on it. By
 * then the name may belong to a new topic.
 *
 * @throws RequestError as `askController` does
 */
export async function deleteTopics(
  services: Forwarding['services'],
  { names, topicIds }: DeleteTopicsRequest,
  timeoutMs: number | undefined,
): Promise<DeleteTopicsResponse> {
  const { observer, requests } = services;
  const startMs = requests.clock.nowMs();
  const byName = new Map<string, Result>();
  const send = async (wanted: readonly string[], ids: readonly TopicId[]): Promise<DeleteTopicsResponse> => {
    const known = wanted.flatMap((name) => topicByName(observer.image, name) ?? []);
    const response = await deleteByIds(services, [...ids, ...known.map(({ topicId }) => topicId)], timeoutMs);
    for (const [index, { name, topicId }] of known.entries()) {
      const outcome = present(response.outcomes[ids.length + index], 'an outcome for each topic');
      if (outcome.errorCode !== errorNumber('UNKNOWN_TOPIC_ID'))
        byName.set(name, { topic: { name, topicId }, outcome });
    }
    return response;
  };

  // This is sent even without a known topic, because the response says which metadata is current.
  const first = await send(names, topicIds);
  let { metadataOffset } = first;
  const isCurrent = observer.image.offset >= metadataOffset;
  // Names of topics that this broker has learned of only now, or may not know yet.
  const open = names.filter((name) => !byName.has(name) && (!isCurrent || observer.image.topicIds.has(name)));
  try {
    if (open.length > 0) {
      if (!isCurrent) throw new RequestError('NOT_CONTROLLER', 'this broker has old metadata; try again');
      if (requests.clock.nowMs() - startMs > LOOK_AGAIN_MS_MAX)
        throw new RequestError('NOT_CONTROLLER', 'a topic was created while its deletion was delayed; try again');
      ({ metadataOffset } = await send(open, []));
    }
  } catch (error) {
    if (!(error instanceof RequestError) || first.outcomes.every(({ errorCode }) => errorCode !== NO_ERROR))
      throw error;
    // The response must report the deleted topics. After NOT_CONTROLLER, a client would request them again.
    for (const name of open) byName.set(name, failed(name, 'REQUEST_TIMED_OUT', error.message));
  }

  const results = names.map(
    (name) =>
      byName.get(name) ?? failed(name, 'UNKNOWN_TOPIC_OR_PARTITION', `There is no topic "${name}". Check the name.`),
  );
  return {
    metadataOffset,
    outcomes: [...results.map(({ outcome }) => outcome), ...first.outcomes.slice(0, topicIds.length)],
    topics: [...results.map(({ topic }) => topic), ...first.topics.slice(0, topicIds.length)],
  };
}

function failed(name: string, code: ErrorCode, message: string): Result {
  return { topic: { name, topicId: '' }, outcome: { errorCode: errorNumber(code), message } };
}

/** Goes through the storage coordinator if one of the topics can be undeleted, and otherwise through the controller. */
async function deleteByIds(
  services: Forwarding['services'],
  topicIds: readonly TopicId[],
  timeoutMs: number | undefined,
): Promise<DeleteTopicsResponse> {
  const request = { names: [], topicIds };
  const { storageClient, observer } = services;
  const [kept] = topicsToKeep(observer.image, request);
  if (kept === undefined) return await changeMetadata(services, ControllerService.deleteTopics, request, timeoutMs);
  try {
    const metadataOffset = observer.image.offset;
    const response = await storageClient.call(
      TierForksService.deleteTopics,
      { ...request, metadataOffset },
      TIERED_DELETION_MS_MAX,
    );
    await observer.awaitOffset(response.metadataOffset, APPLY_WAIT_MS);
    return response;
  } catch (error) {
    if (!(error instanceof RequestError && error.code.includes('COORDINATOR'))) throw error;
    if (error.cause instanceof RpcError && error.cause.code !== 'refused')
      throw new RequestError('REQUEST_TIMED_OUT', `${error.message}; check whether the topics are deleted`, {
        cause: error,
      });
    // Clients know no coordinator of deletions. After this code they try again.
    throw new RequestError('NOT_CONTROLLER', unkeptText(kept.name, error.message), { cause: error });
  }
}
