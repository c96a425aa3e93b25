import {
  type CheckedFile,
  type CheckedFileKind,
  type FilePorts,
  readCheckedFile,
  replaceCheckedFile,
} from './checked-file.ts';

/**
 * A small file with a checksum, without which a data directory cannot be opened. It is written twice, as `NAME` and
 * `NAME.copy`: otherwise one flipped bit in a small file would cost all replicas in the directory. Older versions do
 * not update the copy, so the copy counts only when the file itself is not valid.
 */
export interface RedundantFile {
  readonly file: CheckedFile;
  /**
   * Whether the file or its copy is invalid or out of date. The other one was read, and the caller must write the
   * damaged one again.
   */
  readonly damaged: 'none' | 'file' | 'copy';
}

interface Target {
  readonly directory: string;
  readonly name: string;
}

export async function readRedundantFile(
  ports: FilePorts,
  { directory, name }: Target,
  kind: CheckedFileKind,
): Promise<RedundantFile> {
  const file = await readCheckedFile(ports, `${directory}/${name}`, kind);
  const copy = await readCheckedFile(ports, `${directory}/${copyOf(name)}`, kind);
  if (file.kind !== 'valid') return { file: copy.kind === 'valid' ? copy : file, damaged: 'file' };
  const isSame = copy.kind === 'valid' && isEqual(copy.payload, file.payload);
  return { file, damaged: isSame ? 'none' : 'copy' };
}

/**
 * Replaces the file and its copy. After a crash each of the two holds the old or the new payload, and the copy is never
 * newer than the file. Durable when resolved.
 */
export async function replaceRedundantFile(
  ports: FilePorts,
  { directory, name }: Target,
  kind: CheckedFileKind,
  payload: Uint8Array,
): Promise<void> {
  await replaceCheckedFile(ports, { directory, name }, kind, payload);
  await replaceCheckedFile(ports, { directory, name: copyOf(name) }, kind, payload);
}

export function copyOf(name: string): string {
  return `${name}.copy`;
}

function isEqual(left: Uint8Array, right: Uint8Array): boolean {
  return left.length === right.length && left.every((byte, index) => byte === right[index]);
}
