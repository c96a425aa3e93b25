/** sarama and kafka-go with their defaults, which are `acks=1` and `acks=0`, and few retries. */
import path from 'node:path';
import { downloadFolder } from '@moldau/harness';
import { expect, onTestFinished, test } from 'vitest';
import { cached, programsIn, required, step } from '../support/installed.ts';
import { TestCluster } from '../support/test-cluster.ts';
import { until } from '../support/until.ts';
import { ClientProcess } from './client-process.ts';

const SOURCES = path.join(import.meta.dirname, 'go-clients');
/** A group waits for the session of a member that was cut off. */
const PATIENT = { pollMs: 200, deadlineMs: 90_000 };

const folder = required(
  await cached(downloadFolder('go-clients', Object.values(programsIn(SOURCES, ''))), (into) =>
    step('go', ['build', '-C', SOURCES, '-buildvcs=false', '-o', path.join(into, 'go-clients')]),
  ),
);

async function startClient({ local, client }: TestCluster, library: string) {
  await client.admin().createTopics([{ name: library, partitions: 1, replicationFactor: 3 }]);
  const said: Record<string, number[]> = { sent: [], failed: [], read: [] };
  const { sent = [], failed = [], read = [] } = said;
  const command = { program: path.join(folder, 'go-clients'), first: [], env: {} };
  const child = new ClientProcess(command, [library, local.kafkaBootstrap.join(), library], (line) => {
    const [what = '', number] = line.split(' ');
    said[what]?.push(Number(number));
  });
  onTestFinished(() => child.kill());
  /** Waits until a record that is sent from now on has been read. */
  const untilGoingOn = (): Promise<void> => {
    const next = sent.length + failed.length + 1;
    const hasRead = (): boolean => {
      child.mustLive();
      return (read.at(-1) ?? -1) >= next;
    };
    return until(`${library} sends and reads`, hasRead, PATIENT);
  };
  await untilGoingOn();
  // Without an offset, sarama would begin at the end again.
  await until(`${library} has committed`, async () => (await client.admin().listGroupOffsets(library)).length > 0);
  return { library, sent, failed, read, untilGoingOn };
}

test('sarama and kafka-go go on after a rolling restart, and after a kill of all nodes', async () => {
  const cluster = await TestCluster.start({ brokers: 3 });
  onTestFinished(() => cluster.close());
  const { local, client } = cluster;
  const [sarama, kafkaGo] = await Promise.all([startClient(cluster, 'sarama'), startClient(cluster, 'kafka-go')]);
  const untilBothGoOn = () => Promise.all([sarama.untilGoingOn(), kafkaGo.untilGoingOn()]);
  const logOf = async (topic: string): Promise<Set<number>> => new Set((await cluster.read(topic)).map(Number));

  for (const { name, id } of local.plan.filter(({ role }) => role === 'broker')) {
    expect(await client.admin().mayStop(id, { wait: true, timeoutMs: 120_000 })).toMatchObject({ allowed: true });
    await local.stop(name);
    local.start(name);
    await local.untilReady();
    await untilBothGoOn();
  }
  const acknowledged = new Set(sarama.sent);
  await untilBothGoOn();
  expect([...acknowledged.difference(await logOf('sarama'))], 'lost').toEqual([]);
  expect(sarama.failed).toEqual([]);

  await Promise.all(local.plan.map(({ name }) => local.kill(name)));
  for (const { name } of local.plan) local.start(name);
  await local.untilReady();
  await untilBothGoOn();

  for (const { library, read, untilGoingOn } of [sarama, kafkaGo]) {
    const log = await logOf(library);
    await untilGoingOn();
    const skipped = [...log.difference(new Set(read))].filter((number) => number > (read[0] ?? 0));
    expect(skipped, `skipped by ${library}`).toEqual([]);
  }
}, 600_000);
