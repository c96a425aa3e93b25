import type { Overview, Traffic } from '@moldau/gateway';
import { CLUSTER, get } from '../api/request.ts';
import { type Load, useLoad } from '../api/use-load.ts';
import { Store } from '../state/store.ts';

const OVERVIEW_POLL_MS = 3_000;
/** How far the charts look back. With the pause between requests, it also bounds the number of samples. */
const HISTORY_MS = 600_000;

/** The rates at one time. */
export interface Sample {
  readonly timeMs: number;
  readonly cluster: Traffic | null;
  readonly brokers: ReadonlyMap<number, Traffic | null>;
}

/** The rates that this tab has seen, the oldest first. The server keeps no history. */
export const samples = new Store<readonly Sample[]>([]);

/** Polls the overview, and adds its rates to {@link samples}. */
export function useOverview(): Load<Overview> {
  return useLoad('overview', loadOverview, OVERVIEW_POLL_MS);
}

async function loadOverview(signal: AbortSignal): Promise<Overview> {
  const overview = await get<Overview>(`${CLUSTER}/overview`, signal);
  const { time_ms: timeMs, traffic: cluster } = overview;
  const brokers = new Map(overview.brokers.map(({ broker_id, traffic }) => [broker_id, traffic]));
  const kept = samples.value.filter((sample) => sample.timeMs > timeMs - HISTORY_MS && sample.timeMs < timeMs);
  samples.set([...kept, { timeMs, cluster, brokers }]);
  return overview;
}
