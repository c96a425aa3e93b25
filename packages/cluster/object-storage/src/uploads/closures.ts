/**
 * Before a tiered topic is deleted, its partitions are closed: they reject new batches. If the leader then hears
 * nothing more, the deletion may still be on its way to the controller, or in the controller's log. So a timeout alone
 * never reopens a partition. Instead the leader asks for a new leader epoch, in which the late deletion fails.
 */
import { type Ports, RequestError, type Timer } from '@moldau/base';
import { type ClusterImage, partitionOf } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import type { ControllerAccess, Partition } from '../broker-view.ts';

const RETRY_MS = 1000;

interface ClosureParts {
  readonly image: () => ClusterImage;
  readonly controllers: ControllerAccess;
}

type Closure = NonNullable<Partition['closure']>;

export class Closures {
  readonly #ports: Ports;
  readonly #parts: ClosureParts;
  readonly #timers = new Set<Timer>();
  #isStopped = false;

  constructor(ports: Ports, parts: ClosureParts) {
    this.#ports = ports;
    this.#parts = parts;
  }

  /**
   * Makes the partitions reject new batches, because their topic is about to be deleted. A repeated request changes
   * nothing.
   */
  begin(all: readonly Partition[], { id, ms }: { readonly id: number; readonly ms: number }): void {
    const [closure, partitions] = [{ id }, all.filter((partition) => partition.closure?.id !== id)];
    for (const partition of partitions) partition.closure = closure;
    this.#renewAfter(ms, partitions, closure);
  }

  /** Lets the partitions accept batches again, after the deletion of their topic has certainly failed. */
  cancel(partitions: readonly Partition[], id: number): void {
    for (const partition of partitions) if (partition.closure?.id === id) partition.closure = undefined;
  }

  stop(): void {
    this.#isStopped = true;
    for (const timer of this.#timers) timer.cancel();
  }

  #renewAfter(delayMs: number, partitions: readonly Partition[], closure: Closure): void {
    if (this.#isStopped || partitions.length === 0) return;
    const timer = this.#ports.timers.after(delayMs, () => {
      this.#timers.delete(timer);
      this.#renew(partitions, closure).catch(this.#ports.stopProcess);
    });
    this.#timers.add(timer);
  }

  async #renew(all: readonly Partition[], closure: Closure): Promise<void> {
    const image = this.#parts.image();
    const closed = all.filter(
      (each) =>
        each.closure === closure &&
        partitionOf(image, each.topicId, each.partition)?.leaderEpoch === each.state.leaderEpoch,
    );
    if (closed.length === 0) return;
    try {
      const partitions = closed.map(({ state }) => state);
      await this.#parts.controllers.changeMetadata(ControllerService.renewLeaders, { partitions });
    } catch (err) {
      if (!(err instanceof RequestError)) throw err;
      this.#ports.logger.warn(
        'partitions reject new records until a controller has decided whether their topic is deleted',
        { err },
      );
    }
    this.#renewAfter(RETRY_MS, closed, closure);
  }
}
