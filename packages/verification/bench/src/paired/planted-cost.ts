// Loaded into a node before its own code (`node --import planted-cost.ts?percent=3`). It wastes that share of the
// process's processor time on the event loop. The other side loads it with 0, and so pays for the same timer.
import { isMainThread } from 'node:worker_threads';

const INTERVAL_MS = 20;
const share = Number(new URL(import.meta.url).searchParams.get('percent')) / 100;
let wastedUs = 0;

function waste(): void {
  const start = usedUs();
  const owedUs = share * (start.process - wastedUs) - wastedUs;
  let spentUs = 0;
  while (spentUs < owedUs) spentUs = usedUs().thread - start.thread;
  wastedUs += spentUs;
}

function usedUs(): { process: number; thread: number } {
  // The first call makes Linux bring the time of this thread up to date.
  const all = process.cpuUsage();
  const own = process.threadCpuUsage();
  return { process: all.user + all.system, thread: own.user + own.system };
}

if (isMainThread) setInterval(waste, INTERVAL_MS).unref();
