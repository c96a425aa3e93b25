import { type Command, Option } from 'commander';
import type { Act } from '../../context.ts';
import { integer } from '../../input/option-values.ts';

const TOPIC = ['--topic <topic>', 'needed only for a share group that reads several topics'] as const;

/** Adds `moldau queue`. */
export function addQueue(program: Command, act: Act): void {
  const load = () => import('./queue.ts');
  const queue = program
    .command('queue')
    .alias('queues')
    .description('queues of workers, with their jobs and schedules');
  queue
    .command('list')
    .description('list the queues, and count their jobs')
    .action((_, command: Command) => act(command, async (context) => (await load()).listQueues(context)));
  queue
    .command('describe <queue>')
    .description('show the order, pause and rate limit of a queue, and count the jobs of each partition')
    .action((name: string, _, command: Command) =>
      act(command, async (context) => (await load()).describeQueue(context, name)),
    );
  addJobs(queue, act);
  for (const [verb, description] of [
    ['pause', 'let no job start; running jobs finish, and new ones are accepted'],
    ['resume', 'let the jobs of a paused queue start'],
  ] as const)
    queue
      .command(`${verb} <queue>`)
      .description(description)
      .action((name: string, _, command: Command) =>
        act(command, async (context) => (await load()).pauseOrResume(context, name, verb)),
      );
  queue
    .command('delete <queue>')
    .description('delete a queue without workers, and its schedules; its topic stays')
    .action((name: string, _, command: Command) =>
      act(command, async (context) => (await load()).confirmAndDelete(context, name)),
    );
  addSchedules(queue, act);
}

function addJobs(queue: Command, act: Act): void {
  const load = () => import('./jobs.ts');
  queue
    .command('jobs <queue>')
    .description('list unfinished jobs, by partition and offset')
    .addOption(new Option('--state <state>', 'default: all').choices(['waiting', 'delayed', 'running']))
    .option('-n, --limit <count>', 'list at most this many', integer(1), 100)
    .option('--after <place>', 'go on where an earlier list has ended')
    .addOption(new Option('--all', 'list them without a limit').conflicts('limit'))
    .option(...TOPIC)
    .action((name: string, options, command: Command) =>
      act(command, async (context) => (await load()).listJobs(context, name, options)),
    );
  for (const [verb, description] of [
    ['cancel', 'cancel waiting or delayed jobs, by their ids or as @PARTITION:OFFSET'],
    ['run', 'make delayed jobs due now'],
  ] as const)
    queue
      .command(`${verb} <queue> <ids...>`)
      .description(description)
      .option(...TOPIC)
      .action((name: string, ids: string[], { topic }, command: Command) =>
        act(command, async (context) => (await load()).changeJobs(context, name, { verb, ids, topic })),
      );
}

function addSchedules(parent: Command, act: Act): void {
  const load = () => import('./schedules.ts');
  const schedule = parent.command('schedule').alias('schedules').description('the schedules of a declared queue');
  schedule
    .command('list <queue>', { isDefault: true })
    .description('list the schedules with their next and last ticks')
    .action((queue: string, _, command: Command) =>
      act(command, async (context) => (await load()).listSchedules(context, queue)),
    );
  schedule
    .command('run <queue> <schedule>')
    .description('send the job of a schedule once, besides its ticks')
    .action((queue: string, name: string, _, command: Command) =>
      act(command, async (context) => (await load()).runSchedule(context, { queue, name })),
    );
  schedule
    .command('remove <queue> <schedule>')
    .description('remove a schedule; its jobs in the queue stay')
    .action((queue: string, name: string, _, command: Command) =>
      act(command, async (context) => (await load()).removeSchedule(context, { queue, name })),
    );
}
