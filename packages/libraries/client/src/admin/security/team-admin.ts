import { ApiService } from '@moldau/proto';
import { checkList, checkObject, checkText } from '../../core/base/checks.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { askAnyBroker, changeCluster } from '../calls/admin-calls.ts';
import type { AdminOptions, ChangeOptions } from '../calls/admin-options.ts';
import { type GuardedOptions, MIRROR_GUARD } from '../calls/mirror-guard.ts';

/** Makes the ACLs of `Group:TEAM` apply to `User:USER`. Both names are written without their type. */
export interface TeamMembership {
  readonly team: string;
  readonly user: string;
}

/** What a broker knows about teams. It does not know who is a member by an OAuth token. */
export interface TeamsDescription {
  /** The stored ones, sorted by team and user. */
  readonly memberships: readonly TeamMembership[];
  /** The teams in `super.users`. */
  readonly superTeams: readonly string[];
  /** Whether the broker also takes teams from OAuth tokens. */
  readonly hasTokenTeams: boolean;
}

export function describeTeams(source: ClientParts, options: AdminOptions): Promise<TeamsDescription> {
  return askAnyBroker(source, ApiService.describeTeams, {}, options);
}

export async function alterTeams(
  source: ClientParts,
  kind: 'additions' | 'removals',
  memberships: readonly TeamMembership[],
  options: ChangeOptions & GuardedOptions,
): Promise<void> {
  checkList('memberships', memberships);
  for (const [index, each] of memberships.entries()) {
    checkObject(`memberships[${index}]`, each);
    checkText(`memberships[${index}].team`, each.team);
    checkText(`memberships[${index}].user`, each.user);
  }
  const request = { additions: [], removals: [], [kind]: memberships, validateOnly: options.validateOnly ?? false };
  await changeCluster(source, ApiService.alterTeams, { ...request, guard: options[MIRROR_GUARD] }, options);
}
