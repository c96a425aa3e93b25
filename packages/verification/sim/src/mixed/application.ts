import type { Ports } from '@moldau/base';
import { type Client, MoldauError } from '@moldau/client';
import { type Application, type Builder, streams, string, TopologyError, topic } from '@moldau/streams';
import { clientMachine, sleep } from '../workloads/client-machine.ts';
import type { Machine } from '../world/machine.ts';
import { partitionsOfTopic } from '../world/topic-partitions.ts';
import { inputsOf } from './inputs.ts';
import { nameOf, SHARED_TOPIC, type Stage } from './stage.ts';

export const RESULTS_TOPIC = 'order-lists';
const OPTIONS = { applicationId: 'lists', commitIntervalMs: 400, sessionTimeoutMs: 1_500, replicationFactor: 3 };
const REPARTITION_TOPIC = 'lists-keys-repartition';
const RETRY_MS = 300;
/** Time for a session and a transaction to expire, for a restore, and for the backlog. */
const FINISH_MS_MAX = 30_000;

/** Lists the names of the records of each key, so a result shows each input that was skipped or repeated. */
function listing(): Builder {
  const builder = streams();
  builder
    .stream(topic(SHARED_TOPIC, string(), string()))
    .map((value, key) => [key ?? '', nameOf(value)])
    .withCodecs({ key: string(), value: string() })
    .repartition({ name: 'keys', partitions: 1 })
    .groupByKey()
    .reduce((list, name) => `${list} ${name}`, { store: 'lists' })
    .to(topic(RESULTS_TOPIC, string(), string()));
  return builder;
}

/** An application of `@moldau/streams` on the shared topic, with exactly-once. A supervisor starts it after each failure. */
export class ListingApplication {
  readonly machines: readonly Machine<unknown>[];
  readonly #stage: Stage;

  constructor(stage: Stage) {
    const { world } = stage;
    this.#stage = stage;
    this.machines = [
      clientMachine(world, 'streams', (client, ports) => {
        this.#supervise(client, ports).catch((error: unknown) => world.fail(error));
      }),
    ];
    stage.copiers.push(...this.machines);
  }

  /** Runs until the results have all inputs, and shows them to the checkers. */
  async audit(): Promise<void> {
    const stage = this.#stage;
    const endMs = stage.world.nowMs + FINISH_MS_MAX;
    const found = await stage.errand('reader-of-results', async ({ client, ports }) => {
      const lists = new Map<string | null, string[]>();
      const consumer = client.consumer({
        assignments: [{ topic: RESULTS_TOPIC, from: 'earliest' }],
        isolation: 'read-committed',
        key: string(),
        value: string(),
      });
      consumer
        .run(({ key, value }) => void lists.set(key, value?.split(' ') ?? []))
        .catch((error: unknown) => stage.world.fail(error));
      for (; ; await sleep(ports, RETRY_MS)) {
        const names = [...lists.values()].flat();
        if (stage.world.nowMs > endMs || inputsOf(stage).due.every((name) => names.includes(name))) return names;
      }
    });
    stage.world.ghost.audited({ kind: 'results', found, ...inputsOf(stage) });
  }

  async #supervise(client: Client, ports: Ports): Promise<void> {
    for (; ; await sleep(ports, RETRY_MS)) {
      try {
        // Retention may overtake it. The audit still asks for every input that retention may not remove.
        await this.#watch(await listing().run({ ...OPTIONS, client, onOffsetOutOfRange: 'earliest' }), ports);
      } catch (error) {
        // The audit fails if no later start gets further.
        if (!(error instanceof MoldauError || error instanceof TopologyError)) throw error;
        ports.logger.info('the application has failed', { err: error });
      }
    }
  }

  /** An instance finds new partitions only every 30 s, so it is restarted for them. @throws its failure */
  async #watch(application: Application, ports: Ports): Promise<void> {
    const stage = this.#stage;
    const { world, partitionCount } = stage;
    while (application.state !== 'failed' && stage.partitionCount === partitionCount) {
      // The application deletes what it has processed. Its results show whether that was too early.
      for (const { key } of partitionsOfTopic(world, REPARTITION_TOPIC)) {
        const known = world.ghost.everKnown.get(key);
        if (known !== undefined) known.hasRetention = true;
      }
      const [results] = partitionsOfTopic(world, RESULTS_TOPIC);
      if (stage.loading && world.ghost.partition(results?.key ?? '')?.committedEnd) stage.effects.add('streams');
      await sleep(ports, RETRY_MS);
    }
    await application.close();
    await application.closed;
  }
}
