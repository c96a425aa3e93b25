import {
  ByteReader,
  ByteWriter,
  type Checksum,
  type Disk,
  type DiskLane,
  isMissing,
  MalformedBytesError,
} from '@moldau/base';

/**
 * A checked file is a small file with one checksum. It is written whole, and is valid only as a whole.
 *
 *      0  u32  magic "MOLD"
 *      4  u8   kind, one per use
 *      5  u8   version of the payload's layout
 *      6  u16  zero
 *      8  u32  length of the payload
 *     12  u32  CRC-32C of [0, 12) and the payload
 *     16       payload
 */
const MAGIC = 0x4d4f4c44;
const HEADER_BYTES = 16;
const CRC_AT = 12;

/** For each kind of checked file: the type code in its header, and the version of its payload. */
const CHECKED_FILE_KINDS = {
  meta: { code: 1, version: 1 },
  /** The payload of each version begins with that of the version before, so one decoder reads them all. */
  checkpoint: { code: 2, version: 7 },
  clean: { code: 3, version: 1 },
  damaged: { code: 4, version: 1 },
  /** The producer state of a log. Version 2 has no leader epochs, and adds the highest producer id that has expired. */
  state: { code: 5, version: 2 },
  unreported: { code: 6, version: 1 },
  /** Version 2 can leave the parity of a batch unknown. */
  parity: { code: 7, version: 2 },
} as const;
/** The version of the checkpoints of the first release; see `old-formats/`. */
const CHECKPOINT_VERSION_MIN = 3;

export type CheckedFileKind = keyof typeof CHECKED_FILE_KINDS;

export interface FilePorts {
  readonly disk: Disk;
  readonly checksum: Checksum;
}

export type CheckedFile =
  | { readonly kind: 'missing' }
  /** The file exists, but its bytes are not those that were written. */
  | { readonly kind: 'invalid'; readonly fault: string }
  | { readonly kind: 'valid'; readonly payload: Uint8Array };

export async function readCheckedFile(ports: FilePorts, path: string, kind: CheckedFileKind): Promise<CheckedFile> {
  let bytes: Uint8Array;
  try {
    bytes = await readFile(ports.disk, path, 'journal');
  } catch (error) {
    if (isMissing(error)) return { kind: 'missing' };
    throw error;
  }
  return parseCheckedFile(bytes, kind, ports.checksum);
}

export function parseCheckedFile(bytes: Uint8Array, kind: CheckedFileKind, checksum: Checksum): CheckedFile {
  try {
    return { kind: 'valid', payload: decode(bytes, kind, checksum) };
  } catch (error) {
    if (error instanceof MalformedBytesError) return { kind: 'invalid', fault: error.message };
    throw error;
  }
}

/**
 * Replaces the file atomically: after a crash it has the old or the new payload, never a mixture. Durable when
 * resolved.
 */
export async function replaceCheckedFile(
  ports: FilePorts,
  target: { readonly directory: string; readonly name: string },
  kind: CheckedFileKind,
  payload: Uint8Array,
): Promise<void> {
  const path = `${target.directory}/${target.name}`;
  await writeCheckedFile(ports, `${path}.new`, kind, payload);
  await ports.disk.rename(`${path}.new`, path);
  await ports.disk.syncDirectory(target.directory);
}

/** Writes and syncs the file in place. The file's name is durable only after a sync of the directory. */
export async function writeCheckedFile(
  ports: FilePorts,
  path: string,
  kind: CheckedFileKind,
  payload: Uint8Array,
): Promise<void> {
  const file = await ports.disk.open(path, { lane: 'checkpoint', mode: 'createOrOpen' });
  try {
    await file.truncate(0);
    await file.write(0, [encodeHeader(kind, payload, ports.checksum), payload]);
    await file.sync();
  } finally {
    await file.close();
  }
}

async function readFile(disk: Disk, path: string, lane: DiskLane): Promise<Uint8Array> {
  const file = await disk.open(path, { lane, mode: 'existing' });
  try {
    const bytes = new Uint8Array(await file.size());
    return bytes.subarray(0, await file.read(0, bytes));
  } finally {
    await file.close();
  }
}

/** Reads a whole file. Returns no bytes when the file is missing. */
export async function readIfThere(disk: Disk, path: string, lane: DiskLane): Promise<Uint8Array> {
  try {
    return await readFile(disk, path, lane);
  } catch (error) {
    if (isMissing(error)) return new Uint8Array(0);
    throw error;
  }
}

/** Removes a file unless it is gone already, which happens when work is repeated after a crash. */
export async function removeIfThere(disk: Disk, path: string): Promise<void> {
  try {
    await disk.removeFile(path);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

function encodeHeader(kind: CheckedFileKind, payload: Uint8Array, checksum: Checksum): Uint8Array {
  const { code, version } = CHECKED_FILE_KINDS[kind];
  const writer = new ByteWriter(HEADER_BYTES).uint32(MAGIC).int8(code).int8(version).int16(0);
  writer.uint32(payload.length).uint32(0);
  const header = writer.finish();
  const crc = checksum.crc32c(payload, checksum.crc32c(header.subarray(0, CRC_AT)));
  new DataView(header.buffer, header.byteOffset, HEADER_BYTES).setUint32(CRC_AT, crc);
  return header;
}

function decode(bytes: Uint8Array, kind: CheckedFileKind, checksum: Checksum): Uint8Array {
  const reader = new ByteReader(bytes);
  const magic = reader.uint32();
  const [code, version] = [reader.int8(), reader.int8()];
  reader.int16();
  const length = reader.uint32();
  const crc = reader.uint32();
  const payload = reader.bytes(length);
  const known = CHECKED_FILE_KINDS[kind];
  if (magic !== MAGIC || code !== known.code) throw new MalformedBytesError(`not a ${kind} file`);
  const versionMin = kind === 'checkpoint' ? CHECKPOINT_VERSION_MIN : known.version;
  if (version < versionMin || version > known.version)
    throw new MalformedBytesError(
      `version ${version} of a ${kind} file is not supported; this program reads ${known.version}`,
    );
  if (reader.remaining > 0) throw new MalformedBytesError(`${reader.remaining} unexpected bytes after a ${kind} file`);
  if (crc !== checksum.crc32c(payload, checksum.crc32c(bytes.subarray(0, CRC_AT)))) {
    throw new MalformedBytesError(`the checksum of a ${kind} file is wrong`);
  }
  return payload;
}
