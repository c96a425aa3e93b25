/** Finds the groups and queues that the login may not describe in the source. No list has them. All calls throw MoldauError. */
import type { MirrorDifference, MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, failureOf, hasCode, mapConcurrently } from '../../cluster/call.ts';
import { copiesGroup } from '../../cluster/link-scope.ts';
import { sourcePositions } from '../../cluster/position-calls.ts';
import { someNames } from '../../cluster/some-names.ts';
import { declaredQueues, sourceTopics, type Topic, withConfigs } from '../../cluster/topics.ts';
import type { StateSync } from '../state-sync.ts';
import { offsetsOf } from './group-commits.ts';

export const HIDDEN_POSITIONS: StateSync = {
  name: 'hidden groups',

  async copy(clusters, { link, handover }, call) {
    const severity = handover?.isStep ? 'harmless' : 'loss';
    try {
      const found = await findHidden(clusters, link, call);
      return found.map(({ message, remedy }) => ({ topic: '', message: `${message}; ${remedy}`, severity }));
    } catch (error) {
      const message = `the source may have groups that the login cannot see: ${failureOf(error, call.signal).message}`;
      return [{ topic: '', message, severity: 'pending' }];
    }
  },

  differences: (clusters, { link }, call) => findHidden(clusters, link, call),
};

async function findHidden(clusters: Clusters, link: MirrorLink, call: Call): Promise<MirrorDifference[]> {
  if (link.groups.length === 0) return [];
  const { source } = clusters;
  const topics = await sourceTopics(source, link, call);
  const isHidden = (groupId: string): Promise<boolean> =>
    offsetsOf(source, groupId, call).then(
      () => false,
      (error: unknown) => hasCode(error, 'GROUP_AUTHORIZATION_FAILED') || Promise.reject(error),
    );
  const declared = declaredQueues(await withConfigs(source, topics, call));
  const known = [...new Set([...declared, ...link.groups.filter((each) => !each.endsWith('*'))])];
  const named = await mapConcurrently(known, async (id) => (copiesGroup(link, id) && (await isHidden(id)) ? id : []));
  // A source does not name the others, so only a link that selects all of them knows that it lacks some.
  const selectsAll = link.groups.includes('*') && link.excludedGroups.length === 0;
  const found = [
    ['these groups or queues', named.flat()],
    ['some groups or queues of these topics', selectsAll ? await topicsWithHidden(clusters, topics, call) : []],
  ] as const;
  return found
    .filter(([, names]) => names.length > 0)
    .map(([what, names]) => ({
      kind: 'groups',
      message: `the login may not describe ${what} in the source, so their positions are not copied: ${someNames(names)}`,
      remedy: 'give it Describe on them there, or leave them out with moldau mirror edit --exclude-groups',
    }));
}

async function topicsWithHidden(clusters: Clusters, topics: readonly Topic[], call: Call): Promise<string[]> {
  const topicIds = topics.map(({ topicId }) => topicId);
  const hidden = new Set<string>();
  for (const ofQueues of [false, true]) {
    const answers = await sourcePositions(clusters, { topicIds, ofQueues, withStates: false }, call);
    if (typeof answers === 'string') return [];
    for (const topicId of answers.flatMap(({ hiddenTopicIds }) => hiddenTopicIds)) hidden.add(topicId);
  }
  return topics.filter(({ topicId }) => hidden.has(topicId)).map(({ name }) => name);
}
