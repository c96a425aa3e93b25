import { NO_LEADER, type Offset } from '@moldau/base';
import { isReassigning } from '@moldau/metadata';
import { newestImage, partitionsOf } from '../checkers/partition-state.ts';
import type { Observation } from '../observation.ts';
import type { World } from './world.ts';

const lagging = new WeakMap<Observation, ReadonlySet<string>>();

/** Returns the partitions with a replica that does not end at the leader's high watermark. */
function unreplicated(observation: Observation): ReadonlySet<string> {
  const known = lagging.get(observation);
  if (known !== undefined) return known;
  const ends = new Map<string, Offset>();
  for (const { replicas } of observation.brokers)
    for (const { key, role, highWatermark } of replicas)
      if (role === 'leader' && !ends.has(key)) ends.set(key, highWatermark);
  const found = new Set<string>();
  for (const { replicas } of observation.brokers)
    for (const { key, endOffset } of replicas) if (endOffset !== ends.get(key)) found.add(key);
  lagging.set(observation, found);
  return found;
}

/** Returns what the healed cluster still lacks; empty if it is whole. */
export function livenessProblems(world: World): string[] {
  const { observation } = world.watch;
  const { quorum, brokers } = observation;
  const image = newestImage(observation);
  const leader = quorum.find(({ role }) => role === 'leader');
  if (image === undefined || leader === undefined) return ['the quorum has no leader'];
  const found = controllerProblems(world);
  for (const brokerId of world.brokers.keys()) {
    const view = brokers.find((broker) => broker.brokerId === brokerId);
    const state = image.brokers.get(brokerId);
    if (view === undefined || state === undefined) found.push(`broker ${brokerId} has not registered`);
    else if (state.fenced || state.shuttingDown || state.brokerEpoch !== view.brokerEpoch)
      found.push(`broker ${brokerId} is fenced`);
    else if (state.demotion !== undefined) found.push(`broker ${brokerId} is demoted: ${state.demotion.evidence}`);
    else if (view.image.offset < leader.commitIndex) found.push(`broker ${brokerId} is at ${view.image.offset}`);
    else if (world.options.lasting && state.demotion) found.push(`broker ${brokerId} is demoted`);
  }
  for (const { key, topicId, state } of partitionsOf(image)) {
    const name = (): string => `${image.topics.get(topicId)?.name}/${state.partition}`;
    if (world.ghost.unsettled.get(key)?.exempt === undefined && world.ghost.unsettled.has(key))
      found.push(`${name()} has not started its epoch after an unclean election`);
    if (world.ghost.backup.unborn.has(key))
      found.push(`${name()} has not recovered from the bucket, leader ${state.leader}`);
    if (world.ghost.promised(key) === undefined) continue;
    if (state.leader === NO_LEADER) found.push(`${name()} has no leader, isr ${state.isr} elr ${state.elr}`);
    else if (isReassigning(state))
      found.push(`${name()} is being reassigned, adding ${state.addingReplicas}, isr ${state.isr}`);
    else if (state.isr.length < state.replicas.length) found.push(`${name()} has isr ${state.isr} elr ${state.elr}`);
    else if (unreplicated(observation).has(key)) found.push(`${name()} has records that are not replicated yet`);
  }
  return found;
}

/** Returns the controllers that do not vote, or have not caught up. */
export function controllerProblems(world: World): string[] {
  const { quorum } = world.watch.observation;
  const leader = quorum.find(({ role }) => role === 'leader');
  if (leader === undefined) return ['the quorum has no leader'];
  const found: string[] = [];
  for (const nodeId of world.controllers.keys()) {
    const own = quorum.find((view) => view.nodeId === nodeId);
    if (own === undefined) found.push(`controller ${nodeId} has not joined`);
    else if (own.image.offset < leader.commitIndex) found.push(`controller ${nodeId} is at ${own.image.offset}`);
    else if (!leader.voters.some((voter) => voter.nodeId === nodeId && voter.directoryId === own.directoryId))
      found.push(`controller ${nodeId} is not a voter`);
  }
  return found;
}
