/** Stops the groups and queues of a Moldau source in a planned failover, so that their last positions are final. */
import { delay, partsOf } from '@moldau/client/parts';
import { closedGroupsValue, type GroupKind } from '@moldau/metadata';
import type { ActiveGroup, MirrorLink } from '@moldau/proto';
import { type Call, type Clusters, failureOf } from '../cluster/call.ts';
import { sourcePositions } from '../cluster/position-calls.ts';
import { configOf, isOfMoldau, setConfigs, sourceTopics, targetTopics, withConfigs } from '../cluster/topics.ts';
import type { GroupTopic } from './group-topics.ts';
import type { SyncProblem } from './state-sync.ts';

/** Time for which the positions must stand still in a source that does not stop its groups. Producers wait meanwhile. */
const STILL_MS = 1_000;

interface GroupFence {
  readonly link: MirrorLink;
  /** The kinds that are stopped. The others go on. */
  readonly closed: readonly GroupKind[];
  readonly note: (text: string) => void;
}

const KINDS = ['groups', 'queues'] as const;

/** Sets which groups a Moldau source stops in its closed topics. A failure is only noted: the last round finds it. */
export async function fenceGroups({ source }: Clusters, { link, closed, note }: GroupFence, call: Call): Promise<void> {
  const value = closedGroupsValue({ closed: link.groups, open: [...link.excludedGroups, ...link.movedGroups] });
  const wanted = KINDS.map((kind) => {
    const isClosed = closed.includes(kind) && link.groups.length > 0 && (kind === 'groups' || link.copiesQueues);
    return [`mirror.closed.${kind}`, isClosed ? value : undefined] as const;
  });
  try {
    const changed = (await withConfigs(source, await sourceTopics(source, link, call), call))
      .filter((topic) => isOfMoldau(topic) && configOf(topic, 'mirror.source.topic.id') === '')
      .filter((topic) => ['', link.name].includes(configOf(topic, 'mirror.link')))
      .filter((topic) => wanted.some(([name, text = '']) => configOf(topic, name) !== text));
    await setConfigs(source, changed, () => Object.fromEntries(wanted), call);
  } catch (error) {
    const { message } = failureOf(error, call.signal);
    note(
      closed.length > 0
        ? `the source does not stop its ${closed.join(' and ')} (${message}): stop their programs yourself`
        : `the source may still stop groups in its read-only topics (${message}): run moldau topic config unset TOPIC mirror.closed.groups mirror.closed.queues there`,
    );
  }
}

/** Removes the fence from the old source in a failback. @throws MoldauError */
export async function removeGroupFence({ target }: Clusters, link: MirrorLink, call: Call): Promise<void> {
  const names = KINDS.map((kind) => `mirror.closed.${kind}`);
  const fenced = (await targetTopics(target, link, call)).filter((it) => names.some((name) => it.configs.has(name)));
  await setConfigs(target, fenced, () => Object.fromEntries(names.map((name) => [name, undefined])), call);
}

/** What the source says about its groups before their positions are read for the last time. */
export interface SourceActivity {
  /** Whether every broker stops the groups in every topic. */
  readonly isClosed: boolean;
  readonly active: readonly ActiveGroup[];
  readonly problems: readonly SyncProblem[];
}

/** @throws MoldauError */
export async function sourceActivity(
  clusters: Clusters,
  { kind, topics }: { readonly kind: GroupKind; readonly topics: ReadonlyMap<string, GroupTopic> },
  call: Call,
): Promise<SourceActivity> {
  const topicIds = [...topics.values()].map(({ sourceTopicId }) => sourceTopicId);
  const answers = await sourcePositions(clusters, { topicIds, ofQueues: kind === 'queues', withStates: false }, call);
  if (typeof answers === 'string') return { isClosed: false, active: [], problems: [] };
  const counts = new Set(answers.map(({ closedTopicIds }) => closedTopicIds.length));
  const message = `a broker of the source has not stopped its ${kind} yet`;
  return {
    isClosed: counts.size === 1 && counts.has(topicIds.length),
    active: answers.flatMap(({ active }) => active),
    problems: counts.size === 1 ? [] : [{ topic: '', message, severity: 'pending' }],
  };
}

/** Waits between two readings of a source that does not stop its groups. */
export function awaitStillness({ source }: Clusters, { signal }: Call): Promise<void> {
  return delay(partsOf(source).ports.timers, STILL_MS, signal);
}
