import type { Acl, AclFilter, MetadataRecord } from '@moldau/proto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type AccessQuestion,
  aclKey,
  aclProblem,
  decidingAcl,
  decodeBatch,
  decodeSnapshot,
  diffImages,
  EMPTY_IMAGE,
  encodeSnapshot,
  hasWriteAcl,
  MetadataStore,
  selectAcls,
} from '../src/index.ts';
import { apply, MemoryStore, step } from './fixtures.ts';

const ACL: Acl = {
  resourceType: 'topic',
  resourceName: 'or',
  patternType: 'prefixed',
  principal: 'User:a',
  host: '*',
  operation: 'write',
  permission: 'allow',
};

const anyAcl = fc.record<Acl>({
  resourceType: fc.constantFrom('topic', 'group'),
  resourceName: fc.constantFrom('*', 'a', 'ab', 'abc', 'ac'),
  patternType: fc.constantFrom('literal', 'prefixed'),
  principal: fc.constantFrom('User:*', 'User:a', 'User:b'),
  host: fc.constantFrom('*', '10.0.0.1', '10.0.0.2', '10.0.0.0/31'),
  operation: fc.constantFrom(
    'all',
    'read',
    'write',
    'create',
    'delete',
    'alter',
    'describe',
    'describe-configs',
    'alter-configs',
  ),
  permission: fc.constantFrom('allow', 'deny'),
});

/** ACLs of which every third one is removed again. */
const history = fc.uniqueArray(anyAcl, { selector: aclKey, maxLength: 60, size: 'max' }).map((all) => {
  const removed = all.filter((_, index) => index % 3 === 0);
  const before = apply(EMPTY_IMAGE, ...records('acl', all));
  return {
    all,
    removed,
    kept: all.filter((acl) => !removed.includes(acl)),
    before,
    ...step(before, ...records('removeAcl', removed)),
  };
});

test('ACLs: the index decides as a walk through all of them does', async () => {
  await fc.assert(
    fc.property(history, fc.array(anyAcl, { minLength: 30, maxLength: 30 }), ({ kept, image }, questions) => {
      for (const question of questions) {
        const found = decidingAcl(image.acls, question);
        expect(typeof found === 'string' ? found : found.permission).toBe(walk(kept, question));
        const writes = kept.some(
          (acl) =>
            walk([acl], { ...question, resourceType: 'topic', resourceName: acl.resourceName, operation: 'write' }) ===
            'allow',
        );
        expect(hasWriteAcl(image.acls, question)).toBe(writes);
      }
    }),
    { numRuns: 200 },
  );
});

test('ACLs: filters select the same with and without the index', async () => {
  await fc.assert(
    fc.property(history, anyAcl, ({ kept, image }, { resourceType, resourceName, principal: named }) => {
      for (const patternType of ['any', 'match', 'literal', 'prefixed'] as const) {
        for (const principal of [named, undefined]) {
          const filter: AclFilter = {
            resourceType,
            resourceName,
            patternType,
            principal,
            host: undefined,
            operation: 'any',
            permission: 'any',
          };
          const expected = kept
            .filter((acl) => acl.resourceType === resourceType && acl.principal === (principal ?? acl.principal))
            .filter((acl) =>
              patternType === 'match'
                ? covers(acl, resourceName)
                : acl.resourceName === resourceName && ['any', acl.patternType].includes(patternType),
            );
          expect(keys(selectAcls(image.acls, filter).selected)).toEqual(keys(expected));
        }
      }
    }),
    { numRuns: 100 },
  );
});

test('ACLs: snapshot, store and diff agree with the records, and older images stay', async () => {
  await fc.assert(
    fc.property(history, async ({ all, kept, removed, before, image, delta }) => {
      const memory = new MemoryStore();
      const store = new MetadataStore(memory);
      await store.replace(before);
      await store.save([delta], image);
      const loaded = decodeSnapshot(encodeSnapshot(image));
      for (const { acls } of [loaded, await new MetadataStore(memory).load()])
        expect(keys(acls.values())).toEqual(keys(kept));
      expect(keys(diffImages(before, loaded).acls)).toEqual(keys(removed));
      expect(keys(before.acls.values())).toEqual(keys(all));
    }),
    { numRuns: 30 },
  );
});

test('ACLs: the sample of level 7 is read', () => {
  const acl = '0802 12026f72 1804 2206557365723a61 2a012a 3004 3803';
  const sample = Buffer.from(`0801 1219 7a17 ${acl} 121a 820117 ${acl}`.replaceAll(' ', ''), 'hex');
  expect(decodeBatch(sample).records).toEqual([...records('acl', [ACL]), ...records('removeAcl', [ACL])]);
});

