import { parseDurationMs } from '@moldau/base';
import {
  type Admin,
  CLUSTER_EVENT_KINDS,
  type ClusterEvent,
  type ClusterEventKind,
  type ClusterProblem,
  type EventFilter,
  type EventPage,
  MoldauError,
  type SubjectFilter,
} from '@moldau/client';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { parseTime } from '../../input/time.ts';
import { write } from '../../io.ts';
import { explanationText } from '../../output/explanation.ts';

export interface WhyOptions {
  readonly since: string;
  readonly kind?: readonly string[];
  readonly limit: number;
}

const EVENTS_PER_PAGE_MAX = 1_000;
/** Topics of a group whose problems are looked up. Each takes a call. */
const GROUP_TOPICS_MAX = 20;
const SUBJECTS_HINT = 'write topic NAME, topic NAME:PARTITION, group NAME, broker ID or controller ID';

/** Shows what is wrong now, then the events, the oldest first. */
export async function why(
  context: Context,
  words: Readonly<Record<'subject' | 'name', string | undefined>>,
  options: WhyOptions,
): Promise<number> {
  const subject = subjectOf(words);
  const nowMs = Date.now();
  const sinceMs = parseTime(parseDurationMs(options.since) === undefined ? options.since : `-${options.since}`, nowMs);
  const filter = { ...subject, sinceMs, kinds: options.kind?.map(kindOf) };
  const admin = await context.admin();
  const [problems, { next, ...page }] = await Promise.all([
    problemsOf(context, admin, subject),
    latestEvents(context, admin, filter, options.limit),
  ]).catch(unlessUnavailable);
  // A subject that no longer exists may have a past. Without one, the name is probably misspelt.
  if (problems.length + page.events.length === 0) await checkExists(context, admin, subject);
  const explanation = {
    problems,
    ...page,
    events: [...page.events].reverse(),
    sinceMs,
    hasEarlier: next !== undefined,
  };
  if (context.options.output !== 'table')
    return await context.show({ kind: 'Explanation', columns: [], items: [explanation] });
  await write(context.io.stdout, explanationText(explanation, nowMs));
  return EXIT.done;
}

/** A group has the problems of the partition that stores it, and of the topics that it reads. */
async function problemsOf(context: Context, admin: Admin, subject: SubjectFilter): Promise<readonly ClusterProblem[]> {
  const own = await admin.describeProblems(subject, context.call);
  // Without its coordinator a group cannot be described.
  const isOutOfReach = own.some(({ kind }) =>
    ['offline', 'no-active-controller', 'coordinator-out-of-service'].includes(kind),
  );
  if (subject.groupId === undefined || isOutOfReach) return own;
  const [group] = (await admin.describeGroups([subject.groupId], context.call)).groups;
  const topics = [...new Set(group?.partitions.map(({ topic }) => topic))];
  if (topics.length > GROUP_TOPICS_MAX)
    context.note(
      `the group reads ${topics.length} topics; only the problems of the first ${GROUP_TOPICS_MAX} are shown`,
    );
  const asked = topics.slice(0, GROUP_TOPICS_MAX).map((topic) => admin.describeProblems({ topic }, context.call));
  return [...own, ...(await Promise.all(asked)).flat().filter(({ partitionCount }) => partitionCount > 0)];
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
  { topic, partition = 0, groupId, nodeId }: SubjectFilter,
): Promise<void> {
  if (groupId !== undefined) await admin.describeGroup(groupId, context.call);
  if (topic !== undefined) {
    const count = (await admin.describeTopics([topic], context.call))[0]?.partitions.length ?? 0;
    if (partition >= count) throw usageError(`topic ${topic} has partitions 0 to ${count - 1}, not ${partition}`);
  }
  if (nodeId === undefined) return;
  if ((await admin.describeCluster(context.call)).brokers.some(({ brokerId }) => brokerId === nodeId)) return;
  if ((await admin.describeQuorum(context.call)).voters.some((voter) => voter.nodeId === nodeId)) return;
  throw usageError(`there is no broker or controller ${nodeId}`, 'list the brokers with npx moldau broker list');
}

function unlessUnavailable(error: unknown): never {
  if (!(error instanceof MoldauError && error.code === 'UNSUPPORTED_VERSION')) throw error;
  throw new CliError(error.code, `the timeline is not available: ${error.message}`, {
    exitCode: EXIT.someFailed,
    hint: 'it needs gRPC addresses of Moldau brokers of this version; npx moldau cluster health works with any cluster',
  });
}

/** @throws CliError */
function subjectOf({ subject, name }: Readonly<Record<'subject' | 'name', string | undefined>>): SubjectFilter {
  if (subject === undefined) return {};
  if (!['topic', 'group', 'broker', 'controller'].includes(subject))
    throw usageError(`${JSON.stringify(subject)} is not something that has events`, SUBJECTS_HINT);
  if (name === undefined) throw usageError(`it is not said which ${subject}`, SUBJECTS_HINT);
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
