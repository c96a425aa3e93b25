import type { MirrorDifference } from '@moldau/proto';
import { configDefinition, KEY_INDEX_CONFIG, keyIndexConfigs, keyIndexOf } from '@moldau/settings';
import type { Call, Clusters } from '../cluster/call.ts';
import { selectsTopic, unmoved } from '../cluster/link-scope.ts';
import { reservedTopicIn } from '../cluster/name-patterns.ts';
import { someNames } from '../cluster/some-names.ts';
import { type ConfiguredTopic, configOf, isCopy, listTopics, targetTopics } from '../cluster/topics.ts';
import { KEPT_OFFSETS, releaseText } from '../history/kept-records.ts';
import type { SyncRound } from '../sync/state-sync.ts';
import { isCopiedConfig } from '../sync/topics/topic-plan.ts';
import { compareTopics } from '../sync/topics/topic-sync.ts';
import { queueDifferences } from './queue-differences.ts';

interface TopicDifference extends MirrorDifference {
  readonly topic: string;
}

/** Lists the topics and their configs that the link does not copy as they are. @throws MoldauError */
export async function topicDifferences(
  { source, target }: Clusters,
  { link }: Pick<SyncRound, 'link'>,
  call: Call,
): Promise<MirrorDifference[]> {
  const existing = await targetTopics(target, link, call);
  const copies = new Map(existing.map((topic) => [topic.name, topic]));
  const { blocked, problems, originals } = await compareTopics({ source, target }, link, existing, call);
  const others = (await listTopics(source, call)).topics.filter(
    ({ name }) => !selectsTopic(link, name) && reservedTopicIn(name) === undefined,
  );
  const found: TopicDifference[] = [
    ...others.map(({ name }) => ({
      kind: 'topics',
      topic: name,
      message: 'not selected by this mirror',
      remedy: 'add those that your programs need to --topics',
    })),
    ...blocked.map(({ topic, message: both }) => {
      const [message = '', remedy = ''] = both.split('; ');
      return { kind: 'topics', topic, message, remedy };
    }),
    ...problems.map((problem) => ({
      ...problem,
      kind: 'limits',
      remedy: 'set a value that Moldau accepts in the source, and see whether your programs work with it',
    })),
    ...unmoved(link, existing)
      .filter((topic) => isCopy(topic, link) && configOf(topic, KEPT_OFFSETS) !== '')
      .map(({ name }) => ({
        kind: 'records',
        topic: name,
        message:
          'keeps early records since a failback, so it follows no deletion, new compaction or shorter retention of the source. A failover leaves its configs so',
        remedy: releaseText('TOPIC'),
      })),
    ...unmoved(link, originals).flatMap((original) => uncopiedConfigs(original, copies.get(original.name))),
  ];
  const merged = [...Map.groupBy(found, ({ message }) => message).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ kind, message, remedy }) => ({
      kind,
      message: `${someNames(alike.map(({ topic }) => topic))}: ${message}`,
      remedy,
    })),
  );
  return [...merged, ...queueDifferences(link, { selected: originals, others })];
}

function uncopiedConfigs(original: ConfiguredTopic, copy: ConfiguredTopic | undefined): TopicDifference[] {
  // A copy gets these with its `key.index`.
  const implied = keyIndexConfigs(keyIndexOf(configOf(original, KEY_INDEX_CONFIG.name)));
  return [...original.configs.values()].flatMap(({ name, value, source }) => {
    if (source !== 'topic' || isCopiedConfig(name) || name in implied || name.endsWith('.throttled.replicas'))
      return [];
    const definition = configDefinition('topic', name);
    const own = definition?.fixed === undefined ? copy?.configs.get(name)?.value : definition.defaultValue;
    if (definition?.isManaged || own === value) return [];
    const remedy =
      definition === undefined
        ? 'Moldau has no such config: make sure that nothing depends on it'
        : (definition.fixed ?? `it depends on the cluster. To keep it: moldau topic config set TOPIC ${name}=${value}`);
    return { kind: 'configs', topic: original.name, message: `${name}=${value} is not copied`, remedy };
  });
}
