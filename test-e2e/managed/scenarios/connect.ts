import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { NodeClientOptions } from '@moldau/client';
import { type ConnectWorker, startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE } from '@moldau/connectors';
import { expect } from 'vitest';
import { moldau } from '../../support/command.ts';
import { MSK } from '../bed/restrictions.ts';
import { done, type Site, soon } from './site.ts';

/** The login of the workers' own user. */
const LOGIN = { authorization: `Basic ${btoa('ops:secret-of-ops')}` };

export async function runConnect(site: Site): Promise<void> {
  const folder = site.newFolder();
  const [input, output] = [path.join(folder, 'in.txt'), path.join(folder, 'out.txt')];
  const source = { 'connector.class': 'FileSource', file: input, topic: 'lines', 'value.converter': 'StringConverter' };
  writeFileSync(input, '1\nnot JSON\n2\n');
  {
    await using worker = await start(site.clientOptions, [folder]);
    await put(worker, 'in', source);
    if (!site.offers('EndTxn')) {
      const status = async () => (await fetch(`${worker.url}/connectors/in/status`, { headers: LOGIN })).text();
      await soon(status).toMatch(/FAILED.*set exactly\.once\.support=disabled/);
      await put(worker, 'in', { ...source, 'exactly.once.support': 'disabled' });
    }
    await soon(() => site.client.admin().listTopics()).toContain('lines');
    await put(worker, 'out', {
      'connector.class': 'FileSink',
      file: output,
      topics: 'lines',
      'value.converter': 'JsonConverter',
      'value.converter.schemas.enable': 'false',
      'errors.tolerance': 'all',
      'errors.deadletterqueue.topic.name': 'bad-lines',
    });
    await soon(() => readFileSync(output, 'utf8')).toBe('1\n2\n');
  }
  appendFileSync(input, '3\n');
  await using _ = await start(site.clientOptions, [folder]);
  await soon(() => readFileSync(output, 'utf8')).toBe('1\n2\n3\n');
  expect(await done(site.onKafka('consume bad-lines --until-end -f %v'))).toBe('not JSON');
  const warnings = site
    .logged('client.topic_configs_left_out')
    .filter(({ topic }) => topic === 'moldau-connect-configs');
  expect(warnings).toHaveLength(site.service === MSK ? 0 : 1);
}

export async function copyByConnector(site: Site): Promise<void> {
  const client = { bootstrap: site.cluster.bootstrap };
  const copied = async () =>
    (await moldau(['-b', client.bootstrap.join(), 'consume', 'partner', '--until-end', '-f', '%v'])).out;
  await done(site.onKafka('topic create partner -p 1'));
  await done(site.onKafka('produce partner', 'a\nb\n'));
  {
    await using worker = await start(client, []);
    await put(worker, 'copy', {
      'connector.class': 'KafkaSource',
      'source.bootstrap.servers': site.kafka.address,
      'source.topics': 'partner',
      'security.protocol': 'SASL_PLAINTEXT',
      'sasl.mechanism': 'PLAIN',
      'sasl.username': 'app',
      'sasl.password': 'secret-of-app',
    });
    await soon(copied).toBe('ab');
  }
  await done(site.onKafka('produce partner', 'c\n'));
  await using _ = await start(client, []);
  await soon(copied).toBe('abc');
}

function start(client: NodeClientOptions, directories: readonly string[]): Promise<ConnectWorker> {
  return startWorker({
    client,
    directories,
    plugins: [CONNECTORS_ENTRY_FILE],
    listen: '127.0.0.1:0',
    users: { ops: 'secret-of-ops' },
    logLevel: 'warn',
  });
}

async function put(worker: ConnectWorker, name: string, config: object): Promise<void> {
  const request = {
    method: 'PUT',
    headers: { ...LOGIN, 'content-type': 'application/json' },
    body: JSON.stringify(config),
  };
  const response = await fetch(`${worker.url}/connectors/${name}/config`, request);
  expect(response.ok, await response.text()).toBe(true);
}
