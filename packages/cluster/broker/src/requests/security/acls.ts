import { canonicalIp, enforce, isIpAddress, RequestError, userPrincipal } from '@moldau/base';
import { ALL_TEAMS, ALL_USERS, isPrincipal, selectAcls, teamOf, teamPrincipal } from '@moldau/metadata';
import type { Acl, AclFilter, CheckAccessRequest, CheckAccessResponse } from '@moldau/proto';
import type { Access, Caller } from '../../access/authorization/access.ts';
import type { Services } from '../services.ts';

/** @throws RequestError */
export function listAcls({ authorizer, requests }: Services, caller: Caller, filter: AclFilter): Acl[] {
  const access = authorizer.admit(caller);
  enforce(access.clusterRejection('describeAcls'));
  checkAuthorizer(access);
  return selectAcls(requests.image().acls, filter).selected;
}

/** Tells how this broker would decide. The response may show an ACL, so it needs the right to list them. @throws RequestError */
export function checkAccess(
  { authorizer }: Services,
  caller: Caller,
  request: CheckAccessRequest,
): CheckAccessResponse {
  const access = authorizer.admit(caller);
  if (request.principal === '') return ownAccess(access, request);
  enforce(access.clusterRejection('describeAcls'));
  const problem = questionProblem(request);
  if (problem !== undefined) throw new RequestError('INVALID_REQUEST', problem);
  const host = request.host === '' ? access.subject.host : canonicalIp(request.host);
  const team = teamOf(request.principal);
  // A team is checked as a member without a name, who therefore has no ACLs and no other teams.
  const member = team === undefined ? {} : { principal: userPrincipal(''), teams: [team] };
  return { ...authorizer.policy.verdict({ ...request, ...member, host }), host };
}

/**
 * Tells callers what they may do themselves. It needs no right, so it shows no ACL. Without a name, the question is
 * whether there is any such resource.
 *
 * @throws RequestError
 */
function ownAccess({ policy, subject }: Access, request: CheckAccessRequest): CheckAccessResponse {
  const problem = questionProblem({ ...request, principal: ALL_USERS });
  if (problem !== undefined) throw new RequestError('INVALID_REQUEST', problem);
  const { operation, resourceType, resourceName } = request;
  const verdictOn = (name: string) => policy.verdict({ ...subject, operation, resourceType, resourceName: name });
  let verdict = verdictOn(resourceName);
  if (resourceName === '' && !verdict.allowed) {
    const own = new Set([subject.principal, ALL_USERS, ALL_TEAMS, ...policy.teamsOf(subject).map(teamPrincipal)]);
    const isOwn = (acl: Acl): boolean => acl.resourceType === resourceType && own.has(acl.principal);
    const grant = Iterator.from(policy.acls.values()).find((acl) => isOwn(acl) && verdictOn(acl.resourceName).allowed);
    if (grant !== undefined) verdict = verdictOn(grant.resourceName);
  }
  return { ...verdict, acl: undefined, host: subject.host };
}

/** Rejects requests about ACLs that would have no effect. Tools know this error code and continue. @throws RequestError */
export function checkAuthorizer({ hasAuthorizer }: Access): void {
  if (hasAuthorizer) return;
  const message =
    'No authorizer is configured: every client has full access. Set authorizer.class.name on the brokers.';
  throw new RequestError('SECURITY_DISABLED', message);
}

function questionProblem({ principal, host, operation, resourceType }: CheckAccessRequest): string | undefined {
  if (!isPrincipal(principal)) return 'The principal is not valid. Write it as User:name or Group:name.';
  if (host !== '' && !isIpAddress(host)) return 'The host is not valid. Give an IP address.';
  const isVague = [operation, resourceType].some((each) => ['unspecified', 'any', 'all'].includes(each));
  return isVague ? 'The operation or the resource type is not valid. Name one of each.' : undefined;
}
