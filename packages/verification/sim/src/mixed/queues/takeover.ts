/** The application goes on in a restored cluster, or in the target of a mirror. No ghost watches the queues there. */

import { type Client, type Queue, string } from '@moldau/client';
import { JOB_TICK } from '@moldau/records';
import { type GhostJob, isDone, lastingName, placeId, type Takeover } from '../../ghost/job-history.ts';
import { valueText } from '../../ghost/replica-log.ts';
import { JOB_TOPIC, LETTER_TOPIC, VERSION_BYTES } from '../../job-plan.ts';
import { declare, type JobContext, removeSchedules } from '../../jobs/declarations.ts';
import { askForFates } from '../../jobs/fates.ts';
import { QUEUE_CODES } from '../../jobs/sender.ts';
import type { Errand } from '../../workloads/backup/errand.ts';
import { describeConfigs } from './declared-configs.ts';

const CONCURRENCY = 20;
/** After a loss, these get the offsets of lost jobs. */
const NEW_JOBS = 3;
/** Time for the jobs that wait for their dead letters. No count has them. */
const LETTERS_MS_MAX = 5_000;

interface Handover {
  readonly way: Takeover['way'];
  /** The jobs that the old cluster may have stored as finished. */
  readonly settled: readonly GhostJob[];
}

/** Sends new jobs, works until the queues are empty, and shows the checkers what has run. All handlers succeed. */
export async function takeOver(context: JobContext, errand: Errand, { way, settled }: Handover): Promise<void> {
  const { world, plan } = context;
  const { client, insist } = errand;
  const { jobs } = world.ghost;
  const isPlanned = way === 'planned failover';
  const copied = isPlanned ? jobs.all : await insist(() => copiedJobs(client, jobs.all), ['OFFSET_OUT_OF_RANGE']);
  const names = (all: readonly GhostJob[]): string[] => all.map((job) => lastingName(job.queue.name, job));
  const due = names(copied.filter((job) => !settled.includes(job)));
  // A worker would mend them.
  const configs = await Promise.all(plan.queues.map((queue) => describeConfigs(client.admin(), queue)));
  // The other ways may lose the ends of jobs.
  if (isPlanned)
    await askForFates(
      context,
      errand,
      settled.filter((job) => isDone(job) || job.hasLetter),
    );
  const done = jobs.doneInTakeover;
  for (const declared of declare(world, plan, 2).queues) {
    const queue = client.queue(declared);
    const identify = (
      job: { partition: number; offset: bigint; id: string },
      value: string,
      tick?: { ms: number },
    ): string => {
      const name = lastingName(declared.name, { partition: job.partition, offset: Number(job.offset), value, tick });
      jobs.identified(name, job.id);
      return name;
    };
    const worker = client.worker(declared, { concurrency: CONCURRENCY }, (job) => {
      done.push(identify(job, job.value, job.schedule && { ms: job.schedule.tickMs }));
    });
    worker.closed.catch((error: unknown) => world.fail(error));
    for (let count = 0; count < NEW_JOBS; count++) due.push(identify(await queue.send(`new.${count}`), `new.${count}`));
    await insist(() => runDelayedJobs(queue), QUEUE_CODES);
  }
  await insist(() => removeSchedules(context, client), QUEUE_CODES);
  const stored = await client.admin().queueDeclarations([JOB_TOPIC]);
  for (const [index, { name }] of plan.queues.entries()) {
    const maxBytes = stored.find((each) => each.name === name)?.maxBytes;
    jobs.add({
      kind: 'declared',
      queue: name,
      version: maxBytes && maxBytes / VERSION_BYTES,
      configs: configs[index] ?? [],
    });
  }
  // A forced failover copies each partition up to a moment of its own, so it may lose the last letters.
  const failed =
    way === 'forced failover'
      ? []
      : copied.filter((job) => job.hasLetter && !isDone(job) && !jobs.mayBeAltered(job, 'cancel'));
  const endMs = world.nowMs + LETTERS_MS_MAX;
  const letters = await insist(async () => {
    const found = await readLetters(client);
    const areAll = [...due, ...names(failed)].every((name) => done.includes(name) || found.includes(name));
    return areAll || world.nowMs > endMs ? found : undefined;
  });
  jobs.add({
    kind: 'takeover',
    way,
    due,
    finished: isPlanned ? names(settled.filter(isDone)) : [],
    failed: names(failed),
    done,
    letters,
  });
}

/** Returns those of the jobs that lie below the ends of the cluster's topic, unless their transactions were cut. */
async function copiedJobs(client: Client, all: readonly GhostJob[]): Promise<GhostJob[]> {
  const [places, ends] = [new Set<string>(), new Map<number, number>()];
  const values = new Set(all.flatMap(({ value, tick }) => (tick === undefined ? value : [])));
  await using consumer = readerOf(client, JOB_TOPIC);
  for await (const { partition, offset, value, timestamp } of consumer) {
    places.add(`${placeId({ partition, offset: Number(offset) })} ${timestamp}`);
    if (values.has(value ?? '')) ends.set(partition, Number(offset) + 1);
  }
  return all.filter((job) =>
    job.tick === undefined ? job.offset < (ends.get(job.partition) ?? 0) : places.has(`${placeId(job)} ${job.timeMs}`),
  );
}

/** Returns true when the queue is empty. */
async function runDelayedJobs(queue: Queue<string, string>): Promise<true | undefined> {
  const { jobs } = await queue.jobs({ state: 'delayed' });
  await Promise.all(jobs.map(({ id }) => queue.runNow(id)));
  const { waiting, delayed, running } = await queue.counts();
  return waiting + delayed + running === 0 || undefined;
}

async function readLetters(client: Client): Promise<string[]> {
  const names: string[] = [];
  await using consumer = readerOf(client, LETTER_TOPIC);
  for await (const { headers, value } of consumer) {
    const texts = new Map(headers.map((each) => [each.name, valueText(each.value)]));
    const fact = (name: string): string => texts.get(`__dlq.errors.${name}`) ?? '';
    const place = { partition: Number(fact('partition')), offset: Number(fact('offset')) };
    const tick = texts.has(JOB_TICK) ? { ms: Number(texts.get(JOB_TICK)) } : undefined;
    names.push(lastingName(fact('group'), { ...place, value: value ?? '', tick }));
  }
  return names;
}

function readerOf(client: Client, topic: string) {
  return client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    until: 'end',
    isolation: 'read-committed',
    value: string(),
  });
}
