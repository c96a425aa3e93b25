/** A node that serves every metric, for the tests of monitoring and for the list on the site of the manual. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { initAuthority } from '@moldau/cli/authority';
import { createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { until } from '../support/until.ts';

const QUICK_RULES = { 'series.step.ms': '100', 'group.normal.wait.ms': '200' };
const NAME = 'metrics';

interface Family {
  readonly name: string;
  readonly type: string;
  /** Without the label that a shard adds to all its metrics. */
  readonly labels: readonly string[];
  readonly help: string;
}

/** Starts a unit that has both roles, uses it, and stops it. Returns its response to /metrics. */
export async function scrapeSampleNode(): Promise<string> {
  const nodes = new LoneNodes();
  try {
    return await useAndScrape(nodes);
  } finally {
    await nodes.close();
  }
}

async function useAndScrape(nodes: LoneNodes): Promise<string> {
  const properties = combined(await freePort(), path.join(nodes.root, NAME));
  const listeners = `${properties['listeners']},KAFKA://127.0.0.1:0,SSL://127.0.0.1:0`;
  const directory = path.join(nodes.root, 'security');
  await initAuthority({ directory });
  const tls = { 'ssl.keystore.location': path.join(directory, 'nodes/localhost/keystore.pem') };
  const bucket = path.join(nodes.root, 'bucket');
  mkdirSync(bucket);
  const storage = {
    'remote.log.storage.system.enable': 'true',
    'remote.log.storage.url': pathToFileURL(bucket).href,
    'remote.log.storage.secrets': 's'.repeat(32),
    'backup.enable': 'true',
  };
  const { admin, kafka } = await nodes.untilReady(
    NAME,
    nodes.start(NAME, { ...properties, ...tls, ...storage, ...QUICK_RULES, listeners }, ['--shards', '2']),
  );
  const use = async (argv: readonly string[], exitCode = 0): Promise<void> => {
    const { code, err } = await moldau(['-b', `kafka://${kafka}`, ...argv], { stdin: 'hello\n' });
    if (code !== exitCode) throw new Error(`moldau ${argv.join(' ')} ended with ${code}, not ${exitCode}: ${err}`);
  };
  // Metrics of topics, groups, requests and their errors exist only after the first of these.
  await use(['topic', 'create', 'greetings', '--partitions', '1']);
  await use(['produce', 'greetings']);
  await using client = createClient({ bootstrap: [`kafka://${kafka}`] });
  await client.admin().alterGroupOffsets('readers', [{ topic: 'greetings', partition: 0, offset: 0n }]);
  await client.admin().alterConfigs([{ type: 'topic', name: 'greetings', setting: 'queue.groups', value: 'mails' }]);
  await use(['topic', 'describe', 'unknown'], 1);
  let exposition = '';
  // A scrape leaves out the lag if the leader needs more than a second to answer.
  await until('a request has failed, and the lag is known', async () => {
    exposition = await (await fetch(`http://${admin}/metrics`)).text();
    return [
      'requestmetrics_errors_total',
      'consumergroup_lag_seconds{',
      'group-stalled',
      'backup_age',
      'queue_waiting_jobs{',
      'queue-aging',
    ].every((each) => exposition.includes(each));
  });
  return exposition;
}

/** Returns the families of a response to /metrics. They are sorted, because their order depends on the leaders. */
export function familiesOf(exposition: string): Family[] {
  return [...exposition.matchAll(/^# HELP (\w+) (.+)\n# TYPE \1 (\w+)\n\1(?:_bucket)?(?:\{(.*)\})? /gm)]
    .map(([, name = '', help = '', type = '', labels = '']) => ({
      name,
      type,
      labels: labelNames(labels).filter((label) => label !== 'shard' || name.startsWith('moldau_shard_')),
      help,
    }))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** Returns the names of the labels of a series or a selector. */
export function labelNames(labels: string): string[] {
  return [...labels.matchAll(/(\w+)(?:=~?|![=~])"/g)].map(([, name = '']) => name);
}
