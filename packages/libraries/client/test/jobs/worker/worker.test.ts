import { expect, test } from 'vitest';
import { acknowledgementBatches } from '../../../src/core/kafka/share-acknowledgements.ts';
import { createClient } from '../../../src/index.ts';
import { workerBackoffMs } from '../../../src/jobs/worker/worker-options.ts';

test.each([
  [{}, 'group must be text, not undefined'],
  [{ group: '' }, 'group must not be empty'],
  [{ group: 'g', concurrency: 0 }, 'concurrency must be a whole number from 1 to 10000, not 0'],
  [{ group: 'g', retries: -1 }, 'retries must be at least 0, not -1'],
  [{ group: 'g', from: 'start' }, 'from must be earliest or latest, not start'],
  [{ group: 'g', deadLetterTopic: 't' }, 'deadLetterTopic must be another topic'],
  [{ group: 'g', backoff: 5 }, 'backoff must be an object, not a number'],
  [{ group: 'g', backoff: { firstMs: Number.NaN } }, 'backoff.firstMs must be from 0 to 2592000000 ms, not NaN'],
])('worker: %j is rejected', async (options, message) => {
  await using client = createClient({ bootstrap: ['127.0.0.1:1'] });
  expect(() => client.worker('t', options as { group: string }, () => undefined)).toThrow(message);
});

test('worker: the handler is required', async () => {
  await using client = createClient({ bootstrap: ['127.0.0.1:1'] });
  const handler = undefined as unknown as () => void;
  expect(() => client.worker('t', { group: 'g' }, handler)).toThrow('must be a function, not undefined');
});

test.each([
  [{ backoff: { firstMs: 1 } }, 'cannot delay a failed record'],
  [{ from: 'latest' }, "leave from: 'latest' out"],
  [{ orderBy: 'key' }, 'leave orderBy out'],
] as const)('worker: %j is rejected with the Kafka protocol', async (options, message) => {
  await using client = createClient({ bootstrap: ['kafka://127.0.0.1:1'] });
  expect(() => client.worker('t', { group: 'g', ...options }, () => undefined)).toThrow(message);
});

test('worker: Kafka gets acknowledgements in order, with the last outcome of each record', () => {
  const outcomes = [
    [7, 'renew'],
    [9, 'accept'],
    [5, 'release'],
    [6, 'accept'],
    [7, 'accept'],
  ] as const;
  const given = outcomes.map(([firstOffset, outcome]) => ({ firstOffset, endOffset: firstOffset + 1, outcome }));
  expect(acknowledgementBatches(given)).toEqual([
    { firstOffset: 5, lastOffset: 5, acknowledgeTypes: [2] },
    { firstOffset: 6, lastOffset: 7, acknowledgeTypes: [1] },
    { firstOffset: 9, lastOffset: 9, acknowledgeTypes: [1] },
  ]);
});

test('worker: the backoff doubles up to its maximum', () => {
  const waits = [1, 2, 3, 4, 100].map((attempts) => workerBackoffMs({ firstMs: 100, maxMs: 500 }, attempts));
  expect(waits).toEqual([100, 200, 400, 500, 500]);
});
