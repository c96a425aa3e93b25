import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import type { Socket } from 'node:net';
import path from 'node:path';
import { type ConnectWorker, startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import type { ServiceOptions } from '@moldau/console';
import { Attention, runExample } from '@moldau/example';
import { type DevContext, DevError, programLog } from '@moldau/local-cluster';
import { packageVersion } from '../../package-version.ts';

interface Programs {
  readonly example: boolean;
  /** How long the example runs after the start, and after each visit. */
  readonly exampleMs: number;
  /** Port of a worker's REST API; undefined for no worker. */
  readonly connectPort: number | undefined;
  /** Gets the workers when they run, for the console. */
  readonly workers: Map<string, ServiceOptions>;
  /** Called when the worker runs, before the example starts. */
  readonly onStarted: () => void;
}

/** Runs the trading example and a Connect worker on the local cluster, until it is asked to stop. @throws DevError */
export async function runPrograms(
  dev: DevContext,
  { example, exampleMs, connectPort, workers, onStarted }: Programs,
): Promise<void> {
  using log = programLog(path.join(dev.data, 'connect.log'), dev.notices);
  await using worker =
    connectPort === undefined ? undefined : await startConnect({ ...dev, logger: log.logger }, connectPort);
  if (worker !== undefined) {
    workers.set('connect', { url: worker.url });
    dev.services.set('connect', worker.url);
  }
  onStarted();
  const isOpen = worker !== undefined;
  const onWorker = (own: ServiceOptions | undefined): void => {
    if (own === undefined) return void workers.delete('example');
    workers.set('example', own);
    if (isOpen) dev.notices.tell(`the example has a worker of its own: ${own.url}`);
  };
  if (example) {
    using attention = new Attention(exampleMs);
    using _visits = onVisits(dev, () => attention.look());
    await runExample(dev, { isOpen, onWorker, attention });
  }
  if (!dev.signal.aborted) await once(dev.signal, 'abort');
}

/** Reports each request to the console, and each `dev` command that reaches the supervisor. */
function onVisits({ controlPort, services }: DevContext, onVisit: () => void): Disposable {
  const channel = 'http.server.request.start';
  const onRequest = (message: unknown): void => {
    const { localPort } = (message as { readonly socket: Socket }).socket;
    if (localPort === controlPort || services.get('console')?.endsWith(`:${localPort}`)) onVisit();
  };
  subscribe(channel, onRequest);
  return { [Symbol.dispose]: () => void unsubscribe(channel, onRequest) };
}

async function startConnect({ bootstrap, logger, data, stdout }: DevContext, port: number): Promise<ConnectWorker> {
  const directory = path.resolve(data, 'connect');
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const worker = await startWorker({
    client: { bootstrap, logger, clientId: 'moldau-connect' },
    listen: `127.0.0.1:${port}`,
    plugins: [CONNECTORS_ENTRY_FILE],
    directories: [directory],
    version: packageVersion(),
  }).catch((error: unknown) => {
    if (!(error instanceof Error)) throw error;
    throw new DevError(`the Connect worker cannot start: ${error.message}`, {
      hint: 'leave out --connect, and start one with npx moldau connect worker --listen 127.0.0.1:PORT',
    });
  });
  stdout.write(`connect ${worker.url} files ${directory}\n`);
  return worker;
}
