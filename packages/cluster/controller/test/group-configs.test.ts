import { ConfigChange } from '@moldau/proto';
import { expect, test } from 'vitest';
import { alterConfigs } from '../src/managers/configs.ts';
import { cluster, context } from './images.ts';

/** Returns the message of the rejection; empty if the value is accepted. */
function rejectionOf(name: string, value: string | undefined): string | undefined {
  const image = cluster();
  const changes = [ConfigChange.create({ resourceType: 'group', resourceName: 'g', name, value })];
  return alterConfigs(image, { changes, resources: [], validateOnly: false }, context()).respond(1).outcomes[0]
    ?.message;
}

test.each([
  ['consumer.session.timeout.ms', ['45000', '60000'], ['44999', '60001']],
  ['share.session.timeout.ms', ['45000', '60000'], ['44999', '60001']],
  ['consumer.heartbeat.interval.ms', ['5000', '15000'], ['4999', '15001']],
  ['share.heartbeat.interval.ms', ['5000', '15000'], ['4999', '15001']],
  ['share.renew.acknowledge.enable', ['true', 'false'], ['1']],
  [
    'share.auto.offset.reset',
    ['by_duration:PT1H', 'by_duration:p2dt3m0,5s'],
    ['none', 'by_duration:', 'by_duration:P', 'by_duration:P1DT', 'by_duration:P1M', 'by_duration:-PT1H'],
  ],
])('group configs: %s has the values of Kafka', (name, valid, invalid) => {
  for (const value of valid) {
    expect(rejectionOf(name, value), value).toBe('');
  }
  for (const value of invalid) expect(rejectionOf(name, value), value).toContain('is not valid');
  expect(rejectionOf(name, undefined)).toBe('');
});

test.each([
  ['share.auto.offset.reset', 'earliest', /^$/],
  ['errors.deadletterqueue.topic.name', 'dlq.jobs', /^$/],
  ['errors.deadletterqueue.topic.name', '', /^$/],
  ['errors.deadletterqueue.topic.name', 'dlq jobs', /not allowed/],
  ['errors.deadletterqueue.topic.name', '__jobs', /begins with "__"/],
])('group configs: %s=%s  is answered with %s', (name, value, response) => {
  expect(rejectionOf(name, value)).toMatch(response);
});
