import {
  allMemberships,
  type ClusterImage,
  decodeSnapshot,
  encodeSnapshot,
  membershipRecord,
  tokenRecord,
} from '@moldau/metadata';
import {
  Acl,
  AlterScramCredentialsRequest,
  DeclareListsRequest,
  DelegationTokenRecord,
  type MetadataRecord,
  type ScramMechanism,
  ScramUpsertion,
} from '@moldau/proto';
import { Scheduler, SimProcess, SimRandom, SimTimers, simCrypto } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { declareLists } from '../src/managers/declared-lists.ts';
import { alterScramCredentials, credentialsOf } from '../src/managers/scram-credentials.ts';
import { importUsers } from '../src/managers/user-imports.ts';
import { apply, cluster, rejected } from './images.ts';

const random = new SimRandom('hashes');
const hashes = simCrypto(new SimTimers(new SimProcess(new Scheduler(random), { name: 'p' }).start(), random));
const [OLD, NEW] = [Uint8Array.of(1), Uint8Array.of(2)];
const ALL = { acls: 4, memberships: ['ann', 'bob'], tokens: ['of ann', 'by ann', 'of bob'] };
const WITHOUT_TOKENS = { ...ALL, tokens: ['of bob'] };
const DELETED = { acls: 2, memberships: ['bob'], tokens: ['of bob'] };

type Change = Partial<AlterScramCredentialsRequest>;

const set = (mechanism: ScramMechanism, fields: Partial<ScramUpsertion> = {}): ScramUpsertion =>
  ScramUpsertion.create({ user: 'ann', mechanism, iterations: 4096, salt: NEW, saltedPassword: NEW, ...fields });
const unset = (mechanism: ScramMechanism) => ({ user: 'ann', mechanism });

function acl(principal: string, resourceName: string, permission: Acl['permission'] = 'allow'): MetadataRecord {
  const of = { resourceType: 'topic', patternType: 'literal', host: '*', operation: 'read' } as const;
  return { record: { kind: 'acl', value: Acl.create({ ...of, principal, resourceName, permission }) } };
}

function alter(image: ClusterImage, change: Change): ClusterImage {
  return apply(image, alterScramCredentials(image, AlterScramCredentialsRequest.create(change), hashes).records);
}

function withAnn(level = 19): ClusterImage {
  const token = (tokenId: string, owner: string, requester: string) =>
    tokenRecord(DelegationTokenRecord.create({ tokenId, owner, requester }));
  const image = apply(cluster(0), [
    { record: { kind: 'featureLevel', value: { name: 'metadata.version', level } } },
    ...[
      acl('User:ann', 'own'),
      acl('User:ann', 'common'),
      acl('User:bob', 'common'),
      acl('User:ann', 'secret', 'deny'),
    ],
    ...['ann', 'bob'].map((user) => membershipRecord({ team: 'ops', user })),
    token('of ann', 'User:ann', 'User:bob'),
    token('by ann', 'User:bob', 'User:ann'),
    token('of bob', 'User:bob', 'User:bob'),
  ]);
  const old = { salt: OLD, saltedPassword: OLD };
  return alter(image, { upsertions: [set('sha-256', old), set('sha-512', old)] });
}

function rightsIn({ acls, teams, tokens }: ClusterImage) {
  const memberships = allMemberships(teams).map(({ user }) => user);
  return { acls: [...acls.values()].length, memberships, tokens: [...tokens.keys()] };
}

