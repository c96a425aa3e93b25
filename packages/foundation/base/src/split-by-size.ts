/** Yields the items in order, in parts of at most `sizeMax`. A larger item has a part of its own. No part is empty. */
export function* splitBySize<Item>(
  items: Iterable<Item>,
  sizeMax: number,
  sizeOf: (item: Item) => number,
): Generator<Item[], undefined> {
  const part: Item[] = [];
  let room = sizeMax;
  for (const item of items) {
    const size = sizeOf(item);
    if (size > room && part.length > 0) {
      yield part.splice(0);
      room = sizeMax;
    }
    part.push(item);
    room -= size;
  }
  if (part.length > 0) yield part;
}
