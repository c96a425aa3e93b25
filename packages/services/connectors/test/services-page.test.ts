import { readFileSync } from 'node:fs';
import { type Connector, checkConfig } from '@moldau/connect';
import { expect, test } from 'vitest';
import { httpSink, kafkaSource, mqttSource, redisSource, s3Sink, webhookSource } from '../src/index.ts';

test('services page: each example is valid, and has only settings that exist', () => {
  const page = readFileSync(new URL('../../../../docs/guide/connect-services.md', import.meta.url), 'utf8');
  const examples = Array.from(page.matchAll(/```json\n(.*?)```/gs), ([, text = '']) => JSON.parse(text));
  const connectors: Connector[] = [s3Sink, httpSink, webhookSource, mqttSource, redisSource, kafkaSource];
  expect(examples.map((example) => example['connector.class'])).toEqual(connectors.map(({ name }) => name));
  for (const [index, connector] of connectors.entries()) {
    const known = ['name', 'connector.class', 'topics', 'tasks.max', ...Object.keys(connector.config)];
    expect(known).toEqual(expect.arrayContaining(Object.keys(examples[index])));
    expect(checkConfig(connector, examples[index]).problems).toEqual({});
  }
});
