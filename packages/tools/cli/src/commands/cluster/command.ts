import type { CliCommand } from '../../cli-command.ts';
import { local, PREVIEWS, READS } from '../../declarations.ts';
import { allowInternal } from '../../input/allow-internal.ts';
import { rateOption, WAIT_HELP } from '../../input/move-options.ts';
import { collect, integer, integers, nonEmpty } from '../../input/option-values.ts';
import { addConfig } from '../config/command.ts';

/** Adds `moldau cluster`. */
export function addCluster(program: CliCommand): void {
  const load = () => import('./cluster.ts');
  const cluster = program.command('cluster').description('the cluster: state, controllers, default settings');
  cluster
    .command('init')
    .description('write settings and certificates of a locked cluster, a folder for each machine; overwrites nothing')
    .argument('<hosts...>', 'the machines, each as HOST or HOST,ADDRESS,...; the first three are also controllers')
    .option('--dir <directory>', 'directory of the authority and the folders', nonEmpty, 'moldau-security')
    .option('--data <directory>', "absolute path of the data on each machine; default: data in the node's folder")
    .option('--zones <names>', 'the zone of each machine, in their order, such as west,east,west')
    .option(
      '--min-insync-zones <count>',
      'zones that must have a record before it is acknowledged; required with two zones',
      integer(1),
    )
    .option('--days <count>', 'how long the certificates are valid; default 365', integer(1))
    .runs(local(PREVIEWS), async (context, hosts: string[], options) =>
      (await import('./init.ts')).initCluster(context, hosts, options),
    );
  cluster
    .command('info')
    .description('show the cluster id, brokers and topics')
    .runs(READS, async (context) => (await load()).clusterInfo(context));
  cluster
    .command('health')
    .description('check the cluster; exit code 3 if a check fails')
    .option('--watch', 'keep running, and print the checks after each change')
    .runs(READS, async (context, options: { watch?: boolean }) => (await load()).clusterHealth(context, options));
  cluster
    .command('apply <file>')
    .description(
      'create and change the settings, topics, queues, users, teams, ACLs, quotas, schemas and connectors that a file of JSON or YAML declares; can be repeated',
    )
    .option('--brokers <count>', 'wait for this number of brokers before placing replicas', integer(1))
    .addOption(rateOption())
    .option('--wait', WAIT_HELP)
    .option('--registry-url <url>', 'of the schema registry (env MOLDAU_REGISTRY_URL); default http://127.0.0.1:8081')
    .option('--registry-user <name>', 'login there (env MOLDAU_REGISTRY_USER and MOLDAU_REGISTRY_PASSWORD)')
    .option('--registry-ca <file>', 'authorities of its certificate (env MOLDAU_REGISTRY_CA)')
    .option('--connect-url <url>', 'of a Connect worker (env MOLDAU_CONNECT_URL); default http://127.0.0.1:8083')
    .option('--connect-user <name>', 'login there (env MOLDAU_CONNECT_USER and MOLDAU_CONNECT_PASSWORD)')
    .option('--connect-ca <file>', 'authorities of its certificate (env MOLDAU_CONNECT_CA)')
    .addOption(allowInternal())
    .runs(PREVIEWS, async (context, file: string, options) =>
      (await import('./apply.ts')).applyFile(context, file, options),
    );
  const quorum = cluster
    .command('quorum')
    .description('show the controllers and which of them are voters')
    .runs(READS, async (context) => (await load()).describeQuorum(context));
  quorum
    .command('add')
    .description('make a running controller a voter')
    .requiredOption('--id <id>', 'node id', integer(0))
    .requiredOption('--directory <id>', 'id of its metadata directory; after a disk is wiped, the id is new')
    .requiredOption('--address <host:port>', 'address at which other controllers reach it')
    .runs(PREVIEWS, async (context, options) => (await load()).addVoter(context, options));
  quorum
    .command('remove')
    .description('remove a controller from the voters')
    .requiredOption('--id <id>', 'node id', integer(0))
    .requiredOption('--directory <id>', 'id of its metadata directory')
    .runs(PREVIEWS, async (context, options) => (await load()).removeVoter(context, options));
  quorum
    .command('replace')
    .description('make a controller that lost its disk a voter again; start it with an empty directory first')
    .requiredOption('--id <id>', 'node id', integer(0))
    .runs(PREVIEWS, async (context, options: { id: number }) =>
      (await import('./replace-voter.ts')).replaceVoter(context, options),
    );
  quorum
    .command('recover')
    .description(
      'found a new quorum from the newest surviving metadata, after a majority of the controllers lost its data',
    )
    .option(
      '--config <file>',
      'properties file of a node on this machine, for its certificate, addresses and folders; repeatable',
      collect,
    )
    .option('--set <name=value>', 'setting that overrides files and environment; repeatable', collect)
    .option('--node <host:port>', 'a running node that the others do not name; repeatable', collect)
    .option(
      '--folder <directory>',
      'metadata.log.dir of a stopped node, or a copy, as a further source; repeatable',
      collect,
    )
    .option('--stopped <ids>', 'confirms that these nodes, which do not answer, are stopped', integers)
    .option('--from <id>', 'a node of the history to recover, if the nodes have several', integer(0))
    .option('--accept-loss', 'elect the best remaining log also where it may lack acknowledged records')
    .runs(local(PREVIEWS), async (context, options) =>
      (await import('./recover-quorum.ts')).recoverQuorum(context, options),
    );
  cluster
    .command('metadata-version')
    .description('show the level of metadata.version, what each node supports, and what the next levels enable')
    .runs(READS, async (context) => (await import('./metadata-version.ts')).showLevels(context))
    .command('raise')
    .description('raise the level after an upgrade; it cannot be lowered, so it asks first')
    .argument('[level]', 'default: the highest that all nodes support', integer(1))
    .runs(PREVIEWS, async (context, level: number | undefined) =>
      (await import('./metadata-version.ts')).raiseLevel(context, level),
    );
  cluster
    .command('balance')
    .description('even out replicas, leaders, bytes and traffic over all brokers: shows the plan, asks, and waits')
    .addOption(rateOption())
    .option('--measure <duration>', 'how long the traffic is measured', '5s')
    .runs(PREVIEWS, async (context, options: { rate?: number; measure: string }) =>
      (await import('./balance.ts')).balanceCluster(context, options),
    );
  const repair = cluster.command('repair').description('what the controller repairs by itself; moldau why shows it');
  repair
    .command('pause')
    .description('start no repair and no balancing during a maintenance; the pause ends by itself')
    .argument('[duration]', 'at most 7d', '2h')
    .runs(PREVIEWS, async (context, duration: string) => (await import('./repair.ts')).pauseRepair(context, duration));
  repair
    .command('resume')
    .description('end the pause')
    .runs(PREVIEWS, async (context) => (await import('./repair.ts')).setPause(context, undefined));
  addConfig(cluster, 'cluster');
}
