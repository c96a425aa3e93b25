import { type GhostJob, isDone, placeId } from '../ghost/job-history.ts';
import { shuffled } from '../pick.ts';
import type { Errand } from '../workloads/backup/errand.ts';
import type { JobContext } from './declarations.ts';
import { QUEUE_CODES } from './sender.ts';

/** Number of jobs that are done, and of others. */
const SAMPLE_SIZE = 4;

/** Asks for the fates of some of these jobs, which must all have ended. */
export async function askForFates(
  { world, topic }: JobContext,
  { client, insist }: Errand,
  ended: readonly GhostJob[],
): Promise<void> {
  const all = shuffled(world.random.fork(`fates ${world.nowMs}`), ended);
  const sample = [all.filter(isDone), all.filter((job) => !isDone(job))].flatMap((each) => each.slice(0, SAMPLE_SIZE));
  const ask = async (job: GhostJob): Promise<void> => {
    const name = { group: job.queue.name, topic: topic.name, id: placeId(job) };
    const fate = await insist(() => client.admin().describeJob(name), QUEUE_CODES);
    world.ghost.jobs.add({ kind: 'told', job, fate, hasEnded: true, wallMs: world.wallMs });
  };
  await Promise.all(sample.map(ask));
}
