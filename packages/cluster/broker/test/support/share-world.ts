import { errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { type RequestInput, type ResponseOf, shareAcknowledge, shareFetch } from '@moldau/kafka-protocol';
import { readBatchRecords, splitBatches } from '@moldau/records';
import type { BrokerConfig } from '../../src/config.ts';
import { BrokerWorld } from './broker-world.ts';
import type { KafkaTestClient } from './kafka-test-client.ts';

type Batch = RequestInput<
  typeof shareAcknowledge
>['topics'][number]['partitions'][number]['acknowledgementBatches'][number];

export const ACCEPT = 1;
export const RELEASE = 2;
export const REJECT = 3;
export const RENEW = 4;

/** A record as a member receives it. */
export interface SharedRecord {
  readonly offset: number;
  readonly text: string;
  readonly deliveryCount: number;
}

/** Three brokers with share groups and a topic `jobs` of one partition. */
export class ShareWorld extends BrokerWorld {
  topicId = '';

  constructor(seed: string, share: BrokerConfig['share'] = {}, more: Partial<BrokerConfig> = {}) {
    super(seed, { share: { topicPartitions: 2, ...share }, ...more }, {});
  }

  /** @param configs of the group `g` */
  async openWith(brokers: number, configs: Readonly<Record<string, string>> = {}): Promise<void> {
    await this.open(brokers);
    for (const [name, value] of Object.entries(configs)) {
      this.controller.commit([
        { record: { kind: 'config', value: { resourceType: 'group', resourceName: 'g', name, value } } },
      ]);
    }
    const ids = Array.from({ length: brokers }, (_, index) => index + 1);
    this.topicId = this.controller.createTopic('jobs', [ids]);
    await this.run(500);
  }

  get leader(): number {
    return this.controller.image.topics.get(this.topicId)?.partitions[0]?.leader ?? -1;
  }

  isUp(id: number): boolean {
    return this.node(id).broker !== undefined;
  }
}

/** A member of a share group with a session at one broker. */
export class ShareMember {
  readonly memberId: string;
  readonly client: KafkaTestClient;
  readonly #world: Pick<ShareWorld, 'topicId'>;
  #epoch = 0;

  constructor(
    world: Pick<ShareWorld, 'topicId' | 'leader' | 'kafka'>,
    memberId: string,
    brokerId: number = world.leader,
  ) {
    this.#world = world;
    this.memberId = memberId;
    this.client = world.kafka(brokerId);
  }

  /** Sends a fetch. Returns its correlation id. */
  sendFetch(more: Partial<RequestInput<typeof shareFetch>> = {}): number {
    return this.client.send(shareFetch, 2, {
      groupId: 'g',
      memberId: this.memberId,
      shareSessionEpoch: this.#epoch++,
      maxWaitMs: 500,
      minBytes: 1,
      maxBytes: 1_000_000,
      maxRecords: 500,
      batchSize: 500,
      shareAcquireMode: 1,
      topics: this.#epoch === 1 ? this.#topics([]) : [],
      forgottenTopicsData: [],
      ...more,
    });
  }

  async fetched(correlation: number): Promise<ResponseOf<typeof shareFetch>> {
    return await this.client.answer(shareFetch, 2, correlation);
  }

  /** Fetches, and returns the acquired records. @throws with the name of an error */
  async fetch(more: Partial<RequestInput<typeof shareFetch>> = {}): Promise<SharedRecord[]> {
    return recordsOf(await this.fetched(this.sendFetch(more)));
  }

  /** Acknowledges one record, or the given batches. Returns the name of the error; undefined for success. */
  async acknowledge(of: number | Batch[], type = ACCEPT): Promise<string | undefined> {
    const batches = typeof of === 'number' ? [{ firstOffset: of, lastOffset: of, acknowledgeTypes: [type] }] : of;
    const response = await this.client.ask(shareAcknowledge, 2, {
      groupId: 'g',
      memberId: this.memberId,
      shareSessionEpoch: this.#epoch++,
      isRenewAck: type === RENEW,
      topics: this.#topics(batches),
    });
    return nameOf(response.errorCode || (response.responses[0]?.partitions[0]?.errorCode ?? NO_ERROR));
  }

  /** Sends acknowledgements. Returns the correlation id. */
  sendAcknowledge(batches: Batch[]): number {
    return this.client.send(shareAcknowledge, 2, {
      groupId: 'g',
      memberId: this.memberId,
      shareSessionEpoch: this.#epoch++,
      topics: this.#topics(batches),
    });
  }

  /** Ends the session. */
  async leave(): Promise<void> {
    this.#epoch = -1;
    await this.fetch({ topics: [] });
  }

  #topics(acknowledgementBatches: Batch[]): RequestInput<typeof shareAcknowledge>['topics'] {
    return [{ topicId: this.#world.topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
  }
}

/** @throws with the name of an error */
export function recordsOf(response: ResponseOf<typeof shareFetch>): SharedRecord[] {
  const data = response.responses[0]?.partitions[0];
  const error = nameOf(response.errorCode || (data?.errorCode ?? NO_ERROR));
  if (error !== undefined) throw new Error(error);
  if (data === undefined) return [];
  const bytes = data.records;
  const records = splitBatches(bytes).flatMap(({ header, position }) => readBatchRecords(bytes, header, position));
  return data.acquiredRecords.flatMap(({ firstOffset, lastOffset, deliveryCount }) => {
    return records
      .filter(({ offset }) => offset >= firstOffset && offset <= lastOffset)
      .map(({ offset, value }) => ({
        offset,
        text: new TextDecoder().decode(value ?? new Uint8Array(0)),
        deliveryCount,
      }));
  });
}

function nameOf(code: number): string | undefined {
  return code === NO_ERROR ? undefined : errorCodeFromNumber(code);
}
