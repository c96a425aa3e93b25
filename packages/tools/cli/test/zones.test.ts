import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import {
  type AlterConfigsRequest,
  ApiService,
  type DescribeConfigsRequest,
  DescribeStorageResponse,
  StoredPartition,
  StoredReplica,
  StoredTopic,
} from '@moldau/proto';
import { expect, onTestFinished, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.ts';

const ZONES = 'min.insync.zones';
const REPLICAS = 'min.insync.replicas';

/** Brokers 1 and 2 are in the west, and 3 is in the east. */
function twoZones(isr: readonly number[] = [1, 2, 3]): ScriptedCluster {
  const cluster = new ScriptedCluster();
  cluster.racks.set(1, 'west').set(2, 'west').set(3, 'east');
  for (const partition of cluster.addTopic('orders', 1)) partition.isr = isr;
  return cluster;
}

test.each([
  ['drain', 'east', 'append'],
  ['undrain', 'west', 'subtract'],
])('leader %s: it sends only its own zone, so it undoes no other command', async (verb, value, listChange) => {
  const cluster = twoZones();
  cluster.configs = [{ name: 'leader.drained.zones', value: 'north,west' }];
  cluster.onChange = () => ({ metadataOffset: 1, outcomes: [{ errorCode: 0, message: '' }] });
  expect(await cluster.run(['leader', verb, value, '--dry-run'])).toMatchObject({ code: 0 });
  expect(cluster.changes.at(-1)?.[1]).toMatchObject({ changes: [{ value, listChange }] });
});

const ofTopic = (config: object) => ({ topics: [{ name: 'orders', config }] });

test.each<[object, number[], string, string, number]>([
  [{ config: { [ZONES]: 2 } }, [1, 2], '1', 'cluster', 3],
  [ofTopic({ [ZONES]: 2 }), [1, 2], '1', 'topic', 3],
  [{ config: { [REPLICAS]: 2 } }, [3], '1', 'cluster', 3],
  [{ config: { [ZONES]: 2, [REPLICAS]: 2 } }, [1, 3], '1', 'cluster', 0],
  [{ config: { [ZONES]: 2 } }, [1, 2], '1', 'topic', 0],
  [{ config: { [ZONES]: 2 }, ...ofTopic({ [ZONES]: 1 }) }, [1, 2], '1', 'cluster', 0],
  [{ config: { [ZONES]: 2 } }, [1, 2], '3', 'cluster', 0],
  [{ config: { [REPLICAS]: 4 } }, [1, 2, 3], '1', 'cluster', 0],
])(
  'cluster apply: %j, with the ISR %j and minimums of %s from the %s, ends with %i',
  async (declared, isr, value, source, code) => {
    const directory = mkdtempSync(path.join(tmpdir(), 'moldau-zones-'));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    writeFileSync(path.join(directory, 'cluster.json'), JSON.stringify(declared));
    const cluster = twoZones(isr);
    const entries = [ZONES, REPLICAS].map((name) => ({ name, value, source }));
    cluster.onChange = (method, request) =>
      method === ApiService.describeConfigs.path
        ? { resources: (request as DescribeConfigsRequest).resources.map(() => ({ entries })) }
        : { metadataOffset: 1, outcomes: entries.map(() => ({ errorCode: 0, message: '' })) };
    const said = await cluster.run(['cluster', 'apply', 'cluster.json', '-y'], { directory });
    expect(said.code, said.err).toBe(code);
    expect(said.err.includes('would stop the writes to orders/0')).toBe(code !== 0);
    expect(cluster.changes.some(([, request]) => (request as AlterConfigsRequest).validateOnly === false)).toBe(
      code === 0,
    );
  },
);

test.concurrent.each([
  [{ preferred: ['east'], drained: [] }, 0, 'so it becomes the preferred leader first'],
  [{ preferred: ['west'], drained: [] }, 1, 'but cannot be elected now'],
  [{ preferred: ['east'], drained: ['east'] }, 1, 'but cannot be elected now'],
])('storage reset: with %j and the oldest records in the east, it ends with %i', async (zones, code, text) => {
  const cluster = twoZones();
  cluster.leaderZones = zones;
  const replicas = [50, 50, 0].map((localStartOffset, at) =>
    StoredReplica.create({ brokerId: at + 1, localStartOffset }),
  );
  cluster.onChange = () =>
    DescribeStorageResponse.create({
      storeId: 'store',
      topics: [StoredTopic.create({ name: 'orders', leaderEpochs: [0] })],
      partitions: [StoredPartition.create({ topic: 'orders', localStartOffset: 50, endOffset: 99, replicas })],
    });
  expect(await cluster.run(['storage', 'reset', '--dry-run'])).toMatchObject({
    code,
    err: expect.stringContaining(text),
  });
});
