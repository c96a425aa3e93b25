/**
 * The sample is the directory of a node with both roles. The cluster file `shop.json` has created the user `ann`, and a
 * command the user `bob`. The file `staff` has stated the members of the team `audit`.
 * A Connect worker has stored the stopped connector below, and has encrypted its secrets.
 * The compacted topic `prices` has dropped a tombstone that the group `readers` has not read.
 */
import { globSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { createClient, MissedDeletionsError, string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import { freePort } from '@moldau/harness';
import { expect, onTestFinished, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { unpack } from './samples.ts';

const CONNECTOR = {
  name: 'hook',
  'connector.class': 'HttpSink',
  topics: 'orders',
  'http.url': 'http://127.0.0.1:1/orders',
  'http.token': 'the-public-token-of-the-stored-sample',
};

test('stored node: a directory of level 19 opens with its loss offsets, owners of users and encrypted passwords', async () => {
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const directory = await unpack('level-19', path.join(nodes.root, 'stored'));
  const { grpc } = await nodes.untilReady('stored', nodes.start('stored', combined(await freePort(), directory)));

  await using client = createClient({ bootstrap: [grpc] });
  const reader = client.consumer({ group: 'readers', topics: ['prices'] });
  await expect(reader[Symbol.asyncIterator]().next()).rejects.toThrow(MissedDeletionsError);

  const file = path.join(nodes.root, 'shop.json');
  writeFileSync(file, JSON.stringify({ name: 'shop' }));
  expect(await moldau(['-b', grpc, 'cluster', 'apply', file, '--yes'])).toMatchObject({ code: 0 });
  const users = (await moldau(['-b', grpc, 'user', 'list'])).out;
  expect([users.includes('ann'), users.includes('bob')]).toEqual([false, true]);

  writeFileSync(file, JSON.stringify({ name: 'staff' }));
  expect((await moldau(['-b', grpc, 'cluster', 'apply', file, '--dry-run'])).out).toContain('members of Group:audit');

  const worker = await startWorker({
    client: { bootstrap: [grpc] },
    listen: '127.0.0.1:0',
    logLevel: 'error',
    plugins: [CONNECTORS_ENTRY_FILE],
    secretKeys: ['the-public-key-of-the-stored-sample'],
  });
  onTestFinished(() => worker.close());
  const validated = await fetch(`${worker.url}/connector-plugins/HttpSink/config/validate`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(CONNECTOR),
  });
  expect(await validated.json()).toMatchObject({ unchanged_secrets: ['http.url', 'http.token'] });
});

// In both topics `ann` has had three values and a conflict, and `bob` is deleted. A run has all but the last record.
test('stored node: topics with key.index open with their indexes, and keep their versions', async () => {
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const directory = await unpack('level-19-keys', path.join(nodes.root, 'stored'));
  const runs = (): string[] => globSync('log/keys/*/*.run', { cwd: directory }).sort();
  const stored = runs();
  const { grpc } = await nodes.untilReady('stored', nodes.start('stored', combined(await freePort(), directory)));

  await using client = createClient({ bootstrap: [grpc] });
  const keysOf = (topic: string) => client.keys(topic, { key: string(), value: string() });
  expect(await Array.fromAsync(keysOf('accounts').history('ann'), ({ value }) => value)).toEqual(['1', '2', '3']);
  for (const keys of ['accounts', 'positions'].map(keysOf)) {
    expect(await keys.get('bob')).toBeNull();
    expect(await keys.append('ann', ['4'], { ifVersion: '5@0' })).toMatchObject({ offset: 6n });
  }
  expect([stored.length, runs()]).toEqual([2, stored]);
});
