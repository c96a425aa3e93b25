import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { integer } from '../../input/option-values.ts';

const TOPIC = ['--topic <topic>', 'needed only for a share group that reads several topics'] as const;

/** Adds `moldau queue`. */
export function addQueue(program: CliCommand): void {
  const load = () => import('./queue.ts');
  const queue = program
    .command('queue')
    .alias('queues')
    .description('queues of workers, with their jobs and schedules');
  queue
    .command('list')
    .description('list the queues, and count their jobs')
    .runs(READS, async (context) => (await load()).listQueues(context));
  queue
    .command('describe <queue>')
    .description('show the pause and the stored options of a queue, and count the jobs of each partition')
    .runs(READS, async (context, name: string) => (await load()).describeQueue(context, name));
  addJobs(queue);
  for (const [verb, description] of [
    ['pause', 'let no job start; running jobs finish, and new ones are accepted'],
    ['resume', 'let the jobs of a paused queue start'],
  ] as const)
    queue
      .command(`${verb} <queue>`)
      .description(description)
      .runs(PREVIEWS, async (context, name: string) => (await load()).pauseOrResume(context, name, verb));
  queue
    .command('purge <queue>')
    .description('cancel all waiting and delayed jobs; running jobs go on')
    .runs(PREVIEWS, async (context, name: string) => (await load()).confirmAndPurge(context, name));
  queue
    .command('delete <queue>')
    .description('delete a queue without workers, and its schedules; its topic stays')
    .runs(PREVIEWS, async (context, name: string) => (await load()).confirmAndDelete(context, name));
  addSchedules(queue);
}

function addJobs(queue: CliCommand): void {
  const load = () => import('./jobs.ts');
  queue
    .command('jobs <queue>')
    .description('list unfinished jobs, by partition and offset')
    .addOption(new Option('--state <state>', 'default: all').choices(['waiting', 'delayed', 'running']))
    .option('-n, --limit <count>', 'list at most this many', integer(1), 100)
    .option('--after <place>', 'go on where an earlier list has ended')
    .addOption(new Option('--all', 'list them without a limit').conflicts('limit'))
    .option(...TOPIC)
    .runs(READS, async (context, name: string, options) => (await load()).listJobs(context, name, options));
  queue
    .command('job <queue> <ids...>')
    .description('tell whether jobs wait, run, are done, have failed and why, or were cancelled')
    .option(...TOPIC)
    .runs(READS, async (context, name: string, ids: string[], { topic }) =>
      (await load()).describeJobs(context, name, { ids, topic }),
    );
  for (const [verb, description] of [
    ['cancel', 'cancel waiting or delayed jobs, by their ids or as @PARTITION:OFFSET'],
    ['run', 'make delayed jobs due now'],
  ] as const)
    queue
      .command(`${verb} <queue> <ids...>`)
      .description(description)
      .option(...TOPIC)
      .runs(PREVIEWS, async (context, name: string, ids: string[], { topic }) =>
        (await load()).changeJobs(context, name, { verb, ids, topic }),
      );
}

function addSchedules(parent: CliCommand): void {
  const load = () => import('./schedules.ts');
  const schedule = parent.command('schedule').alias('schedules').description('the schedules of a declared queue');
  schedule
    .command('list <queue>', { isDefault: true })
    .description('list the schedules with their next and last ticks')
    .runs(READS, async (context, queue: string) => (await load()).listSchedules(context, queue));
  schedule
    .command('run <queue> <schedule>')
    .description('send the job of a schedule once, besides its ticks')
    .option('--id <id>', 'of the job; a repetition with the same id sends no second one')
    .runs(PREVIEWS, async (context, queue: string, name: string, { id }) =>
      (await load()).runSchedule(context, { queue, name }, id),
    );
  schedule
    .command('remove <queue> <schedule>')
    .description('remove a schedule; its jobs in the queue stay')
    .runs(PREVIEWS, async (context, queue: string, name: string) =>
      (await load()).removeSchedule(context, { queue, name }),
    );
}
