import { enforce } from '@moldau/base';
import { allMemberships } from '@moldau/metadata';
import type { DescribeTeamsResponse } from '@moldau/proto';
import type { Caller } from '../../access/authorization/access.ts';
import type { Services } from '../services.ts';

/** Returns the stored memberships, and what the settings of this broker say about teams. @throws RequestError */
export function describeTeams(
  { authorizer, requests, hasTokenTeams }: Services,
  caller: Caller,
): DescribeTeamsResponse {
  enforce(authorizer.admit(caller).clusterRejection('describeTeams'));
  const { teams } = requests.image();
  const memberships = allMemberships(teams).sort((left, right) =>
    (left.team === right.team ? left.user < right.user : left.team < right.team) ? -1 : 1,
  );
  return { memberships, superTeams: authorizer.policy.superTeams, hasTokenTeams };
}
