import { present, pureChecksum, type UnaryMethod, utf8Decode, utf8Encode } from '@moldau/base';
import { Client, string } from '@moldau/client';
import type { PartitionLog } from '@moldau/log';
import { topicByName } from '@moldau/metadata';
import type { ProduceResult } from '@moldau/proto';
import { BatchBuilder, isControl, JOB_GROUP, readBatchRecords, splitBatches } from '@moldau/records';
import type { BrokerConfig } from '../../src/config.ts';
import { ShareWorld } from './share-world.ts';

/** Records expire after a second, and a segment holds one or two batches of {@link fillers}. */
export const EXPIRING = { 'retention.ms': '1000', 'segment.bytes': '4096', 'delete.retention.ms': '0' };

/** The value of a record, its header `deliver-after`, and the only queue that gets it. */
export type Job = readonly [text: string, delay?: string | undefined, group?: string];

export function fillers(count: number, group?: string): Job[] {
  return Array.from(
    { length: count },
    (): Job => (group === undefined ? ['x'.repeat(400)] : ['x'.repeat(400), undefined, group]),
  );
}

/** Brokers with the topic `q`, whose declared queue is `g`. */
export class QueueWorld extends ShareWorld {
  readonly user: Client = new Client(this.client, { bootstrap: [1, 2, 3].map((id) => `broker-${id}:19100`) });
  /** The values that workers have got, in order. */
  readonly ran: string[] = [];

  static async create(
    seed: string,
    configs: Readonly<Record<string, string>>,
    { replicas = [1, 2, 3], share = {} }: { readonly replicas?: number[]; readonly share?: BrokerConfig['share'] } = {},
  ): Promise<QueueWorld> {
    const one = { topicPartitions: 1 };
    const log = { checkpointMs: 300, tailBytesMax: 1000, scrubMs: 5000 };
    const world = new QueueWorld(
      seed,
      { ...one, ...share },
      { retentionCheckMs: 500, log, groups: one, transactions: one },
    );
    await world.open(0);
    world.controller.setClusterConfig('log.cleaner.backoff.ms', '500');
    for (const id of [1, 2, 3]) await world.startBroker(id);
    await world.until(() => [1, 2, 3].every((id) => world.controller.image.brokers.get(id)?.fenced === false));
    // The cleaners finish their default pause first.
    await world.run(15_000);
    const declared = { 'queue.groups': 'g', 'queue.id.window.ms': '1000', ...configs };
    world.topicId = world.controller.createTopic('q', [replicas], declared);
    await world.run(500);
    return world;
  }

  log(id: number = this.leader): PartitionLog {
    return present(this.broker(id).replica(this.topicId, 0), 'the replica').log;
  }

  leaderOf(topic: string): number {
    return topicByName(this.controller.image, topic)?.partitions[0]?.leader ?? -1;
  }

  /** Calls the leader of a topic; by default the coordinator of the share states. */
  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    topic = '__share_group_state',
  ): Promise<Response> {
    const channel = this.client.rpc.connect(`broker-${this.leaderOf(topic)}:19100`, {
      purpose: 'client',
      clientId: 'test',
    });
    return this.settle(channel.call(method, request, { timeoutMs: 2000 }));
  }

  /** Sends one batch. */
  async send(jobs: readonly Job[]): Promise<ProduceResult> {
    const builder = new BatchBuilder();
    for (const [text, delay, group] of jobs) {
      const headers = delay === undefined ? [] : [{ name: 'deliver-after', value: utf8Encode(delay) }];
      if (group !== undefined) headers.push({ name: JOB_GROUP, value: utf8Encode(group) });
      builder.append({ key: null, value: utf8Encode(text), headers }, Math.floor(this.client.clock.wallMs()));
    }
    const producer = this.producer(this.leader);
    const result = await producer.answer(producer.send(this.topicId, builder.finish(pureChecksum)));
    producer.close();
    return result;
  }

  /** Runs a worker until it has got so many jobs. */
  async work(count: number, group = 'g'): Promise<void> {
    const wanted = this.ran.length + count;
    const worker = this.user.worker('q', { group, value: string(), concurrency: 50 }, ({ value }) => {
      this.ran.push(String(value));
    });
    await this.until(() => this.ran.length >= wanted);
    await this.settle(worker.close());
  }

  /** Returns the values in a replica's log. */
  async stored(id: number = this.leader): Promise<string[]> {
    const log = this.log(id);
    const values: string[] = [];
    for (let from = log.startOffset; from < log.endOffset; ) {
      const limits = { maxBytes: 1_000_000, end: log.endOffset, minOneBatch: true };
      const { parts, nextOffset } = await this.settle(Promise.resolve(log.read(from, limits)));
      for (const part of parts)
        for (const { header, position } of splitBatches(part).filter((each) => !isControl(each.header)))
          for (const { value } of readBatchRecords(part, header, position))
            values.push(utf8Decode(present(value ?? undefined, 'a value')));
      from = nextOffset;
    }
    return values;
  }

  /** Kills a broker, and waits until it is back in sync. */
  async crash(id: number): Promise<void> {
    this.kill(id);
    this.controller.fence(id);
    await this.startBroker(id);
    await this.until(() =>
      [...this.controller.image.topics.values()].every(({ partitions }) =>
        partitions.every(({ isr, replicas }) => isr.length === replicas.length),
      ),
    );
    await this.run(200);
  }

  metric(name: string): number | undefined {
    return [...this.broker(this.leader).metrics.samples()].find((each) => each.name === `moldau_broker_${name}`)?.value;
  }

  get problems(): string[] {
    return this.broker(this.leader)
      .share.problems()
      .map(({ kind, subject }) => `${kind} ${subject?.name}`);
  }
}
