import { bytesEqual, type DiskLane } from '@moldau/base';
import { splitBatches } from '@moldau/records';
import { type FilePorts, parseCheckedFile, readIfThere, replaceCheckedFile } from '../checked-file.ts';
import type { Chunk } from './chunk.ts';
import { OffsetParities } from './offset-parities.ts';
import { parityPathOf, type Segment, segmentName } from './segment.ts';
import type { SegmentIndex } from './segment-index.ts';

/** Changes the parities of the segments of one log: in the index of an open segment, and durably in its `.parity` file. */
export class ParityFiles {
  readonly #ports: FilePorts;
  readonly #directory: string;
  /** Orders the writes, because the scrub and a flush may change the same file. */
  #saving: Promise<void> | undefined;

  constructor(ports: FilePorts, directory: string) {
    this.#ports = ports;
    this.#directory = directory;
  }

  /** Adds the parities of the appends that were written at this position. */
  addChunks(segment: Segment, index: SegmentIndex, chunks: readonly Chunk[], startBytes: number): Promise<void> {
    index.parities ??= new OffsetParities();
    let at = startBytes;
    for (const { bytes } of chunks) {
      for (const { header, position } of splitBatches(bytes)) index.parities.add(header, at + position);
      at += bytes.length;
    }
    return this.save(segment, index.parities);
  }

  /** Adds the parities that a scan has found. Writes the file only if it lacks some, or is damaged. */
  async addScanned(segment: Segment, index: SegmentIndex, found: OffsetParities): Promise<void> {
    index.parities ??= new OffsetParities();
    index.parities.merge(found);
    const saved = await readParities(this.#ports, segment, 'checkpoint');
    if (saved === undefined || !bytesEqual(saved.bytes, index.parities.bytes)) await this.save(segment, index.parities);
  }

  save(segment: Segment, parities: OffsetParities): Promise<void> {
    const target = { directory: this.#directory, name: `${segmentName(segment)}.parity` };
    const write = (): Promise<void> => replaceCheckedFile(this.#ports, target, 'parity', parities.bytes.slice());
    this.#saving = this.#saving?.then(write, write) ?? write();
    return this.#saving;
  }
}

/** Returns undefined if the file is missing or damaged. If the segment has gaps, the next scrub writes it. */
export async function readParities(
  ports: FilePorts,
  segment: Segment,
  lane: DiskLane,
): Promise<OffsetParities | undefined> {
  const file = parseCheckedFile(await readIfThere(ports.disk, parityPathOf(segment), lane), 'parity', ports.checksum);
  return file.kind === 'valid' ? new OffsetParities(file.payload) : undefined;
}
