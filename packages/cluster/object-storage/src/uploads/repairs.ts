/**
 * Repairs: a leader checks the ranges where the bucket seems damaged, and uploads again whatever its disk still has of
 * them.
 */
import { counter, getOrCreate, type MetricSample } from '@moldau/base';
import type { SuspectsResponse, TierSuspect } from '@moldau/proto';
import type { PartitionManifest } from '../formats/partition-manifest.ts';
import { Probe } from '../reads/probe.ts';
import { firstOf, type OffsetRange } from '../reads/ranges.ts';
import { DamagedRange, RemoteLog } from '../reads/remote-log.ts';
import { expected } from './failures.ts';
import type { LedManifest } from './led-manifest.ts';
import { COMMIT_ROUNDS, gather, logOf, newWriter } from './rounds.ts';
import type { TieringContext } from './tiering-context.ts';
import { type Repaired, repair } from './tree/repair.ts';

/** The most damaged ranges that a broker reports to the storage coordinator at once. The scrub finds the others. */
const REPORTED_RANGES_MAX = 1000;

interface Attempts {
  /** The damage that the last repair has confirmed. */
  confirmed?: DamagedRange | undefined;
  /** The monotonic time before which no new repair begins. */
  restsUntilMs: number;
  /** The id of the storage coordinator's last report of damaged ranges that this leader has acted on. */
  reviewId?: number;
}

interface Result extends Repaired {
  /** The partition's ranges with possible damage when the repair began. */
  readonly noted: readonly OffsetRange[];
  readonly isChanged: boolean;
}

export class Repairs {
  readonly #context: TieringContext;
  readonly #attempts = new WeakMap<LedManifest, Attempts>();
  #unreported: TierSuspect[] = [];
  #exchangeMs = 0;
  #count = 0;
  #commitCount = 0;

  constructor(context: TieringContext) {
    this.#context = context;
  }

