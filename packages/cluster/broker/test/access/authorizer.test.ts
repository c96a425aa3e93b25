import type { LogFields } from '@moldau/base';
import { EMPTY_IMAGE } from '@moldau/metadata';
import type { Acl } from '@moldau/proto';
import { LogRing, Scheduler, SimClock, SimLogger, SimProcess, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { AuditLog } from '../../src/access/audit/audit-log.ts';
import type { MetadataState } from '../../src/access/authorization/access.ts';
import { Authorizer } from '../../src/access/authorization/authorizer.ts';
import { PastAccess } from '../../src/access/authorization/past-access.ts';

const ANN = { principal: 'User:ann', peer: '10.0.0.1:5' };
const ACL: Acl = {
  resourceType: 'topic',
  resourceName: 't',
  patternType: 'literal',
  principal: 'User:ann',
  host: '*',
  operation: 'read',
  permission: 'allow',
};

function opened(acl: Acl = ACL, state: MetadataState = 'current') {
  const scheduler = new Scheduler(new SimRandom(1));
  const ring = new LogRing(scheduler);
  const audit = new AuditLog(new SimClock(new SimProcess(scheduler, { name: 'b' }).start()), new SimLogger(ring, 'b'));
  const acls = EMPTY_IMAGE.acls.edit();
  acls.add(acl);
  const image = { ...EMPTY_IMAGE, acls: acls.finish() };
  const settings = { superUsers: new Set(['User:admin']), allowsIfNoAclFound: true };
  const authorizer = new Authorizer(settings, { audit, image: () => image, metadataState: () => state });
  return { authorizer, audit, scheduler, lines: (): LogFields[] => ring.events().map(({ fields }) => fields) };
}

test.each([
  ['10.0.0.1', '[::ffff:10.0.0.1]:5'],
  ['10.0.0.1', '::ffff:10.0.0.1:5'],
  ['0:0:0:0:0:0:0:1', '[::1]:5'],
  ['10.0.0.0/31', '[::ffff:10.0.0.1]:5'],
  ['FE80::/10', '[fe80::1%eth0]:5'],
  ['FE80::1', '[fe80::1%eth0]:5'],
])('authorizer: the host %s matches the peer %s, and the decision is remembered only for that client', (host, peer) => {
  const { authorizer } = opened({ ...ACL, host });
  const callers = [
    { ...ANN, peer },
    { ...ANN, peer: '10.0.0.2:5' },
    { principal: 'User:bob', peer },
  ];
  expect(callers.map((caller) => authorizer.admit(caller).allows('consume', 't'))).toEqual([true, false, false]);
});

test.each([
  ['10.1.0.0/16', false],
  ['10.0.0.0/7', true],
  ['10.2.0.0/16', true],
  ['2001:db8::/48', false],
  ['2001:db8::/31', true],
])('authorizer: whether a grant for %s adds readers to the subnets of a deleted topic: %s', (host, addsReaders) => {
  const then: Acl[] = [
    { ...ACL, host: '10.0.0.0/8' },
    { ...ACL, host: '2001:db8::/32' },
    { ...ACL, host: '10.2.3.0/24', permission: 'deny' },
  ];
  const past = new PastAccess(opened({ ...ACL, host }).authorizer.admit(ANN), 't', then);
  expect(past.hasNewReadersIn('t')).toBe(addsReaders);
});

test('authorizer: allow.everyone.if.no.acl.found opens only resources without any ACL', () => {
  const access = opened({ ...ACL, principal: 'User:bob', permission: 'deny' }).authorizer.admit(ANN);
  expect(['t', 'other'].map((topic) => access.allows('produce', topic))).toEqual([false, true]);
});

test('authorizer: with old metadata only nodes and super users pass, and nothing counts as denied', () => {
  const { authorizer, lines } = opened(ACL, 'behind');
  const callers = [ANN, { ...ANN, isNode: true }, { ...ANN, principal: 'User:admin' }];
  expect(callers.map((caller) => authorizer.admitStream(caller).rejection('consume', 't')?.code)).toEqual([
    'NOT_LEADER_OR_FOLLOWER',
    undefined,
    undefined,
  ]);
  expect(lines()).toEqual([]);
});

test('audit log: a flood of rejections is bounded and counted, and hides no change', async () => {
  const { audit, lines, scheduler } = opened();
  const deny = (principal: string): void =>
    audit.record({ ...ANN, principal, action: 'produce', resource: 'x'.repeat(5000), outcome: 'denied' });
  for (let index = 0; index < 500; index++) deny('User:ann');
  expect(lines()).toHaveLength(20);
  for (let index = 0; index < 500; index++) deny(`User:${index}`);
  audit.record({ ...ANN, action: 'createAcls', outcome: 'succeeded' });
  await scheduler.run({ untilMs: 1000 });
  deny('User:ann');
  expect(lines().slice(100)).toMatchObject([
    { outcome: 'succeeded' },
    { dropped: 900 },
    { resource: `${'x'.repeat(1200)}…` },
  ]);
  expect([...audit.samples()].map(({ value }) => value)).toEqual([1, 1001, 0, 900]);
});
