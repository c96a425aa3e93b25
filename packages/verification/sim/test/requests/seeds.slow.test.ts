import { assert } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import { NIGHTLY, sampled } from '@moldau/sim-host/test-tier';
import { expect, test } from 'vitest';
import { RequestCluster } from '../../src/requests/request-cluster.ts';
import { runRequests } from '../../src/requests/run-requests.ts';
import { addTally, byName, type Tally } from '../../src/requests/tally.ts';

const REQUESTS = 4_000;
/** Each is accepted only after a valid sequence of other requests. */
const DEEP = [
  'SyncGroup',
  'Api/GroupHeartbeat',
  'EndTxn',
  'TxnOffsetCommit',
  'ShareAcknowledge',
  'KeyApi/ReadKeys',
  'MirrorApi/AppendMirrored',
  'Controller/AlterPartition',
  'Replication/Replicate',
];

/** Each seed draws other rights for its user. */
const SEEDS = sampled([3, 1, 2], 1);
const total: Tally = {};
const seen: string[] = [];

test.each(SEEDS)('generated requests: no node ends, seed %i', async (seed) => {
  const isTiered = seed === 3;
  const { failure, tally, rights } = await runRequests({ seed, requests: REQUESTS, isTiered });
  expect(
    failure?.stack,
    `npm run sim -- --requests ${REQUESTS} --seed ${seed}${isTiered ? ' --tiered' : ''}`,
  ).toBeUndefined();
  addTally(total, tally);
  seen.push(rights);
});

test('generated requests: these seeds together have all rights, send every request, and get deep', NIGHTLY, () => {
  expect(seen.sort()).toEqual(['all', 'few', 'open']);
  const rows = byName(total);
  expect(rows.flatMap(({ unsent }) => unsent)).toEqual([]);
  const accepted = rows.filter((row) => row.accepted > 0).map(({ name }) => name);
  expect(accepted).toEqual(expect.arrayContaining(DEEP));
  expect(accepted.length).toBeGreaterThan(0.8 * rows.length);
});

test('generated requests: a seed gives the same run twice', async () => {
  const options = { seed: 6, requests: 600 };
  expect(await runRequests(options)).toEqual(await runRequests(options));
});

type Ports = Awaited<ReturnType<RequestCluster['client']>>;

function spin(ports: Ports): void {
  ports.timers.after(0, () => spin(ports));
}

test.for([
  {
    what: 'a failed assertion',
    told: 'broken',
    act: ({ timers }: Ports) => timers.after(1, () => assert(false, 'broken')),
  },
  { what: 'an error in a log', told: 'out of service', act: ({ logger }: Ports) => logger.error('out of service') },
  { what: 'a busy loop', told: 'busy loop', act: spin },
])('generated requests: $what fails the run', async ({ act, told }) => {
  const cluster = new RequestCluster(new SimRandom(1), false);
  act(await cluster.client('host'));
  await expect(cluster.run({ ms: 1_000, events: 100 })).rejects.toThrow(told);
});
