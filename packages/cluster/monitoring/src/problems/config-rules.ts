import {
  type ClusterImage,
  HELD_COMPACTION,
  INTERNAL_TOPICS,
  internalTopicRisks,
  isCompactionHeld,
  problemOf,
  topicByName,
  topicConfigValue,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { Subject } from '../timeline/subject.ts';

/** Finds the configs of internal topics that the controller refuses, but that an earlier release has stored. */
export function unsafeConfigProblems(image: ClusterImage, subject: Pick<Subject, 'includesTopic'>): ClusterProblem[] {
  return [...INTERNAL_TOPICS].flatMap((topic) => {
    const partitions = topicByName(image, topic)?.partitions.map(({ partition }) => partition);
    if (partitions === undefined || !subject.includesTopic(topic)) return [];
    return internalTopicRisks(topic, (name) => topicConfigValue(image, topic, name)).map(({ config, effect, safe }) =>
      problemOf('internal-topic-unsafe', {
        summary: `${topic} has ${config}`,
        cause: effect,
        topics: [{ topic, partitions }],
        nextStep:
          safe.name === 'durability'
            ? 'a topic cannot become flushed again, so keep its replicas on machines that do not fail together'
            : `set ${safe.name}=${safe.value} on the topic`,
      }),
    );
  });
}

/** Finds the compacted topics that keep every record, because the conversion of old metadata has held their compaction. */
export function heldCompactionProblems(image: ClusterImage, subject: Pick<Subject, 'includesTopic'>): ClusterProblem[] {
  const held = [...image.topics.values()].filter(
    ({ name }) => subject.includesTopic(name) && isCompactionHeld(image, name),
  );
  return held.map(({ name: topic, partitions }) =>
    problemOf('compaction-held', {
      summary: `${topic} is not compacted`,
      cause: `it has the highest ${HELD_COMPACTION.name}. An upgrade sets that on topics of the first release, which compacted nothing`,
      topics: [{ topic, partitions: partitions.map(({ partition }) => partition) }],
      nextStep: `if it needs only the last record of each key, run \`moldau topic config unset ${topic} ${HELD_COMPACTION.name}\``,
    }),
  );
}
