import assert from 'node:assert/strict';
import { Client, defineTopic, LogTruncatedError, MoldauError, type NodeClientOptions, string } from '@moldau/client';
import { type Plugin, startWorker } from '@moldau/connect';
import { streams } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { eventRouter, fileSink, fileSource } from 'moldau/connectors';

export const plugins: readonly Plugin[] = [eventRouter, fileSink, fileSource];

const words = defineTopic('words', { value: string() });
const copies = defineTopic('copies', { value: string() });
await using cluster = await startCluster({ topics: [words, copies] });
const client: Client = cluster.client();
assert.ok(client instanceof Client);
await assert.rejects(client.admin().describeTopics(['missing']), MoldauError);

const builder = streams();
builder.stream(words).to(copies);
await using _app = await builder.run({ applicationId: 'copier', client });

const invalid: NodeClientOptions = { bootstrap: [] };
await assert.rejects(
  startWorker({ client: invalid, plugins: [], listen: '127.0.0.1:0' }),
  (error) => error instanceof MoldauError && !(error instanceof LogTruncatedError),
);
process.stdout.write('same classes\n');
