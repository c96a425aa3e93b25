import { createClient, int64, string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { streams, topic } from '@moldau/streams';
import { startCluster } from '@moldau/testing';

await using cluster = await startCluster({ topics: ['words', 'counts'] });
const { bootstrap } = cluster;
await using worker = await startWorker({
  client: { bootstrap },
  listen: '127.0.0.1:0',
  plugins: [new URL('plugin.mjs', import.meta.url)],
  connectorDefaults: { 'key.converter': 'StringConverter', 'value.converter': 'StringConverter' },
});
const response = await fetch(`${worker.url}/connectors/words/config`, {
  method: 'PUT',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ 'connector.class': 'Words', words: 'tea,milk,tea' }),
});
if (!response.ok) throw new Error(await response.text());

await using client = createClient({ bootstrap });
const builder = streams();
builder
  .stream(topic('words', string(), string()))
  .groupByKey()
  .count()
  .to(topic('counts', string(), int64()));
await using _app = await builder.run({ applicationId: 'counter', client, stateDirectory: 'state' });
const consumer = client.consumer({
  assignments: [{ topic: 'counts', from: 'earliest' }],
  key: string(),
  value: int64(),
});
for await (const { key, value } of consumer) {
  process.stdout.write(`${key} ${value}\n`);
  if (value === 2n) break;
}
