/** The rights that the senders and workers of a declared queue need (docs/reference/jobs.md#rights). */
import { topicNameProblem } from '@moldau/base';
import type { AclOperation } from '@moldau/client';
import { replyTopicOf, scheduleTopicOf } from '@moldau/client/parts';
import { usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { QueueRole, Right } from '../../input/acl-rights.ts';

interface QueueNames {
  readonly name: string;
  readonly topic: string;
  readonly deadLetterTopic: string;
}

/**
 * @param setsUp whether the program creates the queue, and changes its declaration
 * @param schemasTopic the result of {@link guardedSchemasTopic}
 */
export function queueRights(
  { role, queue, setsUp }: { readonly role: QueueRole; readonly queue: QueueNames; readonly setsUp: boolean },
  schemasTopic: string | undefined,
): Right[] {
  const rights: Right[] = [];
  const allow = (resource: string, ...operations: AclOperation[]): void => {
    for (const operation of operations) rights.push({ operation, resource });
  };
  const [topic, group, schedules] = [`topic:${queue.topic}`, `group:${queue.name}`, scheduleTopicOf(queue.name)];
  allow(topic, 'read', 'describe-configs');
  allow(group, 'read', 'describe-configs');
  // Only the program knows whether the queue has results, so it creates that topic for a queue of the cluster file too.
  allow(`topic:${replyTopicOf(queue.name)}`, role === 'send' ? 'read' : 'write', 'create');
  if (role === 'send') {
    allow(topic, 'write');
    allow(`topic:${schedules}`, 'read', 'write', 'create', 'describe-configs');
  }
  if (setsUp) {
    allow(topic, 'create');
    // The configs of a shared topic are its owner's.
    if (queue.topic === queue.name) allow(topic, 'alter-configs');
    allow(group, 'alter-configs');
    allow(`topic:${queue.deadLetterTopic}`, 'create', 'write', 'alter-configs');
  }
  if (schemasTopic !== undefined) allow(`topic:${schemasTopic}`, 'describe', 'create');
  return rights;
}

/**
 * Returns the topic whose ACLs the registry applies; undefined if no right is needed there.
 *
 * @param schemasTopic false if the programs use no registry
 * @throws MoldauError
 */
export async function guardedSchemasTopic(context: Context, schemasTopic: string | false): Promise<string | undefined> {
  if (schemasTopic === false) return undefined;
  const admin = await context.admin();
  // The first ACL of a topic that is open to everyone would lock the registry out.
  const { allowed, reason } = await admin.checkAccess(
    { principal: 'User:*', operation: 'describe', resourceType: 'topic', resourceName: schemasTopic },
    context.call,
  );
  return allowed && reason === 'no-acl-found' ? undefined : schemasTopic;
}

/** Returns the topics of a queue. One that does not exist yet has the default names. @throws CliError, MoldauError */
export async function findQueueNames(context: Context, name: string): Promise<QueueNames> {
  if (name.endsWith('*'))
    throw usageError(`${name} is a pattern, and rights of a queue need its name`, 'name each queue');
  const admin = await context.admin();
  const [topic, other] = (await admin.describeQueues([name], context.call))[0]?.declaredTopics ?? [];
  if (other !== undefined)
    throw usageError(`both ${topic} and ${other} have a queue ${name}`, 'grant the single rights instead');
  const byDefault = { name, topic: name, deadLetterTopic: `dlq.${name}` };
  if (topic === undefined) {
    const problem = topicNameProblem(name);
    if (problem !== undefined) throw usageError(`there is no queue ${JSON.stringify(name)}. ${problem}`);
    context.note(
      `queue ${name} does not exist yet, so the rights are for the topics ${name} and dlq.${name}. If it has others, declare it first with npx moldau cluster apply`,
    );
    return byDefault;
  }
  const [group] = await admin.describeConfigs([{ type: 'group', name }], context.call);
  const letters = group?.entries.find((each) => each.name === 'errors.deadletterqueue.topic.name')?.value;
  return { name, topic, deadLetterTopic: letters || byDefault.deadLetterTopic };
}
