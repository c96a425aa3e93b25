import {
  errorNumber,
  present,
  pureChecksum,
  type StorageTuning,
  storageSecret,
  type UnaryMethod,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import type { Partition } from '@moldau/broker/test-support';
import { BrokerWorld } from '@moldau/broker/test-support';
import { partitionOf, TIER_STATE_TOPIC, topicByName } from '@moldau/metadata';
import {
  AlterConfigsRequest,
  ApiService,
  type ClusterProblem,
  ConfigChange,
  ControllerService,
  type DeleteRecordsResult,
  DescribeProblemsRequest,
  ElectLeadersRequest,
} from '@moldau/proto';
import { BatchBuilder, isControl, readBatchRecords, splitBatches } from '@moldau/records';
import { SimObjectStore, SimRandom } from '@moldau/sim-host';

const TUNING = {
  roundMs: 400,
  saveMs: 400,
  garbageCollectionMs: 2000,
  mergeMs: 2000,
  extentBytes: 1000,
  pageEntries: 3,
};
/** Disks keep nothing that the bucket has. */
export const EVICTING = { 'retention.ms': '-1', 'local.retention.bytes': '0', 'segment.bytes': '1000' };

/** Three brokers with a simulated bucket. Most methods are about partition 0 of the topic `t`. */
export class TieredWorld extends BrokerWorld {
  readonly bucket: SimObjectStore;
  topicId = '';

  /** @param beside another cluster, with the same time and bucket */
  constructor(seed: string, tuning: Partial<StorageTuning> = {}, beside?: TieredWorld) {
    super(
      seed,
      { log: { tailBytesMax: 1000, checkpointBytes: 2000, checkpointMs: 100 }, retentionCheckMs: 100 },
      {},
      beside?.scheduler,
    );
    this.bucket = beside?.bucket ?? new SimObjectStore(this.scheduler, new SimRandom(seed));
    this.storageOf = ({ timers, crypto }, id) => ({
      store: this.bucket.connect(timers, `broker-${id}`),
      location: 'sim://bucket',
      secrets: [storageSecret(crypto, 'secret')],
      tuning: { ...TUNING, ...tuning },
    });
  }

  /** Starts the cluster, and creates the topic without tiering. */
  async begin(configs: Record<string, string> = EVICTING, replicas = [[1, 2, 3]]): Promise<void> {
    await this.open(0);
    for (const id of [1, 2, 3]) await this.startBroker(id);
    await this.until(() => [1, 2, 3].every((id) => this.controller.image.brokers.get(id)?.fenced === false));
    this.topicId = this.controller.createTopic('t', replicas, configs);
    await this.served();
  }

  async configure(configs: Record<string, string>): Promise<void> {
    const changes = Object.entries(configs).map(([name, value]) =>
      ConfigChange.create({ resourceType: 'topic', resourceName: 't', name, value }),
    );
    const { outcomes } = await this.call(ApiService.alterConfigs, AlterConfigsRequest.create({ changes }));
    for (const { errorCode, message } of outcomes) if (errorCode !== 0) throw new Error(message);
  }

  get leaderId(): number {
    return partitionOf(this.controller.image, this.topicId, 0)?.leader ?? -1;
  }

  get coordinatorId(): number {
    return topicByName(this.controller.image, TIER_STATE_TOPIC)?.partitions[0]?.leader ?? -1;
  }

  get led(): Partition {
    return present(this.broker(this.leaderId).replica(this.topicId, 0), 'the leader');
  }

  served(): Promise<void> {
    const epoch = (): number | undefined => partitionOf(this.controller.image, this.topicId, 0)?.leaderEpoch;
    return this.until(
      () =>
        this.leaderId > 0 &&
        this.replica(this.leaderId, this.topicId)?.serves === true &&
        this.led.leaderEpoch === epoch(),
    );
  }

  uploaded(): Promise<void> {
    return this.until(() => this.led.history.manifest?.end === this.led.log.endOffset);
  }

  evicted(): Promise<void> {
    return this.until(() => this.led.log.startOffset === this.led.log.endOffset);
  }

  /** Starts the broker again, and waits until all its replicas are in sync. */
  async restart(id: number): Promise<void> {
    this.kill(id);
    this.controller.fence(id);
    const broker = await this.startBroker(id);
    await this.until(() => this.controller.image.brokers.get(id)?.fenced === false);
    await this.run(500);
    await this.until(() => broker.inspect().partitions.every(({ isr }) => isr.includes(id)));
    await this.served();
  }

  async lose(id: number): Promise<void> {
    this.kill(id);
    this.controller.fence(id);
    await this.run(500);
  }

  /** Loses the leader, and elects the other replica, which was down. */
  async failOverUncleanly(to: number): Promise<void> {
    const isr = () =>
      this.broker(3)
        .inspect()
        .partitions.find(({ topic }) => topic === TIER_STATE_TOPIC)?.isr;
    await this.lose(this.leaderId);
    await this.startBroker(to, { seriesStepMs: 500 });
    await this.until(() => isr()?.includes(to) === true);
    const request = ElectLeadersRequest.create({ partitions: [{ topic: 't', partition: 0 }], unclean: true });
    await this.call(ControllerService.electLeaders, request, this.controller.address);
    if (this.leaderId !== to) throw new Error(`broker ${this.leaderId} was elected`);
  }

  async moveLeader(id: number): Promise<void> {
    this.controller.moveLeader(this.topicId, 0, id);
    await this.served();
  }

  /** Produces a batch for each `key=value`, or `key` for a tombstone. */
  async write(pairs: readonly string[], timestampMs = Math.floor(this.client.clock.wallMs())): Promise<void> {
    const producer = this.producer(this.leaderId);
    const sent = pairs.map((pair) => {
      const [key = '', value] = pair.split('=');
      const builder = new BatchBuilder({});
      builder.append(
        { key: utf8Encode(key), value: value === undefined ? null : utf8Encode(value), headers: [] },
        timestampMs,
      );
      return producer.send(this.topicId, builder.finish(pureChecksum));
    });
    for (const correlation of sent) {
      const { errorCode, message } = await producer.answer(correlation);
      if (errorCode !== 0) throw new Error(message);
    }
    producer.close();
  }

  /** Consumes up to the log end. A failure ends the list as `damage` or as its message. */
  async read(offset = 0): Promise<string[]> {
    const consumer = this.consumer(this.leaderId);
    consumer.subscribe(this.topicId, { offset });
    const batches = () =>
      consumer.pushes.flatMap(({ records }) => splitBatches(records).map((at) => ({ records, ...at })));
    const failed = () => consumer.pushes.filter(({ errorCode }) => errorCode !== 0);
    await this.until(() => failed().length > 0 || batches().at(-1)?.header.baseOffset === this.led.log.endOffset - 1);
    const pairs = batches()
      .flatMap(({ records, header, position }) =>
        isControl(header) ? [] : readBatchRecords(records, header, position),
      )
      .map(({ key, value }) => [key, value].flatMap((each) => (each === null ? [] : utf8Decode(each))).join('='));
    return [
      ...pairs,
      ...failed().map((each) => (each.errorCode === errorNumber('CORRUPT_MESSAGE') ? 'damage' : each.message)),
    ];
  }

  async deleteBelow(beforeOffset: number): Promise<DeleteRecordsResult | undefined> {
    const items = [{ topicId: this.topicId, partition: 0, beforeOffset }];
    return (await this.call(ApiService.deleteRecords, { items, skipsBucket: false, timeoutMs: 5000 })).results[0];
  }

  async problems(): Promise<ClusterProblem[]> {
    const { problems } = await this.call(ApiService.describeProblems, DescribeProblemsRequest.create({}));
    return problems.filter(({ kind }) => kind.startsWith('storage-'));
  }

  async beginAdoption(topic = 't'): Promise<void> {
    await this.call(
      ControllerService.beginAdoption,
      { partitions: [{ topic, partition: 0 }] },
      this.controller.address,
    );
  }

  call<Request, Response>(
    method: UnaryMethod<Request, Response>,
    request: Request,
    address = `broker-${this.leaderId}:19100`,
  ): Promise<Response> {
    const channel = this.client.rpc.connect(address, { purpose: 'client', clientId: 'test' });
    return this.settle(channel.call(method, request, { timeoutMs: 30_000 }));
  }
}

/** Returns a cluster whose topic is tiered. */
export async function tieredWorld(
  seed: string,
  of: { configs?: Record<string, string>; replicas?: number[][]; tuning?: Partial<StorageTuning> } = {},
): Promise<TieredWorld> {
  const world = new TieredWorld(seed, of.tuning);
  await world.begin(of.configs, of.replicas);
  await world.configure({ 'remote.storage.enable': 'true' });
  await world.uploaded();
  return world;
}

/** Returns pairs of equal size with different keys. */
export function numbered(count: number, key = 'k'): string[] {
  return Array.from({ length: count }, (_, index) => `${key}${100 + index}=${'v'.repeat(126)}`);
}