describe('revocation of users', () => {
  test.each<[string, readonly Change[], object]>([
    ['a deletion ends tokens, grants and memberships', [{ deletions: [unset('sha-256'), unset('sha-512')] }], DELETED],
    [
      'so does the last of two deletions',
      [{ deletions: [unset('sha-256')] }, { deletions: [unset('sha-512')] }],
      DELETED,
    ],
    ['one of two mechanisms ends nothing', [{ deletions: [unset('sha-256')] }, { upsertions: [set('sha-256')] }], ALL],
    ['another password ends tokens', [{ upsertions: [set('sha-256', { saltedAsStored: NEW })] }], WITHOUT_TOKENS],
    [
      'a change of the only mechanism keeps the rights',
      [{ deletions: [unset('sha-512')] }, { deletions: [unset('sha-256')], upsertions: [set('sha-512')] }],
      WITHOUT_TOKENS,
    ],
    ['a rejected change ends nothing', [{ deletions: [unset('sha-256'), unset('sha-512'), unset('sha-512')] }], ALL],
  ])('%s', (_, changes, rights) => {
    expect(rightsIn(changes.reduce(alter, withAnn()))).toEqual(rights);
  });

  test('the same password again writes nothing', () => {
    const upsertions = [set('sha-256', { saltedAsStored: OLD }), set('sha-512', { saltedAsStored: OLD })];
    expect(
      alterScramCredentials(withAnn(), AlterScramCredentialsRequest.create({ upsertions }), hashes).records,
    ).toEqual([]);
  });

  test('denials stay, and a resource that would be open to all gets a placeholder', () => {
    const { acls } = alter(withAnn(), { deletions: [unset('sha-256'), unset('sha-512')], needsPlaceholders: true });
    const left = [...acls.values()].map((each) => [each.resourceName, each.principal, each.permission, each.host]);
    expect(left.sort()).toEqual([
      ['common', 'User:bob', 'allow', '*'],
      ['own', 'User:*', 'deny', '0.0.0.0'],
      ['secret', 'User:ann', 'deny', '*'],
    ]);
  });

  test('more grants than fit into a batch are refused with the remedy', () => {
    const image = apply(
      withAnn(),
      Array.from({ length: 10_000 }, (_, index) => acl('User:ann', `t${index}`)),
    );
    const { message } = rejected(() => alter(image, { deletions: [unset('sha-256'), unset('sha-512')] }));
    expect(message).toContain('Delete the ACLs of these users first');
  });

  test('a deletion that a mirror copies ends the same', () => {
    const image = withAnn();
    const ask = (credentials: ReturnType<typeof credentialsOf>, fingerprints: readonly string[]) =>
      importUsers(
        image,
        { users: [{ user: 'ann', credentials, fingerprints }], validateOnly: false, needsPlaceholders: false },
        hashes,
      );
    const same = ask(
      credentialsOf(image, 'ann').map((each) => ({ ...each, declaredBy: 'elsewhere' })),
      [],
    );
    expect(same.records).toEqual([]);
    expect(rightsIn(apply(image, ask([], same.respond(0).users[0]?.fingerprints ?? []).records))).toEqual(DELETED);
  });

  test.each([
    [18, undefined],
    [19, 'shop'],
  ])('at level %i the file of a user is %s, also after a new password', (level, declaredBy) => {
    const declared = alter(withAnn(level), {
      upsertions: [set('sha-256', { saltedAsStored: OLD, declaredBy: 'shop' })],
    });
    expect(rightsIn(declared)).toEqual(ALL);
    const changed = alter(declared, { upsertions: [set('sha-256')] });
    expect(credentialsOf(changed, 'ann')[0]?.declaredBy).toBe(declaredBy);
  });
});

describe('lists of a cluster file', () => {
  const ofAnn = { principal: 'User:ann', isMembers: false, file: 'shop' };
  const ofTeam = { principal: 'Group:ops', isMembers: true, file: 'shop' };
  const declare = (image: ClusterImage, request: Partial<DeclareListsRequest>): ClusterImage =>
    apply(image, declareLists(image, DeclareListsRequest.create(request)).records);
  const declared = () => decodeSnapshot(encodeSnapshot(declare(withAnn(), { declared: [ofAnn, ofTeam] })));

  test('a revocation removes grants and members, and opens no resource', () => {
    const image = declare(declared(), { revoked: [ofAnn, ofTeam], needsPlaceholders: true });
    const acls = [...image.acls.values()].map((each) => `${each.permission} ${each.principal} ${each.resourceName}`);
    expect(acls.sort()).toEqual(['allow User:bob common', 'deny User:* own', 'deny User:ann secret']);
    expect([image.teams.size, image.declaredLists.size]).toEqual([0, 0]);
  });

  test('a list that another file has taken over is not revoked', () => {
    const taken = declare(declared(), { declared: [{ ...ofAnn, file: 'other' }] });
    expect(rightsIn(declare(taken, { revoked: [ofAnn] }))).toEqual(ALL);
  });

  test('the next user of a deleted name belongs to no file', () => {
    const image = alter(declared(), { deletions: [unset('sha-256'), unset('sha-512')] });
    expect([...image.declaredLists.values()]).toEqual([ofTeam]);
  });

  test('nothing is stored below level 19', () => {
    expect(() => declare(withAnn(18), { declared: [ofAnn] })).toThrow(/19/);
  });
});
