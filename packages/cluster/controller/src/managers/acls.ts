import { RequestError } from '@moldau/base';
import { aclKey, aclProblem, type ClusterImage, selectAcls } from '@moldau/metadata';
import type {
  Acl,
  AclFilter,
  CreateAclsRequest,
  CreateAclsResponse,
  DeleteAclsRequest,
  DeleteAclsResponse,
  DeletedAcls,
  MetadataRecord,
  Outcome,
} from '@moldau/proto';
import { attempt, type Decision, OK, rejection } from './decision.ts';

/** ACLs in the cluster. Every node keeps all of them in memory. */
const ACLS_MAX = 100_000;
/** ACLs with the same pattern and principal. A check visits all of them. */
const ENTRIES_MAX = 1000;
/** ACLs or filters in one request, and ACLs that it deletes. */
const ITEMS_MAX = 10_000;
/** Characters of the names and principals in one request. Its batch then fits into a log entry (16 MiB). */
const CHARACTERS_MAX = 2_000_000;
/** ACLs that one request compares with its filters, while the controller decides nothing else. */
const VISITS_MAX = 1_000_000;

/** Creates each valid ACL that does not exist yet. */
export function createAcls(image: ClusterImage, { acls }: CreateAclsRequest): Decision<CreateAclsResponse> {
  checkAclChange(acls);
  const after = image.acls.edit();
  const records: MetadataRecord[] = [];
  const outcomes = acls.map((acl): Outcome => {
    const problem = aclProblem(acl);
    if (problem !== undefined) return rejection('INVALID_REQUEST', problem);
    if (after.has(acl)) return OK;
    if (after.size >= ACLS_MAX)
      return rejection('POLICY_VIOLATION', `A cluster has at most ${ACLS_MAX} ACLs. Delete some, or use prefixes.`);
    if (after.entriesLike(acl).length >= ENTRIES_MAX)
      return rejection(
        'POLICY_VIOLATION',
        `A principal has at most ${ENTRIES_MAX} ACLs on one resource. Name fewer hosts, or use subnets.`,
      );
    after.add(acl);
    records.push({ record: { kind: 'acl', value: acl } });
    return OK;
  });
  return { records, respond: (metadataOffset) => ({ metadataOffset, outcomes }) };
}

/** Deletes all ACLs of a filter or none. An ACL that several filters select is reported for each. */
export function deleteAcls(image: ClusterImage, { filters }: DeleteAclsRequest): Decision<DeleteAclsResponse> {
  checkSize({ count: filters.length, characters: 0 });
  let visits = 0;
  let size: RequestSize = { count: 0, characters: 0 };
  const select = (filter: AclFilter): Acl[] => {
    if (visits >= VISITS_MAX) {
      const message = 'The request has too many filters without a resource or a principal. Send this one again.';
      throw new RequestError('POLICY_VIOLATION', message);
    }
    const { selected, visited } = selectAcls(image.acls, filter);
    visits += visited;
    const larger = { count: size.count + selected.length, characters: size.characters + charactersOf(selected) };
    checkSize(larger);
    size = larger;
    return selected;
  };
  const results = filters.map((filter): DeletedAcls => {
    const acls = attempt(() => select(filter));
    return acls instanceof RequestError
      ? { outcome: rejection(acls.code, acls.message), acls: [] }
      : { outcome: OK, acls };
  });
  const deleted = new Map(results.flatMap(({ acls }) => acls).map((acl) => [aclKey(acl), acl]));
  return {
    records: Array.from(deleted.values(), (value) => ({ record: { kind: 'removeAcl', value } })),
    respond: (metadataOffset) => ({ metadataOffset, results }),
  };
}

interface RequestSize {
  readonly count: number;
  readonly characters: number;
}

/** Checks that a change of these ACLs fits into one batch. @throws RequestError */
export function checkAclChange(acls: readonly Acl[], remedy?: string): void {
  checkSize({ count: acls.length, characters: charactersOf(acls) }, remedy);
}

/** @throws RequestError */
function checkSize({ count, characters }: RequestSize, remedy = 'Split it.'): void {
  if (count <= ITEMS_MAX && characters <= CHARACTERS_MAX) return;
  const message = `One request changes at most ${ITEMS_MAX} ACLs with ${CHARACTERS_MAX} characters in their names. ${remedy}`;
  throw new RequestError('POLICY_VIOLATION', message);
}

function charactersOf(acls: readonly Acl[]): number {
  return acls.reduce((sum, { resourceName, principal }) => sum + resourceName.length + principal.length, 0);
}
