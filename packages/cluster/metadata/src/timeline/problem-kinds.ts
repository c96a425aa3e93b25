/** What the brokers' rules share with the fallback that tools use for Apache Kafka. */
import type { NodeId } from '@moldau/base';
import { ClusterProblem } from '@moldau/proto';
import { integerValue, NORMAL_WAIT_MS } from '@moldau/settings';
import { clusterConfigValue, groupConfigValue } from '../configs/resolve.ts';
import type { ClusterImage } from '../image/cluster-image.ts';
import { RECOVERY_ADVICE } from '../image/history.ts';

export { NORMAL_WAIT_MS };

/** A voter whose last contact is older is silent. */
export const VOTER_SILENT_MS = 5_000;
/** A reader that has not run for this time beyond its normal wait is no longer used. It outlasts a weekend. */
export const ABANDONED_MS: number = 3 * 86_400_000;
/** After this time beyond its normal wait, not even its lost records are a problem. It outlasts the default retention. */
const DORMANT_MS = 30 * 86_400_000;

/** The task that a copier reports as waiting while its source does not answer. No topic can have this name. */
export const MIRROR_SOURCE_TASK = 'the source';

/** The kinds, causes before their effects. The first group stops data. */
const ERRORS = [
  'no-active-controller',
  'broker-out-of-touch',
  'recovery-waiting',
  'offline',
  'coordinator-out-of-service',
  'memory-full',
  'catalog-unreadable',
  'restore-stopped',
  'disk-stalled',
  'below-min-isr',
  'under-min-zones',
  'broker-fenced',
  'disk-offline',
  'transaction-hanging',
  'storage-adopting',
  'storage-mismatch',
  'storage-damaged',
  'failover-unfinished',
  'task-failed',
  'worker-silent',
  'dead-letters-waiting',
  'group-lost-records',
  'group-stalled',
  'queue-aging',
  'queue-refusing',
  'schedule-overdue',
] as const;
const WARNINGS = [
  'metadata-lost',
  'clock-wrong',
  'broker-demoted',
  'repair-held',
  'repair-paused',
  'repair-running',
  'repair-planned',
  'storage-unavailable',
  'storage-behind',
  'storage-short',
  'stray-replicas',
  'disk-filling',
  'queue-full',
  'queue-paused',
  'queue-rate-limited',
  'task-waiting',
  'group-at-risk',
  'group-behind',
  'mirror-behind',
  'dead-letters-growing',
  'late-records-dropped',
  'storage-settings-differ',
  'catalog-not-saved',
  'sweep-stopped',
  'scrub-stopped',
  'backup-behind',
  'backup-partial',
  'backup-damaged',
  'broker-flapping',
  'voter-duplicated',
  'voter-emptied',
  'voter-stalled',
  'voter-silent',
  'voter-unreachable',
  'overloaded',
  'under-replicated',
  'too-few-replicas',
  'unit-in-several-racks',
  'in-too-few-zones',
  'zone-still-leads',
  'leader-zone-unmet',
  'replicas-share-host',
  'internal-topic-unsafe',
  'compaction-held',
  'name-unmatched',
  'queue-holding',
  'jobs-failed',
  'source-closed',
  'group-unused',
  'broker-replaced',
  'zone-drained',
  'min-zones-unchosen',
  'repair-off',
] as const;
const ORDER: readonly string[] = [...ERRORS, ...WARNINGS];

export type ProblemKind = (typeof ERRORS)[number] | (typeof WARNINGS)[number];

/** For the kinds whose next step is always the same. */
const NEXT_STEPS: { readonly [K in ProblemKind]?: string } = {
  'no-active-controller': `start the controllers that are down, or fix the network to them; ${RECOVERY_ADVICE}`,
  'recovery-waiting':
    'start the missing brokers. If their records are gone, run `moldau cluster quorum recover --config FILE --accept-loss`',
  'metadata-lost': 'check topics, configs, users and ACLs, and repeat the last changes before the loss of the quorum',
  'voter-silent': 'start the controller, or fix the network to it',
  'voter-stalled': 'check that disk, and replace it if it is failing',
  'voter-unreachable': 'check the network between the two. The fault may be at either end',
  'disk-stalled': 'check that disk. If those of several brokers stall, check the storage that they share, and the load',
  offline: 'start the brokers that have the replicas, or fix their disks',
  'below-min-isr': 'start the missing brokers; if they run, check their disks and network',
  'under-min-zones': 'start the brokers of the missing zones',
  'under-replicated': 'start the broker if it is down; its replicas then catch up by themselves',
  'in-too-few-zones': 'spread them with `moldau reassign apply TOPIC`',
  'replicas-share-host':
    'spread them with `moldau cluster balance`; if the hosts are too few for that, add a broker on another one',
  'unit-in-several-racks': 'give all its shards the same broker.rack, and restart the unit',
  'broker-out-of-touch':
    'delete nothing: the broker may have the newest metadata. See what each node has with `moldau cluster quorum recover --config FILE --dry-run`',
  'broker-fenced': 'start the broker; if it runs, check its log and its network',
  'disk-offline': 'repair the disk, or give it up with `moldau broker replace-directory`',
  'clock-wrong': 'set the clock of its machine, and check its time service. The node needs no restart',
  'memory-full': 'delete unused groups, give the broker a larger heap, or add brokers',
  overloaded: 'raise its CPU limit, free its machine of other work, or lower the load',
};

