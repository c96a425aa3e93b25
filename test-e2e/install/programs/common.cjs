const { createClient, string } = require('@moldau/client');

const [server, topic] = process.argv.slice(2);
const client = createClient({ bootstrap: [server] });

async function main() {
  const producer = client.producer({ key: string(), value: string() });
  const { partition } = await producer.send(topic, { key: 'ACME', value: 'forty-two' });
  const consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], value: string() });
  for await (const { value } of consumer) {
    process.stdout.write(`partition ${partition}: ${value?.toUpperCase()}\n`);
    break;
  }
  await client.close();
}

main().catch((error) => {
  process.stderr.write(`${error.stack}\n`);
  process.exitCode = 1;
});
