import { scheduleTopicOf } from '@moldau/client/parts';
import { matchesPattern } from '@moldau/metadata';
import type { MirrorDifference, MirrorLink } from '@moldau/proto';
import { copiesQueue } from '../cluster/link-scope.ts';
import { someNames } from '../cluster/some-names.ts';
import { type ConfiguredTopic, declaredQueues, type Topic } from '../cluster/topics.ts';
import { UNCOPIED_REMEDY } from '../sync/queues/queue-sync.ts';

/** Lists the declared queues of which the link copies the topic, but not the group or the schedules. */
export function queueDifferences(
  link: MirrorLink,
  source: { readonly selected: readonly ConfiguredTopic[]; readonly others: readonly Topic[] },
): MirrorDifference[] {
  const queues = declaredQueues(source.selected).filter((groupId) => !matchesPattern(link.movedGroups, groupId));
  const others = new Set(source.others.map(({ name }) => name));
  const withoutGroup = queues.filter((groupId) => !copiesQueue(link, groupId));
  const withoutSchedules = queues.filter((groupId) => others.has(scheduleTopicOf(groupId)));
  const lacking = (names: readonly string[], what: string, remedy: string): MirrorDifference[] => {
    const message = `these declared queues are copied without their ${what}: ${someNames(names)}`;
    return names.length === 0 ? [] : [{ kind: 'queues', message, remedy }];
  };
  return [
    ...lacking(withoutGroup, 'groups, so their finished and cancelled jobs can run here', UNCOPIED_REMEDY),
    ...lacking(
      withoutSchedules,
      'schedules, which will send no jobs here',
      `add ${someNames(withoutSchedules.map(scheduleTopicOf))} to --topics`,
    ),
  ];
}
