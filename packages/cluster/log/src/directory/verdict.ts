import { ByteReader, ByteWriter, MalformedBytesError } from '@moldau/base';
import { type FilePorts, readCheckedFile, replaceCheckedFile } from '../checked-file.ts';

/**
 * What recovery has found out about the last run of a data directory. The broker reports it to the controller.
 *
 * - `clean`: the last stop was clean
 * - `crashed-intact`: the last run crashed, and all durable data is there
 * - `damaged`: durable data is lost, or the disk failed in the last run
 * - `new`: an empty directory was set up
 */
export type DirectoryVerdict = 'clean' | 'crashed-intact' | 'damaged' | 'new';

/**
 * The verdicts on a last run, ordered by how much is lost. The file `unreported` stores a verdict as its index here.
 */
const VERDICTS_BY_LOSS: readonly DirectoryVerdict[] = ['clean', 'crashed-intact', 'damaged', 'new'];

const FILE_NAME = 'unreported';

/**
 * Stores a verdict (what recovery found out about the last run) until the controller has it. The metadata regards a
 * replica as complete until the controller knows of a loss. The first start after a loss also removes its traces, so a
 * second start would find an undamaged directory. Therefore a verdict worse than a crash is written to a checked file
 * of one byte before the traces are removed. A crash needs no file: the missing marker of a clean stop shows it.
 */
export class UnreportedVerdict {
  readonly #ports: FilePorts;
  readonly #directory: string;
  #isThere = false;

  constructor(ports: FilePorts, directory: string) {
    this.#ports = ports;
    this.#directory = directory;
  }

  /** Returns the verdict that an earlier start stored and did not report; `clean` when there is none. */
  async read(): Promise<DirectoryVerdict> {
    const file = await readCheckedFile(this.#ports, `${this.#directory}/${FILE_NAME}`, 'unreported');
    this.#isThere = file.kind !== 'missing';
    if (file.kind === 'missing') return 'clean';
    // Treat an invalid file as `damaged`, because the file is written only for verdicts that are worse than a crash.
    return file.kind === 'valid' ? decode(file.payload) : 'damaged';
  }

  /** Stores the verdict for later starts. Durable when resolved. */
  async leave(verdict: DirectoryVerdict): Promise<void> {
    this.#isThere = true;
    const payload = new ByteWriter(1).int8(VERDICTS_BY_LOSS.indexOf(verdict)).finish();
    await replaceCheckedFile(this.#ports, { directory: this.#directory, name: FILE_NAME }, 'unreported', payload);
  }

  /** Removes the stored verdict. Durable when resolved. */
  async remove(): Promise<void> {
    if (!this.#isThere) return;
    await this.#ports.disk.removeFile(`${this.#directory}/${FILE_NAME}`);
    await this.#ports.disk.syncDirectory(this.#directory);
    this.#isThere = false;
  }
}

/** Returns the verdict with the greater loss. */
export function worseVerdict(left: DirectoryVerdict, right: DirectoryVerdict): DirectoryVerdict {
  return VERDICTS_BY_LOSS.indexOf(left) > VERDICTS_BY_LOSS.indexOf(right) ? left : right;
}

function decode(payload: Uint8Array): DirectoryVerdict {
  const verdict = VERDICTS_BY_LOSS[new ByteReader(payload).int8()];
  if (verdict === undefined)
    throw new MalformedBytesError('unknown verdict in the unreported file; a newer version wrote it');
  return verdict;
}
