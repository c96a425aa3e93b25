import { accessRule, aclsApplyingTo } from '@moldau/admin-plans';
import { aclSlip, counted } from '@moldau/base';
import type { AccessCheck, AccessDecision, Acl, AclFilter } from '@moldau/client';
import { ALL_TEAMS, aclProblem, aclText, teamOf } from '@moldau/metadata';
import { EXIT, usageError } from '../../cli-error.ts';
import { type Context, itemErrors } from '../../context.ts';
import {
  parsePrincipal,
  parseResource,
  parseTeam,
  type Right,
  ROLE_FLAGS,
  SCHEMAS_TOPIC,
} from '../../input/acl-rights.ts';
import { warnOfSlips } from '../../output/name-slips.ts';
import type { Column } from '../../output/table.ts';
import { findQueueNames, guardedSchemasTopic, queueRights } from './queue-rights.ts';

/** Options of `acl create`, `delete` and `check`. */
export interface AclOptions {
  readonly user?: readonly string[];
  readonly team?: readonly string[];
  readonly host?: readonly string[];
  readonly deny?: boolean;
  readonly rights: readonly Right[];
  /** Names of queues. */
  readonly send?: readonly string[];
  readonly work?: readonly string[];
  readonly schemasTopic?: string | false;
}

const COLUMNS: readonly Column<Acl>[] = [
  { header: 'PRINCIPAL', value: (each) => each.principal },
  { header: 'PERMISSION', value: (each) => each.permission },
  { header: 'OPERATION', value: (each) => each.operation },
  { header: 'TYPE', value: (each) => each.resourceType },
  { header: 'NAME', value: (each) => each.resourceName },
  { header: 'PATTERN', value: (each) => each.patternType },
  { header: 'HOST', value: (each) => each.host },
];

export async function createAcls(context: Context, options: AclOptions): Promise<number> {
  const acls = combinations(await withQueueRights(context, options)).map(
    (each): Acl => ({ ...each, host: each.host ?? '*' }),
  );
  const problem = acls.map((acl) => aclProblem(acl) ?? aclSlip(acl)).find((each) => each !== undefined);
  if (problem !== undefined) throw usageError(problem);
  await checkTeams(context, options);
  const listed = { kind: 'CreatedAclList', columns: COLUMNS };
  try {
    if (context.options.dryRun === true) context.note('nothing was created: --dry-run');
    else await (await context.admin()).createAcls(acls, context.call);
    return await context.show({ ...listed, items: acls });
  } catch (error) {
    const partial = itemErrors(error);
    if (partial === undefined) throw error;
    const done = new Set(partial.done);
    return await context.show({
      ...listed,
      items: acls.filter((_, index) => done.has(`acls[${index}]`)),
      errors: partial.errors,
    });
  }
}

/** For one resource or user, lists all ACLs that apply to it. */
export async function listAcls(
  context: Context,
  resource: string | undefined,
  { user, team }: { readonly user?: string; readonly team?: string },
): Promise<number> {
  const pattern = resource === undefined ? undefined : parseResource(resource);
  const filter: AclFilter = {
    ...pattern,
    ...(pattern?.patternType === 'literal' && { patternType: 'match' }),
    ...(team !== undefined && { principal: parseTeam(team) }),
  };
  const admin = await context.admin();
  const items = await (user === undefined
    ? admin.describeAcls(filter, context.call)
    : aclsApplyingTo(admin, parsePrincipal(user), filter, context.call));
  warnOfSlips(
    context,
    items.map((acl) => aclSlip(acl, { hasOtherTypes: true })),
  );
  return await context.show({ kind: 'AclList', items, columns: COLUMNS });
}

/** Deletes exactly the ACLs that it has shown. */
export async function deleteAcls(context: Context, options: AclOptions): Promise<number> {
  const permission = options.deny === true ? 'deny' : undefined;
  const filters: AclFilter[] =
    options.rights.length > 0 ? combinations(options) : clients(options).map((each) => ({ ...each, permission }));
  const admin = await context.admin();
  const found = (await Promise.all(filters.map((filter) => admin.describeAcls(filter, context.call)))).flat();
  const listed = { kind: 'DeletedAclList', columns: COLUMNS };
  if (found.length === 0 || context.options.dryRun === true) {
    context.note(
      `nothing was deleted: ${found.length === 0 ? 'there is no such ACL; see npx moldau acl list' : '--dry-run'}`,
    );
    return await context.show({ ...listed, items: found });
  }
  if (context.options.yes !== true) for (const acl of found) context.note(aclText(acl));
  await context.confirm(
    `this deletes ${counted(found.length, 'ACL')}. To undo it, create them again; only this output keeps them`,
  );
  return await context.show({ ...listed, items: await admin.deleteAcls(found, context.call) });
}