/** Why a data directory is offline that needs only space. */
export const FULL_DISK_CAUSE = 'its disk is full';
export const FULL_DISK_STEP = 'free some space on that disk, or enlarge it; the node then goes on by itself';

/** Returns a problem with the usual severity and next step of its kind, unless the fields have others. */
export function problemOf(kind: ProblemKind, fields: Partial<ClusterProblem>): ClusterProblem {
  const isWarning = ORDER.indexOf(kind) >= ERRORS.length;
  return ClusterProblem.create({ kind, isWarning, nextStep: NEXT_STEPS[kind] ?? '', ...fields });
}

export function aboutBroker(brokerId: NodeId): Pick<ClusterProblem, 'subject' | 'nodeIds'> {
  return { subject: { kind: 'broker', name: String(brokerId) }, nodeIds: [brokerId] };
}

/** Errors first. Within a kind, the topics of users come before internal ones, and old problems before new ones. */
export function bySeverity(left: ClusterProblem, right: ClusterProblem): number {
  const isInternal = ({ topics }: ClusterProblem): number => Number(topics[0]?.topic.startsWith('_') ?? false);
  return (
    Number(left.isWarning) - Number(right.isWarning) ||
    ORDER.indexOf(left.kind) - ORDER.indexOf(right.kind) ||
    isInternal(left) - isInternal(right) ||
    (left.sinceMs ?? 0) - (right.sinceMs ?? 0)
  );
}

/** Returns `normal.wait.ms` of a group, or of the cluster. It is infinite for -1. */
export function normalWaitMs(image: ClusterImage, groupId = ''): number {
  const waitMs = integerValue(
    groupId === ''
      ? clusterConfigValue(image, 'group.normal.wait.ms')
      : groupConfigValue(image, groupId, 'normal.wait.ms'),
  );
  return waitMs < 0 ? Number.POSITIVE_INFINITY : waitMs;
}

/** Returns the idle time after which a group with this `normal.wait.ms` is dormant: it has no problems and no metrics. */
export function dormantAfterMs(normalMs: number): number {
  return DORMANT_MS + (Number.isFinite(normalMs) ? normalMs : 0);
}

/** Whether one of Kafka's tools has made the group for a single run, or it only keeps books. */
export function isThrowawayGroup(groupId: string): boolean {
  return /^((console|perf)-consumer-\d+|(console|perf)-share-consumer)$/.test(groupId) || isBookkeepingGroup(groupId);
}

/** Whether the group only notes which dead letters were sent back. It reads nothing, so it has no lag. */
export function isBookkeepingGroup(groupId: string): boolean {
  return groupId.startsWith('moldau-resent-');
}

/** The contact is -1 where the answering node does not know it. */
export function silentVoters<Voter extends { readonly nodeId: number; readonly lastContactMs: number }>(quorum: {
  readonly leaderId: number;
  readonly voters: readonly Voter[];
}): Voter[] {
  return quorum.voters.filter((each) => each.nodeId !== quorum.leaderId && each.lastContactMs > VOTER_SILENT_MS);
}

export function voterProblems(quorum: Parameters<typeof silentVoters>[0], wallMs: number): ClusterProblem[] {
  return silentVoters(quorum).map(({ nodeId, lastContactMs }) =>
    problemOf('voter-silent', {
      summary: `controller ${nodeId} does not answer the active controller`,
      cause: 'it is down or cut off',
      sinceMs: Math.round(wallMs - lastContactMs),
      nodeIds: [nodeId],
    }),
  );
}
