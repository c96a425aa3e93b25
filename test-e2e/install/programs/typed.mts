import { createClient, json, string } from '@moldau/client';

const [server = '', topic = ''] = process.argv.slice(2);
await using client = createClient({ bootstrap: [server] });
const producer = client.producer({ key: string(), value: json<{ word: string }>() });
const { partition } = await producer.send(topic, { key: 'ACME', value: { word: 'forty-two' } });
const consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], value: json<{ word: string }>() });
for await (const { value } of consumer) {
  const word: string | undefined = value?.word;
  process.stdout.write(`partition ${partition}: ${word?.toUpperCase()}\n`);
  break;
}
