import { isInternalTopic } from '@moldau/metadata';
import type { GroupPosition } from '../../ghost/backup-ghost.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachOnce } from './each-once.ts';
import { differences, type Setting, settingsOf } from './settings.ts';

/** A restore raises the first, and drops the others. */
const CHANGED = /^retention\.ms$|^mirror\.|throttled\.replicas$|skipped\.records$/;

export const restoreMatchesPoint: Invariant = {
  name: 'backup/restore-matches-point',
  // Limits of the check: not `retention.ms`; share groups are compared by their records alone; a topic that was deleted
  // or undeleted during the point may keep the offsets that the point has.
  sentence:
    'A restored cluster has the partitions, configs, quotas, users, ACLs and committed offsets of its point, and gives out no producer id again. A topic that was left out has no offsets.',
  create() {
    const check = violationReporter(restoreMatchesPoint.name);
    return eachOnce(
      ({ restores }) => restores,
      ({ point, image, positions, deleted, returning }, { everKnown }) => {
        const included = new Set([...point.cuts.values()].map(({ topic }) => topic));
        const counts = ({ topic, name }: Setting): boolean =>
          !CHANGED.test(name) && (included.has(topic) || !(isInternalTopic(topic) || name === 'id'));
        const kept = point.positions.filter(({ topic, isShared }) => included.has(topic) && !isShared);
        // The offsets of a topic that was deleted during the point may outlast it, as after any change of coordinator.
        // An undelete stores the offsets before it creates the topic.
        const absent = [...deleted, ...returning];
        const outlasting = point.positions.filter(({ topic }) => absent.includes(topic)).map(asSetting);
        const answered = positions
          .map(asSetting)
          .filter(
            (found) => !outlasting.some((each) => differences({ found: [found], expected: [each] }).length === 0),
          );
        const wrong = differences({
          found: [...settingsOf(image).filter(counts), ...answered],
          expected: [...settingsOf(point.image).filter(counts), ...kept.map(asSetting)],
        });
        check(wrong.length === 0, () => `the cluster ${wrong.join(', ')}`);
        check(
          image.nextProducerId >= point.image.nextProducerId,
          () => `producer ids begin at ${image.nextProducerId}`,
        );
        for (const [key, { topic }] of point.cuts) {
          check((everKnown.get(key)?.bornMs ?? 0) > 0, () => `${topic} has not recovered from the bucket`);
        }
      },
    );
  },
};

function asSetting({ group, topic, partition, offset }: GroupPosition): Setting {
  return { topic, name: `offset of ${group} in ${partition}`, value: String(offset) };
}
