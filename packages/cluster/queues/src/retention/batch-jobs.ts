import { getOrCreate } from '@moldau/base';
import type { RecordBatches } from '@moldau/records';
import type { BrokerView } from '../broker-view.ts';
import { readBatch } from '../delays/read-batch.ts';
import { resentRecords } from '../ids/job-records.ts';

/** The positions of the records that would be jobs of a queue, and of those among them that are not due yet. */
type JobIndexes = Readonly<Record<'all' | 'delayed', readonly number[]>>;

/** Tells whose jobs the records of a producer would be. It reads them once for each queue that is asked for. */
export class BatchJobs {
  readonly #broker: BrokerView;
  readonly #records: RecordBatches;
  readonly #known = new Map<string, Promise<JobIndexes>>();

  constructor(broker: BrokerView, records: RecordBatches) {
    this.#broker = broker;
    this.#records = records;
  }

  of(group: string): Promise<JobIndexes> {
    return getOrCreate(this.#known, group, () => this.#read(group));
  }

  /** Returns the positions of the records that are sent back from dead letters. */
  async resent(): Promise<ReadonlySet<number>> {
    const { bytes, batches } = this.#records;
    const resent = new Set<number>();
    let first = 0;
    for (const { header, position } of batches) {
      const found = await this.#broker.batches.read(bytes.subarray(position), header, (plain) =>
        resentRecords(plain, header),
      );
      for (const index of found) resent.add(first + index);
      first += header.recordCount;
    }
    return resent;
  }

  async #read(group: string): Promise<JobIndexes> {
    const { bytes, batches } = this.#records;
    const wallMs = this.#broker.clock.wallMs();
    const jobs: Record<keyof JobIndexes, number[]> = { all: [], delayed: [] };
    let index = 0;
    for (const { header, position } of batches) {
      const batch = { position, header: { ...header, baseOffset: index } };
      for (const { end, due } of await readBatch(this.#broker, bytes, batch, { group })) {
        for (; due !== 'absent' && index < end; index++) {
          jobs.all.push(index);
          if (due > wallMs) jobs.delayed.push(index);
        }
        index = end;
      }
    }
    return jobs;
  }
}
