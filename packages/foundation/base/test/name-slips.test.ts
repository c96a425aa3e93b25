import { expect, test } from 'vitest';
import { aclSlip, quotaSlip, userSlip } from '../src/index.ts';

const ACL = { principal: 'User:ann', resourceType: 'topic', resourceName: 'orders' };

test.each([
  [{ principal: 'User:ann ' }, '"User:ann"'],
  [{ principal: 'User:ann\u200b' }, '"User:ann"'],
  [{ principal: 'user:ann' }, '"User:ann"'],
  [{ principal: 'User: ann' }, '"User:ann"'],
  [{ principal: ' GROUP :ops' }, '"Group:ops"'],
  [{ principal: 'Team:ops' }, 'User:NAME or Group:NAME'],
  [{ principal: 'User:ann*' }, 'each in full, or User:*'],
  [{ resourceName: 'ord*' }, 'the prefix "ord"'],
  [{ resourceName: 'ord*', patternType: 'prefixed' }, 'the prefix "ord"'],
  [{ resourceName: '*', patternType: 'prefixed' }, 'the literal name "*"'],
  [{ resourceName: 'orders ' }, '"orders"'],
  [{ resourceName: 'a,b' }, 'only a-z, A-Z, 0-9, ".", "_" and "-"'],
])('name slips: an ACL with %j is to have %s', (fields, right) => {
  expect(aclSlip({ ...ACL, ...fields })?.split(': write ')[1]).toBe(right);
});

test.each([
  { principal: 'User:*', resourceName: '*' },
  { principal: 'User:CN=Ann Lee, O=Shop' },
  { principal: 'User:CN=*.shop.example' },
  { principal: 'User:CN=ann\\ ' },
  { principal: 'User:user:17' },
  { principal: 'Group:Domain Admins' },
  { resourceType: 'group', resourceName: 'my group/1' },
])('name slips: an ACL with %j is right', (fields) => {
  expect(aclSlip({ ...ACL, ...fields })).toBeUndefined();
});

test('name slips: Apache Kafka may have further types of principals, but no misspelt User', () => {
  expect(aclSlip({ ...ACL, principal: 'Service:x' }, { hasOtherTypes: true })).toBeUndefined();
  expect(aclSlip({ ...ACL, principal: 'user:x' }, { hasOtherTypes: true })).toContain('"User:x"');
});

test('name slips: users and quotas have bare names', () => {
  for (const name of ['ann ', ' ann', 'user:ann', 'User: ann']) expect(userSlip(name)).toMatch(/write "ann"$/);
  expect(quotaSlip({ user: null, clientId: 'app*' })).toContain('no wildcard');
  expect(quotaSlip({ user: 'Ann Lee', clientId: null })).toBeUndefined();
});
