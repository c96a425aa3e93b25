import { counted } from '@moldau/base';
import { partitionKey } from '@moldau/client/parts';
import type { MirrorDifference } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { findOrphans } from '../cluster/hidden-topics.ts';
import { isWorking, selectsTopic } from '../cluster/link-scope.ts';
import { configOf, isCopy, listTopics } from '../cluster/topics.ts';
import { compareCopies, subjectsOf } from '../history/comparison.ts';
import { comparisonFindings, copyFindings, type Finding, savedFindings } from '../history/findings.ts';
import { savedSet } from '../history/history-entries.ts';
import type { SyncRound } from '../sync/state-sync.ts';
import { findLeftBehind } from './left-behind.ts';
import { byTopic, earlierFindings, hiddenFindings, type TopicFinding, uncopiedFindings } from './side-findings.ts';
import { compareSides, lacksLeader } from './sides.ts';

/** Lets a change of leaders pass. */
const PATIENCE_MS = 3_000;

type Of = Pick<SyncRound, 'link' | 'store'>;

/** Lists the topics in which copiers and repairs have saved records. @throws MoldauError */
export async function savedDifferences(
  { target }: Clusters,
  { link, store }: Of,
  call: Call,
): Promise<MirrorDifference[]> {
  const { topics } = await listTopics(target, call);
  const existing = new Set(topics.map(({ topicId }) => topicId));
  return topics.flatMap((topic) => {
    const saved = store.members(savedSet(link.name, topic)).filter(({ savedTopicId }) => existing.has(savedTopicId));
    return differencesOf(topic.name, savedFindings(saved));
  });
}

/**
 * Lists the records that the target lacks besides its lag, and the partitions that could not be compared.
 *
 * @param withHistory also asks the source to confirm each copy. A copier does that as it copies, and reports problems
 * @throws MoldauError
 */
export async function recordDifferences(
  clusters: Clusters,
  { link, store, withHistory }: Of & { readonly withHistory?: boolean },
  call: Call,
): Promise<MirrorDifference[]> {
  const remedy = 'keep the source until you have these records, or until a failback has counted them';
  const left = (withHistory ? await findLeftBehind(clusters, { link, skipsHidden: false }, call) : []).flatMap(
    ({ topic, message }) => differencesOf(topic, [{ message, remedy }]),
  );
  if (!isWorking(link)) return left;
  const sides = await compareSides(clusters, { link, patienceMs: PATIENCE_MS }, call);
  const hidden = hiddenFindings(sides).map((finding) => ({ kind: 'topics', ...finding }));
  const ofTopics = (findings: readonly TopicFinding[]): MirrorDifference[] =>
    findings.flatMap((each) => differencesOf(each.topic, [each]));
  const lasting = [...hidden, ...ofTopics(earlierFindings(sides))];
  if (!withHistory) return lasting;
  const of = { ...clusters, name: link.name, store };
  const stored = store.find(link.name);
  const copies = sides.target.topics.filter((topic) => isCopy(topic, link));
  const orphans = await findOrphans(clusters.source, link, copies, call);
  const pairs = new Set(sides.partitions.filter((it) => it.relation === 'pair' && !lacksLeader(it)).map(partitionKey));
  const sound = copies.filter((copy) => configOf(copy, 'mirror.error') === '').flatMap(subjectsOf);
  const compared = await compareCopies(
    of,
    sound.filter(({ at }) => pairs.has(partitionKey(at))),
    call,
  );
  const unknown = byTopic(sides.partitions.filter(lacksLeader), (own) => ({
    message: `it is unknown what ${counted(own.length, 'partition')} without a leader may lack`,
    remedy: 'see moldau why in both clusters, and run moldau mirror check later',
  }));
  return [
    ...lasting,
    ...left,
    ...ofTopics(unknown),
    // The topics that a new or edited link adds cannot have copies yet.
    ...ofTopics(uncopiedFindings(sides).filter(({ topic }) => stored !== undefined && selectsTopic(stored, topic))),
    ...copies.flatMap((copy) =>
      differencesOf(copy.name, copyFindings(of, copy, { isOrphan: orphans.has(copy.topicId) })),
    ),
    ...compared.flatMap((each) => differencesOf(each.topic.name, comparisonFindings(of, each))),
  ];
}

function differencesOf(topic: string, findings: readonly Finding[]): MirrorDifference[] {
  return findings.map(({ message, remedy }) => ({ kind: 'records', message: `${topic}: ${message}`, remedy }));
}
