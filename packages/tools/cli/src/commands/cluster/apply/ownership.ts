/**
 * A password, the ACLs of a user or team, and the members of a team belong to the file that has stated them last. They go when
 * that file drops the user or team.
 */
import { userPrincipal } from '@moldau/base';
import type { OwnedRights } from '@moldau/client/parts';
import { declaredListKey, teamPrincipal } from '@moldau/metadata';
import { usageError } from '../../../cli-error.ts';
import type { Declaration } from '../../../input/declaration.ts';

type List = OwnedRights['lists'][number];

export type Removal =
  { readonly kind: 'delete-user'; readonly name: string } | { readonly kind: 'revoke'; readonly list: List };

/** Returns the lists that the file takes over, and those that it gives up because they are shared. */
export function listChanges({ name: file, users, teams }: Declaration, owned: OwnedRights): List[] {
  const own = new Set(owned.lists.map(declaredListKey));
  const lists = [
    ...users.map((user) => ({ ...user, principal: userPrincipal(user.name), isMembers: false, items: user.acls })),
    ...teams.map((team) => ({ ...team, principal: teamPrincipal(team.name), isMembers: false, items: team.acls })),
    ...teams.map((team) => ({ ...team, principal: teamPrincipal(team.name), isMembers: true, items: team.members })),
  ];
  return lists.flatMap(({ principal, isMembers, isShared, items }): List[] => {
    const isOwn = own.has(declaredListKey({ principal, isMembers }));
    if (isShared) return isOwn ? [{ principal, isMembers, file: '' }] : [];
    return items !== undefined && !isOwn ? [{ principal, isMembers, file }] : [];
  });
}

/**
 * Returns the changes that remove what the file has dropped. A team loses its grants before its members, who thereby escape its
 * denials.
 *
 * @throws CliError if that may belong to another file with the same file name; or if a team has a deleted user, because the
 * next run would give the name its rights again
 */
export function removals(declaration: Declaration, owned: OwnedRights): Removal[] {
  const { name: file, isNamed, teams } = declaration;
  const named = namedPrincipals(declaration);
  const principals = [...owned.users.map(userPrincipal), ...owned.lists.map(({ principal }) => principal)];
  if (!isNamed && principals.length > 0 && !principals.some((principal) => named.has(principal))) {
    throw usageError(
      `a file called ${file} has users or teams, such as ${principals[0]}, and this one has none of them: nothing was changed`,
      `if that was another file, give this one a name of its own in the field "name"; to remove them, set that field to "${file}"`,
    );
  }
  const users = owned.users.filter((name) => !named.has(userPrincipal(name)));
  const member = teams.flatMap(({ members }) => members ?? []).find(({ user }) => users.includes(user));
  if (member !== undefined) {
    throw usageError(
      `the user ${member.user} is missing in users, but is a member of the team ${member.team}: nothing was changed`,
      'remove the user from the team too, or list it in users again',
    );
  }
  // A deleted user takes its ACLs along.
  const deleted = new Set(users.map(userPrincipal));
  const lists = owned.lists.filter(({ principal }) => !named.has(principal) && !deleted.has(principal));
  return [
    ...lists
      .toSorted((left, right) => Number(left.isMembers) - Number(right.isMembers))
      .map((list): Removal => ({ kind: 'revoke', list })),
    ...users.map((name): Removal => ({ kind: 'delete-user', name })),
  ];
}

export function namedPrincipals({ users, teams }: Declaration): ReadonlySet<string> {
  return new Set([...users.map(({ name }) => userPrincipal(name)), ...teams.map(({ name }) => teamPrincipal(name))]);
}
