import { expect, test } from 'vitest';
import { clusterGraph } from '../src/flow/flow-graph.ts';

test('flow: a producer with the default client id is marked as unnamed', () => {
  const produced = new Map(['moldau', 'shop'].map((clientId) => [clientId, new Map([['orders', 1]])]));
  const idle = { reports: [], groups: [], queues: [], received: new Map(), done: new Map(), consumed: new Map() };
  const { nodes } = clusterGraph({ ...idle, topics: ['orders'], plumbing: new Set(), produced });
  expect(nodes.filter(({ kind }) => kind === 'producer')).toMatchObject([
    { name: 'moldau', note: 'no clientId' },
    { name: 'shop', note: '' },
  ]);
});
