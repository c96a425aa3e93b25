import { once } from 'node:events';
import { existsSync, realpathSync, statSync } from 'node:fs';
import path from 'node:path';
import { startWorker, type WorkerOptions } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import { pinoLogger } from '@moldau/host';
import { CliError, EXIT, explain, usageError } from '../../cli-error.ts';
import { warnOfConfiguredRegistry } from '../../connection/registry-config.ts';
import type { Context } from '../../context.ts';
import { serverTls } from '../../http/http-server.ts';
import { durationMs } from '../../input/duration.ts';
import { propertiesOf } from '../../input/properties.ts';
import { settings } from '../../input/settings.ts';
import { readSmallText } from '../../input/small-file.ts';
import { packageVersion } from '../../package-version.ts';

interface Flags {
  readonly listen?: string;
  readonly group?: string;
  readonly plugin?: readonly string[];
  readonly allowDir?: readonly string[];
  readonly allowCloudCredentials?: boolean;
  readonly secretEnv?: readonly string[];
  readonly secretDir?: readonly string[];
  readonly default?: readonly string[];
  readonly cert?: string;
  readonly key?: string;
  readonly users?: string;
  readonly metricsUser?: string;
  readonly insecure?: boolean;
  readonly replicationFactor?: number;
  readonly taskMemory?: number;
  readonly sessionTimeout?: string;
}

/** Runs a worker with the shipped connectors until SIGTERM or SIGINT. */
export async function runWorker(context: Context, flags: Flags): Promise<number> {
  const options = await optionsOf(context, flags);
  // As for other commands, a cluster that does not response is reported within --timeout.
  await context.client();
  await context.close();
  await using worker = await startWorker(options).catch((error: unknown) => {
    if (!(error instanceof Error) || explain(error) !== undefined) throw error;
    // The module of a plugin may throw anything.
    throw new CliError('FAILED', `the worker cannot start: ${error.message}`, { exitCode: EXIT.someFailed });
  });
  await context.show({
    kind: 'ConnectWorker',
    items: [{ url: worker.url }],
    columns: [{ header: 'URL', value: ({ url }) => url }],
  });
  const interrupted = context.io.interrupted();
  if (!interrupted.aborted) await Promise.race([worker.closed, once(interrupted, 'abort')]);
  return EXIT.done;
}

async function optionsOf(context: Context, flags: Flags): Promise<WorkerOptions> {
  const { key = flags.cert, users } = flags;
  const resolve = (file: string): string => path.resolve(context.io.directory, file);
  const directories = (names: readonly string[] = []): string[] =>
    names.map((name) => {
      // An empty name, as from a variable that is not set, would allow the working directory.
      if (name !== '' && statSync(resolve(name), { throwIfNoEntry: false })?.isDirectory()) return resolve(name);
      throw usageError(`there is no directory ${JSON.stringify(name)}`);
    });
  const plugins = [CONNECTORS_ENTRY_FILE, ...(flags.plugin ?? []).map(resolve)];
  const allowed = directories(flags.allowDir);
  checkOutside(allowed, [
    ...plugins,
    ...[key, users, context.options.commandConfig].flatMap((file) => (file ? [resolve(file)] : [])),
  ]);
  const { bootstrap, security } = await context.target();
  await warnOfConfiguredRegistry(context, 'a connector names its registry in value.converter.schema.registry.url');
  return {
    client: { bootstrap, ...security, clientId: 'moldau-connect', logger: pinoLogger({ level: 'debug' }) },
    groupId: flags.group,
    listen: flags.listen,
    plugins,
    directories: allowed,
    allowsCloudCredentials: flags.allowCloudCredentials,
    configProviders: { env: flags.secretEnv, file: directories(flags.secretDir) },
    connectorDefaults: Object.fromEntries(settings(flags.default ?? [])),
    tls: await serverTls(context, flags),
    users:
      users === undefined
        ? undefined
        : propertiesOf(await readSmallText(resolve(users)), users, (text) => context.note(text)),
    metricsUser: flags.metricsUser,
    secretKeys: context.io.env['MOLDAU_CONNECT_SECRET_KEYS']
      ?.split(',')
      .map((each) => each.trim())
      .filter(Boolean),
    insecure: flags.insecure,
    replicationFactor: flags.replicationFactor,
    taskMemoryBytesMax: flags.taskMemory && flags.taskMemory * 2 ** 20,
    sessionTimeoutMs: flags.sessionTimeout === undefined ? undefined : durationMs(flags.sessionTimeout),
    logLevel: context.serverLogLevel,
    version: packageVersion(),
  };
}

/** Through a file connector, a user of the REST API could read the worker's secrets, or add to its code. */
function checkOutside(directories: readonly string[], files: readonly string[]): void {
  for (const directory of directories) {
    const root = path.join(realpathSync(directory), path.sep);
    const inside = files.find((file) => existsSync(file) && realpathSync(file).startsWith(root));
    if (inside !== undefined)
      throw usageError(
        `--allow-dir ${directory} would let connectors read and change ${inside}`,
        'allow a directory that has only data',
      );
  }
}
