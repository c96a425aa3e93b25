import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { DevError } from '@moldau/local-cluster';
import type { Browser } from 'playwright-core';
import { percentile } from '../raw/figures.ts';
import type { ConsoleProcess } from './console-process.ts';
import { type Search, TOPIC } from './orders.ts';

const PROBE_MS = 50;
const MEMORY_MS = 500;
const SEARCH_MS_MAX = 600_000;

/** Runs in the page before its scripts. It notes when each event of a scan arrives, and changes nothing. */
const EVENT_CLOCK = `{
  const original = fetch;
  globalThis.eventTimes = [];
  globalThis.fetch = async (url, options) => {
    if (!String(url).includes('/scan?')) return original(url, options);
    eventTimes.push(performance.now());
    const response = await original(url, options);
    const decoder = new TextDecoder();
    const transform = (bytes, controller) => {
      for (const _ of decoder.decode(bytes).matchAll(/^event: /gm)) eventTimes.push(performance.now());
      controller.enqueue(bytes);
    };
    return new Response(response.body.pipeThrough(new TransformStream({ transform })), response);
  };
}`;

export interface SearchMeasurement {
  /** From the request of the page to the last event. */
  readonly seconds: number;
  readonly events: number;
  readonly gapMsMax: number;
  readonly serverBytesMax: number;
  readonly browserBytesMax: number;
  /** Of requests to the console for the description of the topic. */
  readonly latencyMs: { readonly p50: number; readonly max: number };
}

/** Opens the link of a search, and waits until the page says that it is complete. @throws DevError for a wrong result */
export async function measureSearch(
  browser: Browser,
  server: ConsoleProcess,
  search: Search,
): Promise<SearchMeasurement> {
  await using page = await browser.newPage();
  await page.addInitScript(EVENT_CLOCK);
  await page.goto(`${server.url}/#/topics/${TOPIC}/messages?${new URLSearchParams(search.query)}`);
  const phase = page.locator('.search-status [role=status]');
  const ended = phase.filter({ hasNotText: 'Searching' }).or(page.getByRole('alert')).first();
  const waiting = ended.waitFor({ timeout: SEARCH_MS_MAX });
  const session = await browser.newBrowserCDPSession();
  const [latencies, serverBytes, browserBytes] = await Promise.all([
    samples(waiting, PROBE_MS, () => latencyMs(`${server.url}/api/v3/clusters/-/topics/${TOPIC}`)),
    samples(waiting, MEMORY_MS, async () => memoryBytes(server.pid)),
    samples(waiting, MEMORY_MS, async () => {
      const { processInfo } = await session.send('SystemInfo.getProcessInfo');
      return processInfo.reduce((sum, { id }) => sum + memoryBytes(id), 0);
    }),
  ]);
  const said = (await ended.textContent()) ?? '';
  if (!said.startsWith('Complete') || Number(said.replace(/\D/g, '')) !== search.matches)
    throw new DevError(`the search "${search.name}" must find ${search.matches} records, and the page says: ${said}`);
  const times = await page.evaluate<number[]>('eventTimes');
  return {
    seconds: ((times.at(-1) ?? 0) - (times[0] ?? 0)) / 1000,
    events: times.length - 1,
    gapMsMax: Math.max(...times.map((time, index) => time - (times[index - 1] ?? time))),
    serverBytesMax: percentile(serverBytes, 1),
    browserBytesMax: percentile(browserBytes, 1),
    latencyMs: { p50: percentile(latencies, 0.5), max: percentile(latencies, 1) },
  };
}

/** Measures again and again until `work` has ended, and once after that. Returns the values in ascending order. */
async function samples(work: Promise<unknown>, pauseMs: number, measure: () => Promise<number>): Promise<Float64Array> {
  const values: number[] = [];
  const ended = work.then(() => true);
  do values.push(await measure());
  while (!(await Promise.race([ended, sleep(pauseMs, false)])));
  return Float64Array.from([...values, await measure()]).sort();
}

async function latencyMs(url: string): Promise<number> {
  const startMs = performance.now();
  const response = await fetch(url);
  const text = await response.text();
  if (!response.ok) throw new DevError(`the console has rejected another request: ${text}`);
  return performance.now() - startMs;
}

/** The proportional set size, which counts the pages that Chromium's processes share only once. */
function memoryBytes(pid: number): number {
  try {
    return Number(/^Pss:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))?.[1] ?? 0) * 1024;
  } catch (error) {
    // A process of the browser has just ended.
    if (error instanceof Error && 'code' in error && (error.code === 'ENOENT' || error.code === 'ESRCH')) return 0;
    throw error;
  }
}
