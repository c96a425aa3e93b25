import type { Client } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import type { Caller } from '@moldau/http';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { Slots } from '../src/app/slots.ts';
import { Page } from '../src/consume/page.ts';
import { PageReads } from '../src/consume/page-reads.ts';
import type { Reading } from '../src/consume/read-partition.ts';
import { SharedConsumers } from '../src/consume/shared-consumers.ts';
import { RecordDecoder } from '../src/decode/record-decoder.ts';
import { startGateway } from '../src/index.ts';

const PATIENT = { timeout: 20_000 };
const cluster = await startCluster();
const admin = cluster.client().admin();
afterAll(() => cluster.close());

const onCloseFailure = (error: unknown) => expect.unreachable(String(error));
let topicCount = 0;
const numbers = (from: number, to: number) => Array.from({ length: to - from }, (_, index) => from + index);

async function newTopic() {
  const topic = `t${topicCount++}`;
  const create = () => admin.createTopics([{ name: topic, partitions: 1 }]);
  const write = async (count: number, bytes = 1): Promise<void> => {
    await using producer = cluster.client().producer();
    await Promise.all(numbers(0, count).map(() => producer.send(topic, { value: Buffer.alloc(bytes, 'x') })));
  };
  await create();
  return { topic, write, renew: () => admin.deleteTopics([topic]).then(create) };
}

function callerOf(client: Client, closed = new AbortController().signal): Caller {
  const unknown = { name: undefined, login: undefined, address: undefined };
  return { ...unknown, client, closed, clientWithRoom: () => client, hold: () => undefined, doubt: () => undefined };
}

async function scene() {
  const log = await newTopic();
  const consumers = new Slots(10, 'reads');
  const reads = new SharedConsumers(consumers);
  const usual = callerOf(cluster.client());
  const follow = ({ caller = usual, isolation = 'read-committed' as Reading['isolation'] } = {}) => {
    const left = new AbortController();
    onTestFinished(() => left.abort());
    const following = { caller, topic: log.topic, topicId: '', partition: 0, isolation, signal: left.signal };
    const pages = reads.follow({ ...following, onCloseFailure }, { offset: 0, leaderEpoch: -1 });
    const offsets: number[] = [];
    /** Reads until it has so many records, or the stream ends. Returns all their offsets. */
    const upTo = async (count: number): Promise<number[]> => {
      while (offsets.length < count) {
        const page = await pages.next();
        if (page.done) break;
        offsets.push(...page.value.messages.map(({ offset }) => Number(offset)));
      }
      return offsets;
    };
    return { upTo, leave: () => left.abort() };
  };
  return { ...log, consumers, follow };
}

test('streams share a consumer only with those of the same caller and isolation, and it ends with the last', async () => {
  const { write, consumers, follow } = await scene();
  const others = [{ caller: callerOf(cluster.client()) }, { isolation: 'read-uncommitted' } as const];
  const streams = [follow(), follow(), follow(), ...others.map(follow)];
  const reading = streams.map(({ upTo }) => upTo(2));
  expect(consumers.used).toBe(3);
  streams[0]?.leave();
  await write(2);
  expect(await Promise.all(reading)).toEqual([[], [0, 1], [0, 1], [0, 1], [0, 1]]);
  for (const { leave } of streams) leave();
  expect(consumers.used).toBe(0);
});

test('a stream that falls behind holds up no other, misses nothing, and shares again at the end', async () => {
  const { write, consumers, follow } = await scene();
  const [fast, slow] = [follow(), follow()];
  await Promise.all([fast.upTo(1), slow.upTo(1), write(1)]);
  await Promise.all([fast.upTo(41), write(40, 100_000)]);
  expect(await slow.upTo(41)).toEqual(numbers(0, 41));
  // It has lost its queue.
  expect(consumers.used).toBe(2);
  const both = Promise.all([fast.upTo(43), slow.upTo(43)]);
  expect(consumers.used).toBe(1);
  await write(2);
  expect(await both).toEqual([numbers(0, 43), numbers(0, 43)]);
});

test('streams that join while records arrive get each once', async () => {
  const { write, consumers, follow } = await scene();
  const streams: Promise<number[]>[] = [];
  for (const _ of numbers(0, 8)) {
    streams.push(follow().upTo(801));
    await write(100, 500);
  }
  await expect.poll(() => consumers.used, PATIENT).toBe(1);
  await write(1);
  for (const offsets of await Promise.all(streams)) expect(offsets).toEqual(numbers(0, 801));
});

