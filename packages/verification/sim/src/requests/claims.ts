/**
 * What a client can send to an open cluster in the name of a node. The claims are built from the true metadata, so they
 * pass the checks of ids and epochs. They may rightly fence a broker or take a replica away, but must end no node.
 */

import { randomUuid } from '@moldau/base';
import type { ControllerInspection } from '@moldau/controller';
import { HeartbeatRequest } from '@moldau/proto';
import type { SimRandom } from '@moldau/sim-host';
import { brokerAddress, CONTROLLER_IDS, controllerAddress } from '../world/names.ts';
import { oneOf } from './boundaries.ts';
import type { TrustingMethod } from './endpoints.ts';
import type { Message } from './shape.ts';

/** An id that no broker of the cluster has. */
const NEW_BROKER_ID = 9;
const QUORUM_PROTOCOL_VERSION = 1;
const CREDIT_BYTES = 4_096;

export interface Claim {
  readonly method: TrustingMethod;
  readonly address: string;
  readonly request: Message;
}

/** The active controller. */
export type Active = { readonly nodeId: number } & Pick<ControllerInspection, 'image' | 'directoryId' | 'quorum'>;

/** Returns the valid messages of one call or stream. */
export function drawClaims(random: SimRandom, active: Active): Claim[] {
  return oneOf(random, [register, heartbeat, alterIsr, reportReplica, deliver, follow, follow])(random, active);
}

function register(random: SimRandom, { nodeId, image }: Active): Claim[] {
  const known = oneOf(random, [...image.brokers.values()]);
  const brokerId = random.chance(0.8) ? NEW_BROKER_ID : known.brokerId;
  const registration = { ...known, brokerId, incarnationId: randomUuid(random), grpcAddress: brokerAddress(brokerId) };
  const request = { clusterId: image.clusterId, registration, damaged: [faultOf(random, image)] };
  return [{ method: 'Controller/RegisterBroker', address: controllerAddress(nodeId), request }];
}

function heartbeat(random: SimRandom, { nodeId, image }: Active): Claim[] {
  const { brokerId, brokerEpoch } = oneOf(random, [...image.brokers.values()]);
  return [1, 2].map((sequence) => {
    const state = { appliedOffset: image.offset, ready: true, wantsShutdown: random.chance(0.02) };
    const request = { ...HeartbeatRequest.create({ brokerId, brokerEpoch, sequence, ...state }) };
    return { method: 'Controller/Heartbeat', address: controllerAddress(nodeId), request };
  });
}

function alterIsr(random: SimRandom, { nodeId, image }: Active): Claim[] {
  const { topicId, partition, leader, leaderEpoch, partitionEpoch, replicas } = partitionOf(random, image);
  const members = replicas.filter(({ brokerId }) => brokerId === leader || random.chance(0.7));
  const isr = members.map(({ brokerId }) => identityOf(image, brokerId));
  const request = {
    ...identityOf(image, leader),
    partitions: [{ topicId, partition, leaderEpoch, partitionEpoch, isr }],
  };
  return [{ method: 'Controller/AlterPartition', address: controllerAddress(nodeId), request }];
}

function reportReplica(random: SimRandom, { nodeId, image }: Active): Claim[] {
  const request = {
    ...identityOf(image, oneOf(random, [...image.brokers.keys()])),
    replicas: [faultOf(random, image)],
  };
  return [{ method: 'Controller/ReportReplicas', address: controllerAddress(nodeId), request }];
}

/** Raft assumes that its peers do not lie about logs, so only messages without entries or indexes are sent. */
function deliver(random: SimRandom, { nodeId, directoryId, image, quorum }: Active): Claim[] {
  const fromId = oneOf(random, [...CONTROLLER_IDS, NEW_BROKER_ID]);
  const request = {
    protocolVersion: QUORUM_PROTOCOL_VERSION,
    clusterId: image.clusterId,
    from: { nodeId: fromId, directoryId: randomUuid(random), address: controllerAddress(fromId) },
    toNodeId: nodeId,
    toDirectoryId: directoryId,
    term: quorum.term,
    body: { kind: oneOf(random, ['observe', 'timeoutNow']), value: {} },
  };
  return [{ method: 'Quorum/Deliver', address: controllerAddress(nodeId), request }];
}

function follow(random: SimRandom, { image }: Active): Claim[] {
  const { topicId, partition, leader, leaderEpoch, replicas } = partitionOf(random, image);
  const { brokerId, incarnationId: replicaIncarnation } = oneOf(random, replicas);
  const hello = {
    ...identityOf(image, brokerId),
    clusterId: image.clusterId,
    kind: oneOf(random, ['live', 'catch-up']),
  };
  const of = { subscription: 1, leaderEpoch, logStart: 0, round: 0, creditBytes: CREDIT_BYTES };
  const subscribe = { ...of, topicId, partition, replicaIncarnation, logEnd: 0, lastEpoch: -1, damaged: false };
  const none = { subscribe: [], progress: [], unsubscribe: [] };
  return [
    { ...none, hello, subscribe: [subscribe] },
    { ...none, progress: [{ ...of, countedEnd: oneOf(random, [0, 1, 2]) }] },
    { ...none, unsubscribe: [{ subscription: 1 }] },
  ].map((request) => ({ method: 'Replication/Replicate', address: brokerAddress(leader), request }));
}

function partitionOf(random: SimRandom, { topics }: Active['image']) {
  return oneOf(random, oneOf(random, [...topics.values()]).partitions);
}

function identityOf({ brokers }: Active['image'], brokerId: number): Message {
  return { brokerId, brokerEpoch: brokers.get(brokerId)?.brokerEpoch ?? -1 };
}

function faultOf(random: SimRandom, image: Active['image']): Message {
  const { topicId, partition } = partitionOf(random, image);
  return { topicId, partition, fault: oneOf(random, ['damaged', 'offline']) };
}
