import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';

/** Adds `moldau streams`. */
export function addStreams(program: CliCommand): void {
  const load = () => import('./streams-applications.ts');
  const streams = program.command('streams').description('applications of @moldau/streams');
  streams
    .command('list')
    .description('list all applications')
    .runs(READS, async (context) => (await load()).listStreams(context));
  streams
    .command('describe <application>')
    .description('show the sources, internal topics, stores, lag, event time and dropped records of an application')
    .runs(READS, async (context, id: string) => (await load()).describeStreams(context, id));
  streams
    .command('reset <application>')
    .description('delete the state and the offsets of a stopped application; shows what it will delete, then asks')
    .option('--accept-loss', 'also delete state that the sources can no longer rebuild')
    .runs(PREVIEWS, async (context, id: string, options) => (await load()).resetStreams(context, id, options));
  streams
    .command('accept <application>')
    .description('let a stopped application go on with its state, after a change of its offsets or a loss of records')
    .runs(PREVIEWS, async (context, id: string) => (await load()).acceptStreams(context, id));
}
