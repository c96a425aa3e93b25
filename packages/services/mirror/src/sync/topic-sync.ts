import type { Client } from '@moldau/client';
import type { MirrorLink, MirrorProblem } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../cluster/call.ts';
import { hasFullMirrors } from '../cluster/level.ts';
import { type ConfiguredTopic, setConfigs, sourceTopics, withConfigs } from '../cluster/topics.ts';
import { planTopics, queueConfigsOf, type TopicPlan } from './topic-plan.ts';

/** Compares the topics of the source with those of the target. @throws MoldauError */
export async function compareTopics(
  { source, target }: Clusters,
  link: MirrorLink,
  existing: readonly ConfiguredTopic[],
  call: Call,
): Promise<TopicPlan & { readonly originals: readonly ConfiguredTopic[] }> {
  const originals = await withConfigs(source, await sourceTopics(source, link, call), call);
  const hasQueues = originals.some((topic) => queueConfigsOf(topic).length > 0);
  const lacksQueues = hasQueues && !(await hasFullMirrors(target, call));
  return { ...planTopics(link, { source: originals, target: existing }, lacksQueues), originals };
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
