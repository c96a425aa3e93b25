import type {
  Acl,
  ConfigDescription,
  ConfigTarget,
  QuotaAlteration,
  TeamMembership,
  TopicDescription,
} from '@moldau/client';
import type { OwnedRights } from '@moldau/client/parts';
import { aclText, membershipsWithout, teamPrincipal } from '@moldau/metadata';
import { keptValue } from '@moldau/settings';
import { usageError } from '../../../cli-error.ts';
import { parsePrincipal } from '../../../input/acl-rights.ts';
import type { Config, Declaration, DeclaredTopic } from '../../../input/declaration.ts';
import { entityText } from '../../../input/quotas.ts';
import { type Removal, removals } from './ownership.ts';

/** The current state of what a declaration names. */
export interface CurrentState {
  readonly topics: readonly TopicDescription[];
  readonly configs: readonly ConfigDescription[];
  readonly acls: readonly Acl[];
  readonly memberships: readonly TeamMembership[];
  readonly quotas: readonly QuotaAlteration[];
  /** What belongs to a file of this name. Undefined if the cluster cannot tell. */
  readonly owned: OwnedRights | undefined;
}

/** One request that brings the cluster closer to the declaration. */
export type Change =
  | { readonly kind: 'set-config'; readonly target: ConfigTarget; readonly config: Config }
  | { readonly kind: 'create-topic'; readonly topic: DeclaredTopic }
  | { readonly kind: 'add-partitions'; readonly name: string; readonly partitions: number }
  | { readonly kind: 'set-quota'; readonly quota: QuotaAlteration }
  | {
      readonly kind: 'set-password';
      readonly name: string;
      readonly passwordEnv: string;
      readonly declaredBy: string | undefined;
    }
  | Removal
  | { readonly kind: 'add-member' | 'remove-member'; readonly membership: TeamMembership }
  | { readonly kind: 'create-acl' | 'delete-acl'; readonly acl: Acl };

/** The owner of the cluster's settings. */
export const CLUSTER: ConfigTarget = { type: 'cluster', name: '' };

/**
 * Returns the changes in the order in which they must be made. The cluster's settings come first, because they are the
 * defaults of new topics. ACLs and users are deleted last, so that a right is never missing while it is replaced. A password
 * is always sent, because only the controller can tell whether it differs. Members join before they get a password, so that
 * the denials of their teams hold from the first login.
 *
 * @throws CliError if a topic cannot become what is declared
 */
export function planChanges(declaration: Declaration, present: CurrentState): Change[] {
  const { config, topics, users, teams, groups, quotas } = declaration;
  const declaredAcls = [...users, ...teams].flatMap(({ acls }) => acls ?? []);
  const owners = new Set(users.filter(({ acls }) => acls !== undefined).map(({ name }) => parsePrincipal(name)));
  for (const { name, acls } of teams) if (acls !== undefined) owners.add(teamPrincipal(name));
  const ownedAcls = present.acls.filter(({ principal }) => owners.has(principal));
  const declaredMembers = teams.flatMap(({ members }) => members ?? []);
  const ownedTeams = new Set(teams.filter(({ members }) => members !== undefined).map(({ name }) => name));
  const ownedMembers = present.memberships.filter(({ team }) => ownedTeams.has(team));
  return [
    ...configChanges(CLUSTER, config, present),
    ...topics.flatMap((topic) => topicChanges(topic, present)),
    ...groups.flatMap((group) => configChanges({ type: 'group', name: group.name }, group.config, present)),
    ...quotaChanges(quotas, present),
    ...membershipsWithout(declaredMembers, ownedMembers).map(
      (membership): Change => ({ kind: 'add-member', membership }),
    ),
    ...without(declaredAcls, ownedAcls).map((acl): Change => ({ kind: 'create-acl', acl })),
    ...passwordChanges(declaration, present),
    ...membershipsWithout(ownedMembers, declaredMembers).map(
      (membership): Change => ({ kind: 'remove-member', membership }),
    ),
    ...without(ownedAcls, declaredAcls).map((acl): Change => ({ kind: 'delete-acl', acl })),
    ...(present.owned ? removals(declaration, present.owned) : []),
  ];
}

/** The file gives up a shared user that was its own, and leaves that of another file as it is. */
function passwordChanges({ name: file, users }: Declaration, { owned }: CurrentState): Change[] {
  return users.flatMap(({ name, passwordEnv, isShared }): Change[] => {
    const declaredBy = !isShared ? file : owned?.users.includes(name) ? '' : undefined;
    return passwordEnv === undefined ? [] : [{ kind: 'set-password', name, passwordEnv, declaredBy }];
  });
}

function topicChanges(topic: DeclaredTopic, present: CurrentState): Change[] {
  const { name, config } = topic;
  const found = present.topics.find((each) => each.name === name)?.partitions;
  if (found === undefined) return [{ kind: 'create-topic', topic }];
  const { partitions = found.length } = topic;
  if (partitions < found.length) {
    throw usageError(
      `topic ${name} has ${found.length} partitions, and cannot shrink to ${partitions}: nothing was changed`,
      `declare ${found.length} partitions`,
    );
  }
  const growth: Change[] = partitions > found.length ? [{ kind: 'add-partitions', name, partitions }] : [];
  return [...growth, ...configChanges({ type: 'topic', name }, config, present)];
}

/** An equal value that is only inherited is set too: it would change with its source. */
function configChanges(target: ConfigTarget, config: Config, present: CurrentState): Change[] {
  const entries = entriesOf(target, present);
  const own = new Map(entries.filter(({ source }) => source === target.type).map(({ name, value }) => [name, value]));
  const different = Object.entries(config).filter(
    ([name, value]) => own.get(name) !== value && own.get(name) !== keptValue(target.type, name, value),
  );
  return different.length === 0 ? [] : [{ kind: 'set-config', target, config: Object.fromEntries(different) }];
}

export function targetText({ type, name }: ConfigTarget): string {
  return type === 'cluster' ? type : `${type} ${name}`;
}

export function entriesOf(target: ConfigTarget, { configs }: CurrentState): ConfigDescription['entries'] {
  return configs.find(({ type, name }) => type === target.type && name === target.name)?.entries ?? [];
}

function quotaChanges(quotas: readonly QuotaAlteration[], present: CurrentState): Change[] {
  const stored = new Map(present.quotas.map(({ entity, values }) => [entityText(entity), values]));
  return quotas.flatMap(({ entity, values }): Change[] => {
    const own = new Map(Object.entries(stored.get(entityText(entity)) ?? {}));
    const different = [
      ...Object.entries(values).filter(([name, value]) => own.get(name) !== value),
      ...[...own.keys()].filter((name) => !(name in values)).map((name) => [name, null]),
    ];
    const expectedValues = Object.fromEntries(different.map(([name]) => [name, own.get(String(name)) ?? null]));
    return different.length === 0
      ? []
      : [{ kind: 'set-quota', quota: { entity, values: Object.fromEntries(different), expectedValues } }];
  });
}

function without(acls: readonly Acl[], others: readonly Acl[]): Acl[] {
  const excluded = new Set(others.map(aclText));
  return acls.filter((acl) => !excluded.has(aclText(acl)));
}
