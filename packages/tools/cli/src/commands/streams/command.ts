import type { Command } from 'commander';
import type { Act } from '../../context.ts';

/** Adds `moldau streams`. */
export function addStreams(program: Command, act: Act): void {
  const load = () => import('./streams-applications.ts');
  const streams = program.command('streams').description('applications of @moldau/streams');
  streams
    .command('list')
    .description('list all applications')
    .action((_, command: Command) => act(command, async (context) => (await load()).listStreams(context)));
  streams
    .command('describe <application>')
    .description('show the sources, internal topics, stores, lag, event time and dropped records of an application')
    .action((id: string, _, command: Command) =>
      act(command, async (context) => (await load()).describeStreams(context, id)),
    );
  streams
    .command('reset <application>')
    .description('delete the state and the offsets of a stopped application; shows what it will delete, then asks')
    .action((id: string, _, command: Command) =>
      act(command, async (context) => (await load()).resetStreams(context, id)),
    );
}
