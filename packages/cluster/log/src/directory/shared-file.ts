import { assert, byteLength, type Checksum, concatBytes, type DiskFile } from '@moldau/base';
import { type FilePorts, readIfThere, removeIfThere } from '../checked-file.ts';
import type { LogNumber } from '../journal/partition-frames.ts';
import type { SharedCapture } from '../partition/sharing.ts';
import type { Checkpoint, Extent, SharedFileId, SharedRecords } from './checkpoint-file.ts';

const NAME_PATTERN = /^shared-\d+$/;

/**
 * Batches for the shared file are gathered up to this size, and then written and synced. A flush of the journal may
 * have to wait for one such write.
 */
const WRITE_BYTES = 512 * 1024;

/** The extents of one log, which are its byte ranges in the shared file of small logs, as recovery finds them. */
export interface FoundExtents {
  /** The log's byte ranges in the shared file, up to the first damaged one. */
  readonly intact: readonly Uint8Array[];
  /** The log's first damaged byte range in the shared file and all later ones, as far as the file has them. */
  readonly rest: readonly Uint8Array[];
}

interface SharingLog {
  records: SharedRecords;
  /** All batches of the log in the shared file. They are the same buffers that the log keeps in memory, not copies. */
  parts: readonly Uint8Array[];
  /** The number of `parts` that are already written to the shared file. */
  writtenCount: number;
}

/**
 * The file that holds the batches of small logs in place of their segments. For each log with new batches, a checkpoint
 * appends them as one byte range, called an extent. The file has batches and nothing else: the checkpoint lists each
 * extent with its checksum, so damage concerns only the log whose extent it is in. Only recovery reads the file, since
 * the logs keep all these batches in memory.
 *
 * The extents of a log become garbage when it gets segments or is deleted. When more than half of the file is garbage,
 * a checkpoint writes the next generation from memory. So a byte is written here at most twice on average. Bytes that a
 * checkpoint lists are never overwritten, and a file is removed after the first checkpoint that no longer lists it.
 */
export class SharedFile {
  readonly #ports: FilePorts;
  readonly #directory: string;
  readonly #logs = new Map<LogNumber, SharingLog>();
  readonly #grown = new Set<LogNumber>();
  #id: SharedFileId;
  /** Size of the batches of all logs in the shared file, and of those among them that are not written yet. */
  #liveBytes = 0;
  #unwrittenBytes = 0;
  #isRenewalAsked = false;
  #replacedPath: string | undefined;

  constructor(ports: FilePorts, directory: string, id: SharedFileId) {
    this.#ports = ports;
    this.#directory = directory;
    this.#id = id;
  }

  get id(): SharedFileId {
    return this.#id;
  }

  get garbageBytes(): number {
    return this.#id.sizeBytes + this.#unwrittenBytes - this.#liveBytes;
  }

  recordsOf(number: LogNumber): SharedRecords | undefined {
    return this.#logs.get(number)?.records;
  }

  /** Registers the batches that recovery has found for a log in the shared file. */
  restore(number: LogNumber, records: SharedRecords, parts: readonly Uint8Array[]): void {
    this.#logs.set(number, { records, parts: [...parts], writtenCount: parts.length });
    this.#liveBytes += byteLength(parts);
  }

  /** Takes the new batches of a log for the next {@link write}. */
  add(number: LogNumber, { endOffset, sinceMs, chunks }: SharedCapture): void {
    const log = this.#logs.get(number) ?? { records: { endOffset, sinceMs, extents: [] }, parts: [], writtenCount: 0 };
    log.records = { endOffset, sinceMs, extents: log.records.extents };
    this.#logs.set(number, log);
    if (chunks.length === 0) return;
    const parts = chunks.map(({ bytes }) => bytes);
    log.parts = log.parts.concat(parts);
    this.#liveBytes += byteLength(parts);
    this.#unwrittenBytes += byteLength(parts);
    this.#grown.add(number);
  }

  /** Takes a log out of the shared file, if it is there. Its bytes stay as garbage until the file is rewritten. */
  remove(number: LogNumber): void {
    const log = this.#logs.get(number);
    if (log === undefined) return;
    this.#liveBytes -= byteLength(log.parts);
    this.#unwrittenBytes -= byteLength(log.parts.slice(log.writtenCount));
    this.#logs.delete(number);
    this.#grown.delete(number);
  }

