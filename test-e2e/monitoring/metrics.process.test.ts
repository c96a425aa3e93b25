import { readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { metricsOf } from '../../deploy/chart/operator/metrics.mts';
import { installPromtool, MONITORING, promtool, testQueries } from '../support/promtool.ts';
import { START_TIMEOUT_MS } from '../support/until.ts';
import { familiesOf, labelNames, scrapeSampleNode } from './sample-node.ts';

/* Compares the recorded metrics, the dashboard and the alert rules with what a unit that has both roles serves. */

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
let exposition = '';

beforeAll(async () => {
  exposition = await scrapeSampleNode();
}, START_TIMEOUT_MS);

/** Returns the series of the node and of the chart's operator. */
function served(): { readonly name: string; readonly labels: string; readonly value: string }[] {
  const lines = [
    ...`${exposition}${metricsOf({ phase: 'Settled', message: '', held: [] }, 0)}`.matchAll(
      /^(\w+)(?:\{(.*)\})? (\S+)$/gm,
    ),
  ];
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

test('metrics: their names, types and labels are as recorded', async () => {
  const lines = familiesOf(exposition).map(({ name, type, labels }) => `${[name, type, ...labels].join(' ')}\n`);
  await expect(lines.join('')).toMatchFileSnapshot(
    'metric-names.txt',
    'what a release has served must stay; record additions with: npx vitest run monitoring/metrics.process -u',
  );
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
  const guide = readFileSync(new URL('../../docs/guide/manage-queues.md', import.meta.url), 'utf8');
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
