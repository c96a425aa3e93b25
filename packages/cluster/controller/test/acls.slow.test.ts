import { errorNumber } from '@moldau/base';
import { EMPTY_IMAGE, encodeBatch } from '@moldau/metadata';
import { type Acl, AclFilter } from '@moldau/proto';
import { expect, test } from 'vitest';
import { createAcls, deleteAcls } from '../src/managers/acls.ts';
import { apply, rejected } from './images.ts';

const ACL: Acl = {
  resourceType: 'topic',
  resourceName: 't',
  patternType: 'literal',
  principal: 'User:a',
  host: '*',
  operation: 'read',
  permission: 'allow',
};
const ANY = AclFilter.create({ resourceType: 'any', patternType: 'any', operation: 'any', permission: 'any' });
const TOO_MANY = errorNumber('POLICY_VIOLATION');

function many(length: number, fields: (index: number) => Partial<Acl>): Acl[] {
  return Array.from({ length }, (_, index) => ({ ...ACL, ...fields(index) }));
}

test('ACLs: one may name a subnet or a team', () => {
  const acls = [
    { ...ACL, host: '10.0.0.0/8' },
    { ...ACL, principal: 'Group:ops' },
  ];
  expect(createAcls(EMPTY_IMAGE, { acls }).records).toHaveLength(2);
});

test('ACLs: a filter with an unknown value deletes nothing', () => {
  const image = apply(EMPTY_IMAGE, createAcls(EMPTY_IMAGE, { acls: [ACL] }).records);
  const { records, respond } = deleteAcls(image, { filters: [{ ...ANY, operation: 'unspecified' }] });
  expect([records, respond(1).results[0]?.outcome?.errorCode]).toEqual([[], errorNumber('INVALID_REQUEST')]);
});

test('ACLs: the largest request fits into a log entry, and larger ones are rejected', () => {
  const named = (count: number, length: number) => ({
    acls: many(count, (index) => ({ resourceName: `${index}`.padEnd(length, '語') })),
  });
  expect(encodeBatch(createAcls(EMPTY_IMAGE, named(10_000, 194)).records, 0).length).toBeLessThan(7 * 1024 * 1024);
  for (const request of [named(10_000, 195), named(10_001, 5)])
    expect(rejected(() => createAcls(EMPTY_IMAGE, request)).code).toBe('POLICY_VIOLATION');
});

test('ACLs: the hosts of one principal on one resource are limited', () => {
  const { outcomes } = createAcls(EMPTY_IMAGE, { acls: many(1001, (index) => ({ host: `::${index}` })) }).respond(1);
  expect(outcomes.slice(-2).map(({ errorCode }) => errorCode)).toEqual([0, TOO_MANY]);
});

test('ACLs: a full cluster rejects more, and bounds the work of a deletion', () => {
  const acls = many(100_000, (index) => ({ resourceName: `t${index}` }));
  const image = apply(
    EMPTY_IMAGE,
    acls.map((value) => ({ record: { kind: 'acl', value } })),
  );
  const codes = (filters: readonly AclFilter[]) =>
    deleteAcls(image, { filters })
      .respond(1)
      .results.map(({ outcome }) => outcome?.errorCode);
  expect(createAcls(image, { acls: [ACL] }).respond(1).outcomes).toMatchObject([{ errorCode: TOO_MANY }]);
  expect(codes([ANY])).toEqual([TOO_MANY]);
  expect(codes(Array.from({ length: 11 }, () => ({ ...ANY, principal: 'User:b' }))).slice(-2)).toEqual([0, TOO_MANY]);
  expect(deleteAcls(image, { filters: acls.slice(0, 1000) }).records).toHaveLength(1000);
});
