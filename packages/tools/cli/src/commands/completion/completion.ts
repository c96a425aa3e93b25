import type { Command } from 'commander';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { write } from '../../io.ts';
import { completionTable } from './completion-table.ts';
import { SCRIPTS } from './shell-scripts.ts';

/** Prints the script of a shell. It holds all words, so that a tab starts no process. */
export async function printCompletion(
  context: Context,
  program: Command,
  shell: keyof typeof SCRIPTS,
): Promise<number> {
  const script = SCRIPTS[shell](completionTable(program));
  if (context.options.output !== 'table')
    return await context.show({ kind: 'Completion', items: [{ shell, script }], columns: [] });
  await write(context.io.stdout, script);
  return EXIT.done;
}
