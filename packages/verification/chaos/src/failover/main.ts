/**
 * npm run failover: produces to a local cluster while nodes are killed with -9 and restarted, then reads everything
 * back. Exits with code 1 if an acknowledged record is missing, duplicated or out of order, or if a node crashes.
 */

import { mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient, string } from '@moldau/client';
import { ensureTopic, runScript } from '@moldau/harness';
import { checkHistory, type ReadRecord, type SentRecord } from '@moldau/history';
import { LocalCluster } from '@moldau/local-cluster';
import { judgeNodeExit } from '../exits.ts';
import { AckGaps } from '../report/ack-gaps.ts';
import { readBack } from '../workloads/read-back.ts';
import { SteadyLoad } from '../workloads/steady-load.ts';
import { FAILOVER_USAGE, type FailoverOptions, failoverOptions } from './failover-options.ts';
import { type KillKind, type KillReport, killOnce } from './rounds.ts';

const TOPIC = 'failover';
const PARTITIONS = 6;
const KEYS = 64;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

await runScript({ usage: FAILOVER_USAGE, read: failoverOptions, run: main });

async function main(options: FailoverOptions): Promise<number> {
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-failover-'));
  let hasCrashed = false;
  const cluster = await LocalCluster.start(
    { data, brokers: 3, controllers: 3, port: 0, restart: options.supervised },
    {
      onError: (node, message) => say(`  ${node}: ${message}`),
      onChange: (node, exit) => {
        const verdict = exit && judgeNodeExit(node, exit);
        if (verdict?.result !== 'violated') return;
        hasCrashed = true;
        say(`  ${verdict.detail}`);
      },
    },
  );
  let passed = false;
  try {
    await cluster.untilReady();
    passed = await run(cluster, options);
  } finally {
    await cluster.close();
    passed &&= !hasCrashed;
    // Data of a failed run is kept for analysis.
    if (passed) await rm(data, { recursive: true });
    else say(`logs and data: ${data}`);
  }
  return passed ? 0 : 1;
}

async function run(cluster: LocalCluster, { rounds, rate, supervised, allAtOnce }: FailoverOptions): Promise<boolean> {
  await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'failover' });
  await ensureTopic(client, { name: TOPIC, partitions: PARTITIONS, replicationFactor: 3 });
  const gaps = new AckGaps(PARTITIONS, performance.now());
  const producer = client.producer({ key: string(), value: string() });
  const sent: SentRecord[] = [];
  const onSettled = (record: SentRecord): void => void sent.push(record);
  const load = new SteadyLoad(producer, { topic: TOPIC, recordsPerSecond: rate, keys: KEYS, gaps, onSettled });
  const kinds: KillKind[] = allAtOnce ? ['all brokers'] : ['follower', 'leader', 'controller'];
  const reports: KillReport[] = [];
  for (let round = 1; round <= rounds; round++) {
    for (const kind of kinds) {
      const report = await killOnce({ cluster, client, topic: TOPIC, gaps, supervised }, kind);
      reports.push(report);
      say(`round ${round}  ${line(report)}`);
    }
  }
  await load.finish();
  for (const text of summary(reports)) say(text);
  const found: ReadRecord[] = [];
  await readBack(client, TOPIC, (record) => found.push(record));
  return printVerdict(sent, found);
}

function printVerdict(sent: readonly SentRecord[], found: readonly ReadRecord[]): boolean {
  const verdict = checkHistory(sent, found);
  const { acknowledged, unknown, unknownFound, read, counts, violations } = verdict;
  say(
    `${acknowledged} acknowledged, ${unknown} of unknown outcome (${unknownFound} of them in the log), ${read} read back`,
  );
  for (const { kind, message } of violations) say(`  ${kind}: ${message}`);
  say(
    Object.entries(counts)
      .map(([kind, count]) => `${count} ${kind}`)
      .join(', '),
  );
  return violations.length === 0 && acknowledged > 0;
}

function line({ kind, victims, proof, ledCount, ledGapMs, otherGapMs, healedMs }: KillReport): string {
  const led = ledCount > 0 ? `${ledGapMs.toFixed(0)} ms on ${ledCount} led, ` : '';
  return (
    `${kind.padEnd(10)} ${victims}; ${proof}; longest gap ${led}${otherGapMs.toFixed(0)} ms on others; ` +
    `all in sync ${healedMs.toFixed(0)} ms after the restart`
  );
}

/** A killed broker counts as leader for the partitions that it led, and as follower for the others. */
function summary(reports: readonly KillReport[]): string[] {
  const longest = (what: string, of: readonly KillReport[], gap: (report: KillReport) => number): string[] =>
    of.length === 0 ? [] : [`longest gap, ${what}: ${Math.max(...of.map(gap)).toFixed(0)} ms over ${of.length} kills`];
  const controllers = reports.filter(({ kind }) => kind === 'controller');
  const all = reports.filter(({ kind }) => kind === 'all brokers');
  const brokers = reports.filter(({ kind }) => kind === 'leader' || kind === 'follower');
  const ledSome = brokers.filter(({ ledCount }) => ledCount > 0);
  return [
    ...longest('partitions led by the victim', ledSome, ({ ledGapMs }) => ledGapMs),
    ...longest('partitions followed by the victim', brokers, ({ otherGapMs }) => otherGapMs),
    ...longest('active controller killed, all partitions', controllers, ({ otherGapMs }) => otherGapMs),
    ...longest('all brokers killed, including their restart', all, ({ ledGapMs }) => ledGapMs),
  ];
}
