import { counter, gauge, type Logger, type MetricSample, type MetricsSource, RequestError } from '@moldau/base';
import type { MetricFamilies } from '@moldau/host';
import type { HealthFact } from '../admin/health.ts';
import type { StopAnswer } from '../admin/may-stop.ts';
import type { Shard } from './shard.ts';

/** Wait for the metrics of a shard. It is half of the default timeout of Prometheus, so the other shards still count. */
const METRICS_TIMEOUT_MS = 5_000;
/** Wait for a shard that asks the controllers. It gives up by itself before that. */
const MAY_STOP_TIMEOUT_MS = 15_000;

/** Combines what the shards report into the responses of the unit's admin port. */
export class UnitAdmin implements MetricsSource {
  readonly #shards: readonly Shard[];
  readonly #silentMsMax: number;
  readonly #logger: Logger;
  /** The shards whose metrics are in the current scrape. */
  readonly #scraped = new Set<Shard>();

  /** @param silentMsMax time after which a shard without a report is not ready */
  constructor(shards: readonly Shard[], silentMsMax: number, logger: Logger) {
    this.#shards = shards;
    this.#silentMsMax = silentMsMax;
    this.#logger = logger;
  }

  /** The longest time for which the loop of a shard was recently blocked, or still is. A shard that is down has none. */
  get maxMs(): number {
    return Math.max(...this.#shards.flatMap(({ process }) => [process?.status?.lagMs ?? 0, process?.silentMs ?? 0]));
  }

  facts(): HealthFact[] {
    return this.#shards.flatMap((shard) => {
      const facts = this.#isSilent(shard) ? [{ name: 'process', ok: false, detail: 'does not answer' }] : shard.facts();
      return facts.map((fact) => ({ ...fact, name: `${shard.label} ${fact.name}` }));
    });
  }

  inSync(): HealthFact {
    const all = this.#shards.map(({ label, process }) => ({
      label,
      ok: false,
      detail: 'not running',
      ...process?.status?.inSync,
    }));
    const behind = all.filter(({ ok }) => !ok);
    const details = (behind.length > 0 ? behind : all).map(({ label, detail }) => `${label}: ${detail}`);
    return { name: 'in-sync', ok: behind.length === 0, detail: details.join('; ') };
  }

  /** One shard is enough: the controllers judge all shards of a unit together. @throws RequestError */
  async mayStop({ validateOnly }: { readonly validateOnly: boolean }): Promise<StopAnswer> {
    const process = this.#speaker()?.process;
    if (process === undefined)
      throw new RequestError('BROKER_NOT_AVAILABLE', 'no shard runs that could ask the controllers');
    return await process.ask({ kind: 'mayStop', validateOnly }, MAY_STOP_TIMEOUT_MS);
  }

  versions(): string | undefined {
    return this.#speaker()?.process?.status?.versions;
  }

  /** Returns the metrics of the shards that answer. {@link samples} then says which those are. */
  async scrape(): Promise<MetricFamilies[]> {
    this.#scraped.clear();
    return (await Promise.all(this.#shards.map((shard) => this.#scrape(shard)))).flat();
  }

  *samples(): Iterable<MetricSample> {
    for (const shard of this.#shards) {
      const labels = { node_id: String(shard.plan.nodeId), shard: String(shard.plan.index) };
      yield gauge(
        'moldau_shard_up',
        'Whether the shard runs and has answered this scrape.',
        Number(this.#scraped.has(shard)),
        labels,
      );
      yield counter(
        'moldau_shard_restarts_total',
        'Times that the unit has started the shard again.',
        shard.restarts,
        labels,
      );
    }
  }

  async #scrape(shard: Shard): Promise<MetricFamilies[]> {
    if (shard.process?.status === undefined || this.#isSilent(shard)) return [];
    try {
      const families = await shard.process.ask({ kind: 'metrics' }, METRICS_TIMEOUT_MS);
      this.#scraped.add(shard);
      return [families];
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      this.#logger.warn('a scrape lacks the metrics of a shard', { reason: error.message });
      return [];
    }
  }

  /** The shard that answers for the unit. For a new shard, the controllers would say that nothing relies on it. */
  #speaker(): Shard | undefined {
    return this.#shards.find((shard) => shard.process?.hasJoined && !this.#isSilent(shard)) ?? this.#shards[0];
  }

  #isSilent({ process }: Shard): boolean {
    return (process?.silentMs ?? 0) > this.#silentMsMax;
  }
}
