import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import { integer } from '../../input/option-values.ts';

/** Adds `moldau user`. */
export function addUser(program: CliCommand): void {
  const load = () => import('./user.ts');
  const user = program.command('user').alias('users').description('users, their passwords and their teams');
  for (const [verb, work, description, usual] of [
    ['create', 'createUser', 'create a user', ['both', '4096']],
    ['passwd', 'changePassword', 'change the password of a user', ['unchanged', 'unchanged']],
  ] as const) {
    user
      .command(`${verb} <name>`)
      .description(`${description}; asks for the password, or reads it from standard input`)
      .option('--password-env <variable>', 'read the password from this variable')
      .addOption(
        new Option('--mechanism <name>', `only this one; default: ${usual[0]}`).choices([
          'scram-sha-256',
          'scram-sha-512',
        ]),
      )
      .option('--iterations <count>', `rounds of the hash, 4096 to 16384; default: ${usual[1]}`, integer(1))
      .runs(PREVIEWS, async (context, name: string, options) => (await load())[work](context, name, options));
  }
  user
    .command('list')
    .description('list all users that have a password')
    .runs(READS, async (context) => (await load()).listUsers(context));
  user
    .command('delete <names...>')
    .description('delete the passwords of users')
    .runs(PREVIEWS, async (context, names: string[]) => (await load()).removeUsers(context, names));
  addTeam(user);
}

function addTeam(user: CliCommand): void {
  const load = () => import('./team.ts');
  const teams = user.command('team').alias('teams').description('sets of users, which ACLs name as Group:NAME');
  for (const [verb, description] of [
    ['add', 'add users to a team; a team needs no creation'],
    ['remove', 'remove users from a team'],
  ] as const) {
    teams
      .command(`${verb} <team> <users...>`)
      .description(description)
      .runs(PREVIEWS, async (context, team: string, users: string[]) =>
        (await load())[`${verb}Members`](context, team, users),
      );
  }
  teams
    .command('list [team]')
    .description('list the stored members of all teams, or of one')
    .option('--user <name>', 'only the teams of this user')
    .runs(READS, async (context, team: string | undefined, options: { user?: string }) =>
      (await load()).listMembers(context, { ...options, team }),
    );
}
