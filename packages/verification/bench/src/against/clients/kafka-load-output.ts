import { DevError } from '@moldau/local-cluster';
import type { Latencies, Percentiles, Progress } from './load-client.ts';

/** Returns the progress in a line of KafkaLoad.java, or undefined for any other line. */
export function progressIn(line: string): Progress | undefined {
  const [, bytes, microseconds] = /^progress (\d+) (\d+)$/.exec(line) ?? [];
  return bytes === undefined ? undefined : { bytes: Number(bytes), elapsedMs: Number(microseconds) / 1000 };
}

/** Returns the latencies from the output of KafkaLoad.java. */
export function latencies(output: string): Latencies {
  const acknowledged = percentiles(output, 'acknowledged');
  const received = percentiles(output, 'received');
  if (!acknowledged) throw new DevError(`no latencies in ${JSON.stringify(output)}`);
  return { acknowledged, ...(received && { received }) };
}

function percentiles(output: string, what: string): Percentiles | undefined {
  const [, p50, p99, p999] = RegExp(`^${what} (\\d+) (\\d+) (\\d+)$`, 'm').exec(output) ?? [];
  if (p50 === undefined) return undefined;
  return { p50Ms: Number(p50) / 1000, p99Ms: Number(p99) / 1000, p999Ms: Number(p999) / 1000 };
}
