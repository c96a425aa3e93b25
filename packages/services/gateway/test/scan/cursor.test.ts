import { expect, test } from 'vitest';
import { cursorText, parseCursor } from '../../src/scan/cursor.ts';

test.each([0, 2 ** 52 - 1, 2 ** 52, 2 ** 53 - 2])('scan cursor: a range from offset %d survives its text', (start) => {
  const cursor = {
    order: 'oldest',
    topicChecksum: 7,
    total: 1,
    ranges: [{ partition: 2, start, end: start + 1 }],
  } as const;
  expect(parseCursor(cursorText(cursor))).toEqual(cursor);
});
