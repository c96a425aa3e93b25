/** SqlSink in a real worker, whose topic loses records that the sink has written. */

import { json } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import type { DatabaseServer } from '../support/databases.ts';
import { until } from '../support/until.ts';
import { range, recordingLogger } from './services.ts';

export function uncleanElectionCases(server: () => DatabaseServer): void {
  test('SqlSink: writes each new record once after unclean elections, whether it ran during them or not', async () => {
    await server().sql('CREATE TABLE elected (id INT)');
    const ids = async () => (await server().sql('SELECT id FROM elected ORDER BY id')).map(([id]) => Number(id));
    const cluster = await startCluster({ brokers: 3, settings: { 'offsets.topic.num.partitions': 1 } });
    onTestFinished(() => cluster.close());
    const admin = cluster.client().admin();
    const assignments = [{ partition: 0, brokerIds: [1, 2] }];
    await admin.createTopics([{ name: 'elected', assignments, configs: { 'min.insync.replicas': '1' } }]);
    const send = async (start: number, end: number): Promise<void> => {
      await using producer = cluster.client().producer({ value: json() });
      await Promise.all(range(start, end).map((id) => producer.send('elected', { value: { id } })));
    };
    const elect = async (brokers: { readonly lost: number; readonly stale: number }): Promise<void> => {
      await cluster.stop(brokers.lost);
      await cluster.start(brokers.stale);
      const election = () => admin.electLeaders([{ topic: 'elected', partition: 0 }], { unclean: true });
      await until('the election', () =>
        election().then(
          () => true,
          () => false,
        ),
      );
      await cluster.start(brokers.lost);
      await until('the ISR', async () => (await admin.describeTopics(['elected']))[0]?.partitions[0]?.isr.length === 2);
    };
    const written = (count: number) => until(`${count} rows`, async () => (await ids()).length >= count);
    const logger = recordingLogger();
    const start = async () => {
      const plugins = [new URL('../../packages/services/connectors/src/index.ts', import.meta.url)];
      const started = await startWorker({
        client: { bootstrap: cluster.bootstrap, logger },
        plugins,
        listen: '127.0.0.1:0',
      });
      onTestFinished(() => started.close());
      return started;
    };
    let worker = await start();
    const config = {
      ...server().settings,
      'connector.class': 'SqlSink',
      topics: 'elected',
      'offsets.table': 'elected_offsets',
      'value.converter': 'JsonConverter',
      'value.converter.schemas.enable': 'false',
    };
    const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body: JSON.stringify(config) };
    expect((await fetch(`${worker.url}/connectors/out/config`, request)).status).toBe(201);

    await send(0, 5);
    await cluster.stop(2);
    await send(5, 10);
    await written(10);
    await worker.close();
    await elect({ lost: 1, stale: 2 });
    await send(10, 20);
    worker = await start();
    await written(20);

    await cluster.stop(1);
    await send(20, 25);
    await written(25);
    await elect({ lost: 2, stale: 1 });
    await send(25, 35);
    await written(35);
    expect(await ids()).toEqual(range(0, 35));
    expect(logger.lines.join()).toMatch(/has lost its records from offset 5 on/);
  }, 120_000);
}
