import type { CliCommand } from '../../cli-command.ts';
import { local, PREVIEWS, READS } from '../../declarations.ts';

/** Adds `moldau profile`. */
export function addProfile(program: CliCommand): void {
  const load = () => import('./profile.ts');
  const profile = program.command('profile').alias('profiles').description('addresses and logins of clusters');
  profile
    .command('create <name>')
    .description('store the addresses of -b with these options, or with the path of --command-config; stores no secret')
    .option('--tls', 'use TLS, and trust the public authorities')
    .option('--ca <file>', 'use TLS, and trust these authorities (PEM)')
    .option('--cert <file>', 'certificate for mutual TLS: PEM, or PKCS12 with its key')
    .option('--key <file>', 'key of the certificate (PEM), if --cert does not contain it')
    .option('--key-password-env <variable>', 'variable with the password of the key')
    .option('--key-password-command <command>', 'command that prints the password of the key')
    .option('--user <name>', 'log in as this user; by default each command asks for the password')
    .option('--mechanism <name>', 'scram-sha-256 (default), scram-sha-512 or plain', (text) => text.toLowerCase())
    .option('--password-env <variable>', 'variable with the password')
    .option('--password-command <command>', 'command that prints the password')
    .option('--delegation-token', 'user and password are the id and the HMAC of a delegation token')
    .option('--token-env <variable>', 'variable with an OAuth token')
    .option('--token-command <command>', 'command that prints an OAuth token')
    .runs({ ...PREVIEWS, ignores: ['profile', 'verbose', 'timeout'] }, async (context, name: string, options) =>
      (await load()).createProfile(context, name, options),
    );
  profile
    .command('use [name]')
    .description('make a profile the current one, which commands use by default')
    .option('--none', 'use the local cluster again')
    .runs(local(PREVIEWS), async (context, name: string | undefined, options) =>
      (await load()).useProfile(context, name, options),
    );
  profile
    .command('list')
    .description('list all profiles')
    .runs(local(READS), async (context) => (await load()).listProfiles(context));
  profile
    .command('delete <name>')
    .description('delete a profile')
    .runs(local(PREVIEWS), async (context, name: string) => (await load()).deleteProfile(context, name));
}
