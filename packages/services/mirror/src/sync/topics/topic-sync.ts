import type { Client } from '@moldau/client';
import { EARLIEST, partitionKey } from '@moldau/client/parts';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { endOffsets } from '../../cluster/end-offsets.ts';
import { unmoved } from '../../cluster/link-scope.ts';
import {
  type ConfiguredTopic,
  configOf,
  isCopy,
  listSource,
  partitionsOf,
  setConfigs,
  withConfigs,
} from '../../cluster/topics.ts';
import { KEPT_OFFSETS, keptEnd } from '../../history/kept-records.ts';
import { planTopics, type TopicPlan } from './topic-plan.ts';

/** Compares the topics of the source with those of the target. @throws MoldauError */
export async function compareTopics(
  { source, target }: Clusters,
  link: MirrorLink,
  existing: readonly ConfiguredTopic[],
  call: Call,
): Promise<TopicPlan & { readonly originals: readonly ConfiguredTopic[] }> {
  const { topics, failures } = await listSource(source, link, call);
  const originals = await withConfigs(source, topics, call);
  const plan = planTopics(link, { source: originals, target: existing, failures });
  const copies = unmoved(link, existing).filter((topic) => isCopy(topic, link));
  return { ...plan, configured: [...plan.configured, ...(await endKeeping(target, copies, call))], originals };
}

/** Lets the copies whose kept records are all deleted follow the retention of their source again. */
async function endKeeping(
  target: Client,
  copies: readonly ConfiguredTopic[],
  call: Call,
): Promise<TopicPlan['configured']> {
  const keeping = copies.filter((copy) => configOf(copy, KEPT_OFFSETS) !== '');
  if (keeping.length === 0) return [];
  const { ends: starts } = await endOffsets(target, keeping, call, () => EARLIEST);
  return keeping
    .filter((copy) =>
      partitionsOf(copy).every((at) => (starts.get(partitionKey(at)) ?? 0) >= keptEnd(copy, at.partition)),
    )
    .map((copy) => ({ ...copy, values: { [KEPT_OFFSETS]: undefined } }));
}

export function changesTopics({ created, grown, configured }: TopicPlan): boolean {
  return created.length + grown.length + configured.length > 0;
}

/** Returns the changes that failed. One topic does not hold up the others. */
export async function applyTopicPlan(target: Client, plan: TopicPlan, call: Call): Promise<MirrorProblem[]> {
  const admin = target.admin();
  const changes: (readonly [topic: string, make: () => Promise<unknown>])[] = [
    ...plan.created.map((each) => [each.name, () => admin.createTopics([each], call)] as const),
    ...plan.grown.map((each) => [each.name, () => admin.createPartitions([each], call)] as const),
    ...plan.configured.map((each) => [each.name, () => setConfigs(target, [each], () => each.values, call)] as const),
  ];
  const failures = await mapConcurrently(changes, async ([topic, make]) => {
    try {
      await make();
      return [];
    } catch (error) {
      const { code, message } = failureOf(error, call.signal);
      // Another copier was faster. The next comparison shows whether the topic is a copy.
      return code === 'TOPIC_ALREADY_EXISTS' ? [] : [{ topic, message }];
    }
  });
  return failures.flat();
}
