import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import type { Client, Message } from '@moldau/client';
import { type RawConfig, startWorker } from '@moldau/connect';
import { startCluster } from '@moldau/testing';
import { afterAll, expect } from 'vitest';
import { until } from '../support/until.ts';
import { recordingLogger } from './services.ts';

// As under the command line. Each thread would otherwise strip the types of all sources again.
process.env['NODE_COMPILE_CACHE'] ??= path.join(import.meta.dirname, '../../node_modules/.cache/node-compile');

/** The folder from which the worker reads secrets. */
export const secrets: string = mkdtempSync(path.join(tmpdir(), 'moldau-secrets-'));

const cluster = await startCluster();
const logger = recordingLogger();
const worker = await startWorker({
  client: { bootstrap: cluster.bootstrap, logger },
  plugins: [new URL('../../packages/services/connectors/src/index.ts', import.meta.url)],
  listen: '127.0.0.1:0',
  configProviders: { file: [secrets] },
  connectorDefaults: { 'value.converter': 'JsonConverter', 'value.converter.schemas.enable': 'false' },
});
afterAll(async () => {
  await worker.close();
  await cluster.close();
  rmSync(secrets, { recursive: true });
});

/** The REST API of the worker. */
export const workerUrl: string = worker.url;

/** The brokers of the worker, as the command line takes them. */
export const bootstrap: string = cluster.bootstrap.join();

/** A client of the cluster of the worker. */
export const client: Client = cluster.client();

/** Creates a connector in a real worker, whose default for values is JSON without schemas. */
export async function runInWorker(name: string, config: RawConfig) {
  const url = `${worker.url}/connectors/${name}`;
  const body = JSON.stringify({ ...config, name });
  const created = await fetch(`${url}/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body,
  });
  expect(await created.json()).toMatchObject({ name });
  return {
    /** Waits until the worker has logged an event of this connector. */
    logged: (event: string) =>
      until(event, () => logger.lines.some((line) => line.startsWith(event) && line.includes(`'${name}'`))),
    async [Symbol.asyncDispose]() {
      const status = await (await fetch(`${url}/status`)).text();
      await fetch(url, { method: 'DELETE' });
      expect(status).not.toContain('FAILED');
    },
  };
}

/** Waits for the first records of a partition. */
export async function firstRecords(topic: string, count: number, partition = 0): Promise<Message[]> {
  const admin = client.admin();
  await until(`${topic} has partition ${partition}`, async () =>
    (await admin.describeTopics()).some(({ name, partitions }) => name === topic && partitions.length > partition),
  );
  const assignments = [{ topic, partition, from: 'earliest' as const }];
  await using consumer = client.consumer({ assignments, signal: AbortSignal.timeout(60_000) });
  const messages: Message[] = [];
  for await (const message of consumer) if (messages.push(message) === count) break;
  return messages;
}
