import { ReplicaLog } from './replica-log.ts';

interface Copy {
  /** Directory of this log alone. */
  readonly directory: string;
  readonly log: ReplicaLog;
  isGivenUp: boolean;
}

/**
 * One broker's copies of one partition. There is usually one log. There may be more after a data directory was
 * unavailable; the broker then serves the log that it opened or created last and has not given up since.
 */
export class ReplicaCopies {
  /** The last copy is the served one. */
  readonly #copies: Copy[] = [];

  get served(): ReplicaLog {
    return this.#copies.at(-1)?.log ?? this.serve('');
  }

  /** Returns all copies with their directories. Copies that were given up are included; they are empty. */
  all(): readonly Readonly<Copy>[] {
    return this.#copies;
  }

  /** Directory of the served copy; undefined if none is left. */
  get place(): string | undefined {
    return this.#copies.findLast(({ isGivenUp }) => !isGivenUp)?.directory;
  }

  at(directory: string): ReplicaLog {
    return this.#copies.find((copy) => copy.directory === directory)?.log ?? this.serve(directory);
  }

  /** Records that the broker has opened or created this copy. */
  serve(directory: string): ReplicaLog {
    const copy = this.#take(directory);
    copy.isGivenUp = false;
    this.#copies.push(copy);
    return copy.log;
  }

  /** Records that a move has made this copy of the served one. It is served once that one is given up. */
  addCopy(directory: string): void {
    const log = this.served.copy();
    this.#take(directory);
    this.#copies.splice(-1, 0, { directory, log, isGivenUp: false });
  }

  /** Records that the log continues in another directory. */
  move({ from, to }: { readonly from: string; readonly to: string }): void {
    this.#take(to);
    const copy = this.#take(from);
    this.#copies.push({ ...copy, directory: to });
    this.giveUp(from);
  }

  /** Records that the broker has deleted this copy or put it aside. */
  giveUp(directory: string): void {
    const copy = this.#take(directory);
    copy.log.resetTo(0);
    copy.isGivenUp = true;
    this.#copies.unshift(copy);
  }

  #take(directory: string): Copy {
    const index = this.#copies.findIndex((copy) => copy.directory === directory);
    const [copy] = index < 0 ? [] : this.#copies.splice(index, 1);
    return copy ?? { directory, log: new ReplicaLog(), isGivenUp: false };
  }
}
