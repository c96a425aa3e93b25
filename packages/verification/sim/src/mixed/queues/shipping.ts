import { defineQueue, defineTopic, string } from '@moldau/client';
import { lastingName } from '../../ghost/job-history.ts';
import { outcomesOf } from '../../ghost/outcomes.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import type { PlacedRecord } from '../../ghost/replica-log.ts';
import type { Machine } from '../../world/machine.ts';
import { ShareGroup } from '../share-group.ts';
import { nameOf, SHARED_TOPIC, type Stage } from '../stage.ts';

/** It has so many retries that no job is given up. */
const QUEUE = defineQueue('shipping', {
  topic: defineTopic(SHARED_TOPIC, { value: string() }),
  orderBy: 'key',
  retries: 100,
  fateWindow: '1s',
  idWindow: '1s',
});

/** Whether the shared topic has a declared queue. The cluster refuses compaction and more partitions for such a topic. */
export function mayShip(stage: Stage): boolean {
  return stage.has('queues') && !stage.has('compaction') && !stage.has('add-partitions');
}

/** A declared queue whose jobs are the plain records of the shared topic, so that it meets all actions on that topic. */
export class Shipping {
  readonly machines: readonly Machine<unknown>[];
  readonly #stage: Stage;
  readonly #group: ShareGroup;

  constructor(stage: Stage) {
    const { ghost, watch } = stage.world;
    this.#stage = stage;
    this.#group = new ShareGroup(stage, {
      host: 'shipper',
      feature: 'queues',
      open: (client, handle) =>
        client.worker(QUEUE, { concurrency: 4 }, (job) => {
          const record = { partition: job.partition, offset: Number(job.offset), value: nameOf(job.value) };
          ghost.jobs.identified(lastingName(QUEUE.name, record), job.id);
          return handle(job);
        }),
    });
    this.machines = this.#group.machines;
    stage.creators.push(...this.machines);
    watch.imageListeners.push(() => {
      for (const known of stage.partitions().flatMap((partition) => stage.lives(partition)))
        known.isDispensable = (record) => known.hasRetention && !this.#needs(known, record);
    });
  }

  async prepare(): Promise<void> {
    await this.#stage.errand('declarer', ({ client }) => client.ensureQueue(QUEUE));
  }

  audit(): Promise<void> {
    return this.#group.audit();
  }

  #needs({ past }: PartitionGhost, { offset, value, transaction }: PlacedRecord): boolean {
    if (this.#group.done.includes(nameOf(value)) || this.#stage.torn.has(nameOf(value))) return false;
    if (transaction === undefined) return true;
    const { visible, undecided } = outcomesOf(past.values());
    return [...visible, ...undecided].some((each) => each.offset === offset);
  }
}