test('ACLs: the sample of level 17 is read', () => {
  const acl = '0802 12026f72 1804 2206557365723a61 2a043a3a2f30 3004 3803';
  const sample = Buffer.from(`0801 121c 7a1a ${acl}`.replaceAll(' ', ''), 'hex');
  expect(decodeBatch(sample).records).toEqual(records('acl', [{ ...ACL, host: '::/0' }]));
});

// Kafka 4.4.0 matches the same addresses.
test.each([
  ['10.0.0.0/8', '10.0.0.0 10.0.0.1 10.255.255.255'],
  ['10.1.2.3/8', '10.0.0.0 10.0.0.1 10.255.255.255'],
  ['10.0.0.0/08', '10.0.0.0 10.0.0.1 10.255.255.255'],
  ['10.0.0.0/31', '10.0.0.0 10.0.0.1'],
  ['10.0.0.0/32', '10.0.0.0'],
  ['0.0.0.0/0', '10.0.0.0 10.0.0.1 10.255.255.255 11.0.0.0'],
  ['::/0', '2001:db8::1 2001:db9::'],
  ['2001:DB8::/32', '2001:db8::1'],
  ['2001:db8::1/128', '2001:db8::1'],
])('ACLs: the subnet %s matches %s', (subnet, matched) => {
  const acl = { ...ACL, host: subnet };
  expect(aclProblem(acl)).toBeUndefined();
  const { acls } = apply(EMPTY_IMAGE, ...records('acl', [acl]));
  const hosts = ['10.0.0.0', '10.0.0.1', '10.255.255.255', '11.0.0.0', '2001:db8::1', '2001:db9::'];
  expect(hosts.filter((host) => decidingAcl(acls, { ...acl, host }) !== 'no-matching-acl').join(' ')).toBe(matched);
  expect(hosts.filter((host) => hasWriteAcl(acls, { ...acl, host })).join(' ')).toBe(matched);
});

test.each<[Partial<Acl>, string]>([
  [{ operation: 'any' }, 'operation'],
  [{ permission: 'unspecified' }, 'permission'],
  [{ patternType: 'match' }, 'literal or prefixed'],
  [{ resourceName: '' }, '0 characters'],
  [{ resourceName: 'a'.repeat(513) }, '513 characters'],
  [{ resourceName: '\ud800' }, 'Unicode'],
  [{ resourceType: 'cluster' }, 'kafka-cluster'],
  [{ principal: 'ann' }, 'User:name'],
  ...[
    'example.com',
    'example.com/8',
    '10.0.0.0/33',
    '::/129',
    '10.0.0.0/',
    '10.0.0.0/8/8',
    '::ffff:10.0.0.0/104',
    '::ffff:10.0.0.0/8',
  ].map((host): [Partial<Acl>, string] => [{ host }, 'IP address']),
])('ACLs: invalid one %# is rejected', (fields, message) => {
  expect(aclProblem({ ...ACL, ...fields })).toContain(message);
});

function walk(
  acls: readonly Acl[],
  { resourceType, resourceName, principal, host, operation }: AccessQuestion,
): string {
  const onResource = acls.filter((acl) => acl.resourceType === resourceType && covers(acl, resourceName));
  const own = onResource.filter(
    (acl) =>
      [principal, 'User:*'].includes(acl.principal) &&
      [host, '*', host === '10.0.0.1' && '10.0.0.0/31'].includes(acl.host),
  );
  if (own.some((acl) => acl.permission === 'deny' && [operation, 'all'].includes(acl.operation))) return 'deny';
  const enough = [operation, 'all'];
  if (operation === 'describe') enough.push('read', 'write', 'delete', 'alter');
  if (operation === 'describe-configs') enough.push('alter-configs');
  if (own.some((acl) => acl.permission === 'allow' && enough.includes(acl.operation))) return 'allow';
  return onResource.length === 0 ? 'no-acl-found' : 'no-matching-acl';
}

function covers({ patternType, resourceName }: Acl, name: string): boolean {
  return patternType === 'prefixed' ? name.startsWith(resourceName) : [name, '*'].includes(resourceName);
}

function records(kind: 'acl' | 'removeAcl', acls: readonly Acl[]): MetadataRecord[] {
  return acls.map((value) => ({ record: { kind, value } }));
}

function keys(acls: Iterable<Acl>): string[] {
  return Array.from(acls, aclKey).sort();
}
