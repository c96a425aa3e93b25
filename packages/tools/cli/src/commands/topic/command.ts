import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { allowInternal } from '../../input/allow-internal.ts';
import { collect, integer, integers, nonEmpty } from '../../input/option-values.ts';
import { OFFSET_HELP } from '../../input/start-offset.ts';
import { TIME_HELP } from '../../input/time.ts';
import { addConfig } from '../config/command.ts';

/** Adds `moldau topic`. */
export function addTopic(program: CliCommand): void {
  const load = () => import('./topic.ts');
  const loadFork = () => import('./fork.ts');
  const loadDeleted = () => import('./deleted.ts');
  const topic = program.command('topic').alias('topics').description('topics and their settings');
  topic
    .command('create <names...>')
    .description('create topics')
    .option('-p, --partitions <count>', "default: the cluster's num.partitions", integer(1))
    .option('-r, --replication-factor <count>', "default: the cluster's default.replication.factor", integer(1))
    .option('-c, --config <name=value>', 'topic setting, such as key.index=history; repeatable', collect)
    .runs(PREVIEWS, async (context, names: string[], options) => (await load()).createTopics(context, names, options));
  topic
    .command('list')
    .description('list all topics')
    .option('--deleted', 'instead, the deleted topics that can come back')
    .runs(READS, async (context, { deleted }: { deleted?: true }) =>
      deleted ? (await loadDeleted()).listDeletedTopics(context) : (await load()).listTopics(context),
    );
  topic
    .command('describe <names...>')
    .description('show the leader, replicas and offsets of each partition')
    .runs(READS, async (context, names: string[]) => (await load()).describeTopics(context, names));
  topic
    .command('add-partitions <name>')
    .description('add partitions to a topic; keys may then map to other partitions')
    .requiredOption('--to <count>', 'new total number of partitions', integer(1))
    .runs(PREVIEWS, async (context, name: string, options: { to: number }) =>
      (await load()).growTopic(context, name, options.to),
    );
  topic
    .command('delete-records [name]')
    .description('delete the oldest records of a topic')
    .option('--before <place>', `first record to keep: ${OFFSET_HELP}`)
    .option('-p, --partitions <numbers>', 'such as 0,2; default: all', integers)
    .option('-f, --file <file>', 'instead of a topic: the offsets in a file of kafka-delete-records')
    .addOption(allowInternal())
    .runs(PREVIEWS, async (context, name: string | undefined, options) =>
      (await import('./delete-records.ts')).deleteRecords(context, name, options),
    );
  topic
    .command('delete <names...>')
    .description('delete topics and all their records')
    .addOption(allowInternal())
    .runs(PREVIEWS, async (context, names: string[], options) => (await load()).deleteTopics(context, names, options));
  topic
    .command('undelete <name> [new-name]')
    .description('bring a deleted tiered topic back, within its undelete.retention.ms')
    .option('--id <id>', 'from topic list --deleted; needed if several deleted topics have the name', nonEmpty)
    .option('--partial', 'exit with 0 also if it lacks records, or offsets of groups')
    .option('-c, --config <name=value>', 'replaces a setting of the topic; repeatable', collect)
    .runs(PREVIEWS, async (context, name: string, newName: string | undefined, options) =>
      (await loadFork()).undeleteTopic(context, { ...options, name, newName }),
    );
  topic
    .command('purge <names...>')
    .description('stop keeping deleted topics, so that they cannot come back')
    .option('--id <id>', 'from topic list --deleted; default: all deleted topics with these names', nonEmpty)
    .runs(PREVIEWS, async (context, names: string[], { id }: { id?: string }) =>
      (await loadDeleted()).purgeTopics(context, names, id),
    );
  topic
    .command('fork <source> [name]')
    .description('create a writable topic that shares its past with a tiered one; default name: SOURCE-fork')
    .option('--at <time>', `records up to: 10:42 by this machine's clock; -15m; ${TIME_HELP}. Default: all`)
    .option('--point <id>', 'records of this restore point, which keeps transactions whole', nonEmpty)
    .option('--store <id>', 'take the source from another cluster of backup list --all', nonEmpty)
    .option('--partial', 'exit with 0 also if it lacks records from before the time')
    .option('-r, --replication-factor <count>', "default: the source's", integer(1))
    .option('-c, --config <name=value>', 'replaces a setting of the source; repeatable', collect)
    .runs(PREVIEWS, async (context, source: string, name: string | undefined, options) =>
      (await loadFork()).forkTopic(context, { ...options, source, name }),
    );
  addConfig(topic, 'topic');
}
