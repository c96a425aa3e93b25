import path from 'node:path';
import { getHeapStatistics } from 'node:v8';
import type { BrokerConfig, KafkaListenersConfig } from '@moldau/broker';
import type { ControllerConfig } from '@moldau/controller';
import { LOG_DIRECTORY_CONFIG_DEFAULT } from '@moldau/log';
import { heapsOfRoles } from '@moldau/metadata';
import { ConfigError } from '@moldau/settings';
import { formatAddress } from './address.ts';
import { authorizerSettings } from './authorizer-settings.ts';
import { givenNodeConfigs, groupSettings, shareSettings, transactionSettings } from './broker-settings.ts';
import { allListeners, type ListenerConfig, type Role } from './listeners.ts';
import type { NodeConfig } from './node-config.ts';
import { reviewOAuthSettings } from './oauth-settings.ts';
import { authenticationSettings, type SaslPorts, saslConfig, tokenListeners } from './sasl-settings.ts';
import { idleStorageSettings } from './storage/storage-settings.ts';
import { principalsOf } from './tls/tls-config.ts';
import { recordValidator } from './validation-settings.ts';

/**
 * Share of the time limit of a clean stop for the handover of leadership. Without a controller the handover never
 * completes, and the rest of the time is left to close the logs.
 */
const HANDOVER_SHARE = 0.6;

/** Returns the configuration of the controller of a node. */
export function controllerConfig(config: NodeConfig): ControllerConfig {
  const { settings, clusterId } = config;
  const electionTimeoutMs = settings.integer('controller.quorum.election.timeout.ms');
  return {
    nodeId: config.nodeId,
    rack: config.rack,
    directory: config.nodeDir,
    ...addresses(listenerOf(config, 'controller')),
    ...(clusterId !== undefined && { clusterId }),
    initialVoters: config.voters,
    initialConfigs: config.initialConfigs,
    heapBytes: heapsOf(config).controller,
    times: {
      sessionTimeoutMs: settings.integer('broker.session.timeout.ms'),
      stopReservationMs: settings.integer('stop.reservation.timeout.ms'),
    },
    raftLimits: {
      electionTimeoutMsMin: electionTimeoutMs,
      electionTimeoutMsMax: 2 * electionTimeoutMs,
      // A leader without contact to a majority resigns before another one can be elected.
      checkQuorumMs: electionTimeoutMs,
      heartbeatMs: Math.floor(electionTimeoutMs / 6),
    },
  };
}

/** Returns the configuration of the broker of a node. The caller opens and adds the object storage. */
export function brokerConfig(config: NodeConfig, ports: SaslPorts): BrokerConfig {
  const { settings, clusterId, rack, host, unit } = config;
  for (const idle of idleStorageSettings(settings)) ports.logger.warn('setting has no effect without another', idle);
  reviewOAuthSettings(settings, tokenListeners(settings, allListeners(config.listeners)), ports.logger);
  const heapBytes = heapsOf(config).broker;
  return {
    nodeId: config.nodeId,
    ...(clusterId !== undefined && { clusterId }),
    logDirectories: config.logDirs,
    metadataDirectory: brokerMetadataDirectory(config),
    ...addresses(listenerOf(config, 'broker')),
    ...(config.listeners.kafka.length > 0 && { kafka: kafkaListeners(config, ports) }),
    controllers: config.voters.map(({ address }) => address),
    ...(rack !== undefined && { rack }),
    ...(host !== undefined && { host }),
    ...(unit !== undefined && { unit }),
    sasl: saslConfig(settings, listenerOf(config, 'broker'), ports),
    authentication: authenticationSettings(settings),
    authorizer: authorizerSettings(settings),
    userCopies: {
      export: principalsOf(settings, 'users.export.principals'),
      import: principalsOf(settings, 'users.import.principals'),
      tlsListeners: new Set(config.tls.listeners.filter((each) => !each.isOptional).map((each) => each.listener.name)),
    },
    recordValidator: recordValidator(settings, ports),
    heapBytes,
    groups: groupSettings(settings),
    transactions: transactionSettings(settings),
    share: shareSettings(settings, heapBytes),
    givenConfigs: givenNodeConfigs(settings),
    keepsTimeline: true,
    seriesStepMs: settings.integer('series.step.ms'),
    log: {
      // This space is for writes that are under way, and all shards of a unit write to the same disks.
      freeBytesMin: LOG_DIRECTORY_CONFIG_DEFAULT.freeBytesMin * (config.shards === 'auto' ? 1 : config.shards),
      usesDirectIo: settings.flag('log.direct.io.enable'),
      scrubMs: settings.integer('log.scrub.interval.ms'),
      producerExpiryMs: settings.integer('producer.id.expiration.ms'),
    },
    retentionCheckMs: settings.integer('log.retention.check.interval.ms'),
    controlledShutdownMs: Math.floor(settings.integer('controlled.shutdown.timeout.ms') * HANDOVER_SHARE),
  };
}

/** Returns the directory in which a broker stores the metadata and the roster of its data directories. */
export function brokerMetadataDirectory({ nodeDir }: Pick<NodeConfig, 'nodeDir'>): string {
  return path.join(nodeDir, 'metadata');
}

function heapsOf({ roles }: NodeConfig): Readonly<Record<Role, number>> {
  return heapsOfRoles(getHeapStatistics().heap_size_limit, roles);
}

function kafkaListeners({ settings, listeners }: NodeConfig, ports: SaslPorts): KafkaListenersConfig {
  const limits = {
    frameBytesMax: settings.integer('socket.request.max.bytes'),
    connectionsMax: settings.integer('max.connections'),
    connectionsPerAddressMax: settings.integer('max.connections.per.ip'),
    idleMs: settings.integer('connections.max.idle.ms'),
  };
  return {
    listeners: listeners.kafka.map((each) => ({
      name: each.name,
      ...addresses(each),
      sasl: saslConfig(settings, each, ports),
    })),
    limits,
  };
}

function addresses({ listen, advertised }: ListenerConfig): { listenAddress: string; advertisedAddress?: string } {
  return { listenAddress: formatAddress(listen), ...(advertised !== undefined && { advertisedAddress: advertised }) };
}

function listenerOf(config: NodeConfig, role: Role): ListenerConfig {
  const listener = config.listeners.roles.get(role);
  if (listener) return listener;
  throw new ConfigError(`listeners has no listener for the ${role}`);
}
