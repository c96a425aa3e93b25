import { concatBytes } from './concat.ts';

/** Reads a stream to its end. Returns undefined as soon as it has more than `bytesMax` bytes. */
export async function readUpTo(
  input: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  bytesMax: number,
): Promise<Uint8Array | undefined> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of input) {
    bytes += chunk.length;
    if (bytes > bytesMax) return undefined;
    chunks.push(chunk);
  }
  return concatBytes(chunks);
}
