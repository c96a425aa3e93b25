import { diagnose } from '@moldau/admin-plans';
import { parseDurationMs } from '@moldau/base';
import {
  type Admin,
  CLUSTER_EVENT_KINDS,
  type ClusterEvent,
  type ClusterEventKind,
  type Diagnosis,
  type EventFilter,
  type EventPage,
  MoldauError,
  type ProblemFilter,
  type ProblemSubject,
} from '@moldau/client';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { parseTime } from '../../input/time.ts';
import { write } from '../../io.ts';
import { eventsText, problemsText } from '../../output/explanation.ts';

export interface WhyOptions {
  readonly events?: boolean;
  readonly since: string;
  readonly kind?: readonly string[];
  readonly limit: number;
}

const EVENTS_PER_PAGE_MAX = 1_000;
/** Topics of a group whose problems are looked up. Each takes a call. */
const GROUP_TOPICS_MAX = 20;
const WITHOUT_EVENTS = ['queue', 'transaction', 'connector', 'application', 'mirror'] as const;
const SUBJECTS_HINT = `write topic NAME, topic NAME:PARTITION, group NAME, broker ID or controller ID, or a name after one of ${WITHOUT_EVENTS.join(', ')}`;

/** Shows what is wrong now, after the events if those are asked for. The output for programs always has both. */
export async function why(
  context: Context,
  words: Readonly<Record<'subject' | 'name', string | undefined>>,
  options: WhyOptions,
): Promise<number> {
  const subject = subjectOf(words);
  const nowMs = Date.now();
  const sinceMs = parseTime(parseDurationMs(options.since) === undefined ? options.since : `-${options.since}`, nowMs);
  const { about, ...ofEvents } = subject;
  const filter = { ...ofEvents, sinceMs, kinds: options.kind?.map(kindOf) };
  const isText = context.options.output === 'table';
  const admin = await context.admin();
  const [{ problems, notes, unchecked }, found] = await Promise.all([
    diagnosisOf(context, subject),
    about === undefined && (options.events === true || !isText)
      ? latestEvents(context, admin, filter, options.limit).catch(unlessUnavailable(context))
      : undefined,
  ]);
  const { next, ...page } = found ?? { events: [], next: undefined, completeSinceMs: nowMs, unanswered: [] };
  // A subject that no longer exists may have a past. Without one, the name is probably misspelt.
  if (problems.length + notes.length + page.events.length === 0) await checkExists(context, admin, subject);
  const explanation = {
    problems,
    notes,
    unchecked,
    ...page,
    events: [...page.events].reverse(),
    sinceMs,
    hasEarlier: next !== undefined,
  };
  if (!isText) return await context.show({ kind: 'Explanation', columns: [], items: [explanation] });
  await write(
    context.io.stdout,
    (found === undefined ? '' : eventsText(explanation)) + problemsText(explanation, nowMs),
  );
  return EXIT.done;
}

/** A group has the problems of the partition that stores it, and of the topics that it reads. */
async function diagnosisOf(context: Context, subject: ProblemFilter): Promise<Diagnosis> {
  const client = await context.client();
  const own = await diagnose(client, subject, context.call);
  // Without its coordinator a group cannot be described.
  const isOutOfReach = own.problems.some(({ kind }) =>
    ['offline', 'no-active-controller', 'coordinator-out-of-service'].includes(kind),
  );
  if (subject.groupId === undefined || isOutOfReach) return own;
  const { groups, failures } = await client.admin().describeGroups([subject.groupId], context.call);
  const topics = [...new Set(groups[0]?.partitions.map(({ topic }) => topic))];
  const unchecked = failures
    .filter(({ listing, error }) => listing?.protocolType !== 'share' && error.code !== 'GROUP_ID_NOT_FOUND')
    .map(({ error }) => ({ part: 'the topics of the group', reason: error.message }));
  if (topics.length > GROUP_TOPICS_MAX)
    unchecked.push({
      part: `the topics of the group after the first ${GROUP_TOPICS_MAX}`,
      reason: 'there are too many',
    });
  const asked = topics.slice(0, GROUP_TOPICS_MAX).map((topic) => diagnose(client, { topic }, context.call));
  // Other readers of these topics do not concern this group.
  const ofTopics = (await Promise.all(asked))
    .flatMap(({ problems }) => problems)
    .filter((each) => each.partitionCount > 0 && (each.subject?.kind ?? 'topic') === 'topic');
  return { ...own, problems: [...own.problems, ...ofTopics], unchecked: [...own.unchecked, ...unchecked] };
}

