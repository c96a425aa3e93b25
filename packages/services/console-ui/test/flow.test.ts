import type { FlowEdge, FlowNode } from '@moldau/console';
import type { Problem } from '@moldau/gateway';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { edgeKey, excerptAround, wholeOf } from '../src/flow/excerpt.ts';
import { layOut, shapeOf } from '../src/flow/layout.ts';
import { troublesOf } from '../src/flow/troubles.ts';

const chain = (...ids: string[]): FlowEdge[] => ids.slice(1).map((to, at) => ({ from: ids[at] ?? '', to, rate: 1 }));

test('excerpt: of 700 topics it shows the one with trouble and the first by name, and counts the others', () => {
  const edges = [...Array(700).keys()].flatMap((at) => chain(`t${100 + at}`, 'all'));
  const { nodeIds, folds } = excerptAround('all', edges, ({ from }) => from === 't650');
  expect(nodeIds.slice(0, 3)).toEqual(['all', 't650', 't100']);
  expect(folds).toMatchObject([{ nodeId: 'all', side: 'from', hidden: { length: 701 - nodeIds.length } }]);
});

test('picture: in any flow each neighbour is shown or counted, boxes stay apart, and order and figures move nothing', async () => {
  const pairs = fc.uniqueArray(fc.tuple(fc.nat(30), fc.nat(30)), { selector: String, maxLength: 70, size: 'max' });
  const check = fc.property(pairs, (numbers) => {
    const edges = numbers.flatMap(([from, to]) => chain(`${from}`, `${to}`));
    const excerpt = excerptAround('0', edges, () => false);
    expect(excerpt.nodeIds.length).toBeLessThanOrEqual(20);
    const folded = excerpt.folds.reduce((sum, { hidden }) => sum + hidden.length - 1, 0);
    const near = edges.filter(({ from, to }) => excerpt.nodeIds.includes(from) || excerpt.nodeIds.includes(to));
    const aside = [...(excerpt.asides?.values() ?? [])].reduce((sum, count) => sum + count, 0);
    expect(excerpt.edges.length + folded + aside).toBe(near.length);

    const later = edges.toReversed().map((edge) => ({ ...edge, rate: null }));
    const shape = shapeOf(excerpt, 1000);
    expect(
      shapeOf(
        excerptAround('0', later, () => false),
        1000,
      ),
    ).toEqual(shape);
    const { boxes, lines } = layOut(shape, 1000);
    const overlapping = boxes.filter((one) =>
      boxes.some(
        (other) =>
          other !== one &&
          Math.abs(one.x - other.x) < (one.width + other.width) / 2 &&
          Math.abs(one.y - other.y) < (one.height + other.height) / 2,
      ),
    );
    expect(overlapping).toEqual([]);
    expect([...lines.values()].filter(({ path }) => !/^M[-\d. eLQ]+$/.test(path))).toEqual([]);
  });
  await fc.assert(check, { numRuns: 15 });
});

test('picture: a cycle runs from its source, across a wide screen and down a phone', () => {
  const ids = ['source', 'prices', 'app', 'a-orders'];
  const at = (roomPx: number) => layOut(shapeOf(wholeOf(chain(...ids, 'app')), roomPx), roomPx);
  for (const roomPx of [1400, 360]) {
    expect(at(roomPx).boxes.map(({ id }) => id)).toEqual(ids);
    expect(at(roomPx).width).toBeLessThanOrEqual(roomPx);
  }
  expect(at(1400).height).toBeLessThan(at(360).height);
});

test('troubles: a stuck group marks its connector and its edge, and a broken partition its topic', () => {
  const sink: FlowNode = { id: 'connector:out', kind: 'connector', name: 'out', note: '', alias: 'group:connect-out' };
  const places = (subject: Problem['subject']): string[] => {
    const problem = { subject, affected: [], topics: [{ topic_name: 'orders' }] };
    return [...troublesOf([problem as unknown as Problem], [sink]).keys()];
  };
  const ofGroup = places({ kind: 'group', name: 'connect-out' });
  expect(ofGroup).toEqual(expect.arrayContaining([sink.id, edgeKey({ from: 'topic:orders', to: sink.id })]));
  expect(ofGroup).not.toContain('topic:orders');
  expect(places(null)).toEqual(['topic:orders']);
});
