import {
  errorCodeFromNumber,
  isRetriable,
  NO_ERROR,
  present,
  sleep,
  storageSecret,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import { Client } from '@moldau/client';
import { Hold } from '@moldau/coordinators';
import { describeShareGroupOffsets } from '@moldau/kafka-protocol';
import { topicByName } from '@moldau/metadata';
import {
  type Cut,
  CutRequest,
  type CutStep,
  MirrorScope,
  MirrorSourceRequest,
  MirrorSourceResponse,
} from '@moldau/proto';
import { markerIn, readBatchRecords, splitBatches } from '@moldau/records';
import { SimObjectStore, SimRandom } from '@moldau/sim-host';
import { onTestFinished, vi } from 'vitest';
import { CutSteps } from '../../../src/requests/cuts/cut-steps.ts';
import { BrokerWorld } from '../../support/broker-world.ts';
import { CLUSTER_ID } from '../../support/test-controller.ts';

export const BROKERS = [1, 2, 3];
const EVERYWHERE = [
  [1, 2, 3],
  [2, 3, 1],
  [3, 1, 2],
];
const ALL = MirrorScope.create({ topics: ['*'], groups: ['*'] });
const WRITERS = ['x', 'y', 'z'];
const PLACES = [0, 1, 2].map((partition) => ({ topic: 'a', partition })).concat({ topic: 'b', partition: 0 });

export function cutQuestion(fields: Partial<CutRequest>, clusterId = CLUSTER_ID) {
  const question = { kind: 'cut', value: CutRequest.create({ scope: ALL, ...fields }) } as const;
  return { groups: [], failover: MirrorSourceRequest.encode({ clusterId, question }) };
}

/** Returns the cut, or the error as `CODE: message`. */
export function outcomeOf({ failover }: { readonly failover: Uint8Array | null }): Cut | string {
  const { cut, errorCode, message } = MirrorSourceResponse.decode(present(failover, 'the answer'));
  if (errorCode === NO_ERROR) return present(cut, 'the cut');
  const code = errorCodeFromNumber(errorCode);
  return `${isRetriable(code) ? 'retriable ' : ''}${code}: ${message}`;
}

/** Three brokers without a bucket. Transactions write to `a` and `b`, and commit offsets of `in`. */
export class CutWorld extends BrokerWorld {
  readonly user = new Client(this.client, { bootstrap: BROKERS.map((id) => `broker-${id}:19100`) });
  /** The values of the transactions whose commit is confirmed. */
  readonly confirmed: string[] = [];
  /** The holds that their holders have ended. */
  readonly holds: { readonly of: Hold; readonly beganMs: number; readonly endedMs: number }[] = [];
  readonly #atHold: (() => void)[] = [];
  /** The writers begin no transaction while this is false. */
  isWriting = true;

  static async create(seed: string, { hasBucket = false } = {}): Promise<CutWorld> {
    const small = { topicPartitions: 3 };
    const config = { log: { tailBytesMax: 100_000, checkpointMs: 500 }, retentionCheckMs: 100 };
    const world = new CutWorld(
      seed,
      { transactions: small, groups: { ...small, initialRebalanceDelayMs: 0 }, ...config },
      {},
    );
    const bucket = new SimObjectStore(world.scheduler, new SimRandom(seed));
    if (hasBucket)
      world.storageOf = ({ timers, crypto }, id) => ({
        store: bucket.connect(timers, `broker-${id}`),
        location: 'sim://bucket',
        secrets: [storageSecret(crypto, 'secret')],
        tuning: { roundMs: 400, saveMs: 400, mergeMs: 2000, extentBytes: 1000 },
      });
    await world.open(BROKERS.length);
    world.controller.setMetadataVersion(19);
    world.controller.turnOffDemotions();
    world.controller.createTopic('a', EVERYWHERE);
    world.controller.createTopic('b', [[3, 2, 1]]);
    world.controller.createTopic('in', [[2, 1, 3]]);
    world.#watchHolds();
    await world.run(500);
    await world.producer(2).produce(world.idOf('in'), ['input']);
    return world;
  }

  idOf(topic: string): string {
    return present(this.controller.image.topicIds.get(topic), topic);
  }

  moveLeader(topic: string, partition: number): void {
    const { topicId, leader } = present(topicByName(this.controller.image, topic)?.partitions[partition], topic);
    this.controller.moveLeader(topicId, partition, (leader % BROKERS.length) + 1);
  }

  /** Delays each request of a step at the third broker that it reaches. */
  delay(step: CutStep, delayMs: number): () => void {
    const [{ step: answer }, { timers }] = [CutSteps.prototype, this.client];
    let count = 0;
    const spy = vi.spyOn(CutSteps.prototype, 'step').mockImplementation(async function (this: CutSteps, request) {
      if (request.step === step && ++count % BROKERS.length === 0) await sleep(timers, delayMs);
      return await answer.call(this, request);
    });
    onTestFinished(() => spy.mockRestore());
    return () => spy.mockRestore();
  }

  /** Acts when the first broker has begun its next hold. */
  atNextHold(act: () => void): void {
    this.#atHold.push(() => this.client.timers.after(0, act));
  }

  /** Returns a function that commits or aborts the next transaction of a producer, whose group has the same name. */
  async writer(name: string): Promise<(outcome?: 'commit' | 'abort') => Promise<void>> {
    const producer = this.user.producer({ transactionalId: name });
    const consumer = this.user.consumer({ group: name, topics: ['in'], autoCommit: false });
    await this.settle(consumer[Symbol.asyncIterator]().next());
    const refusal = new Error('the test aborts');
    let count = 0;
    return async (outcome = 'commit') => {
      const value = `${name} ${++count}`;
      try {
        await producer.transaction(async (open) => {
          await Promise.all([
            ...PLACES.map(({ topic, partition }) => open.send(topic, { partition, value: utf8Encode(value) })),
            open.commitOffsets(consumer, [{ topic: 'in', partition: 0, offset: BigInt(count) }]),
          ]);
          if (outcome === 'abort') throw refusal;
        });
        this.confirmed.push(value);
      } catch (error) {
        if (error !== refusal) throw error;
      }
    };
  }

  /** Writes one record in a transaction that does not end. */
  async leaveOpen(topic: string): Promise<void> {
    const sent = Promise.withResolvers<void>();
    const transaction = this.user.producer({ transactionalId: 'open' }).transaction(async (open) => {
      await open.send(topic, { key: utf8Encode('key'), value: utf8Encode('open') });
      sent.resolve();
      await new Promise(() => undefined);
    });
    await this.settle(Promise.race([sent.promise, transaction]));
  }

  /** Starts producers that never pause. Each aborts every fifth transaction. */
  async startWriters(): Promise<void> {
    const loops: (() => Promise<void>)[] = [];
    for (const name of WRITERS) {
      const write = await this.writer(name);
      const loop = async (): Promise<void> => {
        for (let turn = 1; ; turn++) {
          while (!this.isWriting) await sleep(this.client.timers, 20);
          await write(turn % 5 === 0 ? 'abort' : 'commit');
        }
      };
      await this.settle(write());
      loops.push(loop);
    }
    for (const loop of loops) loop().catch((error: unknown) => this.failures.push(error));
  }

  /** Asks on a connection of its own, and does not run the world. */
  async send(fields: Partial<CutRequest> = {}, brokerId = 1): Promise<Cut | string> {
    const kafka = this.kafka(brokerId);
    const correlation = kafka.send(describeShareGroupOffsets, 0, cutQuestion(fields));
    while (kafka.answered.length === 0 && kafka.closed === undefined) await sleep(this.client.timers, 2);
    kafka.close();
    const response = kafka.take(describeShareGroupOffsets, 0, correlation);
    return response === undefined ? 'the connection closed' : outcomeOf(response);
  }

  ask(fields: Partial<CutRequest> = {}, brokerId = 1): Promise<Cut | string> {
    return this.settle(this.send(fields, brokerId));
  }

  async cut(fields: Partial<CutRequest> = {}, brokerId = 1): Promise<Cut> {
    const outcome = await this.ask(fields, brokerId);
    if (typeof outcome === 'string') throw new Error(outcome);
    return outcome;
  }

  /** Ends the writers. Returns what is wrong with each cut. @param cuts with the length of `confirmed` at the request */
  async faultsOf(cuts: readonly { readonly cut: Cut; readonly confirmedCount: number }[]): Promise<string[]> {
    this.isWriting = false;
    await this.run(3000);
    const logs: Commit[][] = [];
    for (const place of PLACES) logs.push(await this.#commitsIn(place));
    return cuts.flatMap(({ cut: { topics, positions }, confirmedCount }, index) => {
      const seen = PLACES.map(({ topic, partition }, at) => {
        const { endOffset } = present(topics.find(({ name }) => name === topic)?.partitions[partition], 'the mark');
        return new Set(logs[at]?.flatMap(({ value, marker }) => (marker < endOffset ? value : [])));
      });
      const [some, all] = [seen.reduce((a, b) => a.union(b)), seen.reduce((a, b) => a.intersection(b))];
      const lastOf = (name: string): number =>
        Math.max(...[...some].flatMap((value) => (value.startsWith(name) ? Number(value.slice(2)) : [])));
      return [
        ...[...some.difference(all)].map((value) => `${value} is split`),
        ...this.confirmed.slice(0, confirmedCount).flatMap((value) => (some.has(value) ? [] : `${value} is missing`)),
        ...WRITERS.flatMap((name) => {
          const offset = positions.find(({ groupId }) => groupId === name)?.offset;
          return offset === lastOf(name) ? [] : `the offset of ${name} is ${offset}, not ${lastOf(name)}`;
        }),
      ].map((fault) => `cut ${index}: ${fault}`);
    });
  }

  async #commitsIn({ topic, partition }: (typeof PLACES)[number]): Promise<Commit[]> {
    const { topicId, leader } = present(topicByName(this.controller.image, topic)?.partitions[partition], topic);
    const { log } = present(this.broker(leader).replica(topicId, partition), 'the leader');
    const [commits, open] = [[] as Commit[], new Map<number, string[]>()];
    for (let from = 0; from < log.highWatermark; ) {
      const limits = { maxBytes: 1_000_000, end: log.highWatermark, minOneBatch: true };
      const { parts, nextOffset, release } = await this.settle(Promise.resolve(log.read(from, limits)));
      for (const bytes of parts) {
        for (const { header, position } of splitBatches(bytes)) {
          const [marker, values] = [markerIn(bytes, header, position), open.get(header.producerId) ?? []];
          if (marker?.outcome === 'commit')
            commits.push(...values.map((value) => ({ value, marker: header.baseOffset })));
          const records = marker === undefined ? readBatchRecords(bytes, header, position) : [];
          values.push(...records.map(({ value }) => utf8Decode(present(value, 'a value'))));
          open.set(header.producerId, marker === undefined ? values : []);
        }
      }
      release();
      from = nextOffset;
    }
    return commits;
  }

  #watchHolds(): void {
    const [{ begin }, { scheduler, holds }, atHold] = [Hold.prototype, this, this.#atHold];
    const spy = vi.spyOn(Hold.prototype, 'begin').mockImplementation(function (this: Hold, waitMsMax) {
      const [holder, beganMs] = [begin.call(this, waitMsMax), scheduler.nowMs];
      for (const act of atHold.splice(0)) act();
      return {
        get isOn() {
          return holder.isOn;
        },
        end: () => {
          if (holder.isOn) holds.push({ of: this, beganMs, endedMs: scheduler.nowMs });
          holder.end();
        },
      };
    });
    onTestFinished(() => spy.mockRestore());
  }
}

interface Commit {
  readonly value: string;
  /** The offset of its marker. */
  readonly marker: number;
}
