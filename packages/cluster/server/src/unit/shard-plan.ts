/**
 * The settings of each shard, derived from those of the unit. Ids, ports and directories do not depend on the number of
 * shards, and the first shard has those of the unit. So a broker can grow into a unit, and a unit can grow further.
 */
import path from 'node:path';
import { assert, INT32_MAX, type NodeId } from '@moldau/base';
import { shardFolderName } from '@moldau/metadata';
import { allOf, ConfigError, demand, eachOf, NODE_CONFIGS } from '@moldau/settings';
import { type Address, formatAddress, PORT_MAX, parseAddress } from '../address.ts';
import type { ListenerConfig } from '../listeners.ts';
import type { NodeConfig } from '../node-config.ts';

/** Limits of memory. A value that is set was chosen for the machine, so the shards divide it. */
const SHARED_BUDGETS = ['remote.log.storage.cache.bytes', 'group.share.delayed.max.bytes', 'queue.ids.max.bytes'];

/** One broker of a unit. */
export interface ShardPlan {
  /** From 0. */
  readonly index: number;
  readonly nodeId: NodeId;
  /** All its settings, as `name=value`. */
  readonly sets: readonly string[];
}

interface ShardListener {
  readonly name: string;
  readonly listen: Address;
  readonly advertised: Address | undefined;
}

/** @throws ConfigError if derived ids or ports collide, or are out of bounds */
export function planShards(unit: NodeConfig, count: number): ShardPlan[] {
  const indexes = Array.from({ length: count }, (_, index) => index);
  const [budgets] = allOf(
    () => dividedBudgets(unit, count),
    () =>
      demand(
        unit.unit === undefined,
        'broker.unit cannot be set together with broker.shards, which derives it: remove it',
      ),
    () => checkIds(unit, indexes),
    () => checkPorts(unit, indexes),
  );
  const shared = { 'broker.unit': unit.nodeId, 'broker.shards': count, ...budgets };
  return indexes.map((index) => {
    const own = index === 0 ? {} : ownSettings(unit, index);
    const settings = { ...Object.fromEntries(unit.settings.allGiven), ...shared, ...own };
    const sets = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
    return { index, nodeId: shardId(unit, index), sets };
  });
}

export function shardId({ nodeId, settings }: NodeConfig, index: number): NodeId {
  return nodeId + index * settings.integer('broker.shard.id.step');
}

/**
 * Returns the directory of a shard other than the first. It lies within the unit's directory, which may be a mount point,
 * or the only place where the node may write.
 */
export function shardDirectory(unitDirectory: string, nodeId: NodeId): string {
  return path.join(unitDirectory, shardFolderName(nodeId));
}

/** Returns the id in the name of a {@link shardDirectory}, or undefined for any other name. */
export function shardIdOfDirectory(name: string): NodeId | undefined {
  const digits = /^unit-shard-(\d+)$/.exec(name)?.[1];
  return digits === undefined ? undefined : Number(digits);
}

function ownSettings(unit: NodeConfig, index: number): Record<string, string | number> {
  const nodeId = shardId(unit, index);
  const listeners = listenersOf(unit, index);
  const listed = (side: 'listen' | 'advertised'): string =>
    listeners.flatMap(({ name, [side]: address }) => (address ? [`${name}://${formatAddress(address)}`] : [])).join();
  return {
    'process.roles': 'broker',
    'node.id': nodeId,
    listeners: listed('listen'),
    'advertised.listeners': listed('advertised'),
    'log.dirs': unit.logDirs.map((directory) => shardDirectory(directory, nodeId)).join(),
    'metadata.log.dir': shardDirectory(unit.nodeDir, nodeId),
  };
}

/** The listeners that a unit has only once, of the controller and the admin port, count as those of the first shard. */
function listenersOf({ listeners, settings }: NodeConfig, index: number): ShardListener[] {
  const offset = index * settings.integer('broker.shard.port.step');
  const shifted = ({ host, port }: Address): Address => ({ host, port: port === 0 ? 0 : port + offset });
  const all: (ListenerConfig | undefined)[] = [listeners.roles.get('broker'), ...listeners.kafka];
  if (index === 0) all.push(listeners.roles.get('controller'), listeners.admin);
  return all
    .filter((listener) => listener !== undefined)
    .map(({ name, listen, advertised }) => ({
      name,
      listen: shifted(listen),
      advertised: advertised === undefined ? undefined : shifted(parseAddress(advertised, 'advertised.listeners')),
    }));
}

function dividedBudgets({ settings }: NodeConfig, count: number): Record<string, number> {
  const divided: Record<string, number> = {};
  eachOf(NODE_CONFIGS, ({ name, type }) => {
    if (!SHARED_BUDGETS.includes(name) || settings.given(name) === undefined) return;
    assert(type.kind === 'integer', 'a budget is a number of bytes', { name });
    const bytes = Math.floor(settings.integer(name) / count);
    if (bytes < type.min) {
      throw new ConfigError(
        `${name} is divided among ${count} shards, and each needs ${type.min} bytes: set it to at least ${count * type.min}`,
      );
    }
    divided[name] = bytes;
  });
  return divided;
}

function checkIds(unit: NodeConfig, indexes: readonly number[]): void {
  const step = unit.settings.integer('broker.shard.id.step');
  if (unit.nodeId >= step) {
    throw new ConfigError(
      `node.id ${unit.nodeId} is not below broker.shard.id.step ${step}, so two units could derive the same id: set the step above every node.id of the cluster`,
    );
  }
  for (const index of indexes.slice(1)) {
    const nodeId = shardId(unit, index);
    const derived = `shard ${index} would have the id ${nodeId}`;
    if (nodeId > INT32_MAX)
      throw new ConfigError(`${derived}, which is above ${INT32_MAX}: lower broker.shard.id.step`);
    if (unit.voters.some((voter) => voter.nodeId === nodeId))
      throw new ConfigError(
        `${derived}, which a controller has: set broker.shard.id.step above every node.id of the cluster`,
      );
  }
}

function checkPorts(unit: NodeConfig, indexes: readonly number[]): void {
  const owners = new Map<string, { readonly index: number; readonly name: string }>();
  for (const index of indexes) {
    for (const { name, listen, advertised = listen } of listenersOf(unit, index)) {
      const claim = (use: string, { port }: Address): void => {
        if (port === 0) return;
        const wish = `the listener ${name} of shard ${index} would ${use}`;
        if (port > PORT_MAX)
          throw new ConfigError(`${wish}, but ports end at ${PORT_MAX}: lower broker.shard.port.step`);
        const owner = owners.get(use) ?? { index, name };
        if (owner.index !== index) {
          throw new ConfigError(
            `${wish}, as ${owner.name} of shard ${owner.index} does: change that port, or broker.shard.port.step`,
          );
        }
        owners.set(use, owner);
      };
      claim(`use port ${listen.port}`, listen);
      claim(`advertise ${formatAddress(advertised)}`, advertised);
    }
  }
}
