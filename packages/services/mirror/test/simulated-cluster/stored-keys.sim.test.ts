import { bytes, string } from '@moldau/client';
import { MirrorLink, MirrorTarget } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { cleanSet, epochSet, gapSet, leaderSet, savedSet } from '../../src/history/history-entries.ts';
import { decidedLink } from '../../src/link/adoption.ts';
import { LinkStore } from '../../src/link/link-store.ts';
import { KNOWN } from '../../src/sync/groups/known-groups.ts';
import { deliveredGrants, withheldAmong } from '../../src/sync/rights/withheld-rights.ts';
import { jumpOf } from '../../src/sync/schemas/schema-ids.ts';
import { CALL, MirrorWorld } from './mirror-world.ts';

const SAMPLE = {
  'epochs/id.1/3/dr': '08031005',
  'leader/id.1/0/dr': '08041006',
  'clean/id.1/7/dr': '0807',
  'saved/id/i.1/dr': '08011201731a0169',
  'gaps/id/1/dr': '08011002',
  'decided.9/dr': 'ea020174',
  'schema-ids._schemas/dr': '08c0843d1001',
  'groups/dr': '0a01670a0168',
  'delivered-acls/dr': '0a0161',
  'withheld-acls/dr': '0a0162',
  'withheld-users/dr': '0a0162',
  'withheld-members/dr': '0a0162',
};

test('mirror store: the records of level 18 are found under their stored keys', () =>
  MirrorWorld.run({}, async ({ west: { client } }) => {
    await using store = new LinkStore(client);
    await store.create(CALL);
    const producer = client.producer({ key: string(), value: bytes() });
    for (const [key, hex] of Object.entries(SAMPLE))
      await producer.send('__mirrors', { key, value: Buffer.from(hex, 'hex') });
    // Two conditional writes after the same read. Only the first counts.
    for (const hex of ['0a0178', '0a0179'])
      await producer.send('__mirrors', {
        key: 'groups/other',
        value: Buffer.from(hex, 'hex'),
        headers: { 'read.offset': '11', 'replaced.offset': '-1' },
      });
    await store.refresh(CALL);
    expect(store.get(KNOWN, 'other')).toEqual({ groupIds: ['x'] });

    const name = 'dr';
    const at = { topic: 't', topicId: 'id', partition: 1 };
    expect(store.members(epochSet(name, at))).toEqual([{ epoch: 3, startOffset: 5 }]);
    expect(store.members(leaderSet(name, at))).toEqual([{ epoch: 4, startOffset: 6 }]);
    expect(store.members(cleanSet(name, at))).toEqual([{ offset: 7 }]);
    expect(store.members(savedSet(name, at))).toMatchObject([{ savedTopic: 's' }]);
    expect(store.members(gapSet(name, at))).toEqual([{ partition: 1, offset: 2 }]);
    expect(store.get(decidedLink(MirrorTarget.create({ term: 9 })), name)?.wholeTopics).toEqual(['t']);
    expect(store.get(KNOWN, name)).toEqual({ groupIds: ['g', 'h'] });
    expect(await jumpOf({ target: client, store, name }, { registry: '_schemas', known: 5 }, CALL)).toBe(1_000_000);

    const round = {
      link: MirrorLink.create({ name }),
      store,
      copies: [],
      mayChange: () => Promise.resolve(false),
      awaitPoint: async () => undefined,
    };
    expect([...deliveredGrants(round)]).toEqual(['a']);
    for (const kind of ['ACLs', 'users', 'members'] as const)
      expect(await withheldAmong({ ...round, put: vi.fn() }, { kind, lacking: ['a', 'b'], keyOf: String })).toEqual([
        'b',
      ]);
  }));
