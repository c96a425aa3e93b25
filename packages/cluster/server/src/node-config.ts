import { randomBytes } from 'node:crypto';
import path from 'node:path';
import { assert, type NodeId, uuidFromBytes, uuidToBytes } from '@moldau/base';
import { PLATFORM, type Platform } from '@moldau/host/platform';
import {
  allOf,
  CLUSTER_DEFAULT_NAMES,
  ConfigError,
  demand,
  eachOf,
  Faults,
  GREATER_UNITS,
  type Settings,
} from '@moldau/settings';
import { formatAddress, parseAddress } from './address.ts';
import { authorizerSettings } from './authorizer-settings.ts';
import { checkExposure } from './exposure.ts';
import { allListeners, type ListenerConfig, type Listeners, type Role, readListeners } from './listeners.ts';
import { reviewOAuthSettings } from './oauth-settings.ts';
import { authenticationSettings, checkSasl, tokenListeners } from './sasl-settings.ts';
import { type StorageConfig, storageConfig } from './storage/storage-settings.ts';
import { principalsOf, readTls, type TlsConfig } from './tls/tls-config.ts';
import { wantedShards } from './unit/shard-count.ts';
import { registryOf } from './validation-settings.ts';

/** One controller of `controller.quorum.voters`. */
interface VoterAddress {
  readonly nodeId: NodeId;
  readonly address: string;
}

/** Configuration of a node, checked for contradictions. Tunables stay in `settings`. */
export interface NodeConfig {
  readonly nodeId: NodeId;
  readonly roles: ReadonlySet<Role>;
  readonly clusterId: string | undefined;
  readonly voters: readonly VoterAddress[];
  readonly listeners: Listeners;
  readonly tls: TlsConfig;
  /** Data directories of a broker; empty for a controller. */
  readonly logDirs: readonly string[];
  /** Directory for the metadata and `node.json`. */
  readonly nodeDir: string;
  /** The bucket of a broker. */
  readonly storage: StorageConfig | undefined;
  readonly rack: string | undefined;
  readonly host: string | undefined;
  /** The unit of which the broker is a shard. */
  readonly unit: NodeId | undefined;
  /** The value of `broker.shards`. A shard has the number that its unit runs. */
  readonly shards: number | 'auto';
  /** Initial values for a new quorum, see {@link initialClusterConfigs}. */
  readonly initialConfigs: ReadonlyMap<string, string>;
  readonly settings: Settings;
}

/** @throws ConfigError with each setting that is missing or contradicts another. A check that needs a faulty one is left out. */
export function nodeConfig(settings: Settings, platform: Platform = PLATFORM): NodeConfig {
  const faults = new Faults();
  const required = <T>(name: string, read: (name: string) => T): T | undefined =>
    faults.of(() => {
      if (!settings.given(name)) throw new ConfigError(`${name} is missing: every node needs it`);
      return read(name);
    });
  const roles = required(
    'process.roles',
    (name) => new Set(settings.list(name).filter((role) => role === 'broker' || role === 'controller')),
  );
  const nodeId = required('node.id', (name) => settings.integer(name));
  const voters = required('controller.quorum.voters', (name) => parseVoters(settings.list(name)));
  const nodeDir = required('metadata.log.dir', (name) => directoryOf(name, settings.text(name) ?? '', platform));
  const logDirs = faults.of(() => eachOf(settings.list('log.dirs'), (each) => directoryOf('log.dirs', each, platform)));
  const listeners = roles && readListeners(settings, roles, faults);
  const tls = listeners && faults.of(() => readTls(settings, listeners));
  const storage = roles?.has('broker') ? faults.of(() => storageConfig(settings)) : undefined;
  const shards = faults.of(() => wantedShards(settings));
  const initialConfigs = faults.of(() => initialClusterConfigs(settings));
  const own = voters?.find((voter) => voter.nodeId === nodeId);
  const checks = [
    () => listeners && !settings.flag('insecure.listeners') && checkExposure(listeners, tls, faults),
    () => listeners && checkPorts(listeners, faults),
    () => checkClusterId(settings.text('cluster.id')),
    () => roles && checkRoles(settings, { roles, own }, faults),
    () => checkSessionTimeouts(settings),
    () => own && checkOwnAddress(own, listeners?.roles.get('controller')),
    () => logDirs && checkLogDirs(logDirs, { nodeDir, bucketDir: storage?.directory }, faults),
    ...(roles?.has('broker') ? brokerChecks(settings, listeners) : []),
  ];
  for (const check of checks) faults.of(check);
  if (faults.count > 0) throw faults.error();
  const hasParts = roles && voters && nodeDir && logDirs && listeners && tls && shards && initialConfigs;
  assert(!!hasParts && nodeId !== undefined, 'only a fault leaves a part unread');
  return {
    nodeId,
    roles,
    clusterId: settings.text('cluster.id'),
    voters,
    listeners,
    tls,
    logDirs,
    nodeDir,
    storage,
    rack: settings.text('broker.rack'),
    host: settings.text('broker.host'),
    unit: settings.given('broker.unit') === undefined ? undefined : settings.integer('broker.unit'),
    shards,
    initialConfigs,
    settings,
  };
}

