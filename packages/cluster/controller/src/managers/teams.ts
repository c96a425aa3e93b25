import { checkCount, RequestError } from '@moldau/base';
import {
  allMemberships,
  type ClusterImage,
  isMember,
  membershipProblem,
  membershipRecord,
  membershipsWithout,
  membershipText,
} from '@moldau/metadata';
import type { AlterTeamsRequest, AlterTeamsResponse, Membership, MetadataRecord } from '@moldau/proto';
import type { Decision } from './decision.ts';

/** Stored memberships in the cluster. Each change visits all, and one response lists them. */
const MEMBERSHIPS_MAX = 10_000;
/** Stored teams of one user. A check looks up the ACLs of each. */
const TEAMS_PER_USER_MAX = 100;
/** Memberships in one request. Each gets a line in the audit log. */
const CHANGES_MAX = 1000;

/** Adds and removes members of teams: all or none. A change that is made already is no error. @throws RequestError */
export function alterTeams(
  { teams }: ClusterImage,
  { additions, removals, validateOnly }: AlterTeamsRequest,
): Decision<AlterTeamsResponse> {
  checkChanges([...additions, ...removals]);
  const added = additions.filter((each) => !isMember(teams, each));
  const removed = removals.filter((each) => isMember(teams, each));
  // A restore may have exceeded the limits, and removals must still work then.
  if (added.length > 0) checkLimits([...membershipsWithout(allMemberships(teams), removed), ...added]);
  const records = [
    ...added.map(membershipRecord),
    ...removed.map((value): MetadataRecord => ({ record: { kind: 'removeMembership', value } })),
  ];
  return { records: validateOnly ? [] : records, respond: (metadataOffset) => ({ metadataOffset }) };
}

function checkChanges(changes: readonly Membership[]): void {
  checkCount(changes.length, CHANGES_MAX, 'memberships');
  const seen = new Set<string>();
  for (const change of changes) {
    const problem = membershipProblem(change);
    if (problem !== undefined) throw new RequestError('INVALID_REQUEST', problem);
    const text = membershipText(change);
    if (seen.has(text)) throw new RequestError('INVALID_REQUEST', `The request has the ${text} twice. Name it once.`);
    seen.add(text);
  }
}

function checkLimits(memberships: readonly Membership[]): void {
  if (memberships.length > MEMBERSHIPS_MAX) {
    const message = `A cluster stores at most ${MEMBERSHIPS_MAX} memberships. Remove some, or take teams from OAuth tokens.`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
  for (const [user, { length }] of Map.groupBy(memberships, (each) => each.user)) {
    if (length <= TEAMS_PER_USER_MAX) continue;
    const message = `A user is in at most ${TEAMS_PER_USER_MAX} stored teams. Remove ${user} from some.`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
}
