import type { MetricSample, MetricsSource } from '@moldau/base';
import { expose, sharedExposition } from '@moldau/host';
import { expect, test } from 'vitest';
import { readiness } from '../src/admin/health.ts';

const sample = (name: string, value: number, labels: Record<string, string> = {}): MetricSample => ({
  name,
  help: `About ${name}.`,
  type: 'gauge',
  labels,
  value,
});
const source = (...samples: MetricSample[]): MetricsSource => ({ samples: () => samples });
const textOf = async (sources: MetricsSource[]): Promise<string> => String(await expose(sources));

test('exposition: the series of one name from several sources are grouped', async () => {
  const text = await textOf([
    source(sample('a', 1, { topic: 't' }), sample('b', 2)),
    source(sample('a', Infinity, { topic: 'u' })),
  ]);
  expect(text).toContain('# HELP a About a.\n# TYPE a gauge\na{topic="t"} 1\na{topic="u"} +Inf\n# HELP b');
  expect(text).toContain('moldau_metrics_dropped_series 0\n');
});

test('exposition: labels are escaped', async () => {
  expect(await textOf([source(sample('a', 1, { x: 'q"b\\n\n' }))])).toContain('a{x="q\\"b\\\\n\\n"} 1\n');
});

test('exposition: an endless source is cut, and the omitted series are counted', async () => {
  const endless: MetricsSource = {
    *samples() {
      for (let i = 0; i < 200_001; i++) yield sample('a', i);
    },
  };
  expect(await textOf([endless])).toMatch(/moldau_metrics_dropped_series 1\n$/);
});

test('exposition: details are omitted before the samples of any source, and other work runs in between', async () => {
  let turns = 0;
  let turnsAtEnd = 0;
  let pending = setImmediate(function count() {
    turns++;
    pending = setImmediate(count);
  });
  function* many(): Iterable<MetricSample> {
    for (let i = 0; i < 200_000; i++) yield sample('detail', i);
    turnsAtEnd = turns;
  }
  const text = await textOf([{ samples: () => [], details: () => Promise.resolve(many()) }, source(sample('a', 1))]);
  clearImmediate(pending);
  expect(text).toContain('\na 1\n');
  expect(text).toMatch(/\ndetail 199998\n# HELP moldau_metrics_dropped_series .*\n.*\n\w+ 1\n$/);
  expect(turnsAtEnd).toBeGreaterThanOrEqual(99);
});

test('exposition: the parts of a histogram are one family', async () => {
  const part = (suffix: '_bucket' | '_sum', labels = {}): MetricSample => {
    return { ...sample('h', 1, labels), type: 'histogram', suffix };
  };
  const text = await textOf([source(part('_bucket', { le: '+Inf' }), part('_sum'))]);
  expect(text).toContain('# TYPE h histogram\nh_bucket{le="+Inf"} 1\nh_sum 1\n');
});

test('exposition: scrapes that overlap share one response, and a later one gets a new one', async () => {
  let reads = 0;
  const scrape = sharedExposition(() => [source(sample('reads', ++reads))]);
  const [first, second] = await Promise.all([scrape(), scrape()]);
  expect(second).toBe(first);
  expect(String(await scrape())).toContain('\nreads 2\n');
});

test('readiness: lists the unmet conditions; verbose lists all', () => {
  const facts = [
    { name: 'listener', ok: true, detail: '127.0.0.1:1' },
    { name: 'registration', ok: false, detail: 'no controller answers' },
  ];
  expect(readiness(facts, false)).toEqual({
    status: 503,
    body: '[-] registration: no controller answers\nnot ready\n',
  });
  expect(readiness(facts, true).body).toBe(
    '[+] listener: 127.0.0.1:1\n[-] registration: no controller answers\nnot ready\n',
  );
  expect(readiness(facts.slice(0, 1), false)).toEqual({ status: 200, body: 'ready\n' });
});
