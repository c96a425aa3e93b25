import { string } from '@moldau/client';
import { type Delivery, TOPICS } from '../history.ts';
import { RECORDS } from '../programs.ts';
import type { App } from './app.ts';

/** Some jobs are delayed, so that they wait through a failover. */
export function sendJobs(app: App): void {
  const { random, witness } = app.stage;
  const producer = app.client.producer({ ...RECORDS, deliveryTimeoutMs: 5_000 });
  app.keep(async () => {
    const value = witness.newValue();
    await producer.send(TOPICS.jobs, { key: value, value }, random.chance(0.3) ? { delay: 6_000 } : {});
    witness.acknowledged(value);
  }, 900);
}

/** Some first attempts fail, so that jobs finish out of order. No job runs out of attempts. */
export function work(app: App): void {
  const { history, random } = app.stage;
  const options = { group: 'app.workers', concurrency: 4, retries: 50, backoff: { maxMs: 2_000 }, value: string() };
  app.keep(async () => {
    await using worker = app.client.worker(TOPICS.jobs, options, async ({ value, attempt }) => {
      const run: Delivery = { ...app.now, topic: TOPICS.jobs, value: String(value) };
      history.jobRuns.push(run);
      await app.pause(0, 700);
      if (attempt === 1 && random.chance(0.25)) throw new Error('the first attempt fails');
      run.doneMs = app.stage.nowMs;
    });
    await worker.closed;
  });
}
