import { applyBatch, EMPTY_IMAGE } from '@moldau/metadata';
import type { Acl, MetadataRecord } from '@moldau/proto';
import { LogRing, Scheduler, SimClock, SimLogger, SimProcess, SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { AuditLog } from '../../src/access/audit/audit-log.ts';
import { Authorizer } from '../../src/access/authorization/authorizer.ts';
import { PastAccess } from '../../src/access/authorization/past-access.ts';
import { UserCopyRights } from '../../src/access/authorization/user-copy-rights.ts';

/** Returns ACLs for everything on the topic `t`. A principal after `!` is denied. */
function aclsOf(principals: string): Acl[] {
  return principals.split(' ').map((each) => ({
    resourceType: 'topic',
    resourceName: 't',
    patternType: 'literal',
    host: '*',
    operation: 'all',
    principal: each.replace('!', ''),
    permission: each.startsWith('!') ? 'deny' : 'allow',
  }));
}

/** The user sam is a stored member of the team `stored`. */
function opened(principals: string) {
  const scheduler = new Scheduler(new SimRandom(1));
  const ring = new LogRing(scheduler);
  const audit = new AuditLog(new SimClock(new SimProcess(scheduler, { name: 'b' }).start()), new SimLogger(ring, 'b'));
  let image = EMPTY_IMAGE;
  const commit = (record: MetadataRecord['record']): void => {
    const batch = { version: 1, records: [{ record }], timestampMs: 0 };
    ({ image } = applyBatch(image, batch, { offset: image.offset + 1, epoch: 1 }));
  };
  commit({ kind: 'membership', value: { team: 'stored', user: 'sam' } });
  for (const value of aclsOf(principals)) commit({ kind: 'acl', value });
  const settings = { superUsers: new Set(['User:admin', 'Group:root', 'Group:*']), allowsIfNoAclFound: false };
  const authorizer = new Authorizer(settings, { audit, image: () => image, metadataState: () => 'current' });
  const as = (user: string, ...tokenTeams: string[]) =>
    authorizer.admit({ principal: `User:${user}`, peer: '10.0.0.1:5', tokenTeams });
  return { authorizer, as, commit, ring };
}

test.each<[string, string, string[], boolean]>([
  ['Group:ops', 'ann', ['dev', 'ops'], true],
  ['Group:ops', 'ann', ['Ops', '*', 'Group:ops'], false],
  ['Group:ops', 'ops', [], false],
  ['Group:ops', 'Group:ops', [], false],
  ['User:bob', 'ann', ['bob', 'User:bob', 'admin'], false],
  ['Group:stored', 'sam', ['ops'], true],
  ['Group:ops !Group:stored', 'sam', ['ops'], false],
  ['Group:ops !User:ann', 'ann', ['ops'], false],
  ['Group:ops !User:*', 'ann', ['ops'], false],
  ['User:ann !Group:ops', 'ann', ['ops'], false],
  ['Group:*', 'sam', [], true],
  ['Group:*', 'ann', [], false],
  ['!User:*', 'ann', ['root'], true],
  ['!User:*', 'root', [], false],
])('teams: with the ACLs %s, %s with the token teams %j is allowed: %s', (acls, user, teams, isAllowed) => {
  expect(
    opened(acls)
      .as(user, ...teams)
      .allows('consume', 't'),
  ).toBe(isAllowed);
});

test('teams: two tokens of one user at one address share no decision', () => {
  const { as } = opened('Group:ops');
  const logins = [as('ann', 'ops'), as('ann', 'dev'), as('ann'), as('ann', 'ops')];
  expect(logins.map((access) => access.allows('consume', 't'))).toEqual([true, false, false, true]);
});

test.each(['ops', 'root'])('teams: joining and leaving %s applies to an open stream', (team) => {
  const { as, commit } = opened('Group:ops');
  const access = as('ann');
  const rights = () => [access.allows('produce', 't'), access.producerIdRejection() === undefined];
  expect(rights()).toEqual([false, false]);
  commit({ kind: 'membership', value: { team, user: 'ann' } });
  expect(rights()).toEqual([true, true]);
  commit({ kind: 'removeMembership', value: { team, user: 'ann' } });
  expect(rights()).toEqual([false, false]);
});

test('teams: a denial and its audit event name them', () => {
  const { as, ring } = opened('Group:ops');
  expect(as('sam', 'dev').rejection('consume', 't')?.message).toContain("The user's teams: stored, dev");
  expect(ring.events()).toMatchObject([{ fields: { principal: 'User:sam', teams: 'stored, dev' } }]);
});

test('teams: a mirror may not set the password of a member of a super team', () => {
  const { authorizer, commit } = opened('Group:ops');
  commit({ kind: 'membership', value: { team: 'root', user: 'ann' } });
  expect(['ann', 'sam'].map((user) => new UserCopyRights(authorizer).isPrivileged(user))).toEqual([true, false]);
});

test('teams: their ACLs of that time decide about a deleted topic', () => {
  const { as } = opened('User:*');
  const then = aclsOf('Group:ops !Group:stored');
  const logins = [as('ann', 'ops'), as('ann'), as('sam', 'ops')];
  expect(logins.map((access) => new PastAccess(access, 't', then).allows('consume'))).toEqual([true, false, false]);
});

test.each([
  ['Group:ops !Group:dev', 'Group:ops !Group:dev', false],
  ['Group:stored', 'User:sam', false],
  ['Group:*', 'Group:ops', false],
  ['Group:ops', 'Group:*', true],
  ['User:ann', 'Group:ops', true],
  ['Group:ops !Group:dev', 'Group:ops', true],
  ['Group:ops !User:ann', 'Group:ops', true],
  ['User:ann !Group:dev', 'User:ann', true],
])('teams: after %s, the ACLs %s add readers to a deleted topic: %s', (then, now, addsReaders) => {
  expect(new PastAccess(opened(now).as('bob'), 't', aclsOf(then)).hasNewReadersIn('t')).toBe(addsReaders);
});
