import { GroupWorld } from '@moldau/sim';
import { beforeAll, expect, test } from 'vitest';
import type { Admin } from '../../src/index.ts';

const world = new GroupWorld(44, 'classic', { mix: ['acls'] });
beforeAll(() => world.open(1));

const LATE_MS = 3_000;

const mayRead = (user: string) =>
  ({ principal: `User:${user}`, operation: 'read', resourceType: 'topic', resourceName: 'orders' }) as const;

interface Case {
  readonly change: (admin: Admin) => Promise<unknown>;
  readonly read: (admin: Admin) => Promise<unknown>;
  readonly expected: object;
}

const CASES: Record<string, Case> = {
  'the configs of a new topic': {
    change: (admin) => admin.createTopics([{ name: 'new', partitions: 1 }]),
    read: (admin) => admin.describeConfigs([{ type: 'topic', name: 'new' }]),
    expected: [{ name: 'new' }],
  },
  'a quota': {
    change: (admin) => admin.alterQuotas([{ entity: { clientId: 'a' }, values: { producer_byte_rate: 1000 } }]),
    read: (admin) => admin.describeQuotas({ clientId: 'a' }),
    expected: [{ values: { producer_byte_rate: 1000 } }],
  },
  'a user': {
    change: (admin) => admin.setPassword({ name: 'ann', password: 'a long password' }),
    read: (admin) => admin.describeUsers(),
    expected: [{ name: 'ann' }],
  },
  'an ACL': {
    change: (admin) => admin.createAcls([mayRead('ann')]),
    read: (admin) => admin.describeAcls({ principal: 'User:ann' }),
    expected: [mayRead('ann')],
  },
  'the effect of an ACL': {
    change: (admin) => admin.createAcls([mayRead('bob')]),
    read: (admin) => admin.checkAccess(mayRead('bob')),
    expected: { allowed: true },
  },
  'a member of a team': {
    change: (admin) => admin.addTeamMembers([{ team: 'red', user: 'ann' }]),
    read: (admin) => admin.describeTeams(),
    expected: { memberships: [{ team: 'red', user: 'ann' }] },
  },
};

test.each(Object.entries(CASES))(
  'own changes: the client sees %s while all brokers get metadata late',
  async (_, each) => {
    const { brokers, feeds } = world.world;
    const read = await world.asAdmin(async (client, { timers }) => {
      const releases = [...brokers.keys()].map((brokerId) => feeds.holdBack(brokerId));
      await each.change(client.admin());
      for (const release of releases) timers.after(LATE_MS, release);
      return await each.read(client.admin());
    });
    expect(read).toMatchObject(each.expected);
  },
);
