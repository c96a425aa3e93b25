import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { local, OF_CALLS, PREVIEWS, READS, refuses } from '../../declarations.ts';
import { collect, integer } from '../../input/option-values.ts';

/** Adds `moldau dev`. */
export function addDev(program: CliCommand): void {
  const load = () => import('./dev.ts');
  const data = (): Option => new Option('--data <directory>', 'data directory of the cluster; default .moldau');
  const dev = program.command('dev').description('a local cluster for development');
  dev
    .command('up')
    .description('start the cluster and run it until Ctrl-C')
    .addOption(data())
    .option('-d, --detach', 'return when the cluster is ready, and leave it running until dev down')
    .option('--brokers <count>', 'default 3', integer(1))
    .option('--controllers <count>', 'default 3', integer(1))
    .option('--port <port>', 'first port of the range; 0: any free ports', integer(0))
    .option('--kafka-ports <ports>', 'ports for Kafka clients, one for each broker; default 9092,9093,9094')
    .option('--set <name=value>', 'setting of every node; repeatable', collect, [])
    .option('--restart', 'restart killed nodes')
    .option('--connect', 'add a Connect worker; its REST API is on port 8083, or with --port on a free one')
    .option('--no-console', 'do not serve the console, the schema registry and the HTTP gateway (ports 8080 to 8082)')
    .option('--no-example', 'do not create the trading example')
    .option('--example-rests-after <time>', 'time without a use of the console or dev status, up to 7d; default 5m')
    .runs({ ...refuses('it starts a cluster'), ignores: [...OF_CALLS, 'quiet', 'color'] }, async (context, options) =>
      (await load()).up(context, options),
    );
  for (const [action, declaration, description] of [
    ['down', local(PREVIEWS), 'stop the cluster from another shell, and wait until it has stopped'],
    ['status', local(READS), 'show the nodes'],
  ] as const) {
    dev
      .command(action)
      .description(description)
      .addOption(data())
      .runs(declaration, async (context, options: { data?: string }) =>
        (await load()).control(context, action, options),
      );
  }
  dev
    .command('logs [node]')
    .description('show the output of a cluster in the background, or the log of a node')
    .addOption(data())
    .option('-n, --lines <count>', 'how many of the last lines to show', integer(1), 100)
    .option('-f, --follow', 'show new lines until Ctrl-C')
    .runs(local(READS), async (context, node: string | undefined, options) =>
      (await import('./dev-logs.ts')).logs(context, node, options),
    );
  for (const [action, description] of [
    ['kill', 'kill a node with SIGKILL'],
    ['stop', 'stop a node cleanly'],
    ['start', 'start a node that was killed or stopped'],
  ] as const) {
    dev
      .command(`${action} <node>`)
      .description(description)
      .addOption(data())
      .runs(local(PREVIEWS), async (context, node: string, options: { data?: string }) =>
        (await load()).control(context, action, { ...options, node }),
      );
  }
}
