import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { APIS, parseVersions } from '@moldau/kafka-protocol';
import type { MessageCodec } from '@moldau/proto';
import { expect, test } from 'vitest';
import { ENDPOINTS, labelOf } from '../../src/requests/endpoints.ts';

const PROTO = path.join(import.meta.dirname, '../../../../../proto');
const endpoints = [...ENDPOINTS.values()].flat();

test('generated requests: every version of every Kafka API is an endpoint', () => {
  const expected = APIS.flatMap(({ name, versions }) => {
    const { min, max } = parseVersions(versions);
    return Array.from({ length: max - min + 1 }, (_, index) => `${name} v${min + index}`);
  });
  expect(endpoints.filter(({ protocol }) => protocol === 'kafka').map(labelOf)).toEqual(expected);
});

test('generated requests: every gRPC method is an endpoint', () => {
  const files = readdirSync(PROTO, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.proto'));
  const declared = files.flatMap((file) =>
    [...readFileSync(path.join(PROTO, file), 'utf8').matchAll(/^service (\w+) \{(.*?)^\}/gms)].flatMap(
      ([, service, body = '']) => [...body.matchAll(/^ {2}rpc (\w+)/gm)].map(([, method]) => `${service}/${method}`),
    ),
  );
  const generated = endpoints.filter(({ protocol }) => protocol === 'grpc').map(labelOf);
  expect(generated.sort()).toEqual(declared.sort());
});

test('generated requests: the shape of each gRPC request has the fields of its codec', () => {
  for (const endpoint of endpoints) {
    if (endpoint.protocol !== 'grpc' || endpoint.shape.kind !== 'struct') continue;
    const empty = (endpoint.method.request as MessageCodec<object>).create({});
    // The shape leaves out the `oneof` of a Raft message.
    const names = Object.keys(empty).filter((name) => `${endpoint.name} ${name}` !== 'Quorum/Deliver body');
    expect(Object.keys(endpoint.shape.fields), endpoint.name).toEqual(names);
  }
});
