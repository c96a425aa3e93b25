import { type Client, type Isolation, type Message, string } from '@moldau/client';
import type { ReadRecord } from '@moldau/history';
import { sequenceOf } from './steady-load.ts';

/** Reads a topic from its start to its current end. Records of a partition come in log order. */
export async function readBack(
  client: Client,
  topic: string,
  onRecord: (record: ReadRecord, message: Message<string, string>) => void,
  options: { readonly signal?: AbortSignal; readonly isolation?: Isolation } = {},
): Promise<void> {
  await using consumer = client.consumer({
    assignments: [{ topic, from: 'earliest' }],
    until: 'end',
    key: string(),
    value: string(),
    ...options,
  });
  for await (const message of consumer) {
    const { partition, offset, key } = message;
    onRecord({ partition, offset, key: key ?? '', sequence: sequenceOf(message) }, message);
  }
}
