import { MoldauError } from '@moldau/client';
import { partitionKey, partsOf } from '@moldau/client/parts';
import { type MirrorLink, MirrorScope, type PointPosition } from '@moldau/proto';
import type { Call, Clusters } from '../cluster/call.ts';
import { endOffsets } from '../cluster/end-offsets.ts';
import { findOrphans } from '../cluster/hidden-topics.ts';
import { copiesGroup } from '../cluster/link-scope.ts';
import { type ConfiguredTopic, inSource, listSource, partitionsOf, type Topic } from '../cluster/topics.ts';
import { isSchemaTopic } from '../sync/schemas/schema-ids.ts';
import type { CutSource } from './point-calls.ts';
import { type AskedCut, idsOf } from './point-plan.ts';

interface Asker extends Pick<Clusters, 'source'> {
  readonly link: MirrorLink;
  readonly cuts: CutSource;
  /** The copies that are followed, and those of them that have marks. */
  readonly copies: readonly ConfiguredTopic[];
  readonly marked: readonly ConfiguredTopic[];
}

/**
 * Returns the empty cut if no topic of the mirror has transactions. That delays no commit in the source.
 *
 * @throws MoldauError
 */
export async function emptyCut({ source, link, cuts }: Asker, call: Call): Promise<AskedCut | undefined> {
  const times = timesOf(source);
  const { topics } = await cuts.ask({ scope: MirrorScope.create(link), topicIds: [], isCheck: true }, call);
  return topics.length > 0
    ? undefined
    : { ...times, topics, positions: [], others: [], orphanIds: [], leftOutTopics: [] };
}

function timesOf(source: Asker['source']): Pick<AskedCut, 'timeMs' | 'askedMs'> {
  const { clock } = partsOf(source).ports;
  return { timeMs: Math.floor(clock.wallMs()), askedMs: clock.nowMs() };
}

/** Gets a cut from the source, and the ends of the other topics that it refers to. @throws MoldauError */
export async function takeCut(asker: Asker, call: Call): Promise<AskedCut> {
  const { source, link, cuts, copies, marked } = asker;
  const { timeMs, askedMs } = timesOf(source);
  const topicIds = marked.map((copy) => inSource(copy).topicId);
  const request = { scope: MirrorScope.create(link), topicIds, isCheck: false };
  const { pointMs = timeMs, ...cut } = await cuts.ask(request, call);
  const positions = cut.positions.filter(({ groupId }) => copiesGroup(link, groupId));
  const schemas = copies.filter(isSchemaTopic);
  const others = await withEnds(asker, await otherTopics(asker, { ...cut, positions }, schemas, call), call);
  const shown = idsOf([...cut.topics, ...others]);
  const absent = [...marked, ...schemas].filter((copy) => !shown.has(inSource(copy).topicId));
  const orphanIds = await findOrphans(source, link, absent, call);
  const unread = absent.find(({ topicId }) => !orphanIds.has(topicId));
  if (unread !== undefined)
    throw new MoldauError('TOPIC_AUTHORIZATION_FAILED', `the source's login may not read topic ${unread.name}`);
  return { ...cut, timeMs: Math.min(timeMs, pointMs), askedMs, positions, others, orphanIds: [...orphanIds] };
}

/** Returns the originals that have positions or schemas, and are not in the cut. */
async function otherTopics(
  { source, link, copies }: Asker,
  { topics, positions }: Pick<AskedCut, 'topics'> & { readonly positions: readonly PointPosition[] },
  schemas: readonly ConfiguredTopic[],
  call: Call,
): Promise<Topic[]> {
  const ids = idsOf([...positions, ...schemas.map(inSource)]).difference(idsOf(topics));
  const known = copies.map(inSource);
  const listed = ids.isSubsetOf(idsOf(known)) ? known : (await listSource(source, link, call)).topics;
  return listed.filter(({ topicId }) => ids.has(topicId));
}

/** Leaves out the topics that are gone. */
async function withEnds({ source }: Asker, topics: readonly Topic[], call: Call): Promise<AskedCut['others']> {
  if (topics.length === 0) return [];
  const { metadata } = partsOf(source);
  await metadata.ask(topics.map(({ name }) => name));
  // An original may have grown since its copy was listed.
  const current = topics.flatMap((topic) => {
    const known = metadata.topic(topic.name);
    return known?.topicId === topic.topicId ? { ...topic, partitionCount: known.partitionCount } : [];
  });
  const { ends, failure } = await endOffsets(source, current, call);
  return current.map((topic) => ({
    ...topic,
    endOffsets: partitionsOf(topic).map((at) => {
      const end = ends.get(partitionKey(at));
      if (end !== undefined) return end;
      throw failure ?? new MoldauError('LEADER_NOT_AVAILABLE', `${partitionKey(at)} has no leader in the source`);
    }),
  }));
}
