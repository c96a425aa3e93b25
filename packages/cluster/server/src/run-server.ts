// Node 20 would reject a named import of flushCompileCache before a built library can say which Node it needs.
import module from 'node:module';
import { setTimeout as delay } from 'node:timers/promises';
import {
  DiskError,
  isFullDisk,
  ListenError,
  type Logger,
  type LogLevel,
  type LogThreshold,
  type MetricsSource,
  type Ports,
  RequestError,
  RpcError,
} from '@moldau/base';
import {
  ConnectionGate,
  createPrivateFiles,
  descriptorsMax,
  EXIT_CODE_STOPPED,
  exitAbruptly,
  LogFile,
  loadLevel,
  makePrivate,
  NodeByteStreams,
  nativeChecksumMissing,
  pinoLogger,
  realPorts,
} from '@moldau/host';
import { GrpcRpc } from '@moldau/host/grpc';
import { PLATFORM, type StopSignal } from '@moldau/host/platform';
import { SpaceReserve, SpaceWaits } from '@moldau/log';
import { MetadataError } from '@moldau/metadata';
import { ConfigError } from '@moldau/settings';
import { type AdminSubject, startAdminServer } from './admin/admin-server.ts';
import { InSyncLatch } from './admin/in-sync-latch.ts';
import { LostLines } from './admin/lost-lines.ts';
import { nodeInfo } from './admin/node-info.ts';
import { versionsText } from './admin/versions.ts';
import { closeInTime, freeAdminPort, startsUnlessHanging } from './bounded-stop.ts';
import { overruledDefaults } from './cluster-defaults.ts';
import { planDescriptors, reviewDescriptors } from './descriptor-plan.ts';
import { awaitSpace, METADATA_RESERVE_BYTES } from './full-disk.ts';
import {
  allocateAllYoung,
  collectByAllMemory,
  collectSmallHeapRarely,
  freeCompilerMemoryEarly,
  scavengeAlone,
} from './garbage-collection.ts';
import type { NodeConfig } from './node-config.ts';
import { writeNodeInfo } from './node-file.ts';
import { OpenNode } from './open-node.ts';
import { type ConfigSources, readConfig } from './read-config.ts';
import { startRoles } from './start-roles.ts';
import { EXIT_CODE_STOP_FAILED, StopRequest, shardStopSignals } from './stop-request.ts';
import { NodeTls } from './tls/node-tls.ts';
import { endOrphanedShards } from './unit/orphaned-shards.ts';
import { runUnit } from './unit/run-unit.ts';
import { availableResources } from './unit/shard-count.ts';
import { SupervisorLink } from './unit/supervisor-link.ts';
import { unitSize } from './unit/unit-size.ts';

/** Arguments of `moldau server`. */
export interface ServerOptions extends ConfigSources {
  /** Version and commit of Moldau, for /version. */
  readonly release?: string;
  /** Receives the message for the user if the node cannot start, or if its cluster rejects it. */
  readonly onRefused: (message: string) => void;
}

const EXIT_CODE_CANNOT_START = 1;
/** Interval at which the node checks whether it has become ready, and in sync. */
const READY_POLL_MS = 500;

/** Implements `runServer` of the package's index. */
export function runServer(options: ServerOptions): Promise<number> {
  const { release } = options;
  return runProcess(options, PLATFORM.stopSignals, async ({ config, warnings, doubts, unread }, logging, stop) => {
    const { logger } = logging;
    for (const warning of warnings) logger.warn('setting given twice', { warning });
    for (const warning of doubts) logger.warn('setting is taken literally', { warning });
    if (unread !== undefined) logger.warn('variables for Kafka have no effect', { warning: unread });
    await makePrivate(config.nodeDir);
    await endOrphanedShards(config, logger);
    const count = await unitSize(config, availableResources(), logger);
    if (count > 1) return await runUnit(config, logging, stop, { count, release });
    return await runNode(config, logging, stop, { release });
  });
}

/** Runs one shard of a unit, with the settings that its supervisor sends. Resolves with the exit code. */
export async function runShard(runId: string | undefined): Promise<number> {
  const signals = shardStopSignals(process);
  const supervisor = new SupervisorLink(runId);
  const { sets, release } = await supervisor.start;
  let refusing: Promise<void> | undefined;
  const onRefused = (message: string): void => {
    refusing = supervisor.send({ kind: 'refused', message });
  };
  const code = await runProcess({ sets, env: {}, onRefused }, signals, ({ config }, logging, stop) =>
    runNode(config, logging, stop, { release, supervisor }),
  );
  await refusing;
  return code;
}

