import { NO_ERROR, type Ports, randomUuid } from '@moldau/base';
import { shareGroupHeartbeat } from '@moldau/kafka-protocol';
import type { SimRandom } from '@moldau/sim-host';
import type { Attempt } from '../ghost/job-history.ts';
import { ReplicaLog } from '../ghost/replica-log.ts';
import { JOB_TOPIC } from '../job-plan.ts';
import { sleep } from '../workloads/client-machine.ts';
import { speakTopicIds } from '../workloads/kafka/assigned-partitions.ts';
import { CoordinatorClient } from '../workloads/kafka/coordinator-client.ts';
import type { KafkaCluster } from '../workloads/kafka/kafka-cluster.ts';
import { type KafkaLink, LinkLost } from '../workloads/kafka/kafka-link.ts';
import { kafkaMachine } from '../workloads/kafka/kafka-machine.ts';
import { type AcknowledgeType, type SharedFetch, ShareSession } from '../workloads/kafka/share-session.ts';
import type { Machine } from '../world/machine.ts';
import { contentOf } from '../world/observe/job-ghosts.ts';
import type { JobContext } from './declarations.ts';

const FETCH = { waitMs: 300, recordsMax: 5 };
const REST_MS_MAX = 100;
const WORK_MS_MAX = 50;

/** Creates a host with a member of the first queue that knows only Kafka's share groups. */
export function kafkaMemberMachine(context: JobContext): Machine<undefined> {
  const random = context.world.random.fork('workload kafka-member');
  return kafkaMachine(context.world, 'kafka-member', (open, ports) =>
    new KafkaMember(context, open, ports, random).run(),
  );
}

class KafkaMember {
  readonly #context: JobContext;
  readonly #ports: Ports;
  readonly #random: SimRandom;
  readonly #cluster: KafkaCluster;
  readonly #coordinator: CoordinatorClient;
  readonly #who: { readonly groupId: string; readonly memberId: string };
  readonly #sessions = new Map<KafkaLink, ShareSession>();
  #epoch = 0;
  #assigned: readonly number[] = [];

  constructor(context: JobContext, open: () => KafkaCluster, ports: Ports, random: SimRandom) {
    this.#context = context;
    this.#ports = ports;
    this.#random = random;
    this.#who = { groupId: context.queues[0].name, memberId: randomUuid(ports.random) };
    this.#cluster = open();
    speakTopicIds(this.#cluster);
    this.#coordinator = new CoordinatorClient(open(), this.#cluster, this.#who.groupId);
  }

  /** It learns the leaders anew in each turn, which is its answer to all errors. It vanishes when the load ends. */
  async run(): Promise<void> {
    for (; this.#context.loading; await sleep(this.#ports, this.#random.between(0, REST_MS_MAX))) {
      try {
        if (!(await this.#cluster.refresh([JOB_TOPIC]))) continue;
        await this.#beat();
        for (const partition of this.#assigned) await this.#fetch(partition);
      } catch (error) {
        if (!(error instanceof LinkLost)) throw error;
        this.#coordinator.forget();
      }
    }
  }

  async #beat(): Promise<void> {
    const request = { ...this.#who, memberEpoch: this.#epoch, subscribedTopicNames: [JOB_TOPIC] };
    const { errorCode, memberEpoch, assignment } = await this.#coordinator.ask(shareGroupHeartbeat, request);
    if (errorCode !== NO_ERROR) this.#coordinator.forget();
    this.#epoch = errorCode === NO_ERROR ? memberEpoch : 0;
    this.#assigned = assignment?.topicPartitions.flatMap(({ partitions }) => partitions) ?? this.#assigned;
  }

  async #fetch(partition: number): Promise<void> {
    const link = this.#cluster.leader(JOB_TOPIC, partition)?.link;
    if (link === undefined) return;
    const session = this.#sessions.get(link) ?? new ShareSession(link, this.#who);
    this.#sessions.set(link, session);
    const since = this.#context.world.ghost.jobs.now;
    const wanted = { topicId: this.#cluster.topicId(JOB_TOPIC), partition };
    for (const fetched of await session.fetch([wanted], [], { ...FETCH, isExact: this.#random.chance(0.5) })) {
      const started = [...this.#start(fetched, since)];
      if (started.length === 0) continue;
      await sleep(this.#ports, this.#random.between(0, WORK_MS_MAX));
      const records = started.map(({ attempt, ...record }) => ({ ...record, type: this.#end(attempt) }));
      await session.acknowledge([{ ...fetched, records }]);
    }
  }

  *#start(
    { partition, told }: SharedFetch,
    since: number,
  ): Iterable<{ offset: number; deliveryCount: number; attempt: Attempt | undefined }> {
    const { ghost, wallMs } = this.#context.world;
    const { groupId } = this.#who;
    const log = new ReplicaLog();
    if (told.records !== null) log.append(told.records);
    for (const { firstOffset, lastOffset, deliveryCount: count } of told.acquiredRecords) {
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        ghost.jobs.delivered(groupId, { partition, offset }, { since, wallMs, count });
        const record = log.at(offset);
        const attempt = record && ghost.jobs.started(groupId, { partition, offset, ...contentOf(record) }, count);
        yield { offset, deliveryCount: count, attempt };
      }
    }
  }

  /** @param attempt undefined for an offset without a record */
  #end(attempt: Attempt | undefined): AcknowledgeType {
    const { failingShare, queues } = this.#context.plan;
    if (attempt === undefined) return 'accept';
    attempt.state = this.#random.chance(failingShare) ? 'failed' : 'done';
    if (attempt.state === 'done') return 'accept';
    return attempt.count > queues[0].retries ? 'reject' : 'release';
  }
}
