/** Builds what the operator sees. The defaults are a whole release of three controllers and three brokers. */
import type { BrokerDescription, PartitionDescription, QuorumMember } from '@moldau/client';
import {
  type ClusterView,
  type Declared,
  NO_NOTES,
  type NodePod,
  type NodeSet,
  type Role,
  type Site,
  type View,
  type Wish,
} from '../../../deploy/chart/operator/view.mts';

export const NOW_MS = 1_000_000;
export const DECLARED: Declared = {
  checksum: 'a',
  replicas: 3,
  shards: 1,
  updatePartition: 0,
  confirmScaleIn: 0,
  zonesMin: 0,
  moveRate: '',
};

export const EAST: Site = {
  name: 'east',
  firstId: 100,
  controllerAddresses: ['east-0:1', 'east-1:1'],
  firstIds: { west: 0, east: 100, north: 200 },
  voters: ['1000@west-0:1', '1100@east-0:1', '1200@north-0:1'],
};

/** A pod is its state, with `old` before it if it is outdated. */
export type PodText = NodePod['state'] | `old ${NodePod['state']}`;

export function setOf(role: Role, pods: readonly PodText[], declared: Partial<Declared> = {}, sinceMs = 0): NodeSet {
  return {
    name: role,
    resourceVersion: '1',
    declared: { ...DECLARED, replicas: pods.length, ...declared },
    replicas: pods.length,
    isObserved: true,
    isOnDelete: true,
    holdsStaleTemplate: false,
    pods: pods
      .map((text, ordinal) => {
        const state = text.replace('old ', '') as NodePod['state'];
        return {
          name: `${role}-${ordinal}`,
          uid: 'u',
          ordinal,
          isOutdated: text !== state,
          state,
          sinceMs,
          hasServed: state === 'ready',
          detail: '',
        };
      })
      .reverse(),
  };
}

export function ready(length: number): PodText[] {
  return Array.from({ length }, () => 'ready');
}

export function brokerOf(brokerId: number, fields: Partial<BrokerDescription> = {}): BrokerDescription {
  const unit = brokerId % 10_000;
  const place = { grpcAddress: `broker-${unit}.broker:19100`, kafkaAddress: '', rack: `zone-${unit}`, host: '', unit };
  return { brokerId, ...place, brokerEpoch: 1, fenced: false, shuttingDown: false, cordoned: false, ...fields };
}

export function memberOf(ordinal: number, fields: Partial<QuorumMember> = {}): QuorumMember {
  const address = `controller-${ordinal}.controller:19090`;
  return { nodeId: 1000 + ordinal, directoryId: 'd', address, logEndOffset: 9n, lastContactMs: 0, ...fields };
}

interface ClusterParts extends Partial<PartitionDescription> {
  readonly moreBrokers?: readonly BrokerDescription[];
  readonly voters?: readonly QuorumMember[];
  readonly observers?: readonly QuorumMember[];
  readonly minInsyncZones?: number;
}

/** It has one partition, and controller 1002 is active. */
export function clusterOf(parts: ClusterParts = {}): ClusterView {
  const {
    moreBrokers = [],
    voters = [0, 1, 2].map((each) => memberOf(each)),
    observers = [],
    minInsyncZones = 1,
    replicas = [0, 1, 2],
    ...fields
  } = parts;
  const empty = { elr: [], addingReplicas: [], removingReplicas: [], offlineReplicas: [] };
  const partitions = [{ partition: 0, leaderId: 0, leaderEpoch: 0, replicas, isr: replicas, ...empty, ...fields }];
  return {
    brokers: [...[0, 1, 2].map((id) => brokerOf(id)), ...moreBrokers],
    topics: [{ name: 'orders', topicId: 't', minInsyncZones, partitions }],
    quorum: { clusterId: 'c', leaderId: 1002, epoch: 1, commitOffset: 9n, voters, observers },
  };
}

export function wishOf(roles: Partial<Record<Role, Partial<Declared>>>): Wish {
  const [controller, broker] = [
    { ...DECLARED, ...roles.controller },
    { ...DECLARED, ...roles.broker },
  ];
  return { startedMs: 1, untilMs: NOW_MS + 1, replaces: 'a', roles: { controller, broker } };
}

export type ViewParts = Partial<Omit<View, 'sets'> & View['sets']>;

export function viewOf({
  controller = setOf('controller', ready(3)),
  broker = setOf('broker', ready(3)),
  ...rest
}: ViewParts): View {
  return {
    nowMs: NOW_MS,
    sets: { controller, broker },
    cluster: clusterOf(),
    unreachable: new Map(),
    isWayBack: false,
    wish: undefined,
    notes: NO_NOTES,
    ...rest,
  };
}
