import { once } from 'node:events';
import type { ServiceOptions } from '@moldau/console';
import {
  askSupervisor,
  type ControlAction,
  DATA_DEFAULT,
  type DevUpOptions,
  dataOption,
  devUp,
  isInBackground,
  type NodeStatus,
  noteStartInTerminal,
  type Starter,
  startInBackground,
  superviseInBackground,
} from '@moldau/local-cluster';
import { EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { durationMs } from '../../input/duration.ts';
import type { ListingSpec } from '../../output/listing.ts';
import { FREE_PORTS, holdPorts, USUAL_PORTS } from './dev-ports.ts';

export interface DevUpCommandOptions {
  readonly data?: string;
  readonly detach?: boolean;
  readonly brokers?: number;
  readonly controllers?: number;
  readonly port?: number;
  readonly kafkaPorts?: string;
  readonly set: readonly string[];
  readonly restart?: boolean;
  readonly example: boolean;
  readonly exampleRestsAfter?: string;
  readonly connect?: boolean;
  readonly console: boolean;
}

/** The usual port of Kafka Connect, which `moldau connect` uses by default. */
const CONNECT_PORT = 8083;
/** Well below the longest time of a timer. */
const EXAMPLE_MS_MAX = 7 * 24 * 3_600_000;

const NODES: ListingSpec<NodeStatus> = {
  kind: 'DevNodeList',
  columns: [
    { header: 'NODE', value: (node) => node.name },
    { header: 'STATE', value: (node) => node.state },
    { header: 'PID', value: (node) => node.pid ?? '-', right: true },
    { header: 'GRPC', value: (node) => node.grpc },
    { header: 'KAFKA', value: (node) => node.kafka || '-' },
    { header: 'ADMIN', value: (node) => node.admin },
  ],
};

/**
 * Starts a local cluster and runs until it is stopped, or with `detach` until it is ready. It handles signals itself.
 * With JSON output the result is the list of nodes, once they are ready, and text for people goes to stderr.
 *
 * @throws DevError
 */
export async function up(context: Context, { detach = false, ...options }: DevUpCommandOptions): Promise<number> {
  const { stdout, stderr } = process;
  const isForPeople = context.options.output === 'table';
  const outputs = { stdout: isForPeople ? stdout : stderr, stderr };
  const { data = DATA_DEFAULT } = options;
  const cluster = { ...options, settings: options.set.map(nameAndValue), exampleMs: exampleMsOf(options) };
  let isShown = false;
  const onReady = async (nodes: readonly NodeStatus[]): Promise<void> => {
    isShown = true;
    if (!detach) noteStartInTerminal(data);
    if (!isForPeople) await context.show({ ...NODES, items: nodes });
  };
  if (!detach) await supervise(cluster, { ...outputs, onReady });
  else if (isInBackground()) await superviseInBackground(data, (starter) => supervise(cluster, starter));
  else {
    await onReady(await startInBackground(data, outputs));
    stderr.write(`the cluster runs in the background: npx moldau dev status|logs|down${dataOption(data)}\n`);
  }
  if (!isShown) await context.showNothing(NODES.kind);
  return EXIT.done;
}

async function supervise(
  cluster: DevUpCommandOptions & { readonly settings: readonly [string, string][]; readonly exampleMs: number },
  { onServing, ...starter }: Starter & Pick<DevUpOptions, 'onReady'>,
): Promise<void> {
  const { kafkaPorts, example, exampleMs, connect = false, console: hasConsole, ...options } = cluster;
  const settings = [...cluster.settings];
  await using ports = hasConsole ? await holdPorts(options.port === undefined ? USUAL_PORTS : FREE_PORTS) : undefined;
  if (ports !== undefined) settings.unshift(['confluent.schema.registry.url', `http://${ports.registry.address}`]);
  await devUp({
    ...options,
    // Text that is not a number becomes NaN, which `devUp` rejects like other invalid ports.
    ...(kafkaPorts !== undefined && { kafkaPorts: kafkaPorts.split(',').map(Number) }),
    settings: new Map(settings),
    ...starter,
    // The programs are loaded when the cluster is ready, so that they do not delay it.
    run: async (dev) => {
      const workers = new Map<string, ServiceOptions>();
      await using _servers = ports && (await (await import('./dev-servers.ts')).startServers(dev, ports, workers));
      const onStarted = (): void => onServing?.(dev.nodes());
      if (example || connect) {
        const { runPrograms } = await import('./dev-programs.ts');
        const connectPort = connect ? (options.port === undefined ? CONNECT_PORT : 0) : undefined;
        await runPrograms(dev, { example, exampleMs, connectPort, workers, onStarted });
      } else onStarted();
      if (!dev.signal.aborted) await once(dev.signal, 'abort');
    },
  });
}

function exampleMsOf({ example, exampleRestsAfter: text }: DevUpCommandOptions): number {
  if (!example && text !== undefined) throw usageError('--example-rests-after has no effect with --no-example');
  const ms = durationMs(text ?? '5m');
  if (ms > EXAMPLE_MS_MAX) throw usageError(`--example-rests-after must be at most 7d, not ${text}`);
  return ms;
}

function nameAndValue(text: string): [string, string] {
  const at = text.indexOf('=');
  if (at < 1) throw usageError(`--set takes name=value, not ${JSON.stringify(text)}`);
  return [text.slice(0, at), text.slice(at + 1)];
}

/** Sends an action to the supervisor of a local cluster, and shows its nodes. */
export async function control(
  context: Context,
  action: ControlAction,
  options: { readonly data?: string; readonly node?: string },
): Promise<number> {
  if (context.options.dryRun === true && action !== 'status') return await preview(context, action, options);
  const { killedPid, nodes, services = {} } = await askSupervisor(options.data ?? DATA_DEFAULT, action, options.node);
  if (killedPid !== undefined) context.note(`pid ${killedPid} was killed`);
  if (action === 'down') {
    context.note('the cluster has stopped');
    await context.showNothing(NODES.kind);
    return EXIT.done;
  }
  if (action === 'status') for (const [name, url] of Object.entries(services)) context.note(`${name} ${url}`);
  return await context.show({ ...NODES, items: nodes });
}

async function preview(
  context: Context,
  action: ControlAction,
  { data = DATA_DEFAULT, node }: { readonly data?: string; readonly node?: string },
): Promise<number> {
  const { nodes } = await askSupervisor(data, 'status');
  if (node !== undefined && !nodes.some(({ name }) => name === node || name.endsWith(`-${node}`)))
    throw usageError(`there is no node ${node}; there are ${nodes.map(({ name }) => name).join(', ')}`);
  const what = action === 'down' ? 'stop these nodes' : `${action} ${node}`;
  context.note(`nothing was changed: --dry-run; this would ${what}`);
  return await context.show({ ...NODES, items: nodes });
}
