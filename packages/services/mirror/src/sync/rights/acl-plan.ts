/** Which ACLs the target gets for those of the source. They must never allow more than the source does. */
import type { Acl } from '@moldau/client';
import {
  ACL_WILDCARD,
  ALL_USERS,
  aclKey,
  aclProblem,
  coversOperation,
  hostIncludes,
  matchesPattern,
} from '@moldau/metadata';
import type { MirrorLink, Acl as StoredAcl } from '@moldau/proto';
import { movedTopics } from '../../cluster/link-scope.ts';
import { commonNames, includes, type Names, namesOf } from '../../cluster/name-patterns.ts';
import { namesTeam } from './team-plan.ts';

/** Returns the ACLs that the target is to have for those of the source. */
export function wantedAcls(ofSource: readonly Acl[], link: MirrorLink): Acl[] {
  const fenced = new Set(link.fencedTopics);
  // Another link may have fenced and moved a topic that this one excludes.
  const isFence = (acl: Acl): boolean =>
    aclKey(acl) === aclKey(fenceAcl(acl.resourceName)) &&
    (fenced.has(acl.resourceName) || matchesPattern(link.excludedTopics, acl.resourceName));
  const isMoved = movedAcls(link);
  return ofSource
    .filter((acl) => !isFence(acl))
    .flatMap((acl) => mirroredAcls(acl, link))
    .filter((acl) => !isMoved(acl));
}

/**
 * Returns the ACLs of the target for one of the source. Those of topics and groups are narrowed to the names that the link
 * selects, so that they give no right to others.
 */
export function mirroredAcls(acl: Acl, link: MirrorLink): Acl[] {
  const { resourceType } = acl;
  if (resourceType === 'transactional-id') return [acl];
  const patterns = resourceType === 'topic' ? link.topics : resourceType === 'group' ? link.groups : [];
  const excluded = resourceType === 'topic' ? link.excludedTopics : link.excludedGroups;
  const common = patterns.flatMap((pattern) => commonNames(resourcesOf(acl), namesOf(pattern)) ?? []);
  const prefixes = common.filter(({ isPrefix }) => isPrefix);
  return common.flatMap((names): Acl[] => {
    // Where patterns overlap, the narrower grant would outlive the revocation of the wider one.
    if (isGrant(acl) && prefixes.some((wide) => includes(wide, names) && !includes(names, wide))) return [];
    // A denial stays, because a grant for a wider prefix also covers the excluded names.
    if (isGrant(acl) && isWithin(names, excluded)) return [];
    if (names.name === '') return [acl];
    return [{ ...acl, resourceName: names.name, patternType: names.isPrefix ? 'prefixed' : 'literal' }];
  });
}

/** Returns a test for the ACLs that concern only moved topics or groups. They no longer follow the source. */
export function movedAcls(link: MirrorLink): (acl: StoredAcl) => boolean {
  const topics = movedTopics(link);
  return (acl) =>
    acl.resourceType === 'topic'
      ? acl.patternType === 'literal' && topics.has(acl.resourceName)
      : acl.resourceType === 'group' && isWithin(resourcesOf(acl), link.movedGroups);
}

/** Whether the ACL is a grant on more than one name, so that a failover in steps can move only some of them. */
export function isWideGrant(acl: StoredAcl): boolean {
  return isGrant(acl) && resourcesOf(acl).isPrefix;
}

/** Whether the ACL applies to a topic or a group that has moved. */
export function coversMoved(acl: StoredAcl, link: MirrorLink): boolean {
  const moved = acl.resourceType === 'topic' ? movedTopics(link) : acl.resourceType === 'group' ? link.movedGroups : [];
  return [...moved].some((pattern) => commonNames(resourcesOf(acl), namesOf(pattern)) !== undefined);
}

/** Returns the ACL with which a failover closes a topic of Apache Kafka to producers. */
export function fenceAcl(topic: string): Acl {
  const resource = { resourceType: 'topic', resourceName: topic, patternType: 'literal' } as const;
  return { ...resource, principal: ALL_USERS, host: ACL_WILDCARD, operation: 'write', permission: 'deny' };
}

export function appliesToTopic(acl: Acl, name: string): boolean {
  return acl.resourceType === 'topic' && includes(resourcesOf(acl), { name, isPrefix: false });
}

/** Whether the host is a name, or a pattern such as `10.0.*`. Kafka stores such an ACL, and never applies it. */
export function matchesNoClient({ host }: Acl): boolean {
  return host !== ACL_WILDCARD && !/[:/]|^\d+(\.\d+){3}$/.test(host);
}

/** Returns the grants that may allow something that one of the denials forbids. */
export function limitedGrants(grants: readonly Acl[], denials: readonly Acl[]): Acl[] {
  const effective = denials.filter((denial) => !matchesNoClient(denial));
  const byPrincipal = Map.groupBy(effective, ({ principal }) => principal);
  // Any user may be in any team.
  const ofTeams = effective.filter(namesTeam);
  return grants.filter((grant) => {
    const lists =
      grant.principal === ALL_USERS || namesTeam(grant)
        ? [effective]
        : [byPrincipal.get(grant.principal), byPrincipal.get(ALL_USERS), ofTeams];
    return lists.some((list) => list?.some((denial) => mayLimit(denial, grant)));
  });
}

function mayLimit(denial: Acl, grant: Acl): boolean {
  return (
    denial.resourceType === grant.resourceType &&
    (denial.operation === 'all' || coversOperation(grant, denial.operation)) &&
    commonNames(resourcesOf(denial), resourcesOf(grant)) !== undefined &&
    // Kafka reads some subnets that Moldau rejects, such as 010.0.0.0/8.
    (aclProblem(denial) !== undefined || hostIncludes(denial.host, grant.host) || hostIncludes(grant.host, denial.host))
  );
}

function isWithin(names: Names, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => includes(namesOf(pattern), names));
}

export function resourcesOf({ resourceName, patternType }: StoredAcl): Names {
  const isAll = patternType === 'literal' && resourceName === ACL_WILDCARD;
  return { name: isAll ? '' : resourceName, isPrefix: isAll || patternType === 'prefixed' };
}

export function isGrant({ permission }: StoredAcl): boolean {
  return permission === 'allow';
}

export function byKey<T extends StoredAcl>(acls: readonly T[]): Map<string, T> {
  return new Map(acls.map((acl) => [aclKey(acl), acl]));
}