/** Sets up what a node, a shard and a supervisor have in common: settings, logging and signals. */
async function runProcess(
  options: ServerOptions,
  signals: readonly StopSignal[],
  run: (read: Awaited<ReturnType<typeof readConfig>>, logging: Logging, stop: StopRequest) => Promise<number>,
): Promise<number> {
  // A pipe is inherited in blocking mode. Opening the stream ends that, so a stuck reader cannot block the node.
  const { fd } = process.stderr;
  const lostLines = new LostLines();
  const onLost = (lines: number): void => lostLines.add(lines);
  const logFile = LogFile.of(fd, onLost);
  if (logFile !== undefined) process.on('exit', (code) => logFile.atExit(code));
  const output = logFile === undefined ? { onLost } : { write: (line: string) => logFile.write(line) };
  const stop = new StopRequest(process, signals);
  createPrivateFiles();
  collectByAllMemory();
  scavengeAlone();
  freeCompilerMemoryEarly();
  allocateAllYoung();
  try {
    const read = await readConfig(options);
    const { config } = read;
    // A controller acknowledges no records, and would keep its garbage for half an hour.
    if (config.roles.has('broker')) collectSmallHeapRarely();
    const logThreshold: LogThreshold = { level: config.settings.text('log.level') as LogLevel };
    const logger = pinoLogger({ level: logThreshold, ...output }).child({ node: config.nodeId });
    stopOnBugs(logger);
    if (!PLATFORM.stopSignals.includes('SIGHUP')) ignoreHangUp(logger);
    // Later, a broker would take a missing binary for a failed disk.
    await loadLevel(config.nodeDir);
    const reason = nativeChecksumMissing();
    if (reason !== undefined) logger.warn('checksums are slower without the binary of @node-rs/crc32', { reason });
    const auditLogger = pinoLogger(output).child({ node: config.nodeId });
    return await run(read, { logger, auditLogger, logThreshold, lostLines }, stop);
  } catch (error) {
    if (!isObstacle(error)) throw error;
    options.onRefused(error.message);
    return EXIT_CODE_CANNOT_START;
  } finally {
    await logFile?.drained();
    stop.close();
  }
}

/**
 * Whether a user can remove the cause. Such an error is reported in one line. Any other one is a bug and keeps its
 * stack.
 */
function isObstacle(error: unknown): error is Error {
  return (
    error instanceof ConfigError ||
    error instanceof ListenError ||
    error instanceof DiskError ||
    error instanceof MetadataError ||
    error instanceof RequestError
  );
}

/** Whether the cluster will never accept this node: it belongs to another cluster, its version is not supported, or its unit is wrong. */
function isRejection(reason: unknown): reason is RequestError {
  return (
    reason instanceof RequestError &&
    (reason.code === 'INCONSISTENT_CLUSTER_ID' ||
      reason.code === 'UNSUPPORTED_VERSION' ||
      reason.code === 'INVALID_CONFIG')
  );
}

/** Ends the process at once after a bug, because its state is then unknown. The next start recovers. */
function stopOnBugs(logger: Logger): void {
  const exit = (err: unknown): void => {
    logger.error('bug: the process stops', { err });
    process.exit(EXIT_CODE_STOPPED);
  };
  process.on('uncaughtException', exit);
  process.on('unhandledRejection', exit);
}

/**
 * Ignores SIGHUP, as other servers do. Closing a terminal or requesting a reload must not stop a broker. The settings
 * file is read only at the start.
 */
function ignoreHangUp(logger: Logger): void {
  process.on('SIGHUP', () => logger.info('SIGHUP ignored: settings are read only at the start'));
}

interface Logging extends Pick<Ports, 'logger' | 'logThreshold'> {
  readonly auditLogger: Logger;
  readonly lostLines: MetricsSource;
}

