/** Copies the stored declarations of queues. They move with their topic. All calls throw MoldauError. */
import { letterTopicsOf } from '@moldau/base';
import { MIRROR_GUARD, partsOf } from '@moldau/client/parts';
import {
  DeclareQueueRequest,
  type KnownDeclarations,
  type MirrorDifference,
  type MirrorLink,
  QueueApiService,
  type QueueRecord,
  type TopicDeclarations,
} from '@moldau/proto';
import { type Call, type Clusters, failureOf, hasCode, mapConcurrently } from '../../cluster/call.ts';
import { copiesQueue, selectsTopic, unmoved } from '../../cluster/link-scope.ts';
import { sourcePositions, targetPositions } from '../../cluster/position-calls.ts';
import { someNames } from '../../cluster/some-names.ts';
import { inSource, listCopies, type Topic } from '../../cluster/topics.ts';
import type { GroupTopic } from '../groups/group-topics.ts';
import { guardedCall } from '../rounds/guarded-call.ts';
import type { SyncProblem, SyncRound } from '../state-sync.ts';
import { currentDeclarations, planDeclarations } from './declaration-plan.ts';

/** Number of topics in one call. A declaration has some hundred bytes. */
const TOPICS_PER_CALL = 500;

export interface CopiedDeclarations {
  /** Those of the source. */
  readonly declared: readonly Declaration[];
  readonly problems: readonly SyncProblem[];
}

interface Declaration {
  readonly topic: string;
  readonly record: QueueRecord;
}

/** The declarations of some topics, by topic id. */
type Declarations = ReadonlyMap<string, TopicDeclarations>;

/** Makes the declarations of the copies follow the source. */
export async function syncDeclarations(
  clusters: Clusters,
  round: SyncRound,
  topics: readonly GroupTopic[],
  call: Call,
): Promise<CopiedDeclarations> {
  const { link } = round;
  const copies = unmoved(link, topics);
  const originals = copies.map((copy) => ({ ...copy, topicId: copy.sourceTopicId }));
  const found = await sourceDeclarations(clusters, originals, call);
  const declared = selected(link, originals, found);
  if (found.size === 0) return { declared, problems: [] };
  const changes = await findChanges(clusters, { link, copies, found }, call);
  if (changes.length === 0) return { declared, problems: [] };
  const guarded = await guardedCall(clusters.target, round, call);
  const problems: SyncProblem[] = [];
  await mapConcurrently([...Map.groupBy(changes, ({ topic }) => topic).values()], async (ofTopic) => {
    for (const change of ofTopic) problems.push(...(await store(clusters, round, change, guarded)));
  });
  return { declared, problems };
}

/** Returns the declarations of the source's topics, and names those that the target lacks. */
export async function compareDeclarations(
  clusters: Clusters,
  link: MirrorLink,
  originals: readonly Topic[],
  call: Call,
): Promise<{ readonly declared: readonly Declaration[]; readonly differences: readonly MirrorDifference[] }> {
  const found = await sourceDeclarations(clusters, unmoved(link, originals), call);
  const declared = selected(link, originals, found);
  if (found.size === 0) return { declared, differences: [] };
  const uncopied = await uncopiedLetterTopics(clusters, link, declared, call);
  const ofLetters = naming(
    declared.filter(({ record }) => letterTopicsOf(record).some((topic) => uncopied.has(topic))),
    'these declared queues are copied without their failed jobs',
    `add their dead-letter topics to --topics: ${someNames([...uncopied].sort())}`,
  );
  const existing = await listCopies(clusters.target, link, call);
  const copies = existing.map((copy) => ({ ...copy, sourceTopicId: inSource(copy).topicId }));
  const ofChanges = naming(
    await findChanges(clusters, { link, copies, found }, call),
    'these queues are declared differently here',
    'a copier mends that within seconds; see moldau mirror status',
  );
  return { declared, differences: [...ofLetters, ...ofChanges] };
}

