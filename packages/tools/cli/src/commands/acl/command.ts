import { Option } from 'commander';
import type { CliCommand } from '../../cli-command.ts';
import { PREVIEWS, READS } from '../../declarations.ts';
import type { Right } from '../../input/acl-rights.ts';
import { OPERATION_FLAGS, RESOURCE_HELP, ROLE_FLAGS, SCHEMAS_TOPIC } from '../../input/acl-rights.ts';
import { collect } from '../../input/option-values.ts';

/** Adds `moldau acl`. */
export function addAcl(program: CliCommand): void {
  const load = () => import('./acl.ts');
  const acl = program.command('acl').alias('acls').description('who may do what');
  const withRights = (verb: 'create' | 'delete' | 'check', description: string, hostDefault: string): CliCommand => {
    const rights: Right[] = [];
    const command = acl
      .command(verb)
      .description(description)
      .option('--user <name>', "whose right it is; '*' is every user; repeatable", collect)
      .option('--team <name>', 'the same for the members of a team, the principal Group:NAME; repeatable', collect)
      .option(
        '--host <ip>',
        `address of the client${verb === 'check' ? '' : ', or a subnet such as 10.1.0.0/16'}; repeatable; default: ${hostDefault}`,
        collect,
      )
      .addHelpText('after', `\n${RESOURCE_HELP}`)
      .runs(verb === 'check' ? READS : PREVIEWS, async (context, options) =>
        (await load())[`${verb}Acls`](context, { ...options, rights }),
      );
    for (const [operation, help] of OPERATION_FLAGS)
      command.option(`--${operation} <resource>`, help, (resource) => rights.push({ operation, resource }));
    // Several queues can need one ACL, so a deletion by queue would stop the others.
    if (verb === 'delete') return command;
    for (const [role, help] of ROLE_FLAGS) command.option(`--${role} <queue>`, `${help}; repeatable`, collect);
    return command
      .option('--schemas-topic <topic>', `for a queue: the topic of the schema registry; default ${SCHEMAS_TOPIC}`)
      .option('--no-schemas-topic', 'for a queue: leave out the right to read and register schemas');
  };
  withRights('create', 'allow operations: --user ann --read orders --read group:billing', 'any').option(
    '--deny',
    'deny them instead; a denial outweighs all other ACLs',
  );
  acl
    .command('list [resource]')
    .description('list all ACLs, or those that apply to a resource')
    .option('--user <name>', 'only ACLs that name this user')
    .addOption(new Option('--team <name>', 'only ACLs that name this team').conflicts('user'))
    .addHelpText('after', `\n${RESOURCE_HELP}`)
    .runs(READS, async (context, resource: string | undefined, options: { user?: string; team?: string }) =>
      (await load()).listAcls(context, resource, options),
    );
  withRights('delete', 'delete ACLs, named as for create; without an operation, all of the user or team', 'all').option(
    '--deny',
    'delete ACLs that deny',
  );
  withRights('check', 'show the rule that decides: --user ann --write orders; exit code 3 if denied', 'your own');
}
