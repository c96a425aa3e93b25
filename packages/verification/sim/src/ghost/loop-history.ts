import type { Delivery } from '@moldau/client';

/** The parts of a record that a dead letter must keep. */
export interface RecordContent {
  readonly key: string | null;
  readonly value: string | null;
  /** `name=value` of each header, in order. */
  readonly headers: readonly string[];
}

/** A record of the input topic. */
export interface LoopInput extends RecordContent {
  /** `partition@offset` */
  readonly name: string;
  /** Number of leader epochs that its partition has begun since it was appended. */
  readonly leaderChanges: number;
}

/** A record of the dead-letter topic, without the headers that the broker has added. */
export interface DeadLetter extends RecordContent {
  /** Name of the input that these headers give. */
  readonly input: string;
  /** Whether they say that the content is missing. */
  readonly isMarked: boolean;
}

/** The outcome of a consumer group that has committed all its inputs. */
export interface GroupAudit {
  readonly kind: 'group-audit';
  readonly delivery: Delivery;
  readonly inputs: readonly LoopInput[];
  /** The name of its input for each visible result. */
  readonly results: readonly string[];
  /** Sum of `concurrency` over all ends of processes, failed runs and losses of partitions. */
  readonly interruptedMax: number;
}

/** The outcome of a share group that has finished all its inputs. */
export interface WorkerAudit {
  readonly kind: 'worker-audit';
  readonly inputs: readonly LoopInput[];
  /** The name of its input for each handler that has returned. */
  readonly results: readonly string[];
  readonly deadLetters: readonly DeadLetter[];
  /** `max.message.bytes` of the dead-letter topic. */
  readonly deadLetterBytesMax: number;
}

/** An event in the life of a program that runs a loop of `@moldau/client`. */
export type LoopEvent =
  | GroupAudit
  | WorkerAudit
  /** A loop has ended without an error. `isAsked`: its program had told it to end. */
  | { readonly kind: 'returned'; readonly host: string; readonly isAsked: boolean }
  /** The loops have not finished on the healed cluster. */
  | { readonly kind: 'standing'; readonly what: string };

/** Returns a function that gives each event once over repeated calls. */
export function loopEvents(): (events: readonly LoopEvent[]) => Iterable<LoopEvent> {
  let next = 0;
  return (events) => {
    const first = next;
    next = events.length;
    return first === next ? [] : events.slice(first);
  };
}
