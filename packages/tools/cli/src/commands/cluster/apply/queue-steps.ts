import { conflictText } from '@moldau/base';
import { MoldauError, type QueueDeclaration } from '@moldau/client';
import { usageError } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { Declaration } from '../../../input/declaration.ts';
import type { Change } from './cluster-plan.ts';
import type { ClusterStep } from './cluster-steps.ts';
import { about } from './step.ts';

/**
 * Returns the steps after which each queue of the file has exactly its rules.
 *
 * @param earlier the changes that come before these steps, but after their checks
 * @throws CliError, MoldauError
 */
export async function queueSteps(
  context: Context,
  { queues, topics }: Declaration,
  earlier: readonly Change[],
): Promise<ClusterStep[]> {
  if (queues.length === 0) return [];
  const { call } = context;
  const client = await context.client();
  const admin = client.admin();
  const stored = await admin.queueDeclarations(
    queues.map(({ topic }) => topic.name),
    call,
  );
  const listed = await admin.describeQueues(
    queues.map(({ name }) => name),
    call,
  );
  const existing = new Set((await admin.describeTopics([], call)).map(({ name }) => name));
  return queues.flatMap((queue): ClusterStep[] => {
    const { declaration } = queue;
    const { name, topic } = declaration;
    const own = listed.find(({ groupId }) => groupId === name)?.declaredTopics ?? [];
    if (own.length > 0 && !own.includes(topic))
      throw usageError(`queue ${name} belongs to topic ${own[0]}: nothing was changed`, `add topic: ${own[0]} to it`);
    const hasTopic = existing.has(topic) || topics.some((each) => each.name === topic);
    if (!hasTopic && topic !== name)
      throw usageError(`queue ${name}: there is no topic ${topic}: nothing was changed`, 'add it to topics');
    const before = stored.find((each) => each.name === name && each.topic === topic);
    const [old, wanted] = [before && rulesOf(before), rulesOf(declaration)];
    const changed = [...wanted].filter(([rule, value]) => old?.get(rule) !== value);
    if (changed.length === 0 && before?.isFixed && existing.has(queue.rules.deadLetterTopic)) return [];
    const values = changed.map(([rule, value]) => `${rule}=${value ?? '(none)'}`).join(' ');
    const otherwise = before?.isFixed ? `topic ${queue.rules.deadLetterTopic}` : 'programs no longer change it';
    const ofChange = changed.some(([, value]) => value === undefined) ? 'remove-rules' : 'change-queue';
    const isConfigured = earlier.some((each) => each.kind === 'set-config' && ['', topic].includes(each.target.name));
    const toSetUp = hasTopic ? queue : { ...queue, topic: { ...queue.topic, partitions: 1 } };
    const setUp = async (): Promise<void> => {
      const now = (await admin.queueDeclarations([topic], call)).find((each) => each.name === name);
      for (const [rule, value] of now === undefined ? [] : rulesOf(now)) {
        if (value === old?.get(rule) || value === wanted.get(rule)) continue;
        throw new MoldauError('CONFLICT', conflictText(`its rule ${rule}`, `it is ${value ?? 'unset'} now`));
      }
      await client.ensureQueue(toSetUp, { ...call, force: true });
    };
    return [
      {
        change: own.length === 0 ? 'create-queue' : ofChange,
        subject: own.length === 0 ? name : `${name}: ${values || otherwise}`,
        ...(existing.has(topic) &&
          !isConfigured && {
            check: () => admin.declareQueue(declaration, { ...call, mode: 'replace', validateOnly: true }),
          }),
        run: () => about(`queue ${name}`, setUp),
      },
    ];
  });
}

/** Returns all rules under their names in the file. The start is none, because it applies only to a new queue. */
function rulesOf(declaration: QueueDeclaration): ReadonlyMap<string, string | number | undefined> {
  const { orderBy, deliveries, rateLimit, maxBytes, maxFailed, deadLetterTopic } = declaration;
  return new Map(
    Object.entries({
      orderBy,
      retries: deliveries && deliveries - 1,
      timeout: declaration.timeoutMs,
      rateLimit: rateLimit && `${rateLimit.jobs}/${rateLimit.perMs}ms`,
      idWindow: declaration.idWindowMs,
      maxBytes,
      maxFailed,
      fateWindow: declaration.fateWindowMs,
      deadLetterTopic,
    }),
  );
}
