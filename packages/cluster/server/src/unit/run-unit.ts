import type { MetricsSource, Ports } from '@moldau/base';
import { ConnectionGate, realPorts } from '@moldau/host';
import { type AdminServer, startAdminServer } from '../admin/admin-server.ts';
import { LoopLag, processMetrics } from '../admin/process-metrics.ts';
import { versionsText } from '../admin/versions.ts';
import type { NodeConfig } from '../node-config.ts';
import type { StopRequest } from '../stop-request.ts';
import { NodeTls } from '../tls/node-tls.ts';
import { guardMemory } from './memory-guard.ts';
import { Supervisor } from './supervisor.ts';
import { UnitAdmin } from './unit-admin.ts';

/**
 * Makes this process the supervisor of a unit. It serves the admin port, and no records. Returns the exit code.
 *
 * @throws ConfigError
 */
export async function runUnit(
  config: NodeConfig,
  logging: Pick<Ports, 'logger' | 'logThreshold'> & { readonly lostLines: MetricsSource },
  stop: StopRequest,
  { count, release }: { readonly count: number; readonly release: string | undefined },
): Promise<number> {
  const ports = realPorts({ ...logging, logger: logging.logger.child({ comp: 'unit' }) });
  const { logger, stopProcess } = ports;
  const supervisor = new Supervisor(ports, config, count);
  const { shards } = supervisor;
  process.on('SIGHUP', () => {
    for (const shard of shards) shard.process?.hangUp();
  });
  // After a second signal or a bug. A shard that hangs would not notice that its supervisor is gone.
  process.on('exit', () => {
    for (const shard of shards) shard.process?.kill();
  });
  const lagMsMax = config.settings.integer('health.loop.lag.ms.max');
  const unit = new UnitAdmin(shards, lagMsMax, logger);
  const tls = await NodeTls.open(config, ports, (listener) => listener === config.listeners.admin);
  const ownLag = new LoopLag();
  const gate = new ConnectionGate(ports.clock, logger);
  const ownMetrics = [unit, gate, processMetrics(ownLag, Date.now()), tls, logging.lostLines];
  const ended = new AbortController();
  guardMemory(ports, shards, { root: '/', stopped: ended.signal }).catch((err: unknown) =>
    logger.error('the memory of the shards is no longer watched', { err }),
  );
  let admin: AdminServer | undefined;
  try {
    admin = await startAdminServer(config.listeners.admin.listen, {
      https: tls.admin && { tls: tls.admin, principals: config.tls.adminPrincipals },
      lag: unit,
      lagMsMax,
      facts: () => unit.facts(),
      inSync: () => unit.inSync(),
      mayStop: (options) => unit.mayStop(options),
      logger,
      gate,
      stopProcess,
      versions: () => unit.versions() ?? versionsText(release, undefined),
      metrics: () => ownMetrics,
      shardMetrics: () => unit.scrape(),
    });
    logger.info('unit is starting', { brokerIds: shards.map(({ plan }) => plan.nodeId), admin: admin.address });
    return await supervisor.run({ adminAddress: admin.address, release }, stop);
  } finally {
    ended.abort();
    await admin?.close();
    tls.close();
    ownLag.close();
  }
}
