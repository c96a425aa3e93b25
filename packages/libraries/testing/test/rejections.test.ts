import { errorNumber } from '@moldau/base';
import { APIS, type Api, decodeResponse, encodeResponse, parseVersions } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { REJECTIONS } from '../src/faults/rejections.ts';

/** A decoded request of any API with one item in each list, so that each list has something to reject. */
function sample(fields: Api['request'], version: number): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(fields).map(([name, field]) => {
      const { min, max } = parseVersions(field.versions ?? '0+');
      return [name, version >= min && version <= max ? sampleOf(field, version) : field.default];
    }),
  );
}

function sampleOf(field: Api['request'][string], version: number): unknown {
  if (field.type === 'struct') return sample(field.fields, version);
  if (field.type === 'array') return [typeof field.of === 'string' ? scalar(field.of) : sample(field.of, version)];
  return scalar(field.type);
}

function scalar(type: string): unknown {
  if (type === 'bool') return false;
  if (type === 'bytes' || type === 'records') return new Uint8Array(0);
  if (type === 'uuid') return 'AAAAAAAAAAAAAAAAAAAAAQ';
  return type === 'string' || type === 'prose' ? 'orders' : 0;
}

const cases = APIS.filter(({ name }) => Object.hasOwn(REJECTIONS, name)).flatMap((api) => {
  const { min, max } = parseVersions(api.versions);
  return Array.from({ length: max - min + 1 }, (_, index) => ({ api, name: api.name, version: min + index }));
});

test('rejections: every API exists in the protocol', () => {
  expect(new Set(cases.map(({ name }) => name)).size).toBe(Object.keys(REJECTIONS).length);
});

test.each(cases)('rejections: $name version $version contains the error', async ({ api, name, version }) => {
  const served = {
    brokers: [],
    topics: [{ errorCode: 0, name: 'orders', topicId: 'AAAAAAAAAAAAAAAAAAAAAQ', partitions: [] }],
  };
  const response = await REJECTIONS[name as keyof typeof REJECTIONS].answer({
    request: sample(api.request, version),
    apiVersion: version,
    error: 'REBALANCE_IN_PROGRESS',
    serve: async () => served,
  });
  const frame = encodeResponse(api, { apiVersion: version, correlationId: 7 }, response as never);
  const bytes = Buffer.concat(frame).subarray(4);
  const told = JSON.stringify(decodeResponse(api, version, bytes));
  expect(told).toContain(`"errorCode":${errorNumber('REBALANCE_IN_PROGRESS')}`);
});