type AccessRow = Omit<AccessCheck, 'host'> & Omit<AccessDecision, 'acl'> & { readonly acl: Acl | null };

const CHECKED: readonly Column<AccessRow>[] = [
  { header: 'RESULT', value: (each) => (each.allowed ? 'allowed' : 'denied') },
  { header: 'PRINCIPAL', value: (each) => each.principal },
  { header: 'OPERATION', value: (each) => each.operation },
  { header: 'RESOURCE', value: (each) => `${each.resourceType} ${each.resourceName}` },
  { header: 'HOST', value: (each) => each.host },
  {
    header: 'RULE',
    value: ({ acl, ...decision }) => (acl === null ? accessRule({ ...decision, acl: undefined }) : aclText(acl)),
  },
];

export async function checkAcls(context: Context, options: AclOptions): Promise<number> {
  const checks = combinations(await withQueueRights(context, options)).map(
    ({ principal, host, operation, resourceType, resourceName, patternType }) => {
      if (patternType === 'prefixed' || operation === 'all')
        throw usageError('a check needs one operation and one name, not --all or a prefix');
      return { principal, host, operation, resourceType, resourceName };
    },
  );
  const admin = await context.admin();
  await checkTeams(context, options);
  const items: AccessRow[] = [];
  for (const check of checks) {
    const decision = await admin.checkAccess(check, context.call);
    items.push({ ...check, ...decision, acl: decision.acl ?? null });
  }
  await context.show({ kind: 'AccessDecisionList', items, columns: CHECKED });
  return items.every(({ allowed }) => allowed) ? EXIT.done : EXIT.no;
}

/** Adds the rights that `--send` and `--work` stand for. @throws CliError, MoldauError */
async function withQueueRights(context: Context, options: AclOptions): Promise<AclOptions> {
  const names = new Set([...(options.send ?? []), ...(options.work ?? [])]);
  if (names.size === 0) {
    if (options.schemasTopic === undefined) return options;
    throw usageError('--schemas-topic and --no-schemas-topic apply only to a queue', 'add --send or --work');
  }
  if (options.deny === true)
    throw usageError('--send and --work can only allow', 'deny single operations, such as --write TOPIC');
  const schemasTopic = await guardedSchemasTopic(context, options.schemasTopic ?? SCHEMAS_TOPIC);
  const rights = [...options.rights];
  for (const name of names) {
    const queue = await findQueueNames(context, name);
    for (const role of ROLE_FLAGS.keys())
      if (options[role]?.includes(name)) rights.push(...queueRights({ role, queue, setsUp: true }, schemasTopic));
  }
  const distinct = new Map(rights.map((right) => [`${right.resource} ${right.operation}`, right]));
  return {
    ...options,
    rights: [...distinct.values()].sort((left, right) => left.resource.localeCompare(right.resource)),
  };
}

/** Reports names that would match nobody. @throws MoldauError if the cluster would store ACLs of teams, but not apply them */
async function checkTeams(context: Context, { user = [], team = [] }: AclOptions): Promise<void> {
  const asUser = user.find((each) => teamOf(each) !== undefined);
  if (asUser !== undefined)
    throw usageError(
      `--user ${asUser} names a team`,
      `write --team ${teamOf(asUser)}, or --user User:${asUser} for a user of that name`,
    );
  if (team.length === 0) return;
  const { memberships, hasTokenTeams } = await (await context.admin()).describeTeams(context.call);
  if (hasTokenTeams) return;
  const known = new Set(memberships.flatMap((each) => [parseTeam(each.team), ALL_TEAMS]));
  for (const name of team.filter((each) => !known.has(parseTeam(each))))
    context.note(`the team ${name} has no members yet: add them with npx moldau user team add`);
}

/** @throws CliError */
function clients({
  user = [],
  team = [],
  host: hosts,
}: AclOptions): { readonly principal: string; readonly host: string | undefined }[] {
  const principals = [...user.map(parsePrincipal), ...team.map(parseTeam)];
  if (principals.length === 0) throw usageError('the user or team is missing', 'add --user NAME or --team NAME');
  return principals.flatMap((principal) => (hosts ?? [undefined]).map((host) => ({ principal, host })));
}

/** Returns every right for every user, team and host. @throws CliError */
function combinations(options: AclOptions): (Omit<Acl, 'host'> & { readonly host: string | undefined })[] {
  if (options.rights.length === 0)
    throw usageError('the operation is missing', 'add one, such as --write orders or --read group:billing');
  const permission = options.deny === true ? 'deny' : 'allow';
  return clients(options).flatMap((client) =>
    options.rights.map(({ operation, resource }) => ({ ...client, permission, operation, ...parseResource(resource) })),
  );
}
