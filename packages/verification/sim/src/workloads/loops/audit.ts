import { assert, utf8Decode } from '@moldau/base';
import { type Client, type Message, string } from '@moldau/client';
import { JOB_FIRST_ID } from '@moldau/records';
import type { DeadLetter, GroupAudit, RecordContent, WorkerAudit } from '../../ghost/loop-history.ts';
import { shareStarts } from '../../world/group-share-replay.ts';
import { partitionsOfTopic } from '../../world/topic-partitions.ts';
import { LOOP_GROUP } from '../../world/topics.ts';
import type { World } from '../../world/world.ts';
import { isTransactional, type LoopKind } from './loop-plan.ts';
import {
  DEAD_LETTER_TOPIC,
  deadLetterBytesMax,
  INPUT_PARTITIONS,
  INPUT_TOPIC,
  inputName,
  RESULT_TOPIC,
} from './loop-topics.ts';
import type { LoopState } from './program.ts';

const ORIGIN = '__dlq.errors.';

/**
 * Returns the input partitions that the group has not finished, and the programs that a consumer group lacks.
 *
 * @throws MoldauError
 */
export async function unfinished(world: World, client: Client, hosts: readonly string[]): Promise<string[]> {
  if (world.options.loop === 'worker') return unfinishedPartitions(world, shareStarts(world, LOOP_GROUP));
  const { partitions, members } = await client.admin().describeGroup(LOOP_GROUP);
  const committed = new Map(
    partitions.map(({ partition, committedOffset }) => [partition, Number(committedOffset ?? 0)]),
  );
  const absent = hosts.filter((host) => !members.some(({ clientId }) => clientId === host));
  return [...unfinishedPartitions(world, committed), ...absent.map((host) => `${host} is not a member`)];
}

function unfinishedPartitions(world: World, reached: ReadonlyMap<number, number>): string[] {
  return Array.from({ length: INPUT_PARTITIONS }, (_, partition) => {
    const end = world.ghost.end({ topic: INPUT_TOPIC, partition });
    return reached.get(partition) === end ? [] : [`partition ${partition} is at ${reached.get(partition)} of ${end}`];
  }).flat();
}

/** Reads inputs, results and dead letters after all programs have ended. @throws MoldauError */
export async function audit(
  world: World,
  client: Client,
  loop: LoopKind,
  state: LoopState,
): Promise<GroupAudit | WorkerAudit> {
  const { options } = world;
  const inputs = (await readAll(world, client, INPUT_TOPIC)).map((message) => {
    return { ...contentOf(message), name: inputName(message), leaderChanges: leaderChangesSince(world, message) };
  });
  const results = isTransactional(options)
    ? (await readAll(world, client, RESULT_TOPIC)).map(({ value }) => value ?? '')
    : state.results;
  if (loop === 'worker') {
    const deadLetters = (await readAll(world, client, DEAD_LETTER_TOPIC)).map(deadLetterOf);
    return { kind: 'worker-audit', inputs, results, deadLetters, deadLetterBytesMax: deadLetterBytesMax(options) };
  }
  const delivery = loop === 'transaction' ? 'exactly-once' : loop;
  return { kind: 'group-audit', delivery, inputs, results, interruptedMax: state.interruptedMax };
}

/** Reads a topic with `read-committed` up to its true end. An open transaction holds it up until its timeout. */
async function readAll(world: World, client: Client, topic: string): Promise<readonly Message<string, string>[]> {
  const until = partitionsOfTopic(world, topic).map(({ state: { partition } }) => {
    return { topic, partition, offset: BigInt(world.ghost.end({ topic, partition }) ?? 0) };
  });
  const assignments = [{ topic, from: 'earliest' as const }];
  await using consumer = client.consumer({ assignments, until, key: string(), value: string() });
  const messages: Message<string, string>[] = [];
  for await (const message of consumer) messages.push(message);
  return messages;
}

function leaderChangesSince(world: World, { partition, offset }: Message<string, string>): number {
  const found = partitionsOfTopic(world, INPUT_TOPIC).find(({ state }) => state.partition === partition);
  assert(found !== undefined, 'a partition that was read must exist');
  const known = world.ghost.partition(found.key);
  const epochs = world.ghost
    .logsOf(found.key)
    .map(([, log]) => known?.recordAt(log, Number(offset))?.epoch ?? Infinity);
  return found.state.leaderEpoch - Math.min(...epochs);
}

function contentOf({ key, value, headers }: Message<string, string>): RecordContent {
  const own = headers.filter(({ name }) => !name.startsWith(ORIGIN) && name !== JOB_FIRST_ID);
  return { key, value, headers: own.map((header) => `${header.name}=${header.value && utf8Decode(header.value)}`) };
}

function deadLetterOf(message: Message<string, string>): DeadLetter {
  const origin = (part: string): string =>
    utf8Decode(message.headers.find(({ name }) => name === `${ORIGIN}${part}`)?.value ?? new Uint8Array(0));
  const input = inputName({ partition: origin('partition'), offset: origin('offset') });
  return { ...contentOf(message), input, isMarked: origin('content.missing') !== '' };
}
