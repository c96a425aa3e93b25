/** Finds out whether a planned failover has stopped the groups and queues of its source, so that their last positions are final. */
import { delay, partsOf } from '@moldau/client/parts';
import type { GroupKind } from '@moldau/metadata';
import type { ActiveGroup } from '@moldau/proto';
import type { Call, Clusters } from '../../cluster/call.ts';
import { sourcePositions } from '../../cluster/position-calls.ts';
import type { SyncProblem } from '../state-sync.ts';
import type { GroupTopic } from './group-topics.ts';

/** Time for which the positions must stand still in a source that does not stop its groups. Producers wait meanwhile. */
const STILL_MS = 1_000;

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
