import { errorNumber, NO_ERROR, RequestError, topicNameProblem } from '@moldau/base';
import { clusterConfig, copyingMirror } from '@moldau/metadata';
import { CreateTopicsRequest, NewTopic } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import { forwardCreateTopics } from '../requests/forwarding/topic-changes.ts';
import { costOfCreation } from '../requests/limits/mutation-costs.ts';
import type { KafkaContext } from './kafka-context.ts';
import type { KafkaCall } from './kafka-handler.ts';
import { awaitServed } from './served-topics.ts';

/** Maximum number of topics created for one request. The client asks for the rest again. */
const TOPICS_MAX = 100;
const TOPIC_ALREADY_EXISTS = errorNumber('TOPIC_ALREADY_EXISTS');

/**
 * Creates the missing topics that a client asks for, if the cluster allows it (`auto.create.topics.enable`). Returns
 * those that this client may not create.
 */
export async function createMissing(
  context: KafkaContext,
  call: KafkaCall,
  access: Access,
  names: readonly string[],
): Promise<ReadonlySet<string>> {
  if (!clusterConfig(context.requests.image()).autoCreateTopics) return new Set();
  const denied = new Set(names.filter((name) => access.rejection('createTopic', name) !== undefined));
  const wanted = names
    .filter((name) => !denied.has(name) && topicNameProblem(name) === undefined)
    // A stray client in a standby would take the name from the copy.
    .filter((name) => copyingMirror(context.requests.image(), name) === undefined);
  if (wanted.length > 0) await create(context, call, access, wanted.slice(0, TOPICS_MAX));
  return denied;
}

async function create(
  context: KafkaContext,
  call: KafkaCall,
  access: Access,
  wanted: readonly string[],
): Promise<void> {
  const topics = wanted.map((name) => NewTopic.create({ name, partitions: -1, replicationFactor: -1 }));
  const request = CreateTopicsRequest.create({ topics });
  // The response has no place for a rejection, so the client waits after the creation.
  call.throttle.allowsMutations(call, costOfCreation(context.requests.image(), request), { isStrict: false });
  try {
    const created = await forwardCreateTopics({ services: context, access }, request);
    await awaitServed(context, wanted);
    for (const [index, { outcome }] of created.topics.entries()) {
      const fields = { topic: wanted[index], message: outcome?.message };
      if (outcome?.errorCode === NO_ERROR) context.requests.logger.info('topic created for a client', fields);
      // Another client or another broker created the topic at the same time.
      else if (outcome?.errorCode === TOPIC_ALREADY_EXISTS) continue;
      else context.requests.logger.warn('topic cannot be created for a client', fields);
    }
  } catch (error) {
    // The topic stays unknown, and the client asks again.
    if (!(error instanceof RequestError)) throw error;
    context.requests.logger.warn('topics cannot be created for a client', { topics: wanted, err: error });
  }
}
