import { counter, gauge, type MetricSample } from '@moldau/base';
import type { GroupCounters } from './group-counters.ts';
import type { GroupShard } from './group-shard.ts';
import type { GroupState } from './group-types.ts';
import type { ModernGroupState } from './modern/modern-group.ts';

/** The states of existing groups, with the names that Kafka's metrics use. */
const STATES: ReadonlyMap<GroupState, string> = new Map([
  ['Empty', 'empty'],
  ['PreparingRebalance', 'preparingrebalance'],
  ['CompletingRebalance', 'completingrebalance'],
  ['Stable', 'stable'],
]);

const MODERN_STATES: readonly ModernGroupState[] = ['Empty', 'Reconciling', 'Stable'];

/** Metrics of the groups on this broker, under Kafka's names where they exist. Computed at each scrape. */
export function* groupSamples(shards: Iterable<GroupShard>, counters: GroupCounters): Iterable<MetricSample> {
  const manager = 'kafka_server_groupmetadatamanager';
  const states = new Map<GroupState, number>();
  const modern = { consumer: new Map<ModernGroupState, number>(), share: new Map<ModernGroupState, number>() };
  let [loading, groups, members, offsets] = [0, 0, 0, 0];
  for (const shard of shards) {
    if (shard.fault === 'COORDINATOR_LOAD_IN_PROGRESS') loading++;
    for (const group of shard.groups.values()) {
      groups++;
      members += group.size;
      states.set(group.state, (states.get(group.state) ?? 0) + 1);
    }
    for (const { type, state, size } of shard.modern.groups.values()) {
      members += size;
      modern[type].set(state, (modern[type].get(state) ?? 0) + 1);
    }
    for (const { size } of shard.offsets.values()) offsets += size;
  }
  yield gauge(`${manager}_numgroups`, 'Groups that this broker coordinates', groups);
  for (const [state, name] of STATES) {
    yield gauge(`${manager}_numgroups${name}`, `Groups in state ${state}`, states.get(state) ?? 0);
  }
  yield gauge(`${manager}_numoffsets`, 'Committed offsets of these groups', offsets);
  yield gauge('moldau_broker_group_members', 'Members of these groups', members);
  yield gauge('moldau_broker_groups_loading', 'Partitions of the offsets topic that are being loaded', loading);
  const metrics = 'kafka_server_group_coordinator_metrics';
  for (const [type, counts] of Object.entries(modern)) {
    for (const state of MODERN_STATES) {
      const help = type === 'share' ? 'Share groups' : 'Consumer groups whose coordinator assigns the partitions';
      yield gauge(`${metrics}_${type}_group_count`, help, counts.get(state) ?? 0, { state: state.toLowerCase() });
    }
  }
  const assigned = 'New target assignments of these groups';
  yield counter(`${metrics}_consumer_group_rebalance_total`, assigned, counters.targetAssignments);
  yield counter(`${metrics}_group_completed_rebalance_total`, 'Completed rebalances', counters.rebalances);
  yield counter(`${metrics}_offset_commit_total`, 'Committed offsets', counters.commits);
  yield counter(`${metrics}_offset_deletion_total`, 'Deleted offsets, including expired ones', counters.deletions);
  yield counter(`${metrics}_offset_expiration_total`, 'Expired offsets', counters.expirations);
  yield counter(`${metrics}_partition_load_total`, 'Loads of partitions of the offsets topic', counters.loads);
  yield counter(`${metrics}_partition_load_seconds_total`, 'Total time of these loads', counters.loadMs / 1000);
}
