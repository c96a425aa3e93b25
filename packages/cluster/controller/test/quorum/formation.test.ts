import { describe, expect, test } from 'vitest';
import { describeVoters, type Introduction, nextFormationStep } from '../../src/quorum/formation.ts';

const VOTERS = [1, 2, 3].map((nodeId) => ({ nodeId, address: `host${nodeId}:1` }));

function empty(nodeId: number, change: Partial<Introduction> = {}): Introduction {
  return {
    nodeId,
    directoryId: `d${nodeId}`,
    clusterId: undefined,
    configuredVoters: describeVoters(VOTERS),
    startedMs: 0,
    features: [],
    ...change,
  };
}

describe('quorum formation', () => {
  test('the node with the lowest id founds when all others are empty and have the same list', () => {
    const step = nextFormationStep(empty(1), VOTERS, [empty(2), empty(3)]);
    expect(step).toMatchObject({
      kind: 'found',
      voters: [{ directoryId: 'd1' }, { directoryId: 'd2' }, { directoryId: 'd3' }],
    });
  });

  test.each([
    ['one voter is missing', empty(1), [empty(2)]],
    ['another node has the lowest id', empty(2), [empty(1), empty(3)]],
    ['one has another list', empty(1), [empty(2), empty(3, { configuredVoters: '1@host1:1' })]],
    ['it is not a voter itself', empty(4), [empty(1), empty(2), empty(3)]],
  ])('a node waits when %s', (_, self, responses) => {
    expect(nextFormationStep(self, VOTERS, responses).kind).toBe('wait');
  });

  test('a node joins the cluster of any voter, whatever the others answer', () => {
    for (const self of [empty(1), empty(2), empty(4)]) {
      const step = nextFormationStep(self, VOTERS, [empty(3, { clusterId: 'c' })]);
      expect(step).toEqual({ kind: 'join', clusterId: 'c' });
    }
  });

  test('voters of different clusters are rejected', () => {
    const responses = [empty(2, { clusterId: 'c' }), empty(3, { clusterId: 'other' })];
    expect(() => nextFormationStep(empty(1), VOTERS, responses)).toThrow(/node 2 to c, node 3 to other/);
  });

  test('lists of voters are compared in a canonical form', () => {
    expect(describeVoters([...VOTERS].reverse())).toBe('1@host1:1,2@host2:1,3@host3:1');
  });
});
