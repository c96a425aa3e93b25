/** The application of `npm run bench -- jobs`: a sender and a worker. It answers each message with the figures of a round. */

import { on } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { DAY_MS } from '@moldau/base';
import { percentile } from '../raw/figures.ts';
import type { BenchJob, Payload, SendJobs, Setup } from './driver.ts';

const BULK_JOBS = 500;
const SENDERS = 4;
/** Senders wait above it, so that the rate is that of jobs which are both sent and run. */
const BACKLOG_MAX = 5000;
/** Jobs a second while the time from send to start is measured. On two cores the higher rate keeps BullMQ busy. */
const RATES = [1000, 200];
const KEYS = 10_000;
const DELAYED_JOBS = 1_000_000;
/** Time in which a server finishes the writes of the load before. */
const REST_MS = 300;
const TEXT = 'x'.repeat(150);

const setup = JSON.parse(process.argv[2] ?? '{}') as Setup;
let [sent, started] = [0, 0];
let latenciesMs: number[] | undefined;
let opened: SendJobs | undefined;

for await (const _ of on(process, 'message')) {
  opened ??= await open();
  const figures = { [`${setup.scenario}: jobs/s`]: await measureRate(opened) };
  for (const rate of RATES) {
    const sorted = await measureLatencies(opened, rate);
    for (const share of [50, 99])
      figures[`${setup.scenario}: p${share} at ${rate}/s, ms`] = percentile(sorted, share / 100);
  }
  process.send?.(figures);
}

async function open(): Promise<SendJobs> {
  const { server, scenario } = setup;
  const handle = ({ sentMs }: Payload): void => {
    started++;
    latenciesMs?.push(performance.now() - sentMs);
  };
  const send =
    server.kind === 'redis'
      ? await (await import('./bullmq-driver.ts')).openBullMq(server, setup, handle)
      : await (await import('./moldau-driver.ts')).openMoldau(server, setup, handle);
  const delayed = (): BenchJob => ({ ...newJob(), delayMs: Math.round(DAY_MS * (1 + Math.random())) });
  for (let count = 0; scenario === 'delayed' && count < DELAYED_JOBS; count += SENDERS * BULK_JOBS)
    await Promise.all(Array.from({ length: SENDERS }, () => send(Array.from({ length: BULK_JOBS }, delayed))));
  return send;
}

function newJob(): BenchJob {
  return { payload: { key: `customer-${Math.floor(Math.random() * KEYS)}`, sentMs: performance.now(), text: TEXT } };
}

/** Returns the jobs a second, from the first send to the last start. */
async function measureRate(send: SendJobs): Promise<number> {
  const [before, startMs] = [sent, performance.now()];
  const sendAll = async (): Promise<void> => {
    while (performance.now() < startMs + setup.durationMs) {
      if (sent - started >= BACKLOG_MAX) await sleep(1);
      else {
        sent += BULK_JOBS;
        await send(Array.from({ length: BULK_JOBS }, newJob));
      }
    }
  };
  await Promise.all(Array.from({ length: SENDERS }, sendAll));
  return ((sent - before) * 1000) / ((await finish()) - startMs);
}

/** Sends single jobs at a fixed rate, without waiting for them. Returns their sorted times from send to start. */
async function measureLatencies(send: SendJobs, rate: number): Promise<Float64Array> {
  const measured: number[] = [];
  latenciesMs = measured;
  const sends: Promise<unknown>[] = [];
  for (const startMs = performance.now(); performance.now() < startMs + setup.durationMs; await sleep(1)) {
    const due = ((performance.now() - startMs) * rate) / 1000;
    for (; sends.length < due; sent++) sends.push(send([newJob()]));
  }
  await Promise.all(sends);
  await finish();
  latenciesMs = undefined;
  return Float64Array.from(measured).sort();
}

/** Waits for all jobs, and returns the time at which the last one had started. */
async function finish(): Promise<number> {
  while (started < sent) await sleep(1);
  const endMs = performance.now();
  await sleep(REST_MS);
  if (started > sent) throw new Error(`${started} jobs have run, but only ${sent} were due`);
  return endMs;
}
