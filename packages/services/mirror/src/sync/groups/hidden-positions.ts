/** Finds the groups and queues that the login may not describe in the source. No list has them. All calls throw MoldauError. */
import type { Client } from '@moldau/client';
import type { MirrorDifference, MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, failureOf, mapConcurrently } from '../../cluster/call.ts';
import { copiesGroup } from '../../cluster/link-scope.ts';
import { sourcePositions } from '../../cluster/position-calls.ts';
import { someNames } from '../../cluster/some-names.ts';
import { declaredQueues, sourceTopics, type Topic, withConfigs } from '../../cluster/topics.ts';
import type { StateSync } from '../state-sync.ts';
import { isHiddenGroup } from './group-commits.ts';

const POSSIBLE = 'the source may have groups that the login cannot see';

interface Finding extends Omit<MirrorDifference, 'kind'> {
  /** False if the hidden groups may all be ones that the link does not select. */
  readonly isCertain: boolean;
}

export const HIDDEN_POSITIONS: StateSync = {
  name: 'hidden groups',

  async copy(clusters, { link, handover }, call) {
    try {
      const found = await findHidden(clusters, link, call);
      return found.map(({ message, remedy, isCertain }) => ({
        topic: '',
        message: `${message}; ${remedy}`,
        severity: isCertain && !handover?.isStep ? 'loss' : 'harmless',
      }));
    } catch (error) {
      const message = `${POSSIBLE}: ${failureOf(error, call.signal).message}`;
      return [{ topic: '', message, severity: 'pending' }];
    }
  },

  async differences(clusters, { link }, call) {
    return (await findHidden(clusters, link, call)).map(({ message, remedy }) => ({ kind: 'groups', message, remedy }));
  },
};

async function findHidden(clusters: Clusters, link: MirrorLink, call: Call): Promise<Finding[]> {
  if (link.groups.length === 0) return [];
  const { source } = clusters;
  const topics = await sourceTopics(source, link, call);
  const affected = await topicsWithHidden(clusters, topics, call);
  const declared = declaredQueues(await withConfigs(source, topics, call));
  const selectsAll = link.groups.includes('*') && link.excludedGroups.length === 0;
  // A source does not name the hidden groups. So it is asked for a name of each pattern, if that can tell more.
  const asked = link.groups.filter((each) => !each.endsWith('*') || (!selectsAll && Boolean(affected?.length)));
  const named = await mapConcurrently([...new Set([...declared, ...asked])], async (pattern) => {
    const groupId = pattern.replace(/\*$/, '-mirror-probe');
    return copiesGroup(link, groupId) && (await isHiddenGroup(source, groupId, call)) ? pattern : [];
  });
  const found = [
    ...certain('these groups or queues', named.flat()),
    ...certain('some groups or queues of these topics', selectsAll ? (affected ?? []) : []),
  ];
  if (found.length > 0 || !link.groups.some((each) => each.endsWith('*'))) return found;
  if (affected === undefined) {
    if (await listsAllGroups(source, call)) return [];
    const message = `${POSSIBLE}: it lists all of them only to a login with Describe on the cluster`;
    return [{ message, remedy: 'give it that right there', isCertain: false }];
  }
  if (affected.length === 0) return [];
  const message = `${POSSIBLE} and the mirror selects: some hidden ones read ${someNames(affected)}`;
  return [{ message, remedy: 'give it Describe on all groups there, or name each one in --groups', isCertain: false }];
}

function certain(what: string, names: readonly string[]): Finding[] {
  const message = `the login may not describe ${what} in the source, so their positions are not copied: ${someNames(names)}`;
  const remedy =
    'give it Describe on them there, or leave them out with moldau mirror edit --groups or --exclude-groups';
  return names.length === 0 ? [] : [{ message, remedy, isCertain: true }];
}

/** Returns undefined for a source that does not tell, such as Apache Kafka. */
async function topicsWithHidden(
  clusters: Clusters,
  topics: readonly Topic[],
  call: Call,
): Promise<string[] | undefined> {
  const topicIds = topics.map(({ topicId }) => topicId);
  const hidden = new Set<string>();
  for (const ofQueues of [false, true]) {
    const answers = await sourcePositions(clusters, { topicIds, ofQueues, withStates: false }, call);
    if (typeof answers === 'string') return undefined;
    for (const topicId of answers.flatMap(({ hiddenTopicIds }) => hiddenTopicIds)) hidden.add(topicId);
  }
  return topics.filter(({ topicId }) => hidden.has(topicId)).map(({ name }) => name);
}

/** ACLs need the same right as the whole list of groups, and their request is refused without it. */
async function listsAllGroups(source: Client, call: Call): Promise<boolean> {
  try {
    await source.admin().describeAcls({ resourceType: 'cluster' }, call);
    return true;
  } catch (error) {
    const { code } = failureOf(error, call.signal);
    if (code === 'SECURITY_DISABLED' || code === 'UNSUPPORTED_VERSION') return true;
    if (code === 'CLUSTER_AUTHORIZATION_FAILED') return false;
    throw error;
  }
}
