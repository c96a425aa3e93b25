// A service as a user writes it. An order passes a route, a run, a loop and a worker, and each of them sends.
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient, defineQueue, string } from '@moldau/client';
import Fastify from 'fastify';

const TEXT = { value: string() };
const mails = defineQueue('mails', { ...TEXT, retries: 0, partitions: 2 });
const client = createClient({ bootstrap: process.argv.slice(2) });
let isClosing = false;

async function work(part, leastMs = 20) {
  await sleep(leastMs * (1 + 2 * Math.random()));
  process.stdout.write(`${part} ${isClosing ? 'ends' : 'works'}\n`);
}

const app = Fastify();
app.post('/orders/:id', ({ params }) => client.producer(TEXT).send('orders', { value: params.id }));
app.addHook('onClose', () => {
  isClosing = true;
  return client.close();
});
process.once('SIGTERM', () => app.close());

const worker = client.worker(mails, { concurrency: 8 }, async ({ value, attempt }) => {
  await work('worker');
  await client.producer(TEXT).send('mailed', { value: `${value} in attempt ${attempt}` });
});
const billing = client.consumer({ ...TEXT, group: 'billing', topics: ['orders'], autoOffsetReset: 'earliest' }).run(
  async ({ value }) => {
    await work('consumer');
    await client.producer(TEXT).send('billed', { value });
    await client.queue(mails).send(value);
  },
  { concurrency: 8, deadLetterTopic: 'dlq.orders' },
);
async function ship() {
  const orders = client.consumer({ ...TEXT, group: 'shipping', topics: ['orders'], autoOffsetReset: 'earliest' });
  for await (const { value } of orders) {
    // A loop handles one order at a time, so it must be quicker.
    await work('loop', 4);
    await client.producer(TEXT).send('shipped', { value });
    if (isClosing) process.stdout.write('body ends\n');
  }
}
const shipping = ship();
process.stdout.write(`listens at ${await app.listen({ host: '127.0.0.1', port: 0 })}\n`);
await Promise.all([billing, shipping, worker.closed]);
