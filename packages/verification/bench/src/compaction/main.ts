/** npm run bench -- compaction: measures what the cleaner costs producers, and what it leaves on the disk. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import path from 'node:path';
import { createClient } from '@moldau/client';
import { runScript } from '@moldau/harness';
import { LocalCluster } from '@moldau/local-cluster';
import { COMPACTION_USAGE, type CompactionOptions, compactionOptions } from './compaction-options.ts';
import { checkLastValues, load, sizeWhenClean } from './measure-compaction.ts';

await runScript({ usage: COMPACTION_USAGE, read: (argv) => compactionOptions(argv.slice(1)), run: main });

async function main(options: CompactionOptions): Promise<number> {
  mkdirSync(options.data, { recursive: true });
  const data = mkdtempSync(path.join(options.data, '.moldau-bench-'));
  const report = (name: string, value: number, unit: string): void => {
    process.stdout.write(`${name.padEnd(60)} ${value.toFixed(1).padStart(12)} ${unit}\n`);
  };
  const cluster = await LocalCluster.start({ data, brokers: 3, controllers: 3, port: 0, restart: false });
  try {
    await cluster.untilReady();
    await using client = createClient({ bootstrap: cluster.bootstrap, clientId: 'bench' });
    for (const policy of ['delete', 'compact'] as const) {
      const topic = `bench-${policy}`;
      const records = policy === 'compact' ? options.records : Math.ceil(options.records / 5);
      const loaded = await load(client, { ...options, topic, policy, records });
      report(`${policy}: produced`, loaded.recordsPerSecond, 'records/s');
      report(`${policy}: acknowledged meanwhile, p50`, loaded.p50Ms, 'ms');
      report(`${policy}: acknowledged meanwhile, p99`, loaded.p99Ms, 'ms');
      const [described] = await client.admin().describeTopics([topic]);
      const topicId = described?.topicId ?? '';
      report(`${policy}: size of one replica`, (await sizeWhenClean(data, topicId)) / 1e6, 'MB');
      if (policy === 'delete') continue;
      const found = await checkLastValues(client, topic, loaded.lastValues);
      report('compact: records left', found.records, '');
      report('compact: keys without their last value', found.wrongKeys, '');
      if (found.wrongKeys > 0) return 1;
    }
  } finally {
    await cluster.close();
    rmSync(data, { recursive: true });
  }
  return 0;
}
