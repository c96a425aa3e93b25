import type { Denial } from '@moldau/base';

/** The items of a request, divided into those that are served and those that are denied. */
export class Screening<Item> {
  readonly allowed: readonly Item[];
  readonly #items: readonly { readonly item: Item; readonly denial: Denial | undefined }[];

  constructor(items: readonly Item[], rejectionOf: (item: Item) => Denial | undefined) {
    this.#items = items.map((item) => ({ item, denial: rejectionOf(item) }));
    this.allowed = this.#items.filter(({ denial }) => denial === undefined).map(({ item }) => item);
  }

  /**
   * Returns results and denials in the order of the request. The list ends at the first allowed item without a result.
   *
   * @param results in the order of {@link allowed}
   */
  merge<Result>(results: readonly Result[], rejected: (denial: Denial, item: Item) => Result): Result[] {
    const served = results.values();
    const merged: Result[] = [];
    for (const { item, denial } of this.#items) {
      const next = denial === undefined ? served.next() : { done: false as const, value: rejected(denial, item) };
      if (next.done === true) break;
      merged.push(next.value);
    }
    return merged;
  }
}
