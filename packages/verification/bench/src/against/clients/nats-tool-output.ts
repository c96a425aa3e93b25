import { DevError } from '@moldau/local-cluster';
import type { Percentiles } from './load-client.ts';

/** Returns the messages per second of all clients together, from the last lines of `nats bench`. */
export function natsMessagesPerSecond(output: string): number {
  const [, count] = /stats: ([\d,]+) msgs\/sec/.exec(output) ?? [];
  if (count === undefined) throw new DevError(`nats bench printed no rate: ${JSON.stringify(output.trim())}`);
  return numberOf(count);
}

/** Returns the latencies of all clients together. They are printed after those of each client. */
export function natsPercentiles(output: string): Percentiles {
  const [p50Ms, p99Ms, p999Ms] = ['P50', 'P99', 'P99\\.9'].map((name) => {
    const last = [...output.matchAll(RegExp(`${name}:? ([\\d,.]+)us`, 'g'))].at(-1);
    if (last?.[1] === undefined) throw new DevError(`nats bench printed no ${name.replace('\\', '')}`);
    return numberOf(last[1]) / 1000;
  }) as [number, number, number];
  return { p50Ms, p99Ms, p999Ms };
}

function numberOf(text: string): number {
  return Number(text.replaceAll(',', ''));
}