async function runNode(
  config: NodeConfig,
  logging: Logging,
  stop: StopRequest,
  { release, supervisor }: { readonly release: string | undefined; readonly supervisor?: SupervisorLink },
): Promise<number> {
  const { logger } = logging;
  const real = realPorts(logging);
  const stopping = { config, disk: real.disk, logger };
  // Until the node is closed, any exit may find a thread that waits for a disk: also after a bug or a second signal.
  const atExit = (code: number): void => exitAbruptly(code);
  let rejection: RequestError | undefined;
  const stopProcess = (reason: unknown): void => {
    if (isRejection(reason)) {
      rejection = reason;
      stop.ask('rejected by the cluster');
    } else {
      // Metadata of a newer version is no bug and needs no stack. But a controlled shutdown would have to read it.
      real.stopProcess(reason instanceof MetadataError ? reason.message : reason);
    }
  };
  supervisor?.stopRequested.then((reason) => stop.ask(reason)).catch(stopProcess);
  await real.disk.makeDirectory(config.nodeDir);
  const tls = await NodeTls.open(config, real, (listener) => !supervisor || listener !== config.listeners.admin);
  const descriptors = planDescriptors(descriptorsMax(), config);
  reviewDescriptors(descriptors, config, logger);
  const gate = new ConnectionGate(real.clock, logger, descriptors.connections);
  const rpc = new GrpcRpc(real.clock, logger, {
    gate,
    tls: tls.dialer,
    listeners: tls.listeners,
    connectionsMax: config.settings.integer('max.connections'),
    connectionsPerAddressMax: config.settings.integer('max.connections.per.ip'),
  });
  const ports: Ports = {
    ...real,
    auditLogger: logging.auditLogger,
    stopProcess,
    rpc,
    byteStreams: new NodeByteStreams({ listeners: tls.listeners, gate }),
  };
  const open = new OpenNode(config.roles.size);
  open.tls = tls;
  const latch = new InSyncLatch(ports, open, config.settings.integer('health.in.sync.timeout.ms'));
  const reserve = new SpaceReserve(ports, config.nodeDir, METADATA_RESERVE_BYTES);
  const stopped = new AbortController();
  stop.requested.then(() => stopped.abort()).catch(stopProcess);
  try {
    const subject: AdminSubject = {
      https: tls.admin && { tls: tls.admin, principals: config.tls.adminPrincipals },
      lag: open.lag,
      lagMsMax: config.settings.integer('health.loop.lag.ms.max'),
      facts: () => open.health(),
      inSync: () => latch.check(),
      mayStop: (options) => open.mayStop(options),
      logger,
      gate,
      stopProcess,
      versions: () => versionsText(release, open.roles[0]?.inspect().image),
      metrics: () => [nodeInfo(config), ...open.metrics(), tls, gate, logging.lostLines],
    };
    open.admin = supervisor
      ? await supervisor.serve({ ...subject, otherBrokers: () => open.brokersOutside(config.unit) })
      : await startAdminServer(config.listeners.admin.listen, subject);
    process.on('exit', atExit);
    const { openSegmentsMax } = descriptors;
    const waits = new SpaceWaits(ports, config.nodeDir, { stop: stopped.signal, reserve });
    open.spaceWaits = waits;
    const starting = awaitSpace(ports, config.nodeDir, waits)
      .then(() => startRoles(config, ports, open.roles, { stop: stopped.signal, reserve, openSegmentsMax }))
      .then(() => waits.run(() => announce(config, open, logger, supervisor)));
    if (!(await startsUnlessHanging(stopping, starting, stop.requested))) {
      await freeAdminPort(open);
      return EXIT_CODE_STOP_FAILED;
    }
  } catch (error) {
    await open.close();
    process.off('exit', atExit);
    if (!stopped.signal.aborted || !(error instanceof RpcError || isFullDisk(error))) throw error;
    logger.info(isFullDisk(error) ? 'stopped before its disk had space' : 'stopped before it had found the cluster');
    return 0;
  }
  reserve.keep(stopProcess);
  // A killed node would not write the compile cache at its exit, and its next start would compile everything again.
  module.flushCompileCache();
  const comparing = warnOfOverruledDefaults(config, open, logger, stopped.signal);
  const latching = pollUntil(() => latch.check().ok, stopped.signal);
  const reason = await stop.requested;
  await Promise.all([comparing, latching]);
  logger.info('stopping', { reason });
  // The stop does not wait for this, because the disk may hang.
  reserve.close().catch(stopProcess);
  const clean = await closeInTime(stopping, open, reason);
  if (clean) process.off('exit', atExit);
  logger.info('stopped', { clean });
  if (rejection !== undefined) throw rejection;
  return clean ? 0 : EXIT_CODE_STOP_FAILED;
}

async function announce(
  config: NodeConfig,
  open: OpenNode,
  logger: Logger,
  supervisor: SupervisorLink | undefined,
): Promise<void> {
  const role = config.roles.size === 2 ? 'combined' : config.roles.has('broker') ? 'broker' : 'controller';
  const grpc = open.roles.at(-1)?.address ?? '';
  const admin = open.admin?.address ?? '';
  const kafka = open.roles.at(-1)?.kafkaAddress ?? '';
  await writeNodeInfo(config.nodeDir, {
    role,
    id: config.nodeId,
    ...(supervisor?.processes ?? { pid: process.pid }),
    grpc,
    ...(kafka !== '' && { kafka }),
    admin,
    startedAt: open.startedAtMs,
  });
  logger.info('listening', { role, grpc, ...(kafka !== '' && { kafka }), admin });
}

/** Waits until the node is ready, because it has the cluster's metadata only then. */
async function warnOfOverruledDefaults(
  config: NodeConfig,
  open: OpenNode,
  logger: Logger,
  stopped: AbortSignal,
): Promise<void> {
  if (!(await pollUntil(() => open.isReady, stopped))) return;
  const image = open.roles.at(-1)?.inspect().image;
  for (const overruled of image ? overruledDefaults(config.initialConfigs, image) : []) {
    const fields = { setting: overruled.name, given: overruled.given, inForce: overruled.inForce };
    logger.warn('setting has no effect: the cluster has its own value, change it with cluster config', fields);
  }
}

/** Returns false if the node stops first. */
async function pollUntil(condition: () => boolean, stopped: AbortSignal): Promise<boolean> {
  while (!condition()) {
    const isStopped = await delay(READY_POLL_MS, false, { signal: stopped }).catch(() => true);
    if (isStopped) return false;
  }
  return true;
}
