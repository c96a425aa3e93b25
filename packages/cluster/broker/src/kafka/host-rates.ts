import { IdleTable } from '../access/quotas/idle-table.ts';
import { ConnectionRate } from './connection-rate.ts';

/** Hosts whose rates are kept. A host that was forgotten may open a second's worth of connections at once. */
const HOSTS_MAX = 10_000;
/** Time after which an unused rate has no more effect than a new one: the maximum wait and the burst. */
const IDLE_MS = 11_000;

/** Limits the rate of new connections from each IP address (quota `connection_creation_rate`, KIP-612). */
export class HostRates {
  readonly #rates = new IdleTable<ConnectionRate>({ idleMs: IDLE_MS, sizeMax: HOSTS_MAX });

  of(host: string, nowMs: number): ConnectionRate {
    return this.#rates.use(host, nowMs, () => new ConnectionRate());
  }
}
