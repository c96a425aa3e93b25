/** A reader that lags has many marks ahead. With more, time advances for it in larger steps. */
const MARKS_MAX = 128;

/** What holds for the records of a partition from an offset on. */
export interface Mark {
  readonly offset: bigint;
  /** None of them is before this time, if the sources are in order. */
  readonly timeMs: number;
}

/** The marks of one partition, in the order of their offsets and times. */
export class Marks {
  readonly #marks: Mark[] = [];

  add({ offset, timeMs }: Mark): void {
    const marks = this.#marks;
    const last = marks.at(-1);
    if (last !== undefined && timeMs <= last.timeMs) return;
    if (last?.offset === offset) marks.pop();
    marks.push({ offset, timeMs });
    if (marks.length <= MARKS_MAX) return;
    const gaps = marks.slice(2).map((after, index) => Number(after.offset - (marks[index]?.offset ?? 0n)));
    marks.splice(1 + gaps.indexOf(Math.min(...gaps)), 1);
  }

  /** Returns the last mark that a reader at this position has reached. */
  at(position: bigint): Mark | undefined {
    return this.#marks.findLast(({ offset }) => offset <= position);
  }

  /** Forgets the marks that no reader needs after this offset is committed. */
  trim(committed: bigint): void {
    this.#marks.splice(
      0,
      Math.max(
        0,
        this.#marks.findLastIndex(({ offset }) => offset <= committed),
      ),
    );
  }
}
