import { expect, test } from 'vitest';
import {
  advanceImage,
  applyBatch,
  briefHistoryOf,
  type ClusterImage,
  compareHistories,
  decodeSnapshot,
  EMPTY_IMAGE,
  encodeSnapshot,
  hasUnrecoveredBatches,
  historyOf,
  markRecords,
  recoveredImage,
} from '../src/index.ts';

const UNMARKED: ClusterImage = { ...EMPTY_IMAGE, clusterId: 'same', offset: 1 };

/** Adds a term with its empty entry, and this many batches. */
function term(before: ClusterImage, writer: string, batches: number): ClusterImage {
  const epoch = before.epoch + 1;
  let image = advanceImage(before, { offset: before.offset + 1, epoch });
  for (let count = 0; count < batches; count++) {
    const at = { offset: image.offset + 1, epoch };
    const records = markRecords(image, { ...at, id: `${writer}${epoch}` });
    image = applyBatch(image, { version: 1, records, timestampMs: 0 }, at).image;
  }
  return decodeSnapshot(encodeSnapshot(image));
}

const compare = (quorum: ClusterImage, broker: ClusterImage) =>
  compareHistories(historyOf(quorum), briefHistoryOf(broker));
const [copy, real] = [term(UNMARKED, 'a', 3), term(UNMARKED, 'a', 6)];

test('history: no two points of one history differ, also after marks were dropped', () => {
  const images = [UNMARKED];
  for (let count = 0; count < 110; count++) images.push(term(images.at(-1) ?? UNMARKED, 'a', count % 3));
  for (const quorum of images)
    expect(images.map((broker) => compare(quorum, broker))).toEqual(
      images.map(({ offset }) => (offset <= quorum.offset ? 'includes' : 'behind')),
    );
  expect(historyOf(images.at(-1) ?? UNMARKED).marks).toHaveLength(64);
});

test.each([1, 2, 3, 6, 20])('history: empty disks and old copies differ after %i batches', (batches) => {
  expect(compare(term(UNMARKED, 'b', batches), real)).toBe('differs');
  expect(compare(term(UNMARKED, 'b', batches), { ...UNMARKED, offset: 8, epoch: 1 })).toBe('differs');
  expect(compare(term(copy, 'b', batches), real)).toBe('differs');
  expect(compare(term(copy, 'b', batches), term(copy, 'a', 2))).toBe('differs');
});

test('history: a recovery replaces newer metadata, which a broker can tell even after a second one', () => {
  const first = recoveredImage(copy, '1000-x');
  const recovered = recoveredImage(term(first, 'b', 1), '2000-y');
  expect([compare(first, real), compare(real, first), compare(first, recoveredImage(copy, '1000-z'))]).toEqual([
    'includes',
    'behind',
    'differs',
  ]);
  expect([copy, real, first].map((own) => hasUnrecoveredBatches({ own, recovered }))).toEqual([false, true, false]);
});