async function latestEvents(context: Context, admin: Admin, filter: EventFilter, count: number): Promise<EventPage> {
  const events: ClusterEvent[] = [];
  for (let after: string | undefined; ; ) {
    const limit = Math.min(count - events.length, EVENTS_PER_PAGE_MAX);
    const page = await admin.describeEvents({ ...filter, after, limit }, context.call);
    events.push(...page.events);
    if (page.next === undefined || events.length >= count) return { ...page, events };
    after = page.next;
  }
}

/** @throws MoldauError, CliError */
async function checkExists(
  context: Context,
  admin: Admin,
  { topic, partition = 0, groupId, nodeId, about }: ProblemFilter,
): Promise<void> {
  if (about !== undefined) await checkKnown(context, admin, about);
  if (groupId !== undefined) {
    const [failure] = (await admin.describeGroups([groupId], context.call)).failures;
    if (failure !== undefined && failure.listing?.protocolType !== 'share') throw failure.error;
  }
  if (topic !== undefined) {
    const count = (await admin.describeTopics([topic], context.call))[0]?.partitions.length ?? 0;
    if (partition >= count) throw usageError(`topic ${topic} has partitions 0 to ${count - 1}, not ${partition}`);
  }
  if (nodeId === undefined) return;
  if ((await admin.describeCluster(context.call)).brokers.some(({ brokerId }) => brokerId === nodeId)) return;
  if ((await admin.describeQuorum(context.call)).voters.some((voter) => voter.nodeId === nodeId)) return;
  throw usageError(`there is no broker or controller ${nodeId}`, 'list the brokers with npx moldau broker list');
}

/** @throws MoldauError, CliError */
async function checkKnown(context: Context, admin: Admin, { kind, name }: ProblemSubject): Promise<void> {
  if (kind === 'transaction') {
    await admin.describeTransaction(name, context.call);
    return;
  }
  const isKnown =
    kind === 'queue'
      ? (await admin.describeQueues([name], context.call)).length > 0
      : (await admin.describeReports(context.call)).reports.some((each) => each.kind === kind && each.name === name);
  if (!isKnown)
    throw usageError(`the brokers know no ${kind} ${JSON.stringify(name)}`, 'check the name, and that it runs');
}

function unlessUnavailable(context: Context): (error: unknown) => undefined {
  return (error) => {
    if (!(error instanceof MoldauError && error.code === 'UNSUPPORTED_VERSION')) throw error;
    context.note('the timeline is not available: it needs gRPC addresses of Moldau brokers');
  };
}

/** @throws CliError */
function subjectOf({ subject, name }: Readonly<Record<'subject' | 'name', string | undefined>>): ProblemFilter {
  if (subject === undefined) return {};
  const kind = WITHOUT_EVENTS.find((each) => each === subject);
  if (kind === undefined && !['topic', 'group', 'broker', 'controller'].includes(subject))
    throw usageError(`${JSON.stringify(subject)} is not something that has events`, SUBJECTS_HINT);
  if (name === undefined) throw usageError(`it is not said which ${subject}`, SUBJECTS_HINT);
  if (kind !== undefined) return { about: { kind, name } };
  if (subject === 'group') return { groupId: name };
  if (subject === 'topic') {
    const [, topic = name, number] = /^(.+)[:/](\d{1,9})$/.exec(name) ?? [];
    return { topic, partition: number === undefined ? undefined : Number(number) };
  }
  if (/^\d{1,10}$/.test(name)) return { nodeId: Number(name) };
  throw usageError(`${JSON.stringify(name)} is not the id of a ${subject}`, 'write its node.id, such as 1');
}

/** @throws CliError */
function kindOf(text: string): ClusterEventKind {
  const kind = CLUSTER_EVENT_KINDS.find((each) => each === text);
  if (kind !== undefined) return kind;
  throw usageError(`there are no events of kind ${JSON.stringify(text)}`, `use ${CLUSTER_EVENT_KINDS.join(', ')}`);
}
