/** What the ACLs of teams need in the target. A denial that is copied without the team's members would deny nobody. */
import { userPrincipal } from '@moldau/base';
import type { Acl, TeamMembership, TeamsDescription } from '@moldau/client';
import { ALL_TEAMS, membershipsWithout, membershipText, teamOf, teamPrincipal } from '@moldau/metadata';
import type { MirrorDifference, MirrorLink } from '@moldau/proto';
import { someNames } from '../../cluster/some-names.ts';

/** A side is undefined for Apache Kafka. */
export interface BothTeams {
  readonly source?: TeamsDescription | undefined;
  readonly target?: TeamsDescription | undefined;
}

export const NO_TEAMS: TeamsDescription = { memberships: [], superTeams: [], hasTokenTeams: false };

/** Denials for single members that stand in for those of teams. A link records all its ACLs in one record. */
const STAND_INS_MAX = 2000;
const READ_TOKENS = 'set sasl.oauthbearer.groups.claim.name in the target';

export function namesTeam({ principal }: Acl): boolean {
  return teamOf(principal) !== undefined;
}

/** Returns denials for the members whom a team lacks in the target, and the denials that cannot hold there even so. */
export function planTeamDenials(
  denials: readonly Acl[],
  { source = NO_TEAMS, target = NO_TEAMS }: BothTeams,
): { readonly standIns: Acl[]; readonly ineffective: { readonly acl: Acl; readonly why: string }[] } {
  const missing = membershipsWithout(source.memberships, target.memberships);
  const byTeam = Map.groupBy(missing, ({ team }) => teamPrincipal(team));
  const standIns: Acl[] = [];
  const ineffective = denials.filter(namesTeam).flatMap((acl) => {
    if (source.hasTokenTeams && !target.hasTokenTeams)
      return { acl, why: `Only the source takes teams from tokens: ${READ_TOKENS}.` };
    const members = acl.principal === ALL_TEAMS ? missing : (byTeam.get(acl.principal) ?? []);
    if (standIns.length + members.length > STAND_INS_MAX)
      return { acl, why: 'The team lacks too many members there. Add them with moldau user team add.' };
    standIns.push(...members.map(({ user }) => ({ ...acl, principal: userPrincipal(user) })));
    return [];
  });
  return { standIns, ineffective };
}

/** Lists why the ACLs of teams may apply to other users in the target than in the source. */
export function teamDifferences(link: MirrorLink, { source, target = NO_TEAMS }: BothTeams): MirrorDifference[] {
  const kind = 'teams';
  if (source === undefined) {
    const message = 'the source has ACLs for Group: principals, but cannot tell their members';
    return [{ kind, message, remedy: 'if they apply there, add the members here with moldau user team add' }];
  }
  const listed = (memberships: readonly TeamMembership[], what: string, remedy: string): MirrorDifference[] =>
    memberships.length === 0
      ? []
      : [{ kind, message: `${what}: ${someNames(memberships.map(membershipText))}`, remedy }];
  const uncopied = source.memberships.filter(({ team }) => !link.copiesUsers || target.superTeams.includes(team));
  const lacksTokens = source.hasTokenTeams && !target.hasTokenTeams;
  return [
    ...listed(
      membershipsWithout(uncopied, target.memberships),
      'only the source has these members',
      'run moldau user team add here. --users copies them, except into a team of super.users',
    ),
    ...listed(
      membershipsWithout(target.memberships, source.memberships),
      'only this cluster has these members',
      'unless they are to have the rights of the team, run moldau user team remove here',
    ),
    ...(lacksTokens ? [{ kind, message: 'only the source takes teams from OAuth tokens', remedy: READ_TOKENS }] : []),
  ];
}
