/**
 * A program that produces for as long as something else takes: `node steady-client.ts BOOTSTRAP [OPTIONS_FILE]`. It
 * answers each line of its input with one line. The first line names a new topic and starts the load. `progress` is
 * answered when each partition has taken another record. Any other line ends the load, and is answered with a Round.
 * Then it begins again.
 */
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { AckGaps, readBack, type Settled, SteadyLoad } from '@moldau/chaos';
import { type ClientSecurity, createClient, string } from '@moldau/client';
import { checkHistory, type ReadRecord } from '@moldau/history';
import { pinoLogger } from '@moldau/host';
import { until } from '../../support/until.ts';
import { type Librdkafka, librdkafkaProducer } from './librdkafka-producer.ts';

export interface SteadyOptions extends ClientSecurity {
  /** Produces in place of our client, which still creates the topics and reads them back. */
  readonly librdkafka?: Librdkafka;
  /** Default: 3. */
  readonly replicationFactor?: number;
}

export interface Round {
  readonly gapMs: number;
  readonly acknowledged: number;
  /** Messages of the sends that failed. */
  readonly failures: readonly string[];
  /** Of the records of all rounds so far, like the violations. */
  readonly lost: number;
  readonly violations: readonly string[];
}

interface Running {
  untilHeard(): Promise<void>;
  finish(): Promise<Round>;
}

const PARTITIONS = 3;

const [bootstrap = '', file] = process.argv.slice(2);
const {
  librdkafka,
  replicationFactor = 3,
  ...security
}: SteadyOptions = file === undefined ? {} : JSON.parse(readFileSync(file, 'utf8'));
await using client = createClient({
  ...security,
  bootstrap: bootstrap.split(','),
  logger: pinoLogger({ level: 'error' }),
});
const topics = new Map<string, readonly Settled[]>();
let running: Running | undefined;
for await (const line of createInterface({ input: process.stdin })) {
  let round: Round | undefined;
  if (running === undefined) running = await begin(line);
  else if (line === 'progress') await running.untilHeard();
  else [round, running] = [await running.finish(), undefined];
  process.stdout.write(`${JSON.stringify(round ?? 'producing')}\n`);
}
// The test has ended in the middle of a round.
await running?.finish();

async function begin(topic: string): Promise<Running> {
  await client.admin().createTopics([{ name: topic, partitions: PARTITIONS, replicationFactor }]);
  const sent: Settled[] = [];
  topics.set(topic, sent);
  const gaps = new AckGaps(PARTITIONS, performance.now());
  const onSettled = (record: Settled): void => void sent.push(record);
  const producer = librdkafka ? librdkafkaProducer(librdkafka) : client.producer({ key: string(), value: string() });
  const load = new SteadyLoad(producer, { topic, recordsPerSecond: 50, keys: 16, gaps, onSettled });
  const untilHeard = (sinceMs = performance.now()): Promise<void> =>
    until('each partition takes records', () => gaps.silentSince(sinceMs).length === 0);
  await untilHeard();
  gaps.reset();
  const finish = async (): Promise<Round> => {
    await untilHeard();
    const gapMs = Math.max(...gaps.longestMs(performance.now()));
    await load.finish();
    const failures = sent.flatMap(({ error }) => error?.message ?? []);
    return { gapMs, acknowledged: sent.length - failures.length, failures, ...(await judgeAll()) };
  };
  return { untilHeard, finish };
}

/** A fault may also lose what was written before it. */
async function judgeAll(): Promise<Pick<Round, 'lost' | 'violations'>> {
  const verdicts = await Promise.all(
    [...topics].map(async ([topic, sent]) => {
      const read: ReadRecord[] = [];
      await readBack(client, topic, (record) => read.push(record));
      return checkHistory(sent, read);
    }),
  );
  return {
    lost: verdicts.reduce((sum, { counts }) => sum + counts.lost, 0),
    violations: verdicts.flatMap(({ violations }) => violations.map(({ message }) => message)),
  };
}