  /** Makes the next {@link write} rewrite the shared file from memory, which removes unneeded and damaged bytes. */
  askForRenewal(): void {
    this.#isRenewalAsked = true;
  }

  /**
   * Writes the added batches to the shared file. Durable when resolved. Returns the logs whose byte ranges have
   * changed.
   */
  async write(): Promise<readonly LogNumber[]> {
    const isRenewed = this.#id.sizeBytes > 0 && (this.#isRenewalAsked || this.garbageBytes > this.#liveBytes);
    const numbers = [...(isRenewed ? this.#logs.keys() : this.#grown)];
    this.#isRenewalAsked = false;
    this.#grown.clear();
    if (isRenewed) {
      this.#replacedPath = sharedFilePath(this.#directory, this.#id);
      this.#id = { generation: this.#id.generation + 1, sizeBytes: 0 };
    }
    if (numbers.length === 0) return numbers;
    const { disk } = this.#ports;
    const isNew = this.#id.sizeBytes === 0;
    const file = await disk.open(sharedFilePath(this.#directory, this.#id), {
      lane: 'checkpoint',
      mode: 'createOrOpen',
    });
    try {
      await this.#append(file, numbers, isRenewed);
    } finally {
      await file.close();
    }
    if (isNew) await disk.syncDirectory(this.#directory);
    this.#unwrittenBytes = 0;
    return numbers;
  }

  /** Removes the old shared file after a rewrite. Call this when the checkpoint file and its copy name the new one. */
  async removeReplaced(): Promise<void> {
    const path = this.#replacedPath;
    this.#replacedPath = undefined;
    if (path !== undefined) await removeIfThere(this.#ports.disk, path);
  }

  async #append(file: DiskFile, numbers: readonly LogNumber[], isRenewed: boolean): Promise<void> {
    let gathered: Uint8Array[] = [];
    let positionBytes = this.#id.sizeBytes;
    for (const [index, number] of numbers.entries()) {
      const log = this.#logs.get(number);
      assert(log !== undefined, 'a log stays in the shared file while a checkpoint writes it', { number });
      const parts = log.parts.slice(isRenewed ? 0 : log.writtenCount);
      const crc = parts.reduce((sum, part) => this.#ports.checksum.crc32c(part, sum), 0);
      const extent = { positionBytes, sizeBytes: byteLength(parts), crc };
      log.records = { ...log.records, extents: isRenewed ? [extent] : log.records.extents.concat(extent) };
      log.writtenCount = log.parts.length;
      gathered.push(...parts);
      positionBytes += extent.sizeBytes;
      if (positionBytes - this.#id.sizeBytes < WRITE_BYTES && index < numbers.length - 1) continue;
      await file.writeDurably(this.#id.sizeBytes, [concatBytes(gathered)]);
      this.#id = { ...this.#id, sizeBytes: positionBytes };
      gathered = [];
    }
  }
}

export function sharedFilePath(directory: string, { generation }: SharedFileId): string {
  return `${directory}/shared-${generation}`;
}

export function isSharedFileName(name: string): boolean {
  return NAME_PATTERN.test(name);
}

/**
 * Reads the shared file of small logs, and checks the byte ranges that the checkpoint lists for each log. If the file
 * is missing, all of them count as damaged.
 */
export async function readSharedFile(
  ports: FilePorts,
  directory: string,
  { sharedFile, logs }: Checkpoint,
): Promise<Map<LogNumber, FoundExtents>> {
  const found = new Map<LogNumber, FoundExtents>();
  if (sharedFile.sizeBytes === 0) return found;
  const bytes = await readIfThere(ports.disk, sharedFilePath(directory, sharedFile), 'bulk');
  for (const { number, shared } of logs)
    if (shared !== undefined) found.set(number, findExtents(bytes, shared.extents, ports.checksum));
  return found;
}

/** Checks a log's byte ranges in the shared file. Returns copies, since views would keep the whole file in memory. */
export function findExtents(file: Uint8Array, extents: readonly Extent[], checksum: Checksum): FoundExtents {
  const intact: Uint8Array[] = [];
  const rest: Uint8Array[] = [];
  for (const { positionBytes, sizeBytes, crc } of extents) {
    const bytes = file.slice(positionBytes, positionBytes + sizeBytes);
    const isIntact = rest.length === 0 && bytes.length === sizeBytes && checksum.crc32c(bytes) === crc;
    (isIntact ? intact : rest).push(bytes);
  }
  return { intact, rest };
}
