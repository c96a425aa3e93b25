import { appendFileSync } from 'node:fs';
import path from 'node:path';
import { type ServiceOptions, startConsole } from '@moldau/console';
import { startGateway } from '@moldau/gateway';
import { pinoLogger } from '@moldau/host';
import type { DevContext } from '@moldau/local-cluster';
import { startRegistry } from '@moldau/registry';
import { packageVersion } from '../../package-version.ts';
import type { HeldPorts } from './dev-ports.ts';

interface Server {
  readonly url: string;
  close(): Promise<void>;
}

/**
 * Starts the console, the registry and the gateway of the local cluster, and prints their addresses. One that cannot
 * start is reported, and the cluster goes on.
 *
 * @param connect the workers that the console shows, now or later
 */
export async function startServers(
  dev: DevContext,
  ports: HeldPorts,
  connect: ReadonlyMap<string, ServiceOptions>,
): Promise<AsyncDisposable> {
  const { bootstrap, logger, notices, services } = dev;
  const registry = { url: `http://${ports.registry.address}` };
  const auditFile = path.join(dev.data, 'console-audit.log');
  const auditLogger = pinoLogger({ human: false, write: (line) => appendFileSync(auditFile, line) });
  const start = async (
    name: keyof HeldPorts,
    serve: (options: Parameters<typeof startRegistry>[0]) => Promise<Server>,
  ): Promise<readonly [string, Server][]> => {
    const { address: listen, taken, release } = ports[name];
    if (taken !== undefined) notices.tell(`port ${taken} is in use, so the ${name} listens on ${listen}`);
    await release();
    try {
      const client = { bootstrap, logger, clientId: `moldau-${name}` };
      return [[name, await serve({ client, listen, logger, version: packageVersion() })]];
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      notices.tell(`the ${name} cannot start: ${error.message}. Start one with npx moldau ${name}`);
      return [];
    }
  };
  const started = await Promise.all([
    start('console', (options) => startConsole({ ...options, registry, connect, auditLogger })),
    start('registry', startRegistry),
    start('gateway', (options) => startGateway({ ...options, registry })),
  ]);
  const servers = started.flat();
  for (const [name, { url }] of servers) services.set(name, url);
  dev.stdout.write(`${servers.map(([name, { url }]) => `${name} ${url}`).join(' ')}\n`);
  return { [Symbol.asyncDispose]: async () => void (await Promise.all(servers.map(([, server]) => server.close()))) };
}
