const ID = 'use id of queue.send, and idWindow of defineQueue';
const LOCK = 'workers renew their locks by themselves; to limit a job, use timeout';

/** What to do in place of the options of BullMQ's queues, jobs and workers. */
export const BULLMQ_ADVICE: Readonly<Record<string, string>> = {
  jobId: ID,
  deduplication: ID,
  attempts: 'use retries of defineQueue, which does not count the first attempt',
  priority: 'jobs have no priorities; declare a second queue with its own workers for the urgent ones',
  lifo: 'jobs start oldest first; declare a second queue with its own workers for the urgent ones',
  repeat: 'use queue.schedules.set',
  limiter: "use rateLimit of defineQueue, such as { jobs: 100, per: '1m' }",
  parent: 'jobs have no parents; send the next job from the handler, with an id',
  removeOnComplete: 'finished jobs are deleted by retention.ms of the topic',
  removeOnFail: 'jobs that were given up are deleted by retention.ms of the dead-letter topic',
  defaultJobOptions: 'give retries, backoff and timeout directly to defineQueue',
  connection: 'use bootstrap of createClient',
  lockDuration: LOCK,
  stalledInterval: LOCK,
  maxStalledCount: LOCK,
};
