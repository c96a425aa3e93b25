import { Argument } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { OF_CALLS, READS } from '../../declarations.ts';

/** Adds `moldau completion`. */
export function addCompletion(program: CliCommand): void {
  program
    .command('completion')
    .description('print a script that completes commands and options, as in: eval "$(moldau completion bash)"')
    .addArgument(new Argument('<shell>', 'the shell that reads the script').choices(['bash', 'zsh', 'fish']))
    .runs({ ...READS, ignores: OF_CALLS }, async (context, shell) =>
      (await import('./completion.ts')).printCompletion(context, program, shell),
    );
}
