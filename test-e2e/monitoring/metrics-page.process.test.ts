import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { initAuthority } from '@moldau/cli/authority';
import { createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { moldau } from '../support/command.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { installPromtool, MONITORING, promtool, testQueries } from '../support/promtool.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

/* Compares the page of metrics, the dashboard and the alert rules with what a unit that has both roles serves. */

const PAGE = fileURLToPath(new URL('../../docs/reference/metrics.md', import.meta.url));
const TABLE = /^\| metric \| type \|.*\n(?:\|.*\n)+/m;
const HEAD = '| metric | type | labels | meaning |\n|---|---|---|---|\n';
const QUICK_RULES = { 'series.step.ms': '100', 'group.normal.wait.ms': '200' };
const NAME = 'metrics';
/** The labels that Prometheus adds to each series. */
const TARGET = { namespace: 'default', job: 'moldau', instance: 'node-1' };

interface Dashboard {
  readonly templating: { readonly list: readonly { readonly type: string; readonly query: string }[] };
  readonly panels: readonly {
    readonly targets?: readonly { readonly expr: string; readonly legendFormat?: string }[];
  }[];
}

const dashboard: Dashboard = JSON.parse(readFileSync(path.join(MONITORING, 'dashboard.json'), 'utf8'));
const targets = dashboard.panels.flatMap((panel) => panel.targets ?? []);
const tool = await installPromtool();
const nodes = new LoneNodes();
let exposition = '';

beforeAll(async () => {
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
  const use = (...argv: string[]): ReturnType<typeof moldau> =>
    moldau(['-b', `kafka://${kafka}`, ...argv], { stdin: 'hello\n' });
  // Metrics of topics, groups, requests and their errors exist only after the first of these.
  expect(await use('topic', 'create', 'greetings', '--partitions', '1')).toMatchObject({ code: 0 });
  expect(await use('produce', 'greetings')).toMatchObject({ code: 0 });
  await using client = createClient({ bootstrap: [`kafka://${kafka}`] });
  await client.admin().alterGroupOffsets('readers', [{ topic: 'greetings', partition: 0, offset: 0n }]);
  await client.admin().alterConfigs([{ type: 'topic', name: 'greetings', setting: 'queue.groups', value: 'mails' }]);
  expect(await use('topic', 'describe', 'unknown')).toMatchObject({ code: 1 });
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
}, START_TIMEOUT_MS);
afterAll(() => nodes.close());

/** Returns a row for each family of a response of /metrics. The page says once that a shard adds its label. */
function rows(text: string): string[] {
  return [...text.matchAll(/^# HELP (\w+) (.+)\n# TYPE \1 (\w+)\n\1(?:_bucket)?(?:\{(.*)\})? /gm)].map(
    ([, name, help = '', type, labels = '']) => {
      const names = labelNames(labels)
        .filter((label) => label !== 'shard' || name?.startsWith('moldau_shard_'))
        .map((label) => `\`${label}\``);
      return `| \`${name}\` | ${type} | ${names.join(', ')} | ${help.replace(/\.$/, '')} |\n`;
    },
  );
}

function labelNames(labels: string): string[] {
  return [...labels.matchAll(/(\w+)(?:=~?|![=~])"/g)].map(([, name = '']) => name);
}

function served(): { readonly name: string; readonly labels: string; readonly value: string }[] {
  const lines = [...exposition.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)];
  return lines.map(([, name = '', labels = '', value = '']) => ({ name, labels, value }));
}

/** Returns the metrics and labels of a query, with its legend or annotations, that the node does not serve. */
function unserved(query: string): string[] {
  const all = served();
  const labelsOf = (name: string): string[] => labelNames(all.findLast((each) => each.name === name)?.labels ?? '');
  const selectors = [...query.matchAll(/\b((?:kafka|moldau|nodejs|process)_\w+)(?:\{(.*?)\})?/g)];
  if (selectors.length === 0) return [`any metric of ${query}`];
  const missing: string[] = [];
  const known = [...Object.keys(TARGET), ...(/label_replace\(.*?, "(\w+)"/.exec(query)?.slice(1) ?? [])];
  for (const [, name = '', matchers = ''] of selectors) {
    if (!all.some((each) => each.name === name)) missing.push(name);
    missing.push(...labelNames(matchers).filter((label) => !(label in TARGET || labelsOf(name).includes(label))));
    known.push(...labelsOf(name));
  }
  const lists = /\b(?:by|on) \((.*?)\)|\{\{ ?(?:\$labels\.)?(\w+) ?\}\}|^label_values\(.*, (\w+)\)$/g;
  const used = [...query.matchAll(lists)].flatMap(([, ...groups]) => groups.join('').split(', '));
  return [...missing, ...used.filter((label) => !known.includes(label))];
}

/** `vitest run PATH -u` writes the table again. It is sorted, because the order of a response depends on the leaders. */
test('metrics page: its table has every metric of the node', async () => {
  const page = readFileSync(PAGE, 'utf8');
  expect(page).toMatch(TABLE);
  await expect(page.replace(TABLE, () => HEAD + rows(exposition).sort().join(''))).toMatchFileSnapshot(PAGE);
});

test('metrics: the lag of a group is served in records and seconds', () => {
  expect(exposition).toMatch(
    /^kafka_consumergroup_lag\{consumergroup="readers",topic="greetings",partition="0",shard="\d"\} 1$/m,
  );
  const seconds = Number(served().find(({ name }) => name === 'moldau_consumergroup_lag_seconds')?.value);
  expect(seconds).toBeGreaterThan(0);
  expect(seconds).toBeLessThan(START_TIMEOUT_MS / 1000);
});

test('metrics: promtool objects only to the style of names that come from Kafka', (context) => {
  if (tool.missing !== undefined) return context.skip(tool.missing);
  const { code, said } = promtool(tool.folder, ['check', 'metrics'], exposition);
  const style = /^kafka_\w+ .*("_(count|sum)" suffix|"_total" suffix|"quantile" label|abbreviated units|camelCase)/;
  expect(said.split('\n').filter((line) => line !== '' && !style.test(line))).toEqual([]);
  // 3 is the code for objections to style, 1 for text that cannot be parsed.
  expect(code).toBe(3);
});

test('dashboard and alert rules: the node serves each of their metrics and labels', () => {
  const queries = [
    ...targets.map(({ expr, legendFormat = '' }) => `${expr} ${legendFormat}`),
    ...dashboard.templating.list.flatMap(({ type, query }) => (type === 'query' ? [query] : [])),
    ...readFileSync(path.join(MONITORING, 'rules.yaml'), 'utf8').split('- alert:').slice(1),
  ];
  expect(queries.flatMap(unserved)).toEqual([]);
  const wrong = 'sum by (a) (kafka_brokers{b=~"1"} + kafka_c) {{d}}';
  expect(unserved(wrong)).toEqual(['b', 'kafka_c', 'a', 'd']);
});

test('dashboard: Prometheus parses each expression, and gets a result from the series of the node', (context) => {
  if (tool.missing !== undefined) return context.skip(tool.missing);
  const target = Object.entries(TARGET).map(([name, value]) => `${name}="${value}"`);
  const finite = served().filter(({ value }) => Number.isFinite(Number(value)));
  const series = finite.map(({ name, labels, value }) => [`${name}{${[...target, labels]}}`, `${value}+0x5`]);
  const expected = targets.map(({ expr }) => {
    const filled = expr.replaceAll('$__rate_interval', '4m').replaceAll(/\$(namespace|job|topic|group)\b/g, '.*');
    return [`count(${filled}) > bool 0`, ['{}']];
  });
  const query = { series: Object.fromEntries(series), expected: Object.fromEntries(expected) };
  const { code, said } = testQueries(tool.folder, [], { ...query, atMinute: 5 });
  expect(code, said).toBe(0);
});

test('alert rules: the problem that the node serves fires the alert of its group', (context) => {
  if (tool.missing !== undefined) return context.skip(tool.missing);
  const problems = served().filter(({ name }) => name === 'moldau_problem');
  const series = Object.fromEntries(problems.map(({ name, labels }) => [`${name}{${labels}}`, '1+0x11']));
  const firing = 'count by (consumergroup, topic) (ALERTS{alertname="MoldauConsumerGroupBehind",alertstate="firing"})';
  const expected = { [firing]: ['{consumergroup="readers",topic="greetings"}'] };
  const { code, said } = testQueries(tool.folder, [path.join(MONITORING, 'rules.yaml')], {
    series,
    expected,
    atMinute: 11,
  });
  expect(code, said).toBe(0);
});

test('KEDA: the query of the guide counts the job of a queue without workers, unless the queue is paused', (context) => {
  if (tool.missing !== undefined) return context.skip(tool.missing);
  const guide = readFileSync(new URL('../../docs/guide/scale-workers.md', import.meta.url), 'utf8');
  const query = /query: >-\n(.*?)\n +threshold:/s.exec(guide)?.[1] ?? '';
  expect(unserved(query)).toEqual([]);
  const gauges = served().filter(({ name }) => name.startsWith('moldau_queue_'));
  const series = gauges.flatMap(({ name, labels, value }) => [
    [`${name}{${labels}}`, value],
    [`${name}{${labels.replace('mails', 'paused')}}`, name.endsWith('_paused') ? '1' : value],
  ]);
  const expected = { [query]: ['{}'], [`${query.replaceAll('mails', 'paused')} == bool 0`]: ['{}'] };
  const { code, said } = testQueries(tool.folder, [], { series: Object.fromEntries(series), expected, atMinute: 0 });
  expect(code, said).toBe(0);
});
