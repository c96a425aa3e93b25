import { isIP } from 'node:net';
import { formatAddress, isLoopback } from '@moldau/base';
import { CONFIG_DIRECTORY } from '@moldau/settings';
import { type Holder, lockedNodeSettings, nodeHolder } from '../../../authority/holder.ts';
import { usageError } from '../../../cli-error.ts';

/** The node of one machine. */
export interface PlannedNode {
  readonly id: number;
  readonly holder: Holder;
  /** The name or address that others connect to. */
  readonly host: string;
  readonly roles: string;
  readonly grpcAddress: string;
  readonly settings: ReadonlyMap<string, string>;
}

/** What the options of the command say. */
interface Choices {
  readonly data?: string | undefined;
  /** One for each machine. */
  readonly zones?: readonly string[] | undefined;
  readonly minInsyncZones?: number | undefined;
}

/** The fewest machines of which one may fail. */
export const TOLERANT_MACHINES_MIN = 3;

const DATA_DEFAULT = `${CONFIG_DIRECTORY}/data`;
const ALL_ADDRESSES = '0.0.0.0';
const PORTS = { CONTROLLER: 19090, GRPC: 19100, KAFKA: 9092, ADMIN: 19644 } as const;

/**
 * Returns a broker for each machine. The first three are also controllers; in a smaller cluster only the first is,
 * because two voters would stop at the failure of either.
 *
 * @param foundingCount how many of the machines the cluster began with. Later ones change nothing for them
 * @throws CliError
 */
export function planNodes(
  machines: readonly string[],
  foundingCount: number,
  { data = DATA_DEFAULT, zones, minInsyncZones }: Choices,
): PlannedNode[] {
  const holders = machines.map(nodeHolder);
  const hosts = holders.map(dialledHost);
  checkDialled(hosts);
  checkApart(holders.map(boundHost), data);
  if (zones !== undefined && (zones.length !== machines.length || zones.includes('')))
    throw usageError(
      `--zones must name a zone for each of the ${machines.length} machines`,
      'write --zones west,east,west',
    );
  checkMinimum(new Set(zones?.slice(0, foundingCount)).size, minInsyncZones);
  const voters = hosts
    .slice(0, foundingCount < TOLERANT_MACHINES_MIN ? 1 : TOLERANT_MACHINES_MIN)
    .map((host, at) => `${at + 1}@${addressOf('CONTROLLER', host)}`);
  // A file that is written on Windows must also work on Linux.
  const locking = [...lockedNodeSettings(CONFIG_DIRECTORY)].map(
    ([name, value]) => [name, value.replace(`${CONFIG_DIRECTORY}\\`, `${CONFIG_DIRECTORY}/`)] as const,
  );
  return holders.map((holder, at) => {
    const [id, host, bound] = [at + 1, dialledHost(holder), boundHost(holder)];
    const isVoter = at < voters.length;
    const roles = isVoter ? 'broker,controller' : 'broker';
    const names = (['CONTROLLER', 'GRPC', 'KAFKA'] as const).filter((name) => isVoter || name !== 'CONTROLLER');
    const listenersAt = (where: string): string => names.map((name) => `${name}://${addressOf(name, where)}`).join();
    const settings = new Map([
      ['process.roles', roles],
      ['node.id', String(id)],
      ['controller.quorum.voters', voters.join()],
      ['listeners', listenersAt(bound)],
      ['advertised.listeners', listenersAt(host)],
      ['admin.listener', `https://${addressOf('ADMIN', bound)}`],
      ['metadata.log.dir', data],
      ['log.dirs', `${data}/log`],
      ['default.replication.factor', String(Math.min(foundingCount, TOLERANT_MACHINES_MIN))],
      ...locking,
    ]);
    const zone = zones?.[at];
    if (zone !== undefined) settings.set('broker.rack', zone);
    if (minInsyncZones !== undefined) settings.set('min.insync.zones', String(minInsyncZones));
    return { id, holder, host, roles, grpcAddress: addressOf('GRPC', host), settings };
  });
}

/** With two zones, each minimum gives something up, so no default is right. */
function checkMinimum(zoneCount: number, minInsyncZones: number | undefined): void {
  if (zoneCount === 2 && minInsyncZones === undefined)
    throw usageError(
      'a cluster in two zones needs --min-insync-zones',
      'with 2, the loss of a zone stops writes and loses no acknowledged record. With 1, writes go on and records may be lost',
    );
  // Topics get no more replicas than that by default.
  const max = Math.min(Math.max(zoneCount, 1), TOLERANT_MACHINES_MIN);
  if ((minInsyncZones ?? 1) > max)
    throw usageError(
      `--min-insync-zones can be at most ${max} with these zones`,
      'lower it, or name more zones with --zones',
    );
}

function checkDialled(hosts: readonly string[]): void {
  const twice = hosts.find((host, at) => hosts.indexOf(host) < at);
  if (twice !== undefined)
    throw usageError(`${twice} is given twice`, 'for several nodes on one machine, use 127.0.0.1 127.0.0.2 127.0.0.3');
  const isLocal = hosts.every(isLoopback);
  const unreachable = hosts.find((host) => /^(\*.*|[0.:]+)$/.test(host) || (isLoopback(host) && !isLocal));
  if (unreachable !== undefined)
    throw usageError(
      `other machines cannot connect to ${unreachable}`,
      'name each machine first as the others reach it',
    );
}

/** Refuses nodes that would take each other's ports or data. */
function checkApart(bound: readonly string[], data: string): void {
  const shared = bound.find((host, at) => host !== ALL_ADDRESSES && bound.indexOf(host) < at);
  if (shared !== undefined)
    throw usageError(`two nodes would listen on ${shared}`, 'give each machine its own address first');
  if (data !== DATA_DEFAULT && bound.filter(isLoopback).length > 1)
    throw usageError(
      `these nodes run on one machine, and cannot share ${data}`,
      'leave out --data: each node then keeps its data in its own folder',
    );
}

function dialledHost({ hosts: [first = ''] }: Holder): string {
  return first;
}

/** A node does not listen on its name, because many machines resolve their own name to loopback. */
function boundHost(holder: Holder): string {
  if (isLoopback(dialledHost(holder))) return dialledHost(holder);
  return holder.hosts.find((host) => isIP(host) !== 0 && !isLoopback(host)) ?? ALL_ADDRESSES;
}

function addressOf(listener: keyof typeof PORTS, host: string): string {
  return formatAddress({ host, port: PORTS[listener] });
}
