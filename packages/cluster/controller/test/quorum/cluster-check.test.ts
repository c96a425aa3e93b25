import { expect, test } from 'vitest';
import { judgeCluster } from '../../src/quorum/cluster-check.ts';

const VOTERS = [1, 2, 3].map((nodeId) => ({ nodeId, address: `host${nodeId}:1` }));

test.each([
  ['no voter answers', VOTERS, [], 'same'],
  ['all belong to its cluster', VOTERS, ['own', 'own'], 'same'],
  ['some are new', VOTERS, ['own', undefined], 'same'],
  ['one belongs to another cluster', VOTERS, ['own', 'other'], 'strangers'],
  ['one belongs to another cluster and one is silent', VOTERS, ['other'], 'strangers'],
  ['all belong to different clusters', VOTERS, ['other', 'third'], 'strangers'],
  ['most belong to another cluster', VOTERS, ['other', 'other'], 'foreign'],
  ['one of two belongs to another cluster', VOTERS.slice(0, 2), ['other'], 'strangers'],
  ['the only voter, asked by an observer, belongs to another cluster', VOTERS.slice(0, 1), ['other'], 'foreign'],
] as const)('cluster check: the verdict when %s', (_, voters, clusterIds, verdict) => {
  const responses = clusterIds.map((clusterId, index) => ({
    nodeId: index + 2,
    directoryId: `d${index}`,
    clusterId,
    configuredVoters: '',
    startedMs: 0,
    features: [],
  }));
  expect(judgeCluster('own', voters, responses).kind).toBe(verdict);
});
