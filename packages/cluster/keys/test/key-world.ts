import { errorCodeFromNumber, present, pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import { type BrokerConfig, BrokerWorld } from '@moldau/broker/test-support';
import { produce } from '@moldau/kafka-protocol';
import { partitionOf } from '@moldau/metadata';
import { KeyApiService, KeyRead, type KeyReadResult, type ProduceItem, type ProduceResult } from '@moldau/proto';
import { BatchBuilder, type BatchOptions, IF_VERSION, versionText } from '@moldau/records';

export const TOPIC = 'accounts';

/** A key, its value, and its condition if it has one. */
export type Write = readonly [key: string, value: string | null, ifVersion?: string];

export interface Ask {
  readonly key?: string | undefined;
  readonly isHistory?: boolean;
  readonly afterVersion?: string;
}

/** Three brokers with one partition that has an index, and a producer whose sequence the world counts. */
export class KeyWorld extends BrokerWorld {
  topicId = '';
  sequence = 0;

  static async of(
    keyIndex: string,
    options: { seed?: number; broker?: Partial<BrokerConfig>; configs?: Record<string, string> } = {},
  ): Promise<KeyWorld> {
    const world = new KeyWorld(options.seed ?? 1, options.broker, {});
    await world.open(3);
    world.controller.setMetadataVersion(19);
    const configs = { 'key.index': keyIndex, 'min.insync.replicas': '2', ...options.configs };
    world.topicId = world.controller.createTopic(TOPIC, [[1, 2, 3]], configs);
    await world.inSync();
    return world;
  }

  get leader(): number {
    return present(partitionOf(this.controller.image, this.topicId, 0), 'the partition').leader;
  }

  async inSync(): Promise<void> {
    await this.until(() => {
      const state = partitionOf(this.controller.image, this.topicId, 0);
      const led = state !== undefined && state.leader > 0 ? this.replica(state.leader, this.topicId) : undefined;
      return led?.role === 'leader' && led.leaderEpoch === state?.leaderEpoch && led.isr.length === 3;
    });
  }

  /** Returns the next batch of the world's producer. */
  batch(writes: readonly Write[], options: BatchOptions = {}): Uint8Array {
    const producer = { producerId: 7, producerEpoch: 0, baseSequence: this.sequence };
    const builder = new BatchBuilder({ producer, ...options });
    for (const [key, value, ifVersion] of writes) {
      const condition = ifVersion === undefined ? [] : [{ name: IF_VERSION, value: utf8Encode(ifVersion) }];
      const headers = [{ name: 'before', value: null }, ...condition, { name: 'after', value: utf8Encode('x') }];
      builder.append({ key: utf8Encode(key), value: value === null ? null : utf8Encode(value), headers }, 1000);
    }
    return builder.finish(pureChecksum);
  }

  async sendBatch(batch: Uint8Array, item: Partial<ProduceItem> = {}, id = this.leader): Promise<ProduceResult> {
    const producer = this.producer(id);
    const result = await producer.answer(producer.send(this.topicId, batch, item));
    producer.close();
    return result;
  }

  async write(...writes: Write[]): Promise<ProduceResult> {
    const result = await this.sendBatch(this.batch(writes));
    if (result.errorCode === 0) this.sequence += writes.length;
    return result;
  }

  async writeByKafka(batch: Uint8Array, id = this.leader) {
    const topicData = [{ name: TOPIC, partitionData: [{ index: 0, records: batch }] }];
    const request = { transactionalId: null, acks: -1, timeoutMs: 30_000, topicData };
    const { responses } = await this.kafka(id).ask(produce, 9, request);
    const { errorCode, errorMessage, baseOffset } = present(responses[0]?.partitionResponses[0], 'a result');
    return { code: errorCode === 0 ? undefined : errorCodeFromNumber(errorCode), message: errorMessage, baseOffset };
  }

  /** Sends reads without running the world. */
  async ask(asks: readonly Ask[], id = this.leader): Promise<readonly KeyReadResult[]> {
    const channel = this.client.rpc.connect(`broker-${id}:19100`, { purpose: 'client', clientId: 'test' });
    const reads = asks.map(({ key, ...rest }) =>
      KeyRead.create({
        topicId: this.topicId,
        leaderEpoch: -1,
        key: key === undefined ? key : utf8Encode(key),
        ...rest,
      }),
    );
    const results = await new Promise<readonly KeyReadResult[]>((resolve, reject) => {
      const stream = channel.open(KeyApiService.readKeys, {
        onMessage: (response) => resolve(response.results),
        onReady: () => undefined,
        onClose: ({ message }) => reject(new Error(message)),
      });
      stream.send({ correlation: 1, reads });
    });
    channel.close();
    return results;
  }

  async read(ask: Ask, id = this.leader): Promise<KeyReadResult> {
    return present((await this.settle(this.ask([ask], id)))[0], 'a result');
  }

  /** Reads as a client does: again after an error that passes. */
  async readAll(asks: readonly Ask[]): Promise<readonly KeyReadResult[]> {
    for (let attempt = 0; ; attempt++) {
      const results = await this.settle(this.ask(asks));
      const failed = results.find(({ errorCode }) => errorCode !== 0);
      if (failed === undefined) return results;
      if (attempt === 100) throw new Error(failed.message);
      await this.run(200);
    }
  }

  /** The files of a broker's indexes. */
  runs(id: number): { readonly path: string; readonly size: number }[] {
    return this.node(id)
      .disk.files()
      .filter(({ path }) => path.includes('/keys/'));
  }
}

export function valuesOf({ records }: KeyReadResult): string[] {
  return records.map(({ value }) => utf8Decode(value));
}

export function versionsOf({ records }: KeyReadResult): string[] {
  return records.map(versionText);
}

export function codeOf({ errorCode }: { readonly errorCode: number }): string | undefined {
  return errorCode === 0 ? undefined : errorCodeFromNumber(errorCode);
}
