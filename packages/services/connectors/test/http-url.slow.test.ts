import { string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { CONNECTORS_ENTRY_FILE } from '../src/index.ts';

test('HttpSink: a secret in the path of its URL is neither returned nor stored in clear', async () => {
  const cluster = await startCluster();
  onTestFinished(() => cluster.close());
  const worker = await startWorker({
    client: { bootstrap: cluster.bootstrap },
    listen: '127.0.0.1:0',
    logLevel: 'error',
    plugins: [CONNECTORS_ENTRY_FILE],
    secretKeys: ['a-key-that-only-this-test-ever-uses'],
  });
  onTestFinished(() => worker.close());

  const config = { 'connector.class': 'HttpSink', topics: 'orders', 'http.url': 'http://127.0.0.1:1/hooks/sesame' };
  const created = await fetch(`${worker.url}/connectors`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ name: 'chat', config, initial_state: 'STOPPED' }),
  });
  expect(await created.json()).toMatchObject({ config: { 'http.url': '[hidden]' } });

  const assignments = [{ topic: 'moldau-connect-configs', from: 'earliest' } as const];
  let stored = '';
  for await (const { value } of cluster.client().consumer({ assignments, until: 'end', value: string() }))
    stored += value;
  expect(stored).toContain('http.url');
  expect(stored).not.toContain('sesame');
});
