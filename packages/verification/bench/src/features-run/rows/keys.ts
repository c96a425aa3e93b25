/**
 * State by key beside etcd and NATS KV, each with three replicas that sync. NATS reads at a leader that does not confirm
 * that it still leads; the other reads are linearizable.
 */

import assert from 'node:assert/strict';
import { string } from '@moldau/client';
import { costOf, latencyOf } from '../cost.ts';
import { openEtcd } from '../drivers/keys/etcd-store.ts';
import { openMoldau } from '../drivers/keys/moldau-store.ts';
import { openNats } from '../drivers/keys/nats-store.ts';
import type { Store, Version } from '../drivers/keys/store.ts';
import type { Figures, Load, Row } from '../row.ts';
import { inLanes, perSize } from '../steps.ts';
import { connect, newName, Topic } from '../topics.ts';

type Call = (index: number) => Promise<void>;
type Use = (calls: { readonly write: Call; readonly read: Call }, keys: number) => Promise<Figures>;

const VALUE = Buffer.alloc(100, 'x');
const HISTORY_RECORDS = 4;
const STEPS = { steps: 200 };
const MANY = { size: 100, input: 'keys in flight', figures: ['elapsed'] } as const;
const ONE = { size: 100, input: 'keys, one at a time', figures: ['p50'] } as const;

export const ROWS: readonly Row[] = [
  { name: 'write', ...MANY, unit: 'conditional write', ...sides(({ write }, keys) => inFlight(keys, write)) },
  { name: 'read', ...MANY, unit: 'read', ...sides(({ read }, keys) => inFlight(keys, read)) },
  { name: 'write-one', ...ONE, unit: 'conditional write', ...sides(({ write }) => latencyOf(STEPS, write)) },
  { name: 'read-one', ...ONE, unit: 'read', ...sides(({ read }) => latencyOf(STEPS, read)) },
  {
    name: 'history',
    size: 10_000,
    input: 'keys of four records',
    unit: 'read',
    figures: ['p50'],
    ways: { '': readingHistories('all') },
    peers: { "a read of the key's last record": readingHistories('last') },
  },
];

function sides(use: Use): Pick<Row, 'ways' | 'peers'> {
  return { ways: { '': load(openMoldau, use) }, peers: { etcd: load(openEtcd, use), 'NATS KV': load(openNats, use) } };
}

/** Each write names the version before it, and each read must return the last one. */
function load(open: () => Promise<Store>, use: Use): Load {
  return async () => {
    const [store, prefix] = [await open(), newName()];
    const versions = new Map<string, Version | null>();
    const callsOf = perSize(async (keys) => {
      const keyOf = (index: number): string => `${prefix}-${keys}-${index % keys}`;
      const write: Call = async (index) => {
        const key = keyOf(index);
        versions.set(key, await store.write(key, VALUE, versions.get(key) ?? null));
      };
      const read: Call = async (index) => assert.equal(await store.read(keyOf(index)), versions.get(keyOf(index)));
      await inLanes({ count: keys, lanes: keys }, write);
      return { write, read };
    });
    return async (keys) => await use(await callsOf(keys), keys);
  };
}

function inFlight(lanes: number, call: Call): Promise<Figures> {
  const count = 3_000;
  return costOf(count, [], () => inLanes({ count, lanes }, (_, lane) => call(lane)));
}

function readingHistories(which: 'all' | 'last'): Load {
  return async () => {
    const { client } = await connect();
    return async (size) => {
      const { name } = await Topic.filled(
        client,
        { name: `histories-${size}`, configs: { 'key.index': 'history' } },
        { count: HISTORY_RECORDS * size, keyAt: (index) => `key-${index % size}` },
      );
      const keys = client.keys(name, { key: string() });
      return await latencyOf({ steps: 50 }, async (index) => {
        const key = `key-${(index * 7_919) % size}`;
        if (which === 'last') assert.ok(await keys.get(key));
        else assert.equal((await Array.fromAsync(keys.history(key))).length, HISTORY_RECORDS);
      });
    };
  };
}
