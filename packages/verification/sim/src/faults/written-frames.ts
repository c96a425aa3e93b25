import type { SimDisk } from '@moldau/sim-host';

/** Header of a file of frames, and header of a frame, in bytes. */
export const FRAMES_START = 32;
const FRAME_HEADER_BYTES = 32;

interface WrittenFrame {
  readonly sequence: bigint;
  readonly durableEnd: bigint;
  /** In bytes from the start of the file. */
  readonly end: number;
}

/** Returns the frames of a file by their headers. Their sequences set them apart from the rest of a reused file. */
export function writtenFrames(disk: SimDisk, path: string): WrittenFrame[] {
  const bytes = disk.contents(path) ?? new Uint8Array(0);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const frames: WrittenFrame[] = [];
  for (let position = FRAMES_START; position + FRAME_HEADER_BYTES <= bytes.length; ) {
    const end = position + FRAME_HEADER_BYTES + view.getUint32(position + 4);
    const sequence = view.getBigInt64(position + 16);
    if (end > bytes.length || sequence !== view.getBigInt64(8) + BigInt(frames.length)) break;
    frames.push({ sequence, durableEnd: view.getBigInt64(position + 24), end });
    position = end;
  }
  return frames;
}
