import { type Client, type Isolation, type Message, string } from '@moldau/client';
import type { ReadRecord } from '@moldau/history';
import { sequenceOf } from './steady-load.ts';

/** Interval at which the reader checks whether it is at the end. */
const CHECK_MS = 20;

/** Reads a topic from its start to its current end. Records of a partition come in log order. */
export async function readBack(
  client: Client,
  topic: string,
  onRecord: (record: ReadRecord, message: Message<string, string>) => void,
  { signal, isolation }: { readonly signal?: AbortSignal; readonly isolation?: Isolation } = {},
): Promise<void> {
  await using consumer = client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    key: string(),
    value: string(),
    ...(signal && { signal }),
    ...(isolation && { isolation }),
  });
  const ends = (await consumer.endOffsets()).filter(({ offset }) => offset > 0n);
  const isAtEnd = (): boolean =>
    ends.every(({ partition, offset }) => (consumer.position(topic, partition) ?? 0n) >= offset);
  // The loop gets no message for the last offset of a partition if that is the end of a transaction.
  let closing: Promise<void> | undefined;
  const timer = setInterval(() => {
    if (isAtEnd()) closing ??= consumer.close();
  }, CHECK_MS);
  try {
    for await (const message of consumer) {
      const { partition, offset, key } = message;
      onRecord({ partition, offset, key: key ?? '', sequence: sequenceOf(message) }, message);
    }
  } finally {
    clearInterval(timer);
    await closing;
  }
}
