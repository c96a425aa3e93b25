import { propertySeed } from '@moldau/sim-host/test-tier';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { recordMaker } from '../src/commands/produce/record-maker.ts';
import { toJson } from '../src/output/json.ts';
import { jsonLines, jsonRecord } from '../src/output/record-json.ts';

test('record JSON: every record can be converted to a line and back', async () => {
  const toRecord = recordMaker({ input: 'jsonl' }, () => undefined).recordOf;
  // Text, invalid UTF-8, and a byte order mark, which decoders tend to drop.
  const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constant('\ufeff')).map((each) => Buffer.from(each));
  const bytes = fc.option(fc.oneof(text, fc.uint8Array()).map((each) => new Uint8Array(each)));
  const header = fc.record({ name: fc.string({ unit: 'binary' }), value: bytes });
  const headers = fc.oneof(fc.array(header), fc.array(header, { minLength: 1001, maxLength: 1100, size: 'max' }));
  const timestamp = fc.oneof(fc.constant(-1), fc.nat({ max: Number.MAX_SAFE_INTEGER }));
  const record = fc.record({ timestamp, key: bytes, value: bytes, headers });
  await fc.assert(
    fc.property(record, ({ timestamp: at, ...sent }) => {
      const message = {
        topic: 'prices',
        partition: 3,
        offset: 2n ** 60n,
        timestamp: at,
        timestampType: 'create',
        ...sent,
      };
      const line = Buffer.from(toJson(jsonRecord(message as never)));
      expect(jsonLines([message as never])).toBe(`${line}\n`);
      expect(toRecord(line)).toEqual({ ...sent, timestamp: at, partition: undefined });
    }),
    { seed: propertySeed(20_260_101), numRuns: 300 },
  );
});
