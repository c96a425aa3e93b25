/** Closes a client in each way that its dial can hang, then ends by itself. Prints what a client has left open. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import process from 'node:process';
// biome-ignore lint/style/noRestrictedImports: a dial hangs in real time, and no event says that it does
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { type Client, createClient, defineTopic, type NodeClientOptions } from '../../src/index.ts';

/** The thread listens, and then never accepts. */
const DEAF = `const server = require('node:net').createServer().listen({ host: '127.0.0.1', port: 0, backlog: 1 }, () => {
  require('node:worker_threads').parentPort.postMessage(server.address().port);
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
});`;
/** Time in which a call reaches the point where it hangs. */
const DIAL_MS = 150;

const deaf = new Worker(DEAF, { eval: true });
const [deafPort] = await once(deaf, 'message');
// These fill the backlog, so the kernel answers no further dial.
const fillers = Array.from({ length: 4 }, () => connect(deafPort, '127.0.0.1'));
// It begins a record of TLS or a frame, and sends no more.
const halting = createServer((socket) => socket.unref().on('error', String).resume().write(Uint8Array.of(22, 3)));
await once(halting.listen(0, '127.0.0.1'), 'listening');
const cluster = await startCluster({ topics: ['t'] });
await sleep(DIAL_MS);
if (!fillers.some((socket) => socket.connecting)) process.stdout.write('the backlog is not full\n');

const HANGS = { dial: `127.0.0.1:${deafPort}`, handshake: `127.0.0.1:${(halting.address() as AddressInfo).port}` };
const topic = defineTopic('t', {
  value: { '~standard': { version: 1, vendor: 'test', validate: (value: unknown) => ({ value }) } },
  jsonSchema: { value: {} },
});
const never = (): Promise<string> => new Promise(() => undefined);

function useAll(client: Client): Promise<unknown>[] {
  return [
    client.admin().listTopics(),
    client.producer().send('t', { value: null }),
    client.consumer({ group: 'g', topics: ['t'] }).start(),
    client.worker('t', { group: 'w' }, String).closed,
  ];
}

/** Closes the client, and returns the handles and requests that it has added to the process. */
async function leftBy(options: NodeClientOptions, use: (client: Client) => Promise<unknown>[]): Promise<string[]> {
  const before = process.getActiveResourcesInfo();
  const client = createClient({ ...options, logger: pinoLogger({ level: 'silent' }) });
  const used = Promise.allSettled(use(client));
  await sleep(DIAL_MS);
  await client.close({ drain: false });
  await used;
  for (let look = 0; ; look++) {
    await sleep(10);
    const left = process.getActiveResourcesInfo();
    for (const name of before) if (left.includes(name)) left.splice(left.indexOf(name), 1);
    if (left.length === 0 || look === 50) return left;
  }
}

async function check(name: string, ...args: Parameters<typeof leftBy>): Promise<void> {
  const left = await leftBy(...args);
  if (left.length > 0) process.stdout.write(`${name} leaves ${left.join(', ')}\n`);
}

const sasl = { mechanism: 'oauthbearer', token: never } as const;
await check('token', { bootstrap: [`kafka://${cluster.kafka[0]}`], sasl }, useAll);
await cluster.close();
const register = (client: Client) => [client.ensureTopic(topic)];
for (const [hang, address] of Object.entries(HANGS)) {
  for (const tls of [false, true]) {
    await check(`${hang} of gRPC, tls ${tls}`, { bootstrap: [address], tls }, useAll);
    await check(`${hang} of Kafka, tls ${tls}`, { bootstrap: [`kafka://${address}`], tls }, useAll);
    const registry = { url: `${tls ? 'https' : 'http'}://${address}` };
    await check(`${hang} of the registry, tls ${tls}`, { bootstrap: [address], registry }, register);
  }
}
const registry = { url: `http://${HANGS.dial}`, login: { token: never } };
await check('token of the registry', { bootstrap: [HANGS.dial], registry }, register);

// The deaf listener stays, because its end would refuse the dials that are left.
for (const socket of fillers) socket.destroy();
halting.close();
deaf.unref();
process.stdout.write('closed\n');
