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
    const ofWorker = ['name', 'connector.class', 'topics', 'tasks.max', 'value.converter.schemas.enable'];
    const known = [...ofWorker, ...Object.keys(connector.config)];
    const example = examples[index] ?? {};
    expect(known).toEqual(expect.arrayContaining(Object.keys(example)));
    expect(checkConfig(connector, example).problems).toEqual({});
  }
});

test.for([
  ['guide/connect', fileSource],
  ['reference/connect-databases', sqlSink],
  ['guide/connect-change-capture', postgresCdcSource],
  ['reference/connect-databases', sqlSource],
  ['reference/connect-services', s3Sink],
  ['reference/connect-services', webhookSource],
  ['reference/connect-services', httpSink],
] as const)('pages: a worker accepts example %#, in %s, without a warning', async ([page, connector]) => {
  const example = examplesOf(page).find((each) => each['connector.class'] === connector.name) ?? {};
  expect(example['connector.class']).toBe(connector.name);
  // A review resolves no secrets.
  const settings = Object.entries(example).map(([key, value]) => [key, value.replace(/^\$\{env:.*/, 'secret')]);
  expect(await reviewSettings([connector], Object.fromEntries(settings))).toEqual({ problems: {}, warnings: {} });
});
