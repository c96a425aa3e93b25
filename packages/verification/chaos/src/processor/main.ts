/**
 * One processor of a pipeline, as a separate process that the run can kill. It writes one output for each input, with
 * exactly-once delivery. SIGTERM ends it.
 *
 * Arguments: addresses of brokers, input topic, output topic, transactional id. Each line of standard output is an error
 * that the client reported: its code, a space and its message. After an error, the processor starts again at the
 * committed offsets.
 */
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { type Client, createClient, MoldauError, string, type Transaction } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { securityOfParent } from '../shared-security.ts';

/** The shortest timeout that brokers allow, so that other members take over soon. */
const SESSION_MS = 6_000;
const HEARTBEAT_MS = 1_000;
/** An open transaction of a killed processor blocks readers for this long, unless the processor is started again. */
const TRANSACTION_MS = 15_000;
const CONCURRENCY = 50;
const RESTART_MS = 200;

const [bootstrap = '', input = '', output = '', transactionalId = ''] = process.argv.slice(2);
const ending = new AbortController();
process.once('SIGTERM', () => ending.abort());

let current: Transaction<string, string> | undefined;
let transactions = 0;

async function work(client: Client): Promise<void> {
  await using producer = client.producer({
    transactionalId,
    transactionTimeoutMs: TRANSACTION_MS,
    key: string(),
    value: string(),
  });
  await using consumer = client.consumer({
    group: `${input}-group`,
    topics: [input],
    key: string(),
    value: string(),
    autoCommit: false,
    sessionTimeoutMs: SESSION_MS,
    heartbeatIntervalMs: HEARTBEAT_MS,
  });
  await consumer.run<string, string>(
    async ({ key, value, headers }, transaction) => {
      if (transaction !== current) transactions++;
      current = transaction;
      const name = new TextEncoder().encode(`${transactionalId} ${process.pid} ${transactions}`);
      await transaction.send(output, {
        key,
        value,
        headers: [...headers, { name: 'transaction', value: name }],
      });
    },
    { delivery: 'exactly-once', producer, concurrency: CONCURRENCY, orderBy: 'key', signal: ending.signal },
  );
}

await using client = createClient({
  bootstrap: bootstrap.split(','),
  ...(await securityOfParent()),
  clientId: transactionalId,
  logger: pinoLogger({ level: 'error' }),
});
while (!ending.signal.aborted) {
  try {
    await work(client);
  } catch (error) {
    if (!(error instanceof MoldauError)) throw error;
    process.stdout.write(`${error.code} ${error.message.replaceAll('\n', ' ')}\n`);
    await delay(RESTART_MS);
  }
}
