import { isGroupsTopic, isInternalTopic } from '@moldau/metadata';
import type { BackupGhost, PointGhost } from '../../ghost/backup-ghost.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { partitionsOf } from '../partition-state.ts';
import { eachOnce } from './each-once.ts';
import { prefixFault } from './prefix.ts';
import { differences, type Setting, settingsOf } from './settings.ts';

export const pointMatchesHistory: Invariant = {
  name: 'backup/point-matches-history',
  // Limits of the check: those of `heir-matches-origin`; not why a topic is left out, nor a fork that is still
  // adopting.
  sentence:
    'A restore point has the metadata of a moment since its time, and each topic that it does not name as left out. Up to its truncation point, a partition has the replicated records, or if compacted their last values. The truncation point follows all that was replicated before the time of the point.',
  create() {
    const check = violationReporter(pointMatchesHistory.name);
    return eachOnce(
      ({ points }) => points,
      (point, ghost) => {
        const { id, image, cuts, leftOut, beganMs } = point;
        const wrong = wrongSettings(point, ghost.backup);
        check(wrong.length === 0, () => `the metadata of ${id} ${wrong.join(', ')}`);
        for (const { key, topicId, partition } of partitionsOf(image)) {
          const topic = image.topics.get(topicId)?.name ?? '';
          const [cut, source] = [cuts.get(key), ghost.everKnown.get(key)];
          const isExcused = leftOut.includes(topic) || (isInternalTopic(topic) && !isGroupsTopic(topic));
          check(cut !== undefined || isExcused, () => `${id} lacks ${topic}/${partition}`);
          if (cut === undefined || source === undefined || source.bornMs > beganMs) continue;
          const what = `${id} cuts ${topic}/${partition} at ${cut.end}`;
          const fault = prefixFault(cut.copy, cut.end, source);
          check(fault === undefined, () => `${what}: ${fault}`);
          const end = source.endAt(beganMs);
          check(cut.end >= end || ghost.unsettled.has(key), () => `${what}, but it was replicated up to ${end}`);
        }
      },
    );
  },
};

/** Returns the differences from the closest metadata. A topic that was deleted meanwhile may be missing. */
function wrongSettings({ image, beganMs }: PointGhost, { images }: BackupGhost): readonly string[] {
  const found = settingsOf(image);
  const counts = ({ topic }: Setting): boolean =>
    topic === '' || [image, images.at(-1)?.image].some((each) => each?.topicIds.has(topic));
  let fewest: readonly string[] | undefined;
  for (const committed of images.toReversed()) {
    const wrong = differences({ found, expected: settingsOf(committed.image).filter(counts) });
    if (wrong.length < (fewest?.length ?? Infinity)) fewest = wrong;
    if (wrong.length === 0 || committed.atMs < beganMs) break;
  }
  return fewest ?? ['was never committed'];
}
