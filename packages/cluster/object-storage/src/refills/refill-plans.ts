/**
 * The leader's side of refills, in which replicas download older records that they lack from the bucket. The leader
 * finds out which records the disks should keep, and tells the replicas that ask.
 */
import { RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import { type PlanRefillRequest, type RefillPlan, TierRefillsService } from '@moldau/proto';
import { awaitsFirstCompaction } from '../formats/partition-manifest.ts';
import { RemoteLog } from '../reads/remote-log.ts';
import { expected } from '../uploads/failures.ts';
import type { LedManifest } from '../uploads/led-manifest.ts';
import type { TieringContext } from '../uploads/tiering-context.ts';

/** The error code of a plan that waits for the first compaction in the bucket. */
export const AWAITS_COMPACTION = 'REPLICA_NOT_AVAILABLE';

type FindLed = (replica: Pick<PlanRefillRequest, 'topicId' | 'partition'>) => LedManifest | undefined;

export class RefillPlans {
  readonly #context: TieringContext;
  readonly #find: FindLed;

  constructor(context: TieringContext, find: FindLed) {
    this.#context = context;
    this.#find = find;
  }

  handler(): RpcHandler {
    return unaryHandler(TierRefillsService.planRefill, (request) =>
      this.plan(request).catch((cause: unknown) => {
        if (cause instanceof RequestError) throw cause;
        throw new RequestError('OFFSET_NOT_AVAILABLE', expected(cause).message, { cause });
      }),
    );
  }

  /**
   * Finds out which records the disks should keep, for the partitions in which a replica may lack some. Each partition
   * is checked at most once in `roundMs`.
   */
  async measureDoubted(leds: readonly LedManifest[]): Promise<void> {
    const { ports, limits, failures } = this.#context;
    for (const led of leds) {
      if (!led.isReady || ports.clock.nowMs() < led.kept.dueMs || !led.kept.isInDoubt(led.manifest)) continue;
      led.kept.dueMs = ports.clock.nowMs() + limits.roundMs;
      await this.#measure(led).catch((error: unknown) => {
        const { message } = expected(error);
        failures.log(
          'the leader cannot find out from the bucket which records the disks should keep',
          led.partition,
          message,
        );
      });
    }
  }

  /** Tells a replica which records it should download. @throws RequestError, errors of object storage */
  async plan(request: PlanRefillRequest): Promise<RefillPlan> {
    await this.#measure(this.#ledOf(request));
    const { manifest, kept, partition } = this.#ledOf(request);
    const range = kept.of(manifest);
    if (range === undefined) throw new RequestError('OFFSET_NOT_AVAILABLE', 'the local retention has just changed');
    // Reject the request until the first upload of the log has been compacted in the bucket. Until then the bucket may
    // have values whose tombstones another replica has already removed.
    if (partition.config.isCompacted && awaitsFirstCompaction(manifest))
      throw new RequestError(AWAITS_COMPACTION, 'the copy in object storage waits for its first compaction');
    return { manifest, ...range };
  }

  async #measure(led: LedManifest): Promise<void> {
    const { cache, ports, publish } = this.#context;
    if (!led.kept.hasLocalRetention) return;
    await led.kept.measure(new RemoteLog(cache, led.manifest), ports.clock.wallMs());
    if (led.isCurrent) publish(led);
  }

  #ledOf(request: PlanRefillRequest): LedManifest {
    const led = this.#find(request);
    if (led?.leaderEpoch !== request.leaderEpoch || led.key.tierId !== request.tierId || !led.isReady)
      throw new RequestError('OFFSET_NOT_AVAILABLE', 'the leader does not know yet what object storage has');
    return led;
  }
}
