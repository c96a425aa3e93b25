import { errorCodeFromNumber, present, type UnaryMethod, utf8Decode } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { readBatchRecords, splitBatches } from '@moldau/records';
import { BrokerWorld, batchOf } from './broker-world.ts';

export const A = '/data/a';
export const B = '/data/b';

/** Brokers with two data directories, and the topic `t`. Broker 1 leads it, and has it in {@link A}. */
export class DiskWorld extends BrokerWorld {
  topicId = '';

  static async start(seed: string, { brokers = [1], logDirectories = [A, B] } = {}): Promise<DiskWorld> {
    const world = new DiskWorld(seed, { logDirectories, log: { checkpointBytes: 20_000 }, keepsTimeline: true }, {});
    await world.open(brokers.length);
    world.topicId = world.controller.createTopic('t', [brokers]);
    await world.until(() => world.serves);
    return world;
  }

  get serves(): boolean {
    return this.node(1).broker?.replica(this.topicId, 0)?.servesAsLeader() === true;
  }

  place(id = 1, topicId = this.topicId): string | undefined {
    return this.node(id).broker?.replica(topicId, 0)?.log.directory.slice(0, A.length);
  }

  metric(name: string): number | undefined {
    return [...this.broker(1).metrics.samples()].find((each) => each.name === `moldau_broker_disk_moves_${name}`)
      ?.value;
  }

  /** The directories that have segments of the topic, also in an unfinished copy. */
  holders(): string[] {
    const paths = this.node(1)
      .disk.files()
      .map(({ path }) => path);
    return [A, B].filter((each) =>
      paths.some((path) => path.startsWith(`${each}/${this.topicId}`) || path.startsWith(`${each}/moving/`)),
    );
  }

  ask<Request, Response>(method: UnaryMethod<Request, Response>, request: Request, id = 1): Promise<Response> {
    const channel = this.client.rpc.connect(`broker-${id}:19100`, { purpose: 'client', clientId: 'test' });
    return this.settle(channel.call(method, request, { timeoutMs: 5000 }));
  }

  async move(path: string, id = 1, topic = 't'): Promise<string> {
    const { outcomes } = await this.ask(ApiService.alterReplicaLogDirs, { moves: [{ topic, partition: 0, path }] }, id);
    const { errorCode } = present(outcomes[0], 'an outcome');
    return errorCode === 0 ? 'accepted' : errorCodeFromNumber(errorCode);
  }

  async setBrokerConfig(name: string, value: string | undefined): Promise<void> {
    this.controller.commit([
      { record: { kind: 'config', value: { resourceType: 'broker', resourceName: '1', name, value } } },
    ]);
    await this.run(100);
  }

  /** Writes a record every few milliseconds. Returns a function that stops this, and returns the results so far. */
  load(everyMs: number): () => { readonly value: string; readonly errorCode: number; readonly baseOffset: number }[] {
    const producer = this.producer(1);
    let [count, isStopped] = [0, false];
    const send = (): void => {
      if (isStopped || producer.closed !== undefined) return;
      producer.send(this.topicId, batchOf([`v${++count}`]));
      this.client.timers.after(everyMs, send);
    };
    send();
    return () => {
      isStopped = true;
      return [...producer.results].map(([number, result]) => ({ ...result, value: `v${number}` }));
    };
  }

  /** Returns the values that a consumer gets. */
  async values(): Promise<string[]> {
    const consumer = this.consumer(1);
    consumer.subscribe(this.topicId, { offset: 0 });
    await this.run(100);
    return consumer.pushes.flatMap(({ records }) =>
      splitBatches(records).flatMap(({ header, position }) =>
        readBatchRecords(records, header, position).map(({ value }) => utf8Decode(value ?? new Uint8Array())),
      ),
    );
  }

  /** Kills broker 1 if it runs, starts it, and waits until it is unfenced. */
  async restart(logDirectories = [A, B]): Promise<void> {
    if (this.node(1).broker !== undefined) this.kill(1);
    const own = () => present(this.controller.image.brokers.get(1), 'broker 1');
    const { brokerEpoch } = own();
    await this.startBroker(1, { logDirectories });
    await this.until(() => own().brokerEpoch > brokerEpoch && !own().fenced);
    await this.run(50);
  }
}
