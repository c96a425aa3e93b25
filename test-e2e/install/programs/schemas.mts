/** Uses each part that loads a file of its own: the pages, and the threads of registry, broker and search. */
import { deepEqual, match, rejects } from 'node:assert/strict';
import { createClient, defineTopic, string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { z } from 'zod';

const [server = '', site = '', registry = ''] = process.argv.slice(2);
const bootstrap = [server];
const textOf = async (path: string): Promise<string> => (await fetch(new URL(path, site))).text();

const [, script = ''] = /<script[^>]* src="([^"]+)"/.exec(await textOf('/')) ?? [];
match((await fetch(new URL(script, site))).headers.get('content-type') ?? '', /javascript/);

const teas = defineTopic('teas', { value: z.object({ kind: z.string(), grams: z.int() }), partitions: 1 });
await using client = createClient({ bootstrap, registry: { url: registry } });
await client.admin().createTopics([{ name: 'words', partitions: 1 }]);
await client.ensureTopic(teas, { brokerValidation: true });
const producer = client.producer({ value: string() });
await rejects(producer.send('teas', { value: 'no schema' }), { code: 'INVALID_RECORD' });
// @ts-expect-error The schema gives the type.
await rejects(producer.send(teas, { value: { kind: 'green', grams: 'many' } }), { code: 'BAD_RECORD' });
await producer.send(teas, { value: { kind: 'green', grams: 50 } });
match(await textOf('/api/topics/teas/scan?cel=value.grams==50'), /"kind":"green"/);

await using worker = await startWorker({
  client: { bootstrap },
  listen: '127.0.0.1:0',
  plugins: [new URL('plugin.mjs', import.meta.url)],
  connectorDefaults: {
    'key.converter': 'StringConverter',
    'value.converter': 'AvroConverter',
    'value.converter.schema.registry.url': registry,
  },
});
const response = await fetch(`${worker.url}/connectors/words/config`, {
  method: 'PUT',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ 'connector.class': 'Words', words: 'tea' }),
});
if (!response.ok) throw new Error(await response.text());
const { records } = JSON.parse(await textOf('/api/topics/words/partitions/0/records?wait_ms=60000'));
deepEqual([records[0].value.type, records[0].value.data], ['AVRO', 'tea']);
