import type { CliCommand } from '../../cli-command.ts';
import { local, READS } from '../../declarations.ts';

/** Adds `moldau version`. */
export function addVersion(program: CliCommand): void {
  program
    .command('version')
    .description('print the version, the commit and the highest metadata.version of this installation')
    .runs(local(READS), async (context) => (await import('./version.ts')).version(context));
}
