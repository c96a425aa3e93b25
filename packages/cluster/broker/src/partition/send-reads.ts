import type { RpcStream } from '@moldau/base';
import type { ReadResult } from '@moldau/log';

/**
 * Smaller reads are copied. A read from the disk holds at least 64 KiB, so many small ones that wait for a slow peer
 * would hold far more memory than the stream counts.
 */
const LENT_BYTES_MIN = 16 * 1024;

/** Sends a message that contains the batches of the reads, and releases the reads when the stream is done with them. */
export function sendReads<Message>(stream: RpcStream<Message>, message: Message, reads: readonly ReadResult[]): void {
  const release = (): void => {
    for (const read of reads) read.release();
  };
  let bytes = 0;
  for (const read of reads) bytes += read.bytes;
  if (bytes > reads.length * LENT_BYTES_MIN) {
    stream.send(message, release);
    return;
  }
  stream.send(message);
  release();
}
