import type { CliCommand } from '../../cli-command.ts';
import { local, PREVIEWS } from '../../declarations.ts';
import { collect, integer } from '../../input/option-values.ts';

/** Adds `moldau security`. */
export function addSecurity(program: CliCommand): void {
  const security = program.command('security').description('a small authority for the certificates of a cluster');
  for (const [action, description] of [
    ['init', 'make an authority, and certificates for nodes (default: this machine) and the user admin'],
    ['issue', 'make certificates for further nodes and users'],
    ['renew', 'replace the keys and certificates of nodes and users; default: all'],
  ] as const) {
    security
      .command(action)
      .description(description)
      .option('--dir <directory>', 'directory of the authority', 'moldau-security')
      .option('--node <hosts>', 'names and addresses of one machine, HOST,...; repeatable', collect)
      .option('--user <name>', 'user of a client certificate; repeatable', collect)
      .option('--days <count>', 'how long the certificates are valid; default 365', integer(1))
      .runs(local(PREVIEWS), async (context, options) =>
        (await import('./security.ts')).certify(context, action, options),
      );
  }
}
