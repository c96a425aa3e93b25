import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { bootstrapAddresses } from '../src/connection/bootstrap.ts';
import { translateKafkaOptions } from '../src/input/kafka-words.ts';
import type { CliIo } from '../src/io.ts';
import { ScriptedCluster } from './scripted-cluster.ts';

describe('console tools of Kafka', () => {
  test.each([
    ['consume --topic t --from-beginning --max-messages 2', 'consume t -n 2'],
    ['consume --topic=t --partition 1 --property print.key=true', 'consume t -p 1 -f %k\\t%v\\n'],
    ['produce --topic t --property parse.key=true --property key.separator=:', 'produce t -K :'],
    ['produce t --property key.separator== --property parse.key=true', 'produce t -K ='],
    ['produce t --header a=--topic -- --topic', 'produce t --header a=--topic -- --topic'],
    [
      'topic create --topic t --partitions 3 --replication-factor 1',
      'topic create t --partitions 3 --replication-factor 1',
    ],
  ])('%s', (typed, meant) => {
    expect(translateKafkaOptions(typed.split(' ')).join(' ')).toBe(meant);
  });

  test.each([
    [['kafka-topics', '--create', '--topic', 't', '--partitions', '3'], 'topic create NAME -p 3'],
    [['kafka-console-consumer.sh', '--from-beginning', '--bootstrap-server', 'localhost:9092'], 'consume TOPIC'],
    [['consume', 't', '--property', 'print.offset=true'], 'for more, use -K and -f'],
    [['consume', '--topic'], '--topic needs a value'],
  ])('%j is rejected with the equivalent', async (argv, hint) => {
    const { code, out, err } = await new ScriptedCluster().run(argv);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err).toContain(hint);
  });
});

test('bootstrap: the Kafka listener of a local broker becomes its gRPC address; other addresses stay', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'moldau-cli-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const node = join(directory, '.moldau', 'broker-1');
  await mkdir(node, { recursive: true });
  const info = {
    role: 'broker',
    id: 1,
    pid: 1,
    grpc: '127.0.0.1:19100',
    kafka: '127.0.0.1:9092',
    admin: '',
    startedAt: 0,
  };
  await writeFile(join(node, 'node.json'), JSON.stringify(info));
  const io = { env: {}, directory } as unknown as CliIo;
  expect(await bootstrapAddresses('localhost:9092,127.0.0.1:9092', io)).toEqual(['127.0.0.1:19100']);
  expect(await bootstrapAddresses('broker-1:9092,127.0.0.1:9093', io)).toEqual(['broker-1:9092', '127.0.0.1:9093']);
  expect(await bootstrapAddresses(undefined, io)).toEqual(['127.0.0.1:19100']);
});
