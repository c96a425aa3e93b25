import { readFileSync } from 'node:fs';
import { type Connector, checkConfig, type RawConfig, reviewSettings } from '@moldau/connect';
import { expect, test } from 'vitest';
import {
  fileSource,
  httpSink,
  kafkaSource,
  mqttSource,
  postgresCdcSource,
  redisSource,
  s3Sink,
  sqlSink,
  sqlSource,
  webhookSource,
} from '../src/index.ts';

function examplesOf(name: string): RawConfig[] {
  const page = readFileSync(new URL(`../../../../docs/${name}.md`, import.meta.url), 'utf8');
  return Array.from(page.matchAll(/```json\n(.*?)```/gs), ([, text = '']) => JSON.parse(text));
}

test('services page: each example is valid, and has only settings that exist', () => {
  const examples = examplesOf('reference/connect-services');
  const connectors: Connector[] = [s3Sink, httpSink, webhookSource, mqttSource, redisSource, kafkaSource];
  expect(examples.map((example) => example['connector.class'])).toEqual(connectors.map(({ name }) => name));
  for (const [index, connector] of connectors.entries()) {
    const known = ['name', 'connector.class', 'topics', 'tasks.max', ...Object.keys(connector.config)];
    const example = examples[index] ?? {};
    expect(known).toEqual(expect.arrayContaining(Object.keys(example)));
    expect(checkConfig(connector, example).problems).toEqual({});
  }
});

test.for([
  ['connect', fileSource],
  ['connect-sql-sink', sqlSink],
  ['connect-change-capture', postgresCdcSource],
  ['connect-sql-source', sqlSource],
  ['connect-s3', s3Sink],
  ['connect-webhooks', webhookSource],
  ['connect-http', httpSink],
] as const)('guides: a worker accepts the example of %s without a warning', async ([name, connector]) => {
  const [example = {}] = examplesOf(`guide/${name}`);
  // A review resolves no secrets.
  const settings = Object.entries(example).map(([key, value]) => [key, value.replace(/^\$\{env:.*/, 'secret')]);
  expect(await reviewSettings([connector], Object.fromEntries(settings))).toEqual({ problems: {}, warnings: {} });
});