/** Returns the dead-letter topics that the link leaves out, but no former one that the source has deleted. */
async function uncopiedLetterTopics(
  { source }: Clusters,
  link: MirrorLink,
  declared: readonly Declaration[],
  call: Call,
): Promise<ReadonlySet<string>> {
  const inUse = new Set(declared.map(({ record }) => record.rules?.deadLetterTopic));
  const uncopied = new Set(
    declared.flatMap(({ record }) => letterTopicsOf(record)).filter((topic) => !selectsTopic(link, topic)),
  );
  const former = [...uncopied].filter((topic) => !inUse.has(topic));
  await mapConcurrently(former, async (topic) => {
    try {
      await source.admin().describeTopics([topic], call);
    } catch (error) {
      if (hasCode(error, 'UNKNOWN_TOPIC_OR_PARTITION')) uncopied.delete(topic);
      // A topic that the mirror may not see can still have failed jobs.
      else if (!hasCode(error, 'TOPIC_AUTHORIZATION_FAILED')) throw error;
    }
  });
  return uncopied;
}

function naming(some: readonly Declaration[], what: string, remedy: string): MirrorDifference[] {
  const message = `${what}: ${someNames(some.map(({ record }) => record.name).sort())}`;
  return some.length === 0 ? [] : [{ kind: 'queues', message, remedy }];
}

function selected(link: MirrorLink, originals: readonly Topic[], found: Declarations): Declaration[] {
  return originals
    .flatMap(({ name: topic, topicId }) => found.get(topicId)?.records.map((record) => ({ topic, record })) ?? [])
    .filter(({ record }) => copiesQueue(link, record.name));
}

async function findChanges(
  clusters: Clusters,
  { link, copies, found }: { link: MirrorLink; copies: readonly GroupTopic[]; found: Declarations },
  call: Call,
): Promise<Declaration[]> {
  // The epochs of a copy are short until it has caught up, and its records are compared as they are stored.
  const stored = await readDeclarations(copies, async (topicIds) =>
    (await targetPositions(clusters, questionFor(topicIds), call)).flatMap(({ declarations }) =>
      declarations === undefined ? [] : { ...declarations, shortEpochs: [] },
    ),
  );
  return copies
    .flatMap(({ name: topic, topicId, sourceTopicId }) => {
      const [original, copy] = [found.get(sourceTopicId), stored.get(topicId)];
      return original && copy ? planDeclarations({ original, copy }).map((record) => ({ topic, record })) : [];
    })
    .filter(({ record }) => copiesQueue(link, record.name));
}

async function store(
  { target }: Clusters,
  { handover }: SyncRound,
  { topic, record }: Declaration,
  call: Call,
): Promise<SyncProblem[]> {
  const request = DeclareQueueRequest.create({ name: record.name, topic, copy: record, guard: call[MIRROR_GUARD] });
  try {
    await partsOf(target).calls.any(
      (channel, limits) => channel.call(QueueApiService.declareQueue, request, limits),
      call,
    );
    return [];
  } catch (error) {
    const { message, retriable } = failureOf(error, call.signal);
    const ifMoved = retriable ? 'pending' : 'loss';
    const severity = handover?.topics.has(topic) ? ifMoved : 'harmless';
    return [{ topic, message: `the declaration of queue ${record.name} is not copied: ${message}`, severity }];
  }
}

function sourceDeclarations(clusters: Clusters, topics: readonly Topic[], call: Call): Promise<Declarations> {
  return readDeclarations(topics, async (topicIds) => {
    const answers = await sourcePositions(clusters, questionFor(topicIds), call);
    return typeof answers === 'string' ? [] : answers.flatMap(({ declarations }) => declarations ?? []);
  });
}

async function readDeclarations(
  topics: readonly Topic[],
  ask: (topicIds: readonly string[]) => Promise<KnownDeclarations[]>,
): Promise<Declarations> {
  const found = new Map<string, TopicDeclarations>();
  for (let at = 0; at < topics.length; at += TOPICS_PER_CALL) {
    const answers = await ask(topics.slice(at, at + TOPICS_PER_CALL).map(({ topicId }) => topicId));
    for (const each of currentDeclarations(answers)) found.set(each.topicId, each);
  }
  return found;
}

function questionFor(topicIds: readonly string[]) {
  return { topicIds, ofQueues: true, withDeclarations: true };
}