  /**
   * Repairs the partitions that have suspected damage. It runs as part of a round of uploads.
   *
   * @throws if the storage coordinator or the bucket does not answer
   */
  async step(leds: readonly LedManifest[]): Promise<void> {
    const { ports, bucket, limits, cache, commits, failures } = this.#context;
    const nowMs = ports.clock.nowMs();
    const left = leds.filter((led) => this.#isDue(led, nowMs)).reverse();
    if (left.length === 0) return;
    const out = await newWriter(this.#context);
    using probe = new Probe(ports, bucket, limits);
    const shared = { out, probe, budget: { bytes: COMMIT_ROUNDS * limits.roundBytes } };
    const results = new Map<LedManifest, Result>();
    const work = async (led: LedManifest): Promise<PartitionManifest> => {
      const { manifest, suspects: noted, unrepaired, partition } = led;
      const suspects = [...noted, ...unrepaired.map((each) => firstIn(manifest, each))];
      this.#attemptsOf(led).restsUntilMs = nowMs + limits.roundMs;
      const mayUpload = !partition.config.isCopyDisabled && partition.log.damagedAt === undefined;
      const log = mayUpload ? logOf(led) : { ...logOf(led), startOffset: Infinity };
      const task = { ...shared, log, suspects, isCompacted: partition.config.isCompacted };
      const repaired = await repair(new RemoteLog(cache, manifest), task);
      results.set(led, { ...repaired, noted, isChanged: repaired.manifest !== manifest });
      return repaired.manifest;
    };
    const { changes, outage } = await gather(
      this.#context,
      left,
      () => shared.budget.bytes > 0 && !out.hasFailed,
      work,
    );
    await out.finish();
    for (const { led } of changes) led.compaction = undefined;
    const committing = commits.commit(changes, out.generation).finally(() => {
      // Set `hasUnsavedRepair` even if the commit has failed, because the commit may still have taken effect.
      for (const { led } of changes) led.hasUnsavedRepair ||= results.get(led)?.replaced.length !== 0;
      this.#commitCount += changes.length;
    });
    const committed = new Set(await committing);
    for (const [led, result] of results) {
      if (!led.isCurrent || (result.isChanged && !committed.has(led))) continue;
      for (const { message } of result.replaced)
        failures.log('damaged records in object storage are uploaded again from the disk', led.partition, message);
      this.#settle(led, result);
    }
    if (outage !== undefined) throw outage;
  }

  /**
   * Reports damage to the storage coordinator, since restore points may have it too, and learns what the coordinator's
   * own regular check of the bucket (the scrub) has found.
   */
  async exchange(leds: readonly LedManifest[]): Promise<void> {
    const { ports, limits, coordinator, failures } = this.#context;
    if (ports.clock.nowMs() < this.#exchangeMs) return;
    this.#exchangeMs = ports.clock.nowMs() + limits.roundMs;
    try {
      const unsaved = leds.filter((led) => led.hasUnsavedRepair);
      const commitCount = this.#commitCount;
      const found = [...this.#unreported];
      const response = await coordinator.exchangeSuspects(found);
      this.#unreported = this.#unreported.slice(found.length);
      this.#take(leds, response);
      if (unsaved.length > 0) await coordinator.save();
      // Count the repairs as saved only if no further repair was committed meanwhile. The saved cluster manifest may
      // lack such a repair.
      if (this.#commitCount === commitCount) for (const led of unsaved) led.hasUnsavedRepair = false;
    } catch (error) {
      const waiting = leds.find((led) => led.hasUnsavedRepair || led.damage !== undefined);
      const { message } = expected(error);
      if (waiting !== undefined)
        failures.log(
          'damage in the bucket could not be reported to the storage coordinator; retrying',
          waiting.partition,
          message,
        );
    }
  }

  *samples(): Iterable<MetricSample> {
    yield counter('moldau_storage_repairs_total', 'Damaged ranges in the bucket that were uploaded again', this.#count);
  }

  #take(leds: readonly LedManifest[], { reviewId, suspects }: SuspectsResponse): void {
    const byName = new Map<string, TierSuspect[]>();
    for (const each of suspects) getOrCreate(byName, `${each.tierId}/${each.partition}`, () => []).push(each);
    for (const led of leds) {
      const ranges = byName.get(`${led.key.tierId}/${led.key.partition}`) ?? [];
      if ((ranges.length === 0 && led.unrepaired.length === 0) || this.#attemptsOf(led).reviewId === reviewId) continue;
      this.#attemptsOf(led).reviewId = reviewId;
      // Report the damage again: the previous storage coordinator may have ended before it stored the report.
      if (ranges.length === 0) this.#report(led, led.unrepaired);
      // Check known damage again too, since an object may have been put back.
      led.suspect([...ranges, ...led.unrepaired.map((each) => firstIn(led.manifest, each))]);
    }
  }

  #isDue(led: LedManifest, nowMs: number): boolean {
    const attempts = this.#attempts.get(led);
    const met = [led.damage, led.failure]
      .filter((each) => each instanceof DamagedRange)
      .filter((each) => each !== attempts?.confirmed);
    if (met.length > 0) led.suspect(met.map((each) => firstIn(led.manifest, each)));
    if (led.suspects.length === 0) return false;
    return led.isReady && nowMs >= (attempts?.restsUntilMs ?? 0);
  }

  #settle(led: LedManifest, { replaced, remaining, uncheckedFrom, noted }: Result): void {
    const attempts = this.#attemptsOf(led);
    const known = led.unrepaired;
    this.#count += replaced.length;
    led.unrepaired = [...remaining, ...known.filter(({ base }) => base >= uncheckedFrom)].slice(0, REPORTED_RANGES_MAX);
    // Keep the first report of the damage, which may say more about its cause.
    if (!led.unrepaired.some(({ end }) => end === led.damage?.end)) led.damage = led.unrepaired[0];
    if (led.failure instanceof DamagedRange && led.unrepaired.length === 0) led.failure = undefined;
    attempts.confirmed = led.damage;
    // Forget the ranges with possible damage that this repair has checked, unless new ranges were added during the
    // repair.
    if (led.suspects === noted)
      led.suspects = noted.flatMap(({ base, end }) =>
        end > uncheckedFrom ? { base: Math.max(base, uncheckedFrom), end } : [],
      );
    if (uncheckedFrom < Infinity) attempts.restsUntilMs = 0;
    const news = [...remaining.filter(({ end }) => !known.some((each) => each.end === end)), ...replaced];
    this.#report(led, news);
    if (news.length > 0) this.#exchangeMs = 0;
    if (news.length > 0 && led.damage !== undefined)
      this.#context.failures.log('records in object storage are damaged', led.partition, led.damage.message);
  }

  #report({ key, manifest }: LedManifest, ranges: readonly OffsetRange[]): void {
    const room = REPORTED_RANGES_MAX - this.#unreported.length;
    this.#unreported.push(...ranges.slice(0, room).map((each) => ({ ...key, ...firstIn(manifest, each) })));
  }

  #attemptsOf(led: LedManifest): Attempts {
    const attempts = this.#attempts.get(led) ?? { restsUntilMs: 0 };
    this.#attempts.set(led, attempts);
    return attempts;
  }
}

function firstIn({ start }: PartitionManifest, { base, end }: OffsetRange): OffsetRange {
  return firstOf({ base: Math.max(base, start), end });
}
