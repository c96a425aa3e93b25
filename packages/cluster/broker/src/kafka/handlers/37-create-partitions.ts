import { RequestError } from '@moldau/base';
import { createPartitions, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import { GrowTopic } from '@moldau/proto';
import { forwardCreatePartitions } from '../../requests/forwarding/topic-changes.ts';
import { costOfGrowth } from '../../requests/limits/mutation-costs.ts';
import { findDuplicates } from '../../requests/limits/repeats.ts';
import { changeCluster, mutationRejection, outcomeAt, toErrorFields } from '../administration.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { awaitServed } from '../served-topics.ts';

type Topic = RequestOf<typeof createPartitions>['topics'][number];
type Result = ResponseInput<typeof createPartitions>['results'][number];

const QUOTA_ERROR_FROM_VERSION = 3;

/** The response contains every topic of the request: librdkafka treats a missing topic as a failure. */
export function createPartitionsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(createPartitions, async ({ topics, timeoutMs, validateOnly }, call) => {
    const access = context.authorizer.admit(call);
    const twice = findDuplicates(topics.map(({ name }) => name));
    const results: Result[] = [...twice].map((name) => ({
      ...toErrorFields(new RequestError('INVALID_REQUEST', 'The request names this topic twice.')),
      name,
    }));
    const asked = topics.filter((topic) => {
      const { name } = topic;
      if (twice.has(name)) return false;
      const cost = costOfGrowth(context.requests.image(), { topics: [growTopic(topic)], validateOnly });
      const rejection =
        access.rejection('createPartitions', name) ?? mutationRejection(call, cost, QUOTA_ERROR_FROM_VERSION);
      if (rejection !== undefined) results.push({ ...toErrorFields(rejection), name });
      return rejection === undefined;
    });
    if (asked.length === 0) return { results };
    const request = { topics: asked.map(growTopic), validateOnly };
    const response = await changeCluster(context, call, forwardCreatePartitions, request, timeoutMs);
    if (!validateOnly)
      await awaitServed(
        context,
        asked.map(({ name }) => name),
      );
    for (const [index, { name }] of asked.entries())
      results.push({
        ...toErrorFields(response instanceof RequestError ? response : outcomeAt(response.outcomes, index)),
        name,
      });
    return { results };
  });
}

/** The assignments belong to the last partitions, in order. */
function growTopic({ name, count, assignments }: Topic): GrowTopic {
  const given = assignments ?? [];
  const first = count - given.length;
  return GrowTopic.create({
    name,
    partitions: count,
    assignments: given.map(({ brokerIds }, index) => ({ partition: first + index, brokerIds })),
  });
}
