import { RequestError } from '@moldau/base';
import { deleteTopics, type RequestOf, type ResponseInput, ZERO_UUID } from '@moldau/kafka-protocol';
import { topicByName } from '@moldau/metadata';
import type { Access } from '../../access/authorization/access.ts';
import { topicDeletionRejection } from '../../access/authorization/topic-deletion.ts';
import { forwardDeleteTopics } from '../../requests/forwarding/topic-changes.ts';
import { costOfDeletion } from '../../requests/limits/mutation-costs.ts';
import { findDuplicates } from '../../requests/limits/repeats.ts';
import { changeCluster, mutationRejection, outcomeAt, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Request = RequestOf<typeof deleteTopics>;
type Named = Request['topics'][number];
type Result = ResponseInput<typeof deleteTopics>['responses'][number];

const QUOTA_ERROR_FROM_VERSION = 5;

export function deleteTopicsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(deleteTopics, async (request, call) => {
    const valid = splitRequest(context, context.authorizer.admit(call), request);
    const { responses } = valid;
    const isAllowed = (named: Named): boolean => {
      const { name, topicId } = named;
      const topic = name === null ? { names: [], topicIds: [topicId] } : { names: [name], topicIds: [] };
      const rejection = mutationRejection(
        call,
        costOfDeletion(context.requests.image(), topic),
        QUOTA_ERROR_FROM_VERSION,
      );
      if (rejection !== undefined) responses.push({ ...toErrorFields(rejection), ...named });
      return rejection === undefined;
    };
    const names = valid.names.filter((name) => isAllowed({ name, topicId: ZERO_UUID }));
    const topicIds = valid.topicIds.filter((topicId) => isAllowed({ name: null, topicId }));
    if (names.length + topicIds.length === 0) return { responses };
    const response = await changeCluster(context, call, forwardDeleteTopics, { names, topicIds }, request.timeoutMs);
    const asked = [
      ...names.map((name): Named => ({ name, topicId: ZERO_UUID })),
      ...topicIds.map((topicId): Named => ({ name: null, topicId })),
    ];
    for (const [index, { name, topicId }] of asked.entries()) {
      if (response instanceof RequestError) responses.push({ ...toErrorFields(response), name, topicId });
      else {
        const deleted = response.topics[index];
        responses.push({
          ...toErrorFields(outcomeAt(response.outcomes, index)),
          name: name ?? (deleted?.name || null),
          topicId: deleted?.topicId || topicId,
        });
      }
    }
    return { responses };
  });
}

/** Splits the request into topics to delete and rejections. A topic that is named more than once is not deleted. */
function splitRequest(
  { requests }: KafkaContext,
  access: Access,
  { topics, topicNames }: Request,
): { readonly responses: Result[]; readonly names: string[]; readonly topicIds: string[] } {
  const responses: Result[] = [];
  const reject = (named: Named, message: string): void => {
    responses.push({ ...toErrorFields(new RequestError('INVALID_REQUEST', message)), ...named });
  };
  const image = requests.image();
  // Decided first: later rejections and the quota would tell which topics exist, and which id a name has.
  const take = (named: Named): void => {
    const { name, topicId } = named;
    const denial =
      name === null ? access.topicIdRejection('deleteTopic', topicId) : topicDeletionRejection(access, image, name);
    if (denial !== undefined) responses.push({ ...toErrorFields(denial), ...named });
    else if (name === null) topicIds.push(topicId);
    else names.push(name);
  };
  const names: string[] = [];
  const topicIds: string[] = [];
  for (const name of topicNames) take({ name, topicId: ZERO_UUID });
  for (const named of topics) {
    const { name, topicId } = named;
    if (name === null && topicId === ZERO_UUID) reject(named, 'The name and the id are missing. Use one of them.');
    else if (name !== null && topicId !== ZERO_UUID) reject(named, 'Both a name and an id are set. Use one of them.');
    else take(named);
  }
  const [namesTwice, idsTwice] = [findDuplicates(names), findDuplicates(topicIds)];
  for (const name of namesTwice) reject({ name, topicId: ZERO_UUID }, 'The request names this topic twice.');
  for (const topicId of idsTwice) reject({ name: null, topicId }, 'The request names this topic id twice.');
  const idsOfNames = new Map(names.map((name) => [topicByName(image, name)?.topicId, name]));
  const crossed = topicIds.flatMap((topicId) => {
    const name = idsOfNames.get(topicId);
    return name === undefined || idsTwice.has(topicId) ? [] : [{ name, topicId }];
  });
  for (const named of crossed) reject(named, 'The request names this topic twice, by its name and by its id.');
  const stays = new Set([...namesTwice, ...idsTwice, ...crossed.flatMap(({ name, topicId }) => [name, topicId])]);
  return {
    responses,
    names: names.filter((name) => !stays.has(name)),
    topicIds: topicIds.filter((topicId) => !stays.has(topicId)),
  };
}
