// A job that fails frees its id, and a resent job is never dropped as a duplicate. So a resend would run a job twice that
// its application has sent again. One reading of the queue's log finds those, for any number of letters and over both protocols.

import { type Call, offsetRanges } from '@moldau/admin-plans';
import { counted, utf8DecodeLossy } from '@moldau/base';
import { type Client, type Message, MoldauError } from '@moldau/client';
import { JOB_GROUP, JOB_ID } from '@moldau/records';
import { hasRecord, type Letter, type Letters } from './letters.ts';

interface FailedJob {
  readonly id: string;
  readonly group: string;
  readonly offset: bigint;
  /** The {@link placeOf} its letter. */
  readonly letter: string;
}

/** The failed jobs of one partition of a queue. */
interface FailedJobs {
  readonly topic: string;
  readonly partition: number;
  readonly jobs: FailedJob[];
  lowestOffset: bigint;
}

/** The letters whose queue has a later job with the same id. */
export class ReusedIds {
  /** By the {@link placeOf} the letter. */
  readonly #ids = new Map<string, string>();

  /** @param returnsToQueue whether a letter goes to the declared queue in which it has failed @throws MoldauError */
  static async find(
    client: Client,
    found: Letters,
    returnsToQueue: (letter: Letter) => boolean,
    call: Call,
  ): Promise<ReusedIds> {
    const reused = new ReusedIds();
    const { signal } = found.selection;
    for (const failed of await failedJobs(found, returnsToQueue)) {
      const ids = new Set(failed.jobs.map(({ id }) => id));
      /** By the addressee, which is empty for all queues, and the id. */
      const lastOffsets = new Map<string, bigint>();
      for await (const job of laterJobs(client, failed, { call, signal })) {
        const id = headerText(job, JOB_ID);
        if (ids.has(id)) lastOffsets.set(JSON.stringify([headerText(job, JOB_GROUP), id]), job.offset);
      }
      for (const { id, group, offset, letter } of failed.jobs)
        if (['', group].some((addressee) => (lastOffsets.get(JSON.stringify([addressee, id])) ?? offset) > offset))
          reused.#ids.set(letter, id);
    }
    // A signal may end a consumer without an error.
    if (signal.aborted) throw new MoldauError('ABORTED', 'the search for ids that were sent again was aborted');
    return reused;
  }

  get count(): number {
    return this.#ids.size;
  }

  has({ message }: Letter): boolean {
    return this.#ids.has(placeOf(message));
  }

  get ids(): string[] {
    return [...new Set(this.#ids.values())];
  }

  /** Returns why the letters are not sent; undefined if there are none. It names no id, because a console may mask them. */
  objection(): string | undefined {
    if (this.count === 0) return undefined;
    return `${counted(this.count, 'job')} would run twice, because the queue has got a later job with the same id`;
  }
}

async function failedJobs(found: Letters, returnsToQueue: (letter: Letter) => boolean): Promise<Iterable<FailedJobs>> {
  const partitions = new Map<string, FailedJobs>();
  for await (const { letters } of found.read())
    for (const letter of letters) {
      const { topic, group = '', partition = '', offset = '' } = letter.facts;
      const id = headerText(letter.message, JOB_ID);
      if (id === '' || !/^\d{1,9}:\d{1,18}$/.test(`${partition}:${offset}`)) continue;
      if (!hasRecord(letter) || !returnsToQueue(letter)) continue;
      const job = { id, group, offset: BigInt(offset), letter: placeOf(letter.message) };
      const failed: FailedJobs = partitions.get(`${topic}/${partition}`) ?? {
        topic,
        partition: Number(partition),
        jobs: [],
        lowestOffset: job.offset,
      };
      failed.jobs.push(job);
      if (job.offset < failed.lowestOffset) failed.lowestOffset = job.offset;
      partitions.set(`${topic}/${partition}`, failed);
    }
  return partitions.values();
}

/** Yields the committed records after the first failed job. A resend that was aborted has run no job. */
async function* laterJobs(
  client: Client,
  { topic, partition, lowestOffset }: FailedJobs,
  { call, signal }: { readonly call: Call; readonly signal: Letters['selection']['signal'] },
): AsyncIterable<Message> {
  // The topic may have been created again, with fewer partitions.
  const [described] = await client.admin().describeTopics([topic], call);
  if (partition >= (described?.partitions.length ?? 0)) return;
  const [range] = await offsetRanges(client.admin(), [{ topic, partition }], call);
  if (range === undefined) return;
  const from = lowestOffset < range.earliest ? range.earliest : lowestOffset + 1n;
  if (from >= range.latest) return;
  await using consumer = client.consumer({
    assignments: [{ topic, partition, from }],
    until: 'end',
    isolation: 'read-committed',
    onOffsetOutOfRange: 'earliest',
    signal,
  });
  try {
    for await (const { messages } of consumer.batches()) yield* messages;
  } catch (cause) {
    if (!(cause instanceof MoldauError && cause.code === 'TOPIC_AUTHORIZATION_FAILED')) throw cause;
    const message = `you lack Read on ${topic} to find out whether the ids of its failed jobs were sent again: get that right, or use moldau dead-letter resend --reused-ids send`;
    throw new MoldauError(cause.code, message, { topic, cause });
  }
}

function placeOf({ partition, offset }: Message): string {
  return `${partition}:${offset}`;
}

/** Of several headers with one name the last counts, as in the brokers. Empty if there is none. */
function headerText({ headers }: Message, name: string): string {
  const value = headers.findLast((header) => header.name === name)?.value;
  return value ? utf8DecodeLossy(value) : '';
}
