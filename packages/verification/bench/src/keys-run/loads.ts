import { percentile } from '../raw/figures.ts';

export const IN_FLIGHT = 1000;

/** Repeats a call in each of {@link IN_FLIGHT} lanes. The client's processor time shows whether it limits the rate. */
export async function rateOf(
  name: string,
  durationMs: number,
  call: (lane: number) => Promise<unknown>,
): Promise<Record<string, number>> {
  const [startMs, before] = [performance.now(), process.cpuUsage()];
  let count = 0;
  const repeat = async (lane: number): Promise<void> => {
    for (; performance.now() < startMs + durationMs; count++) await call(lane);
  };
  await Promise.all(Array.from({ length: IN_FLIGHT }, (_, lane) => repeat(lane)));
  const { user, system } = process.cpuUsage(before);
  return {
    [`${name}/s, ${IN_FLIGHT} in flight`]: (1000 * count) / (performance.now() - startMs),
    [`${name}: the client's processor time for each, µs`]: (user + system) / count,
  };
}

/** Makes one call at a time. */
export async function latenciesOf(
  name: string,
  durationMs: number,
  call: (count: number) => Promise<unknown>,
): Promise<Record<string, number>> {
  const latenciesMs: number[] = [];
  for (const endMs = performance.now() + durationMs; performance.now() < endMs; ) {
    const startMs = performance.now();
    await call(latenciesMs.length);
    latenciesMs.push(performance.now() - startMs);
  }
  const sorted = Float64Array.from(latenciesMs).sort();
  return { [`${name}: p50, ms`]: percentile(sorted, 0.5), [`${name}: p99, ms`]: percentile(sorted, 0.99) };
}