test.for([0, 1])('a stream that has fallen behind notices a new topic, after %i restarts', async (restarts) => {
  const { write, renew, follow } = await scene();
  const [fast, slow] = [follow(), follow()];
  await Promise.all([fast.upTo(1), slow.upTo(1), write(1)]);
  await Promise.all([fast.upTo(21), write(20, 100_000)]);
  await renew();
  await write(30);
  const lost = { code: 'LOG_TRUNCATED', divergentOffset: 0n };
  await expect(fast.upTo(30)).rejects.toMatchObject(lost);
  for (const _ of numbers(0, restarts)) await cluster.stop(1).then(() => cluster.start(1));
  await expect(slow.upTo(30)).rejects.toMatchObject(lost);
  expect(await follow().upTo(30)).toEqual(numbers(0, 30));
});

test('the end of a login ends its streams, also those with queued records', async () => {
  const { write, follow } = await scene();
  const closing = new AbortController();
  const caller = callerOf(cluster.client(), closing.signal);
  const [fast, slow] = [follow({ caller }), follow({ caller })];
  await Promise.all([fast.upTo(1), slow.upTo(1), write(1)]);
  await Promise.all([fast.upTo(2), write(1)]);
  const waiting = fast.upTo(3);
  closing.abort();
  await caller.client.close({ drain: false });
  expect([await waiting, await slow.upTo(3)]).toEqual([[0, 1], [0]]);
});

test.for(['partitions/0/records', 'table'])('streams of %s share the events of each form', async (path) => {
  const { topic } = await newTopic();
  const logger = pinoLogger({ level: 'silent' });
  const client = { bootstrap: cluster.bootstrap, logger };
  await using gateway = await startGateway({ client, listen: '127.0.0.1:0', logger });
  const decode = vi.spyOn(RecordDecoder.prototype, 'decode');
  onTestFinished(() => decode.mockRestore());
  const formats = numbers(0, 20).map((each) => (each % 2 ? 'hex' : 'text'));
  const texts = formats.map(() => '');
  const reading = formats.map(async (format, index) => {
    const url = `${gateway.url}/topics/${topic}/${path}?value_format=${format}`;
    for await (const part of (await fetch(url, { headers: { accept: 'text/event-stream' } })).body ?? []) {
      texts[index] += Buffer.from(part).toString();
      const value = /"value":.*?"data":"(\w+)"/.exec(texts[index] ?? '')?.[1];
      if (value !== undefined) return value;
    }
    return 'ended';
  });
  await expect.poll(() => texts.every((text) => /id: -1|event: ready/.test(text)), PATIENT).toBe(true);
  await using producer = cluster.client().producer();
  await producer.send(topic, { key: Buffer.from('k'), value: Buffer.from('a') });
  expect(await Promise.all(reading)).toEqual(formats.map((format) => (format === 'hex' ? '61' : 'a')));
  // The events expire, so a stalled machine may encode one again.
  expect(decode.mock.calls.length).toBeLessThan(formats.length / 2);
});

test('a page of several records fetches as far ahead as a large one', async () => {
  const { topic, write } = await newTopic();
  const client = cluster.client();
  const opened = vi.spyOn(client, 'consumer');
  const { signal } = new AbortController();
  const reading = { client, topic, partition: 0, isolation: 'read-committed', signal } as const;
  await write(1);
  for (const max_records of [1, 8, 500]) {
    const page = new Page({ max_records, max_bytes: 1_000_000 });
    await new PageReads().read(page, reading, { from: 'earliest', waitMs: 0, over: signal });
  }
  expect(opened.mock.calls.map(([{ prefetchBytes }]) => prefetchBytes)).toEqual([65_536, 262_144, 262_144]);
});

test('a page before a known end asks for no offsets, and is right also if that end is out of date', async () => {
  const { topic, write, renew } = await newTopic();
  const client = cluster.client();
  const reads = new PageReads();
  const { signal } = new AbortController();
  const read = async (offset: number) => {
    const page = new Page({ max_records: 1, max_bytes: 100 });
    const reading = { client, topic, partition: 0, isolation: 'read-committed', signal } as const;
    const ends = await reads.read(page, reading, { from: { offset, leaderEpoch: -1 }, waitMs: 0, over: signal });
    return { ...ends, count: page.messages.length };
  };
  await write(5);
  expect(await read(0)).toEqual({ next: 1, end: 5, count: 1 });
  await write(1);
  const asked = vi.spyOn(client, 'admin');
  const withoutSilence = async () => {
    asked.mockClear();
    return [await read(1), asked.mock.calls.length];
  };
  await expect.poll(withoutSilence, PATIENT).toEqual([{ next: 2, end: 6, count: 1 }, 0]);
  await admin.deleteRecords([{ topic, partition: 0, before: 1n }]);
  await expect(read(0)).rejects.toThrow('from the offsets 1 to 6');
  await renew();
  await write(2);
  await expect(read(4)).rejects.toThrow('from the offsets 0 to 2');
  expect(await read(2)).toEqual({ next: 2, end: 2, count: 0 });
  await admin.deleteTopics([topic]);
  await expect(read(1)).rejects.toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION' });
});
