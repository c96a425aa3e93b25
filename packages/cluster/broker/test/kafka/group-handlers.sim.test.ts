import { concatBytes, errorCodeFromNumber, errorNumber, present, utf8Decode, utf8Encode } from '@moldau/base';
import {
  type Api,
  ApiTable,
  decodeRequest,
  decodeResponse,
  deleteGroups,
  describeGroups,
  encodeRequest,
  encodeResponse,
  heartbeat,
  joinGroup,
  leaveGroup,
  listGroups,
  offsetCommit,
  offsetDelete,
  offsetFetch,
  openRequest,
  type RequestInput,
  type ResponseInput,
  type ResponseOf,
  syncGroup,
  txnOffsetCommit,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import { EMPTY_IMAGE } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { AuditLog } from '../../src/access/audit/audit-log.ts';
import { Authorizer } from '../../src/access/authorization/authorizer.ts';
import { ClientQuotaManager } from '../../src/access/quotas/client-quota-manager.ts';
import { groupHandlers } from '../../src/kafka/handlers/group-handlers.ts';
import { PeerSilence } from '../../src/partitions/peer-silence.ts';
import { ClientGroups } from '../../src/requests/groups/client-groups.ts';
import { GroupWorld } from '../support/group-world.ts';

const SIZE_BYTES = 4;

/** Sends requests to one broker through the codec and the handlers. */
class TestClient {
  readonly #world: GroupWorld;
  readonly #handlers;
  readonly #table;

  constructor(world: GroupWorld) {
    this.#world = world;
    const audit = new AuditLog(world.client.clock, world.client.logger);
    const open = new Authorizer(undefined, { audit, image: () => EMPTY_IMAGE, metadataState: () => 'current' });
    const view = { image: () => world.controller.image, peerSilence: new PeerSilence() };
    this.#handlers = groupHandlers((caller) => new ClientGroups(world.broker(1).groups, open.admit(caller)), view);
    this.#table = new ApiTable(this.#handlers.map(({ api }) => api));
  }

  async ask<A extends Api>(api: A, apiVersion: number, request: RequestInput<A>): Promise<ResponseOf<A>> {
    const frame = concatBytes(encodeRequest(api, { apiVersion, correlationId: 7, clientId: 'app' }, request));
    const opened = openRequest(frame.subarray(SIZE_BYTES), this.#table);
    if (opened.kind !== 'request') throw new Error(opened.kind);
    const handler = present(
      this.#handlers.find((each) => each.api.key === api.key),
      'a handler',
    );
    const who = { clientId: 'app', peer: '10.0.0.9:1234', listener: 'kafka', principal: 'anonymous' };
    const fail = (reason: string): never => {
      throw new Error(reason);
    };
    const call = {
      apiVersion,
      ...who,
      isToken: false,
      tokenTeams: undefined,
      sasl: undefined,
      requestBytes: frame.length,
      throttle: new ClientQuotaManager(
        this.#world.client,
        () => new Map(),
        () => undefined,
      ).open(() => undefined),
      hold: () => undefined,
      roomForRecords: () => fail('a response of a group has no records'),
      releaseRequest: () => undefined,
      whenSent: () => undefined,
      onClose: () => undefined,
      whenDisconnected: () => () => undefined,
      disconnect: fail,
    };
    const decoded = decodeRequest(api, apiVersion, opened.body);
    const response = await this.#world.settle(Promise.resolve(handler.serve(decoded, call)));
    const parts = encodeResponse(api, { apiVersion, correlationId: 7 }, response as ResponseInput<A>);
    return decodeResponse(api, apiVersion, concatBytes(parts).subarray(SIZE_BYTES));
  }
}

async function opened(): Promise<{ client: TestClient; world: GroupWorld }> {
  const world = new GroupWorld('door');
  await world.openWith(1);
  return { client: new TestClient(world), world };
}

function range(from: number, to: number): number[] {
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

const JOIN = {
  groupId: 'g',
  sessionTimeoutMs: 10_000,
  protocolType: 'consumer',
  protocols: [{ name: 'range', metadata: utf8Encode('told') }],
};

async function joined(client: TestClient, version: number, more: { readonly groupId?: string } = {}) {
  const request = { ...JOIN, ...more };
  const first = await client.ask(joinGroup, version, { ...request, memberId: '' });
  if (version < 4) return first;
  expect(errorCodeFromNumber(first.errorCode)).toBe('MEMBER_ID_REQUIRED');
  return client.ask(joinGroup, version, { ...request, memberId: first.memberId });
}

test.each(range(0, 9))('JoinGroup v%i: a member joins, syncs, sends a heartbeat and leaves', async (version) => {
  const { client } = await opened();
  const join = await joined(client, version);
  const { memberId, generationId } = join;
  expect(join).toMatchObject({ errorCode: 0, generationId: 1, protocolName: 'range', leader: memberId });
  expect(memberId).toMatch(/^app-[0-9a-f]{8}-[0-9a-f]{4}-/);
  expect(join.members.map((each) => utf8Decode(each.metadata))).toEqual(['told']);
  const member = { groupId: 'g', memberId, generationId };
  const assignments = [{ memberId, assignment: utf8Encode('work') }];
  const sync = await client.ask(syncGroup, Math.min(version, 5), { ...member, assignments });
  expect([sync.errorCode, utf8Decode(sync.assignment)]).toEqual([0, 'work']);
  const beat = await client.ask(heartbeat, Math.min(version, 4), member);
  expect(beat.errorCode).toBe(0);
  const leaveVersion = Math.min(version, 5);
  const leaving = leaveVersion < 3 ? { groupId: 'g', memberId } : { groupId: 'g', members: [{ memberId }] };
  const left = await client.ask(leaveGroup, leaveVersion, leaving);
  expect(left.errorCode).toBe(0);
  expect(left.members.map((each) => each.errorCode)).toEqual(leaveVersion < 3 ? [] : [0]);
  const again = await client.ask(leaveGroup, leaveVersion, leaving);
  const outcome = leaveVersion < 3 ? again.errorCode : again.members[0]?.errorCode;
  expect(errorCodeFromNumber(outcome ?? 0)).toBe('UNKNOWN_MEMBER_ID');
});

test.each(range(2, 10))('OffsetCommit v%i: an offset is committed and fetched with its metadata', async (version) => {
  const { client, world } = await opened();
  const partitions = [
    { partitionIndex: 1, committedOffset: 42, committedLeaderEpoch: 5, committedMetadata: 'note' },
    { partitionIndex: 2, committedOffset: 1, committedMetadata: 'x'.repeat(4097) },
    { partitionIndex: 99, committedOffset: 1, committedMetadata: null },
  ];
  const topics = [version < 10 ? { name: 't', partitions } : { topicId: world.topicId, partitions }];
  const response = await client.ask(offsetCommit, version, { groupId: 'g', topics });
  expect(response.topics[0]?.partitions.map(({ errorCode }) => errorCode)).toEqual([
    0,
    errorNumber('OFFSET_METADATA_TOO_LARGE'),
    errorNumber('UNKNOWN_TOPIC_OR_PARTITION'),
  ]);
  for (const fetchVersion of range(1, 10)) {
    const wanted = { name: fetchVersion < 10 ? 't' : '', topicId: fetchVersion < 10 ? ZERO_UUID : world.topicId };
    const asked = [{ ...wanted, partitionIndexes: [1, 2] }];
    const one = fetchVersion < 8 ? { groupId: 'g', topics: asked } : { groups: [{ groupId: 'g', topics: asked }] };
    const fetched = await client.ask(offsetFetch, fetchVersion, one);
    const found = (fetched.groups[0]?.topics ?? fetched.topics)[0]?.partitions;
    const epoch = version >= 6 && fetchVersion >= 5 ? 5 : -1;
    expect(found).toMatchObject([
      { partitionIndex: 1, committedOffset: 42, committedLeaderEpoch: epoch, metadata: 'note', errorCode: 0 },
      { partitionIndex: 2, committedOffset: -1, metadata: '', errorCode: 0 },
    ]);
    if (fetchVersion < 2) continue;
    const all = fetchVersion < 8 ? { groupId: 'g', topics: null } : { groups: [{ groupId: 'g', topics: null }] };
    const everything = await client.ask(offsetFetch, fetchVersion, all);
    const listed = everything.groups[0]?.topics ?? everything.topics;
    expect(listed.map((each) => each.partitions.map(({ partitionIndex }) => partitionIndex))).toEqual([[1]]);
  }
});

test.each(range(0, 6))(
  'TxnOffsetCommit v%i: is rejected for a producer without a transactional id of its own',
  async (version) => {
    const { client, world } = await opened();
    const partitions = [{ partitionIndex: 1, committedOffset: 42, committedMetadata: 'note' }];
    const topics = [version < 6 ? { name: 't', partitions } : { topicId: world.topicId, partitions }];
    const producer = { transactionalId: 'app', producerId: 1, producerEpoch: 0 };
    const response = await client.ask(txnOffsetCommit, version, { ...producer, groupId: 'g', topics });
    expect(response.topics[0]).toMatchObject(version < 6 ? { name: 't' } : { topicId: world.topicId });
    expect(response.topics[0]?.partitions).toEqual([
      { partitionIndex: 1, errorCode: errorNumber('INVALID_PRODUCER_ID_MAPPING') },
    ]);
  },
);

test('OffsetCommit and OffsetFetch: an unknown topic id is rejected for each partition', async () => {
  const { client } = await opened();
  const topicId = 'AAAAAAAAAAAAAAAAAAAAAg';
  const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
  const response = await client.ask(offsetCommit, 10, { groupId: 'g', topics: [{ topicId, partitions }] });
  expect(errorCodeFromNumber(response.topics[0]?.partitions[0]?.errorCode ?? 0)).toBe('UNKNOWN_TOPIC_ID');
  const groups = [{ groupId: 'g', topics: [{ topicId, partitionIndexes: [0] }] }];
  const fetched = await client.ask(offsetFetch, 10, { groups });
  expect(fetched.groups[0]?.topics[0]?.topicId).toBe(topicId);
  expect(errorCodeFromNumber(fetched.groups[0]?.topics[0]?.partitions[0]?.errorCode ?? 0)).toBe('UNKNOWN_TOPIC_ID');
});

test('OffsetCommit: an old generation is rejected for each partition', async () => {
  const { client } = await opened();
  const { memberId } = await joined(client, 9);
  const topics = [
    {
      name: 't',
      partitions: range(0, 1).map((partitionIndex) => ({ partitionIndex, committedOffset: 1, committedMetadata: '' })),
    },
  ];
  const stale = await client.ask(offsetCommit, 9, { groupId: 'g', memberId, generationIdOrMemberEpoch: 0, topics });
  const codes = stale.topics[0]?.partitions.map((each) => errorCodeFromNumber(each.errorCode));
  expect(codes).toEqual(['ILLEGAL_GENERATION', 'ILLEGAL_GENERATION']);
});

test.each(range(0, 6))('DescribeGroups v%i: describes groups and their members', async (version) => {
  const { client } = await opened();
  const { memberId, generationId } = await joined(client, 9);
  const assignments = [{ memberId, assignment: utf8Encode('work') }];
  const before = await client.ask(describeGroups, version, { groups: ['g'] });
  expect(before.groups[0]).toMatchObject({ groupState: 'CompletingRebalance', protocolData: '' });
  await client.ask(syncGroup, 5, { groupId: 'g', memberId, generationId, assignments });
  const includeAuthorizedOperations = version >= 3;
  const { groups } = await client.ask(describeGroups, version, { groups: ['g', 'none'], includeAuthorizedOperations });
  const member = { memberId, clientId: 'app', clientHost: '/10.0.0.9' };
  expect(groups[0]).toMatchObject({
    errorCode: 0,
    groupState: 'Stable',
    protocolType: 'consumer',
    protocolData: 'range',
  });
  expect(groups[0]?.members).toMatchObject([member]);
  expect(utf8Decode(present(groups[0]?.members[0], 'a member').memberAssignment)).toBe('work');
  expect(groups[1]?.groupState).toBe('Dead');
  if (version >= 6) expect(errorCodeFromNumber(groups[1]?.errorCode ?? 0)).toBe('GROUP_ID_NOT_FOUND');
  else expect(groups[1]?.errorCode).toBe(0);
  // Only existing groups have authorized operations.
  if (version >= 3) expect(groups[0]?.authorizedOperations).toBe((1 << 3) | (1 << 6) | (1 << 8));
  if (version >= 6) expect(groups[1]?.authorizedOperations).toBe(-2_147_483_648);
});

test.each(range(0, 5))('ListGroups v%i: lists groups, with filters where the version has them', async (version) => {
  const { client, world } = await opened();
  await joined(client, 9);
  await world.settle(world.commit(world.broker(1).groups, 'plain', 1));
  const ids = async (filter: { readonly statesFilter?: string[]; readonly typesFilter?: string[] }) => {
    const { groups, errorCode } = await client.ask(listGroups, version, filter);
    expect(errorCode).toBe(0);
    return groups.map(({ groupId }) => groupId).sort();
  };
  expect(await ids({})).toEqual(['g', 'plain']);
  if (version >= 4) expect(await ids({ statesFilter: ['empty'] })).toEqual(['plain']);
  if (version < 5) return;
  expect(await ids({ typesFilter: ['Classic'] })).toEqual(['g', 'plain']);
  expect(await ids({ typesFilter: ['consumer'] })).toEqual([]);
});

test.each(range(0, 3))('DeleteGroups v%i: deletes only empty groups', async (version) => {
  const { client, world } = await opened();
  await joined(client, 9);
  await world.settle(world.commit(world.broker(1).groups, 'plain', 1));
  const { results } = await client.ask(deleteGroups, version, { groupsNames: ['g', 'plain', 'none'] });
  expect(results.map(({ errorCode }) => (errorCode === 0 ? 0 : errorCodeFromNumber(errorCode)))).toEqual([
    'NON_EMPTY_GROUP',
    0,
    'GROUP_ID_NOT_FOUND',
  ]);
});

test('DeleteGroups: a group that is named many times is deleted and answered once', async () => {
  const { client, world } = await opened();
  await world.settle(world.commit(world.broker(1).groups, 'plain', 1));
  const { results } = await client.ask(deleteGroups, 1, { groupsNames: Array(130_000).fill('plain') });
  expect(results).toMatchObject([{ groupId: 'plain', errorCode: 0 }]);
});

test('OffsetDelete: deletes the offsets', async () => {
  const { client, world } = await opened();
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0 }, { partitionIndex: 77 }] }];
  const none = await client.ask(offsetDelete, 0, { groupId: 'g', topics });
  expect(errorCodeFromNumber(none.errorCode)).toBe('GROUP_ID_NOT_FOUND');
  await world.settle(world.commit(world.broker(1).groups, 'g', 1));
  const done = await client.ask(offsetDelete, 0, { groupId: 'g', topics });
  expect(done.topics[0]?.partitions.map(({ errorCode }) => errorCode)).toEqual([0, 3]);
  expect(world.committed(world.broker(1).groups, 'g')).toBeUndefined();
});

test.each([
  { name: 'session timeout too short', request: { ...JOIN, sessionTimeoutMs: 5999 }, code: 'INVALID_SESSION_TIMEOUT' },
  {
    name: 'session timeout too long',
    request: { ...JOIN, sessionTimeoutMs: 30 * 60_000 + 1 },
    code: 'INVALID_SESSION_TIMEOUT',
  },
  { name: 'empty group id', request: { ...JOIN, groupId: '' }, code: 'INVALID_GROUP_ID' },
  { name: 'unknown member id', request: { ...JOIN, memberId: 'x' }, code: 'UNKNOWN_MEMBER_ID' },
])('JoinGroup: rejected, $name', async ({ request, code }) => {
  const { client, world } = await opened();
  const response = await client.ask(joinGroup, 3, { memberId: '', ...request });
  expect(errorCodeFromNumber(response.errorCode)).toBe(code);
  // A group without members leaves no state.
  expect(world.broker(1).groups.list().groups).toEqual([]);
});
