/** Runs the recovery of a quorum with the certificate, the addresses and the folders of nodes on this machine. */
import path from 'node:path';
import { DiskError, type Logger, type Ports, present, RequestError, RpcError } from '@moldau/base';
import {
  QuorumDirectoryError,
  type RecoveryOptions,
  type RecoveryOutcome,
  readDirectoryMeta,
  recoverQuorum,
  type Survivor,
  stoppedBroker,
  stoppedController,
} from '@moldau/controller';
import { realPorts } from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { MetadataError } from '@moldau/metadata';
import { ConfigError } from '@moldau/settings';
import { formatAddress, parseAddress } from './address.ts';
import type { Role } from './listeners.ts';
import type { NodeConfig } from './node-config.ts';
import { readNodeInfo } from './node-file.ts';
import { type ConfigSources, readConfig } from './read-config.ts';
import { brokerMetadataDirectory } from './roles.ts';
import { NodeTls } from './tls/node-tls.ts';
import { shardDirectory } from './unit/shard-plan.ts';
import { storedImage, storedShardIds } from './unit/stored-shards.ts';

/** Arguments of `moldau cluster quorum recover`. */
export interface LostQuorumOptions
  extends Omit<RecoveryOptions, 'nodes' | 'folders'>,
    Omit<ConfigSources, 'configFile'> {
  /** Without a file, the settings of one node come from the environment and `sets`. The first gives the certificate. */
  readonly configFiles: readonly string[];
  readonly addresses: readonly string[];
  readonly folders: readonly string[];
  readonly logger: Logger;
}

type RunningNodes = readonly { readonly nodeId: number; readonly isController: boolean }[];

const OBSTACLES = [RequestError, RpcError, DiskError, QuorumDirectoryError, MetadataError];

/** Implements `recoverLostQuorum` of the package's index. */
export async function recover(options: LostQuorumOptions): Promise<RecoveryOutcome> {
  const { configFiles, logger } = options;
  const sources = configFiles.length === 0 ? [options] : configFiles.map((configFile) => ({ ...options, configFile }));
  const configs = await Promise.all(sources.map(async (each) => (await readConfig(each)).config));
  const named = options.addresses.map((each) => formatAddress(parseAddress(each, '--node')));
  const own = (await Promise.all(configs.map(ownAddresses))).flat();
  const real = realPorts({ logger, logThreshold: { level: 'warn' } });
  const first = present(configs[0], 'the settings of a node');
  const tls = await NodeTls.open(first, real, (listener) => listener === first.tls.dialsAs?.listener);
  const ports = { ...real, rpc: new GrpcRpc(real.clock, logger, { tls: tls.dialer }) };
  try {
    return await recoverQuorum(ports, {
      ...options,
      nodes: [...configs.flatMap(({ voters }) => voters), ...[...own, ...named].map((address) => ({ address }))],
      folders: async (running) => {
        const found: Survivor[] = [];
        for (const config of configs) found.push(...(await stoppedRoles(ports, config, running)));
        for (const folder of options.folders) found.push(...(await copiesIn(ports, path.resolve(folder))));
        return found;
      },
    });
  } catch (cause) {
    if (cause instanceof DiskError && cause.code === 'ELOCKED') {
      const message = `${cause.path} is in use, but its node does not answer. Wait until it has started or another recovery has ended, or stop it`;
      throw new ConfigError(message, { cause });
    }
    if (cause instanceof Error && OBSTACLES.some((kind) => cause instanceof kind))
      throw new ConfigError(cause.message, { cause });
    throw cause;
  } finally {
    tls.close();
  }
}

async function ownAddresses(config: NodeConfig): Promise<string[]> {
  const configured = [...config.roles].map((role) => addressOf(config, role));
  const fixed = configured.filter((address) => !address.endsWith(':0'));
  // Only the node knows a port that the system has chosen.
  const chosen = fixed.length < configured.length ? (await readNodeInfo(config.nodeDir))?.grpc : undefined;
  return chosen === undefined ? fixed : [...fixed, chosen];
}

function addressOf({ listeners, nodeId, voters }: NodeConfig, role: Role): string {
  const { advertised, listen } = present(listeners.roles.get(role), 'the listener of a role');
  const asVoter = role === 'controller' ? voters.find((voter) => voter.nodeId === nodeId) : undefined;
  return advertised ?? asVoter?.address ?? formatAddress(listen);
}

async function stoppedRoles(ports: Ports, config: NodeConfig, running: RunningNodes): Promise<Survivor[]> {
  const { nodeId, nodeDir, roles } = config;
  const isStopped = (role: Role, id: number): boolean =>
    roles.has(role) && !running.some((node) => node.nodeId === id && node.isController === (role === 'controller'));
  const brokers = await storedBrokers(nodeDir, nodeId, (id) => isStopped('broker', id));
  if (!isStopped('controller', nodeId)) return brokers;
  return [...brokers, stoppedController(ports, { nodeId, directory: nodeDir }, addressOf(config, 'controller'))];
}

async function copiesIn(ports: Ports, directory: string): Promise<Survivor[]> {
  const meta = await readDirectoryMeta(ports.disk, `${directory}/quorum`);
  const found = await storedBrokers(directory, (await readNodeInfo(directory))?.id ?? -1, () => true);
  if (meta !== undefined) found.push(stoppedController(ports, { nodeId: meta.nodeId, directory }));
  if (found.length === 0)
    throw new ConfigError(`--folder ${directory} has no metadata: name the metadata.log.dir of a node`);
  return found.map((each) => ({ ...each, mayBeCopy: true }));
}

/** Returns the broker of a node, and its further shards. */
async function storedBrokers(nodeDir: string, nodeId: number, isWanted: (id: number) => boolean): Promise<Survivor[]> {
  const found: Survivor[] = [];
  for (const id of [nodeId, ...(await storedShardIds({ nodeDir, logDirs: [] }))].filter(isWanted)) {
    const directory = brokerMetadataDirectory({ nodeDir: id === nodeId ? nodeDir : shardDirectory(nodeDir, id) });
    const image = await storedImage(directory);
    if (image.offset > 0) found.push(stoppedBroker(directory, id, image));
  }
  return found;
}
