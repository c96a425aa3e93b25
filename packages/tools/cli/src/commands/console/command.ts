import type { CliCommand } from '../../cli-command.ts';
import { HTTP_SERVER } from '../../declarations.ts';
import { addHttpFlags } from '../../http/http-flags.ts';
import { MASK_HELP } from '../../input/mask-rule.ts';
import { collect } from '../../input/option-values.ts';

/** Adds `moldau console`. */
export function addConsole(program: CliCommand): void {
  const command = program.command('console').description('serve the web console of the cluster until Ctrl-C');
  addHttpFlags(command, 8080, { hasCors: false })
    .option('--title <name>', 'name of the cluster on each page; default: the profile')
    .option('--read-only', 'reject all changes')
    .option('--mask <rule>', `hide data of records: ${MASK_HELP}; repeatable`, collect)
    .option('--registry <url>', 'schema registry (env MOLDAU_REGISTRY_URL)')
    .option('--registry-user <name>', "login there instead of the viewer's; password in env MOLDAU_REGISTRY_PASSWORD")
    .option('--registry-ca <file>', "authority of the registry's certificate")
    .option('--connect <[name=]url>', 'a group of Connect workers (env MOLDAU_CONNECT_URL); repeatable', collect)
    .option('--connect-user <name>', 'login at workers with --users; password in env MOLDAU_CONNECT_PASSWORD')
    .option('--connect-ca <file>', "authority of the workers' certificates")
    .option('--oidc-issuer <url>', 'identity provider for single sign-on')
    .option('--oidc-client-id <id>', 'client there, with the redirect URI .../api/sso-callback')
    .option('--oidc-secret-file <file>', "the client's secret (or in env MOLDAU_OIDC_SECRET)")
    .option('--oidc-session-key-file <file>', 'key that encrypts sessions (or in env MOLDAU_OIDC_SESSION_KEY)')
    .option('--oidc-scope <scopes>', 'default: profile, email and offline_access, if offered')
    .option('--oidc-param <name=value>', 'for the provider, such as audience or resource; repeatable', collect)
    .option('--oidc-token <kind>', 'token for the brokers: access (default) or id')
    .option('--oidc-user-claim <name>', "the brokers' sasl.oauthbearer.sub.claim.name; default sub")
    .option('--oidc-ca <file>', "authority of the provider's certificate")
    .option('--oidc-only', 'reject passwords and pasted tokens')
    .runs(HTTP_SERVER, async (context, flags) => (await import('./console.ts')).runConsole(context, flags));
}
