import type { Acl } from '@moldau/client';
import { aclKey, aclProblem, aclText } from '@moldau/metadata';
import type { MirrorDifference, MirrorLink } from '@moldau/proto';
import { someNames } from '../../cluster/some-names.ts';
import { matchesNoClient, wantedAcls } from './acl-plan.ts';

const COPIED_TYPES: readonly Acl['resourceType'][] = ['topic', 'group', 'transactional-id'];

/** Lists the ACLs of the source that will not hold in the target. `target` is undefined without an authorizer. */
export function aclDifferences(
  link: MirrorLink,
  { source, target }: { readonly source: readonly Acl[]; readonly target: readonly Acl[] | undefined },
): MirrorDifference[] {
  const kind = 'ACLs';
  if (target === undefined) {
    const message = 'the source has ACLs, but this cluster has no authorizer, so everybody may read the copies';
    return [{ kind, message, remedy: 'set authorizer.class.name on the nodes of this cluster before you copy' }];
  }
  const existing = new Set(target.map(aclKey));
  const lacking = (acls: readonly Acl[], what: string, remedy: string): MirrorDifference[] => {
    const texts = acls.filter((acl) => !existing.has(aclKey(acl))).map((acl) => `"${aclText(acl)}"`);
    return texts.length === 0 ? [] : [{ kind, message: `${what}: ${someNames(texts)}`, remedy }];
  };
  const wanted = wantedAcls(source, link);
  const rejected = link.copiesAcls ? wanted.filter((acl) => aclProblem(acl) !== undefined) : [];
  return [
    ...lacking(
      link.copiesAcls ? [] : wanted,
      'the mirror copies no ACLs',
      'create them here, or add --acls with moldau mirror edit',
    ),
    ...lacking(
      source.filter(({ resourceType }) => !COPIED_TYPES.includes(resourceType)),
      'only ACLs of topics, groups and transactional ids are copied, not these',
      'create those that are needed here',
    ),
    ...lacking(
      rejected.filter(matchesNoClient),
      'ACLs with a host name apply to no client, and are not copied',
      'delete them in the source, or give them an address',
    ),
    ...lacking(
      rejected.filter((acl) => !matchesNoClient(acl)),
      'Moldau rejects these ACLs, so a planned failover is refused',
      'replace them in the source; moldau mirror status gives the reasons',
    ),
  ];
}
