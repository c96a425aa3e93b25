import { canonicalIp } from '@moldau/base';
import { type ClientQuotas, quotaEntityKey } from '@moldau/metadata';
import { describe, expect, test } from 'vitest';
import { type ClientQuotaKey, clientLimit, type QuotaImage } from '../../src/access/quotas/client-limit.ts';
import { LimitTable } from '../../src/access/quotas/limit-table.ts';

type Entity = Readonly<Record<string, string | null>>;

/** Returns quotas as in the metadata. A name of null is the default. */
function quotas(entries: readonly (readonly [Entity, Readonly<Record<string, number>>])[]): QuotaImage {
  return new Map(
    entries.map(([parts, values]): [string, ClientQuotas] => {
      const entity = Object.entries(parts).map(([type, name]) => ({ type, name: name ?? undefined }));
      return [quotaEntityKey(entity), { entity, values: new Map(Object.entries(values)) }];
    }),
  );
}

/** Kafka's order, with the clients that share each limit. */
const LEVELS: readonly (readonly [Entity, { readonly user: string; readonly clientId: string }])[] = [
  [
    { user: 'u', 'client-id': 'c' },
    { user: 'u', clientId: 'c' },
  ],
  [
    { user: 'u', 'client-id': null },
    { user: 'u', clientId: 'c' },
  ],
  [{ user: 'u' }, { user: 'u', clientId: '' }],
  [
    { user: null, 'client-id': 'c' },
    { user: 'u', clientId: 'c' },
  ],
  [
    { user: null, 'client-id': null },
    { user: 'u', clientId: 'c' },
  ],
  [{ user: null }, { user: 'u', clientId: '' }],
  [{ 'client-id': 'c' }, { user: '', clientId: 'c' }],
  [{ 'client-id': null }, { user: '', clientId: 'c' }],
];
const OTHERS: readonly Entity[] = [
  { user: 'other' },
  { 'client-id': 'other' },
  { user: 'u', 'client-id': 'other' },
  { user: 'other', 'client-id': 'c' },
  { ip: null },
];
const CLIENT = { user: 'u', clientId: 'c' };

describe('client limit', () => {
  test.each(LEVELS.map(([entity, sharedBy], level) => ({ entity, sharedBy, level })))(
    'quotas of $entity count before those of later levels',
    ({ sharedBy, level }) => {
      const later = LEVELS.slice(level).map(([entity], index) => [entity, { producer_byte_rate: index + 1 }] as const);
      const others = OTHERS.map((entity) => [entity, { producer_byte_rate: 99 }] as const);
      const image = quotas([...later, ...others].toReversed());
      expect(clientLimit(image, 'producer_byte_rate', CLIENT)).toEqual({
        key: 'producer_byte_rate',
        perSecond: 1,
        ...sharedBy,
      });
    },
  );

  test('an entity without the quota in question is skipped', () => {
    const image = quotas([
      [{ user: 'u', 'client-id': 'c' }, { consumer_byte_rate: 1 }],
      [{ 'client-id': null }, { producer_byte_rate: 2 }],
    ]);
    const perSecond = (key: ClientQuotaKey) => clientLimit(image, key, CLIENT)?.perSecond;
    expect(perSecond('consumer_byte_rate')).toBe(1);
    expect(perSecond('producer_byte_rate')).toBe(2);
    expect(perSecond('request_percentage')).toBe(undefined);
  });

  test('quotas of others do not count', () => {
    const image = quotas(OTHERS.map((entity) => [entity, { producer_byte_rate: 1 }]));
    expect(clientLimit(image, 'producer_byte_rate', CLIENT)).toBe(undefined);
  });

  test('a changed quota is in force with the next look', () => {
    let image = quotas([[{ 'client-id': 'c' }, { producer_byte_rate: 1 }]]);
    const table = new LimitTable(() => image);
    expect(table.ofClient('producer_byte_rate', { principal: 'User:ANONYMOUS', clientId: 'c' })?.perSecond).toBe(1);
    expect(table.ofClient('producer_byte_rate', { principal: 'User:ANONYMOUS', clientId: 'd' })).toBe(undefined);
    expect(table.limitsTime).toBe(false);
    image = quotas([[{ user: 'ANONYMOUS' }, { producer_byte_rate: 2, request_percentage: 3 }]]);
    expect(table.ofClient('producer_byte_rate', { principal: 'User:ANONYMOUS', clientId: 'c' })?.perSecond).toBe(2);
    expect(table.ofClient('producer_byte_rate', { principal: 'User:ANONYMOUS', clientId: 'd' })?.perSecond).toBe(2);
    expect(table.limitsTime).toBe(true);
    image = new Map();
    expect(table.ofClient('producer_byte_rate', { principal: 'User:ANONYMOUS', clientId: 'c' })).toBe(undefined);
  });

  test('quotas of IP addresses: an own one counts before the default, in any spelling', () => {
    const rate = (connection_creation_rate: number) => ({ connection_creation_rate });
    const image = quotas([
      [{ ip: null }, rate(1)],
      [{ ip: '10.0.0.1' }, rate(2)],
      [{ ip: '2001:DB8::0:1' }, rate(3)],
    ]);
    const table = new LimitTable(() => image);
    const hosts = ['10.0.0.2', '10.0.0.1', '::ffff:10.0.0.1', '2001:db8:0:0:0:0:0:1', 'unknown'];
    expect(hosts.map((host) => table.ofHost(host))).toEqual([1, 2, 2, 3, 1]);
  });
});

test.each([
  ['::1', '0:0:0:0:0:0:0:1'],
  ['::', '0:0:0:0:0:0:0:0'],
  ['2001:0DB8::1:0', '2001:db8:0:0:0:0:1:0'],
  ['fe80::', 'fe80:0:0:0:0:0:0:0'],
  ['::ffff:192.168.1.20', '192.168.1.20'],
  ['::ffff:c0a8:114', '192.168.1.20'],
  ['1.2.3.4', '1.2.3.4'],
])('canonical IP address: %s is %s', (address, canonical) => {
  expect(canonicalIp(address)).toBe(canonical);
});
