import type { Command } from 'commander';
import type { Act } from '../../context.ts';
import { collect, integer, integers } from '../../input/option-values.ts';
import { OFFSET_HELP } from '../../input/start-offset.ts';
import { addConfig } from '../config/command.ts';

/** Adds `moldau topic`. */
export function addTopic(program: Command, act: Act): void {
  const load = () => import('./topic.ts');
  const topic = program.command('topic').alias('topics').description('topics and their settings');
  topic
    .command('create <names...>')
    .description('create topics')
    .option('-p, --partitions <count>', "default: the cluster's num.partitions", integer(1))
    .option('-r, --replication-factor <count>', "default: the cluster's default.replication.factor", integer(1))
    .option('-c, --config <name=value>', 'topic setting; repeatable', collect)
    .action((names: string[], options, command: Command) =>
      act(command, async (context) => (await load()).createTopics(context, names, options)),
    );
  topic
    .command('list')
    .description('list all topics')
    .action((_, command: Command) => act(command, async (context) => (await load()).listTopics(context)));
  topic
    .command('describe <names...>')
    .description('show the leader, replicas and offsets of each partition')
    .action((names: string[], _, command: Command) =>
      act(command, async (context) => (await load()).describeTopics(context, names)),
    );
  topic
    .command('add-partitions <name>')
    .description('add partitions to a topic; keys may then map to other partitions')
    .requiredOption('--to <count>', 'new total number of partitions', integer(1))
    .action((name: string, options: { to: number }, command: Command) =>
      act(command, async (context) => (await load()).addPartitions(context, name, options.to)),
    );
  topic
    .command('delete-records [name]')
    .description('delete the oldest records of a topic')
    .option('--before <place>', `first record to keep: ${OFFSET_HELP}`)
    .option('-p, --partitions <numbers>', 'such as 0,2; default: all', integers)
    .option('-f, --file <file>', 'instead of a topic: the offsets in a file of kafka-delete-records')
    .action((name: string | undefined, options, command: Command) =>
      act(command, async (context) => (await import('./delete-records.ts')).deleteRecords(context, name, options)),
    );
  topic
    .command('delete <names...>')
    .description('delete topics and all their records')
    .action((names: string[], _, command: Command) =>
      act(command, async (context) => (await load()).deleteTopics(context, names)),
    );
  addConfig(topic, act, 'topic');
}
