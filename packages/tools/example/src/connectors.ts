import path from 'node:path';
import type { NodeClientOptions } from '@moldau/client';
import { type ConnectWorker, type RawConfig, startWorker } from '@moldau/connect';
import { httpRequest } from '@moldau/host/http';
import { ORDERS, PRICES } from './topics.ts';

/** TypeScript in a checkout, JavaScript in a built package. */
const PLUGIN = path.join(import.meta.dirname, `example-plugin${path.extname(import.meta.filename)}`);
/** The group of the worker, with which the names of its topics begin. */
export const WORKER_ID = 'trading-connect';
const SOURCE = 'trading-prices';
export const DATABASE = 'orders.db';
/** A worker that has just started responds when it has joined its group. */
const REQUEST_TIMEOUT_MS = 300_000;
const RESPONSE_BYTES_MAX = 64 * 1024;

export interface ConnectorsOptions {
  readonly client: NodeClientOptions;
  /** Folder for the database. */
  readonly directory: string;
  /** Number of prices that were published without the connector. */
  readonly skip: number;
  /** Whether others may use the REST API of the worker. */
  readonly isOpen: boolean;
  readonly login: WorkerLogin;
}

export interface WorkerAccess {
  readonly url: string;
  readonly login: WorkerLogin;
}

interface WorkerLogin {
  readonly user: string;
  readonly password: string;
}

/** Starts a worker with the source of the prices and the sink of the orders. Its group is for the example alone. */
export async function startConnectors({
  client,
  directory,
  skip,
  isOpen,
  login,
}: ConnectorsOptions): Promise<ConnectWorker> {
  const worker = await startWorker({
    client,
    groupId: WORKER_ID,
    plugins: [PLUGIN],
    directories: [directory],
    listen: '127.0.0.1:0',
    users: isOpen ? undefined : { [login.user]: login.password },
    // After a kill, the next worker waits this long for the tasks.
    sessionTimeoutMs: 6_000,
    connectorDefaults: {
      'key.converter': 'org.apache.kafka.connect.storage.StringConverter',
      'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
      'value.converter.schemas.enable': 'false',
      'errors.retry.delay.max.ms': '1000',
    },
  });
  const put = (name: string, config: RawConfig) => putTo({ url: worker.url, login }, `${name}/config`, config);
  try {
    await put(SOURCE, {
      'connector.class': 'PriceSource',
      topic: PRICES.name,
      skip: String(skip),
      'exactly.once.support': 'required',
    });
    await putTo({ url: worker.url, login }, `${SOURCE}/resume`);
    await put('trading-orders', {
      'connector.class': 'SqlSink',
      topics: ORDERS.name,
      'connection.url': `sqlite:${DATABASE}`,
      'auto.create': 'true',
      'auto.evolve': 'true',
      'errors.tolerance': 'all',
    });
    return worker;
  } catch (error) {
    await worker.close();
    throw error;
  }
}

/** Stops the prices until the next {@link startConnectors}. */
export async function pausePrices(worker: WorkerAccess): Promise<void> {
  await putTo(worker, `${SOURCE}/pause`);
}

async function putTo(
  { url, login: { user, password } }: WorkerAccess,
  what: string,
  config: RawConfig = {},
): Promise<void> {
  const { status, body } = await httpRequest(new URL(`/connectors/${what}`, url), {
    method: 'PUT',
    headers: { 'content-type': 'application/json', authorization: `Basic ${btoa(`${user}:${password}`)}` },
    body: JSON.stringify(config),
    timeoutMs: REQUEST_TIMEOUT_MS,
    responseBytesMax: RESPONSE_BYTES_MAX,
  });
  if (status >= 300) throw new Error(`the worker has rejected ${what}: ${body.toString()}`);
}
