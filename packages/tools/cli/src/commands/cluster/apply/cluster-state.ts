import { setTimeout as delay } from 'node:timers/promises';
import type { Admin, ConfigTarget } from '@moldau/client';
import { declaredUsers, partsOf, unlessError } from '@moldau/client/parts';
import { CliError, EXIT } from '../../../cli-error.ts';
import type { Context } from '../../../context.ts';
import type { Declaration } from '../../../input/declaration.ts';
import { CLUSTER, type CurrentState } from './cluster-plan.ts';

const BROKERS_POLL_MS = 250;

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
    ownUsers: await ownUsers(context, declaration),
  };
}

/** A file without users may have lost its last one. Whoever may not even see users has made none with it. */
async function ownUsers(context: Context, { name, users }: Declaration): Promise<string[]> {
  const hasPasswords = users.some(({ passwordEnv }) => passwordEnv !== undefined);
  if ((await context.target()).bootstrap.some((address) => address.startsWith('kafka://'))) {
    if (hasPasswords) context.note('over kafka:// the file deletes no users: use a gRPC listener, or user delete');
    return [];
  }
  const found = declaredUsers(partsOf(await context.client()), name, context.call);
  return (await unlessError('CLUSTER_AUTHORIZATION_FAILED', found)) ?? [];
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