/** Reads what a broker will read at its start, only to find the faults. */
function brokerChecks(settings: Settings, listeners: Listeners | undefined): (() => unknown)[] {
  const all = listeners ? allListeners(listeners) : [];
  return [
    () => authenticationSettings(settings),
    () => eachOf(all, (listener) => checkSasl(settings, listener)),
    () => listeners && reviewOAuthSettings(settings, tokenListeners(settings, all), { warn: () => undefined }),
    () => authorizerSettings(settings),
    () => principalsOf(settings, 'users.export.principals'),
    () => principalsOf(settings, 'users.import.principals'),
    () => registryOf(settings),
  ];
}

/**
 * Returns the initial values of cluster-wide configs that this node would give a new quorum, by their names in the
 * cluster.
 *
 * @throws ConfigError if a value is given in two units
 */
export function initialClusterConfigs(settings: Settings): ReadonlyMap<string, string> {
  const configs = new Map<string, string>();
  const copy = (name: string): void => {
    const text = settings.given(name);
    if (text !== undefined) configs.set(name, text);
  };
  const convert = ({ name, of, factor }: (typeof GREATER_UNITS)[number]): void => {
    if (settings.given(name) === undefined) return;
    const twice = [of, ...GREATER_UNITS.filter((unit) => unit.of === of).map((unit) => unit.name)].filter(
      (each) => settings.given(each) !== undefined,
    );
    demand(twice.length === 1, `${twice.join(' and ')} set the same config: keep one of them`);
    // -1 means "no limit" in each unit.
    configs.set(of, String(Math.max(settings.integer(name) * factor, -1)));
  };
  allOf(
    () => eachOf(CLUSTER_DEFAULT_NAMES, copy),
    () => eachOf(GREATER_UNITS, convert),
  );
  return configs;
}

function parseVoters(voters: readonly string[]): VoterAddress[] {
  const setting = 'controller.quorum.voters';
  const [ids, addresses] = [new Set<NodeId>(), new Set<string>()];
  return eachOf(voters, (voter) => {
    const [, id, place] = /^(\d{1,9})@(.+)$/.exec(voter) ?? [];
    demand(place !== undefined, `${setting} must be a list of id@host:port, not ${JSON.stringify(voter)}`);
    const [nodeId, address] = [Number(id), formatAddress(parseAddress(place, setting))];
    const [isNewId, isNewAddress] = [!ids.has(nodeId), !addresses.has(address) || address.endsWith(':0')];
    ids.add(nodeId);
    addresses.add(address);
    allOf(
      () => demand(isNewId, `${setting} has the same node id twice`),
      () => demand(isNewAddress, `${setting} has the same address twice: each controller needs its own`),
    );
    return { nodeId, address };
  });
}

