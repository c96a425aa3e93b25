/**
 * The floor of the gateway: Node's HTTP server in front of the same client, with no checks and no limits. A POST writes a
 * record or a list, and a GET streams events from one consumer for each topic. Arguments: the broker's address, and the port.
 */

import { createServer, type ServerResponse } from 'node:http';
import { json as bodyOf } from 'node:stream/consumers';
import { createClient, json } from '@moldau/client';
import { fail } from '../steps.ts';

const [address = '', port] = process.argv.slice(2);
const client = createClient({ bootstrap: [address] });
const producer = client.producer({ value: json() });
const readers = new Map<string, Set<ServerResponse>>();

createServer((request, response) => {
  const [, , topic] = (request.url ?? '').split('/');
  if (topic === undefined) response.end();
  else if (request.method === 'POST')
    bodyOf(request)
      .then((body) => write(topic, [body].flat(), response))
      .catch(fail);
  else {
    const ofTopic = readers.getOrInsertComputed(topic, () => new Set());
    if (ofTopic.add(response).size === 1) broadcast(topic, ofTopic).catch(fail);
    response.on('close', () => ofTopic.delete(response));
    response.writeHead(200, { 'Content-Type': 'text/event-stream' }).flushHeaders();
  }
}).listen(Number(port), '127.0.0.1');

async function write(topic: string, records: readonly unknown[], response: ServerResponse): Promise<void> {
  const written = await Promise.all(records.map((record) => producer.send(topic, record as { value: unknown })));
  response.end(JSON.stringify(written.map(({ partition, offset }) => ({ partition, offset: Number(offset) }))));
}

async function broadcast(topic: string, responses: ReadonlySet<ServerResponse>): Promise<void> {
  for await (const { offset, value } of client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    value: json(),
  })) {
    const event = `id: ${offset}\ndata: ${JSON.stringify({ offset: Number(offset), value })}\n\n`;
    for (const response of responses) response.write(event);
  }
}
