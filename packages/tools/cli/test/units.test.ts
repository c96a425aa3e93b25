import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { jsonOf, runCommand } from './run-command.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

test('units: Kafka clients see numbers, and a cluster file with the same units changes nothing', async () => {
  await using cluster = await startCluster();
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-units-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const items = async (line: string, address = cluster.bootstrap.join()) => {
    const { code, out, err } = await runCommand(
      ['-b', address, '-o', 'json', ...line.split(' ')],
      { directory },
      createClient,
    );
    expect(code, err).toBe(0);
    return jsonOf(out).items;
  };
  await items('topic create a -c retention.ms=7d');
  expect(await items('topic config get a retention.ms', `kafka://${cluster.kafka.join()}`)).toMatchObject([
    { value: '604800000' },
  ]);
  writeFileSync(path.join(directory, 'cluster.yaml'), 'topics: [{ name: a, config: { retention.ms: 7d } }]');
  expect(await items('cluster apply cluster.yaml --dry-run')).toEqual([]);
});

test('units: the request has the number, which brokers without units understand', async () => {
  const cluster = new ScriptedCluster();
  cluster.onChange = () => ({ metadataOffset: 2, outcomes: [{ errorCode: 0, message: '' }], resources: [] });
  expect((await cluster.run(['cluster', 'config', 'set', 'log.retention.bytes=1GB'])).out).toContain('1000000000');
  expect(cluster.changes.at(-1)?.[1]).toMatchObject({ changes: [{ value: '1000000000' }] });
});
