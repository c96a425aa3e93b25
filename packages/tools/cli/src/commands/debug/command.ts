import type { CliCommand } from '../../cli-command.ts';
import { local, PREVIEWS, READS } from '../../declarations.ts';
import { collect } from '../../input/option-values.ts';

/** Adds `moldau debug`. */
export function addDebug(program: CliCommand): void {
  const debug = program.command('debug').description('tools for finding faults');
  debug
    .command('bundle')
    .description('write one archive with what a maintainer needs, without secrets or records')
    .option('--file <path>', 'a new file; default: moldau-bundle-TIME.tar.gz')
    .option(
      '--admin <address>',
      'add metrics and readiness of this admin port, [https://]HOST:PORT; repeatable',
      collect,
    )
    .option(
      '--node [file]',
      'add settings and file names of the local node, from this properties file and the environment',
    )
    .option('--log <file>', "add the end of a node's log")
    .runs(PREVIEWS, async (context, options) => (await import('./bundle.ts')).writeBundle(context, options));
  debug
    .command('dump-log <file>')
    .description("print the batches of a segment file, or of a replica's folder; needs no broker")
    .option('--records', 'print the records instead')
    .runs(local(READS), async (context, file: string, options: { records?: boolean }) =>
      (await import('./dump-log.ts')).dumpLog(context, file, options),
    );
}