function checkClusterId(clusterId: string | undefined): void {
  if (clusterId === undefined) return;
  // 22 characters encode 132 bits but an id has 128, so the last character has several spellings for the same id.
  if (/^[A-Za-z0-9_-]{22}$/.test(clusterId) && uuidFromBytes(uuidToBytes(clusterId)) === clusterId) return;
  throw new ConfigError(
    'cluster.id must be 16 random bytes as 22 characters of URL-safe base64, such as ' +
      `"${uuidFromBytes(randomBytes(16))}"`,
  );
}

function checkSessionTimeouts(settings: Settings): void {
  const [shortest, longest] = ['group.min.session.timeout.ms', 'group.max.session.timeout.ms'] as const;
  if (settings.integer(shortest) <= settings.integer(longest)) return;
  throw new ConfigError(
    `${shortest}=${settings.integer(shortest)} is above ${longest}=${settings.integer(longest)}: no member could join a group`,
  );
}

/** A properties file turns `C:\data` into `C:data`, which Windows would create in the working directory. */
function directoryOf(setting: string, text: string, platform: Platform): string {
  if (!(platform.hasDriveLetters && /^[a-z]:(?![\\/])/i.test(text))) return path.resolve(text);
  throw new ConfigError(
    `${setting} has ${JSON.stringify(text)}, without a slash after the drive. A properties file drops single backslashes: write C:/data or C:\\\\data`,
  );
}

function checkLogDirs(
  logDirs: readonly string[],
  { nodeDir, bucketDir }: Readonly<Record<'nodeDir' | 'bucketDir', string | undefined>>,
  faults: Faults,
): void {
  for (const directory of logDirs) {
    if (bucketDir !== undefined && isWithin(bucketDir, directory))
      faults.add(`remote.log.storage.url must not be in log.dirs (${directory}): all brokers share it`);
    if (nodeDir !== undefined && isWithin(nodeDir, directory))
      faults.add(
        `metadata.log.dir ${nodeDir} must not be in log.dirs (${directory}): that directory is only for records`,
      );
  }
}

function isWithin(inner: string, outer: string): boolean {
  const relative = path.relative(outer, inner);
  return relative === '' || !(relative.startsWith('..') || path.isAbsolute(relative));
}

function checkPorts(listeners: Listeners, faults: Faults): void {
  const seen = new Set<number>();
  for (const { port } of allListeners(listeners).map(({ listen }) => listen)) {
    if (port !== 0 && seen.has(port)) faults.add(`port ${port} is used by two listeners of this node`);
    seen.add(port);
  }
}

/** Compares the ports only, because a host may have several names. */
function checkOwnAddress(own: VoterAddress, listener: ListenerConfig | undefined): void {
  if (listener === undefined) return;
  const dialled = listener.advertised ?? formatAddress(listener.listen);
  const ports = [own.address, dialled].map((address) => parseAddress(address, 'listeners').port);
  if (ports.includes(0) || ports[0] === ports[1]) return;
  throw new ConfigError(
    `controller.quorum.voters has this node at ${own.address}, but its CONTROLLER listener is at ${dialled}: ` +
      'use the same port, or set the port that others connect to in advertised.listeners',
  );
}

function checkRoles(
  settings: Settings,
  { roles, own }: { roles: ReadonlySet<Role>; own: VoterAddress | undefined },
  faults: Faults,
): void {
  if (roles.has('broker') && settings.list('log.dirs').length === 0) {
    faults.add('log.dirs is missing: a broker stores its records there');
  }
  if (!roles.has('broker') && settings.list('log.dirs').length > 0) {
    faults.add('log.dirs is for brokers, and process.roles has no broker: a controller uses metadata.log.dir');
  }
  for (const name of [
    'broker.host',
    'broker.unit',
    'broker.shards',
    'broker.shard.id.step',
    'broker.shard.port.step',
  ]) {
    if (roles.has('broker') || settings.given(name) === undefined) continue;
    faults.add(`${name} is for brokers, and process.roles has no broker: remove it`);
  }
  if (!roles.has('controller') && own !== undefined) {
    faults.add(
      `node.id ${own.nodeId} is a controller in controller.quorum.voters, but process.roles has no controller: give the broker another id`,
    );
  }
}
