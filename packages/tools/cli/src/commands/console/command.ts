import type { Command } from 'commander';
import type { Act } from '../../context.ts';
import { addHttpFlags } from '../../http/http-flags.ts';
import { MASK_HELP } from '../../input/mask-rule.ts';
import { collect } from '../../input/option-values.ts';

/** Adds `moldau console`. */
export function addConsole(program: Command, act: Act): void {
  const command = program.command('console').description('serve the web console of the cluster until Ctrl-C');
  addHttpFlags(command, 8080, { hasCors: false })
    .option('--title <name>', 'name of the cluster on each page; default: the profile')
    .option('--read-only', 'reject all changes')
    .option('--mask <rule>', `hide data of records: ${MASK_HELP}; repeatable`, collect)
    .option('--registry <url>', 'schema registry (env MOLDAU_REGISTRY_URL)')
    .option('--registry-user <name>', "login there instead of the viewer's; password in env MOLDAU_REGISTRY_PASSWORD")
    .option('--registry-ca <file>', "authority of the registry's certificate")
    .option('--connect <[name=]url>', 'a group of Connect workers (env MOLDAU_CONNECT_URL); repeatable', collect)
    .option('--connect-user <name>', 'login at the workers; password in env MOLDAU_CONNECT_PASSWORD')
    .option('--connect-ca <file>', "authority of the workers' certificates")
    .action((flags, own: Command) =>
      act(own, async (context) => (await import('./console.ts')).runConsole(context, flags)),
    );
}
