import type { Command } from 'commander';
import type { Act } from '../../context.ts';

/** Adds `moldau version`. */
export function addVersion(program: Command, act: Act): void {
  program
    .command('version')
    .description('print the version, the commit and the highest metadata.version of this installation')
    .action((_, command: Command) => act(command, async (context) => (await import('./version.ts')).version(context)));
}
