import type { Logger } from '@moldau/base';
import type { ConnectionShares } from '@moldau/host';
import { LOG_DIRECTORY_CONFIG_DEFAULT } from '@moldau/log';
import { ADMIN_CONNECTIONS_MAX } from './admin/admin-server.ts';
import type { NodeConfig } from './node-config.ts';

/** An open segment has a descriptor for each of four lanes, and two for durable writes. */
const SEGMENT_DESCRIPTORS = 6;
const OPEN_SEGMENTS_MIN = 4;
/** For each data directory: the journal, the lock, the files of a checkpoint or a compaction, and 16 removed ones. */
const DIRECTORY_DESCRIPTORS = 48;
/** Node's own, the listening sockets, and the files of the metadata. */
const PROCESS_DESCRIPTORS = 64;
/** Connections that the node makes itself: to controllers, leaders, coordinators and the bucket. */
const OUTGOING_MAX = 2048;
/** The same bound for the controller's listener in a node that is also a broker. */
const CONTROLLER_CONNECTIONS_MAX = 4096;
/** Connections of a listener that are kept for nodes. */
const NODES_RESERVE_MAX = 1024;
/** Connections that the clients of one protocol leave to those of the other. */
const PROTOCOL_RESERVE_MAX = 256;
/** Under a limit that leaves fewer, a node could not work at all. Its files then wait for descriptors. */
const CONNECTIONS_MIN = 32;

/** How a process divides its file descriptors. */
export interface DescriptorPlan {
  readonly descriptorsMax: number;
  /** For each data directory. */
  readonly openSegmentsMax: number;
  readonly connections: ConnectionShares;
}

/** Files get what they need, up to half of the limit. Connections get what is left. */
export function planDescriptors(
  descriptorsMax: number,
  { roles, logDirs }: Pick<NodeConfig, 'roles' | 'logDirs'>,
): DescriptorPlan {
  const directories = roles.has('broker') ? logDirs.length : 0;
  const fitting = (descriptorsMax / 2 / Math.max(1, directories) - DIRECTORY_DESCRIPTORS) / SEGMENT_DESCRIPTORS;
  const openSegmentsMax = Math.min(
    LOG_DIRECTORY_CONFIG_DEFAULT.openSegmentsMax,
    Math.max(OPEN_SEGMENTS_MIN, Math.floor(fitting)),
  );
  const files = PROCESS_DESCRIPTORS + directories * (DIRECTORY_DESCRIPTORS + openSegmentsMax * SEGMENT_DESCRIPTORS);
  const outgoing = Math.min(OUTGOING_MAX, Math.floor(descriptorsMax / 16));
  const incoming = Math.max(CONNECTIONS_MIN, descriptorsMax - files - outgoing - ADMIN_CONNECTIONS_MAX);
  return { descriptorsMax, openSegmentsMax, connections: shares(incoming, roles) };
}

function shares(incoming: number, roles: NodeConfig['roles']): ConnectionShares {
  if (!roles.has('broker')) return { clients: 0, protocol: 0, nodes: 0, ...controllerShares(incoming) };
  const eighth = Math.floor(incoming / 8);
  const controller = roles.has('controller') ? Math.min(CONTROLLER_CONNECTIONS_MAX, eighth) : 0;
  const nodes = Math.min(NODES_RESERVE_MAX, eighth);
  const clients = incoming - controller - nodes;
  return {
    clients,
    protocol: clients - Math.min(PROTOCOL_RESERVE_MAX, eighth),
    nodes,
    ...controllerShares(controller),
  };
}

function controllerShares(controller: number): Pick<ConnectionShares, 'controller' | 'controllerNodes'> {
  return { controller, controllerNodes: Math.min(NODES_RESERVE_MAX, Math.floor(controller / 2)) };
}

/** Warns if the descriptors end before `max.connections`, or before the usual number of open segments. */
export function reviewDescriptors(
  { descriptorsMax, openSegmentsMax, connections }: DescriptorPlan,
  { roles, settings }: Pick<NodeConfig, 'roles' | 'settings'>,
  logger: Logger,
): void {
  const isBroker = roles.has('broker');
  const given = settings.integer('max.connections');
  const inForce = isBroker ? connections.protocol : connections.controller - connections.controllerNodes;
  if (inForce < given) {
    const fields = { setting: 'max.connections', given, inForce, descriptorsMax };
    logger.warn('setting cannot be reached with this limit of file descriptors: raise ulimit -n', fields);
  }
  if (isBroker && openSegmentsMax < LOG_DIRECTORY_CONFIG_DEFAULT.openSegmentsMax) {
    const fields = { openSegmentsMax, descriptorsMax };
    logger.warn('fewer segments stay open with this limit of file descriptors: raise ulimit -n', fields);
  }
}
