import { isGroupsTopic } from '@moldau/metadata';
import { LONE_GROUP } from '../../ghost/group-history.ts';
import { partitionKey } from '../../ghost/partition-key.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachOnce } from './each-once.ts';

/** The last two checks hold for any group that could exist, so they need no group that is quick enough. */
export const noGroupIsAhead: Invariant = {
  name: 'backup/no-group-is-ahead',
  // Limits of the check: only requested deletions; no seed has schemas; a group may be as far ahead as an unclean
  // election has cut the log.
  sentence:
    'In a restore point, no group or share group is ahead of its data. The point has each record that was replicated before a position that it has, and no deletion of records that began after a position that it lacks.',
  create() {
    const check = violationReporter(noGroupIsAhead.name);
    return eachOnce(
      ({ points }) => points,
      ({ id, image, cuts, positions, beganMs }, { partitions, everKnown, unsettled }) => {
        for (const { group, topic, partition, offset } of positions) {
          const key = partitionKey(image.topicIds.get(topic) ?? '', partition);
          const { end = Infinity } = cuts.get(key) ?? {};
          // After an unclean election, the group is ahead in the cluster too.
          const lostEnd = unsettled.get(key)?.committedEnd ?? everKnown.get(key)?.lostEnd ?? 0;
          check(
            offset <= Math.max(end, lostEnd) || group === LONE_GROUP,
            () => `in ${id}, ${group} is at ${offset} of ${topic}/${partition}, which ends at ${end}`,
          );
        }
        const ofGroups = [...cuts].filter(([, { topic }]) => isGroupsTopic(topic));
        const timesAt = (step: number): number[] =>
          ofGroups.flatMap(([key, { end }]) => everKnown.get(key)?.past.get(end + step)?.atMs ?? []);
        const [lastMs, lackedMs] = [Math.max(0, ...timesAt(-1)), Math.min(...timesAt(0))];
        for (const [key, { topic, copy, end }] of cuts) {
          const source = partitions.get(key);
          if (source === undefined || source.bornMs > beganMs || isGroupsTopic(topic)) continue;
          const [readable, { start }] = [source.endAt(lastMs), copy.manifest];
          check(end >= readable, () => `${id} cuts ${topic} at ${end}, but its groups could read up to ${readable}`);
          const askedMs = source.deletionAskedMs(start);
          check(askedMs <= lackedMs, () => `in ${id}, ${topic} starts at ${start}, but its groups are older than that`);
        }
      },
    );
  },
};
