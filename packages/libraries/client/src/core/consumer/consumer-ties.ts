import type { AbortSignalLike } from '@moldau/base';
import type { MoldauError } from '../base/errors.ts';
import { LinkedAbortController } from '../base/waiting.ts';
import type { MoveListener, Standby } from '../cluster/standby.ts';

/**
 * What reads a consumer, which decides when its client closes it. A `closing-loop` is the one whose body calls `close`.
 * It is `none` also for a run or loop that is part of another handler.
 */
export type ConsumerUse = 'run' | 'closing-loop' | 'group-loop' | 'loop' | 'none';

/** The client, as its consumers see it. */
export interface ConsumerOwner {
  readonly isClosed: () => boolean;
  /** The client must close the consumer. `use` tells when. */
  readonly onBusy: (use: () => ConsumerUse) => void;
  readonly onIdle: () => void;
}

interface TieParts {
  readonly owner: ConsumerOwner;
  readonly use: () => ConsumerUse;
  readonly signal: AbortSignalLike | undefined;
  readonly onAbort: (reason: MoldauError) => void;
  readonly standby: Standby | undefined;
  readonly onMoved: MoveListener['onMoved'];
}

/**
 * The references that the client, the caller's signal and the standby have to a consumer. A consumer that nothing reads
 * is untied, so that it can be collected. When it is tied again, it learns what has happened meanwhile.
 */
export class ConsumerTies {
  readonly #parts: TieParts;
  #untie: (() => void) | undefined;
  #replayMoves: ((listener: MoveListener) => void) | undefined;

  constructor(parts: TieParts) {
    this.#parts = parts;
  }

  tie(): void {
    if (this.#untie !== undefined) return;
    const { owner, use, signal, onAbort, standby, onMoved } = this.#parts;
    const link = new LinkedAbortController(signal);
    const passOn = (): void => link.reason && onAbort(link.reason);
    const stopListening = standby?.listen({ onMoved });
    this.#untie = () => {
      link.unlink();
      stopListening?.();
      this.#replayMoves = standby?.recordMoves();
      owner.onIdle();
    };
    owner.onBusy(use);
    link.addEventListener('abort', passOn);
    passOn();
    this.#replayMoves?.({ onMoved });
    this.#replayMoves = undefined;
  }

  untie(): void {
    this.#untie?.();
    this.#untie = undefined;
  }
}
