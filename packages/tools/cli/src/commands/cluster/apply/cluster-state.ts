import { setTimeout as delay } from 'node:timers/promises';
import { RAISE_LEVEL_COMMAND, userPrincipal } from '@moldau/base';
import type { Admin, ConfigTarget } from '@moldau/client';
import { type OwnedRights, ownedRights, partsOf, unlessError } from '@moldau/client/parts';
import { teamPrincipal } from '@moldau/metadata';
import { CliError, EXIT } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { Declaration } from '../../../input/declaration.ts';
import { CLUSTER, type CurrentState } from './cluster-plan.ts';
import { namedPrincipals } from './ownership.ts';

const BROKERS_POLL_MS = 250;
const NAMES_SHOWN_MAX = 20;

/** Besides the file's own users, asks only for what is declared, so that a file without ACLs needs no authorizer and no right to see them. */
export async function describeDeclared(
  context: Context,
  admin: Admin,
  declaration: Declaration,
): Promise<CurrentState> {
  const { call } = context;
  const { config, topics, users, teams, groups, quotas } = declaration;
  const names = new Set(topics.map(({ name }) => name));
  const found = (await admin.describeTopics([], call)).filter(({ name }) => names.has(name));
  const targets = found.map(({ name }): ConfigTarget => ({ type: 'topic', name }));
  for (const { name } of groups) targets.push({ type: 'group', name });
  if (Object.keys(config).length > 0) targets.push(CLUSTER);
  return {
    topics: found,
    configs: targets.length === 0 ? [] : await admin.describeConfigs(targets, call),
    quotas: quotas.length === 0 ? [] : await admin.describeQuotas({}, call),
    // This also fails if the cluster would not apply the ACLs of teams.
    memberships: teams.length === 0 ? [] : (await admin.describeTeams(call)).memberships,
    acls: [...users, ...teams].some(({ acls }) => acls !== undefined) ? await admin.describeAcls({}, call) : [],
    owned: await ownedBy(context, declaration),
  };
}

/** A file without users may have lost its last one. Whoever may not even see users has made none with it. */
async function ownedBy(context: Context, { name }: Declaration): Promise<OwnedRights | undefined> {
  if (await isOverKafka(context)) return undefined;
  return await unlessError(
    'CLUSTER_AUTHORIZATION_FAILED',
    ownedRights(partsOf(await context.client()), name, context.call),
  );
}

/**
 * Tells of users and teams that an earlier version of the file may have had, if the cluster cannot say. Returns whether the run is
 * incomplete for that. It is not before level 19, because the deployments of a rolling upgrade must pass.
 */
export async function reportUnknownOwners(
  context: Context,
  declaration: Declaration,
  { owned, acls, memberships }: CurrentState,
): Promise<boolean> {
  if (owned !== undefined) return false;
  const hasPasswords = declaration.users.some(({ passwordEnv }) => passwordEnv !== undefined);
  const users = hasPasswords ? await (await context.admin()).describeUsers([], context.call) : [];
  const principals = new Set([
    ...users.map(({ name }) => userPrincipal(name)),
    ...acls.filter(({ permission }) => permission === 'allow').map(({ principal }) => principal),
    ...memberships.map(({ team }) => teamPrincipal(team)),
  ]);
  const named = namedPrincipals(declaration);
  const others = [...principals].filter((principal) => !named.has(principal)).sort();
  if (others.length === 0) return false;
  const isIncomplete = await isOverKafka(context);
  const shown = `${others.slice(0, NAMES_SHOWN_MAX).join(', ')}${others.length > NAMES_SHOWN_MAX ? ', ...' : ''}`;
  const [where, remedy] = isIncomplete
    ? ['over kafka://', 'Use a gRPC listener; or remove those that must go, and list the others with shared: true']
    : ['below level 19', `Remove those that must go, and run ${RAISE_LEVEL_COMMAND}`];
  context.warn(
    `${where} the cluster cannot tell whether the file has dropped these users and teams, so they keep their rights: ${shown}. ${remedy}`,
  );
  return isIncomplete;
}

async function isOverKafka(context: Context): Promise<boolean> {
  return (await context.target()).bootstrap.some((address) => address.startsWith('kafka://'));
}

/** @throws CliError after the time of `--timeout` */
export async function untilBrokersRun({ call, io }: Context, admin: Admin, wanted: number): Promise<void> {
  const deadlineMs = io.nowMs() + call.timeoutMs;
  for (;;) {
    const running = (await admin.describeCluster(call)).brokers.filter(({ fenced }) => !fenced).length;
    if (running >= wanted) return;
    if (io.nowMs() >= deadlineMs) {
      throw new CliError('TIMED_OUT', `only ${running} of ${wanted} brokers run: nothing was changed`, {
        exitCode: EXIT.unreachable,
        hint: 'see which are missing with npx moldau broker list',
      });
    }
    await delay(BROKERS_POLL_MS);
  }
}
