import { utf8Encode } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { jobIdOf, parseJobId, type StoredJob, withFirstJobId } from '../src/index.ts';

const QUEUE = { group: 'charges', topic: 'orders' };
const jobWith = (headers: Record<string, string>): StoredJob => ({
  partition: 2,
  offset: 17,
  timestamp: 1_798_761_600_000,
  key: utf8Encode('ann'),
  value: utf8Encode('tea'),
  headers: Object.entries(headers).map(([name, value]) => ({ name, value: utf8Encode(value) })),
});
const plain = jobWith({});
const stamped = jobWith({ '__job.stamp': '0123456789abcdef' });
const tick = jobWith({ '__job.schedule': 'each night', '__job.tick': '1798761600000' });

describe('default id', () => {
  test('is computed as when programs stored it', () => {
    const ids = [plain, stamped, tick].map((job) => jobIdOf(QUEUE, job));
    expect(ids).toMatchInlineSnapshot(`
      [
        "@2:17:ce8bd40016b1725a",
        "@2:17:012345675677e376",
        "@tick:1798761600000:16b1725a:each night",
      ]
    `);
    expect(ids.map(parseJobId)).toMatchObject([
      { partition: 2, offset: 17 },
      { kind: 'default' },
      { schedule: 'each night' },
    ]);
  });

  test('differs between queues, and from that of a lost job at the same offset', () => {
    const others = [
      { ...plain, timestamp: plain.timestamp + 1 },
      { ...plain, value: utf8Encode('rum') },
      jobWith({ '__job.stamp': '0123456789abcdee' }),
    ];
    const queues = [QUEUE, { ...QUEUE, group: 'refunds' }, { ...QUEUE, topic: 'returns' }];
    const ids = [plain, stamped, tick, ...others].flatMap((job) => queues.map((queue) => jobIdOf(queue, job)));
    expect(new Set(ids).size).toBe(ids.length);
  });

  test('stays when a tick is repeated, and when a broker sets the time of a stamped job', () => {
    expect(jobIdOf(QUEUE, { ...tick, offset: 5, timestamp: 1 })).toBe(jobIdOf(QUEUE, tick));
    expect(jobIdOf(QUEUE, { ...stamped, timestamp: 1 })).toBe(jobIdOf(QUEUE, stamped));
  });

  test.each([plain, stamped, tick])('stays through resends, and does not pass on with the headers: %#', (job) => {
    const once = { ...job, offset: 30, headers: withFirstJobId(QUEUE, job) };
    const twice = { ...job, offset: 40, headers: withFirstJobId(QUEUE, once) };
    expect(jobIdOf(QUEUE, twice)).toBe(jobIdOf(QUEUE, job));
    expect(jobIdOf(QUEUE, { ...twice, value: utf8Encode('rum') })).not.toBe(jobIdOf(QUEUE, job));
    expect(jobIdOf({ ...QUEUE, group: 'refunds' }, twice)).not.toBe(jobIdOf(QUEUE, job));
  });
});
