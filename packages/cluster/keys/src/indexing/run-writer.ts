import type { DiskFile } from '@moldau/base';
import { copyEntry, ENTRY_WORDS } from './entry.ts';
import { Run, type RunPorts } from './run.ts';
import {
  BLOCK_BYTES,
  BLOCK_ENTRIES,
  BLOCK_WORDS,
  bytesOf,
  CHUNK_BLOCKS,
  checksumOf,
  encodeFooter,
  runName,
  type Span,
} from './run-format.ts';

interface NewRun {
  readonly folder: string;
  readonly span: Span;
  readonly secret: Uint8Array;
}

/** Writes the entries that `fill` adds in order. The file gets its name when it is durable. @throws DiskError */
export async function writeRun(
  ports: RunPorts,
  { folder, span, secret }: NewRun,
  fill: (writer: RunWriter) => Promise<void>,
): Promise<Run> {
  const { disk } = ports;
  const name = runName(span, ports.random);
  const path = `${folder}/${name}.new`;
  await disk.makeDirectory(folder);
  const file = await disk.open(path, { lane: 'bulk', mode: 'create' });
  let run: Run | undefined;
  try {
    const writer = new RunWriter(ports, file);
    await fill(writer);
    const footer = { count: writer.count, leaderEpoch: span.leaderEpoch, secret };
    await writer.finish(encodeFooter(footer));
    run = new Run(ports, { folder, name }, span, footer);
  } finally {
    await file.close();
    await (run === undefined ? disk.removeFile(path) : disk.rename(path, run.path));
  }
  return run;
}

/** The caller must {@link write} whenever it {@link isFull}. */
export class RunWriter {
  /** Entries of the current level. */
  count = 0;
  readonly #ports: RunPorts;
  readonly #file: DiskFile;
  readonly #chunk = new Uint32Array(CHUNK_BLOCKS * BLOCK_WORDS);
  #writtenBlocks = 0;
  /** Whole blocks in the chunk. */
  #blocks = 0;
  /** The words of the first entry of each block of the current level. */
  #firsts: number[] = [];

  constructor(ports: RunPorts, file: DiskFile) {
    this.#ports = ports;
    this.#file = file;
  }

  get isFull(): boolean {
    return this.#blocks === CHUNK_BLOCKS;
  }

  add(words: Uint32Array, at: number): void {
    const index = this.count++ % BLOCK_ENTRIES;
    const to = this.#blocks * BLOCK_WORDS + index * ENTRY_WORDS;
    copyEntry(words, at, this.#chunk, to);
    if (index === 0) this.#firsts.push(...this.#chunk.subarray(to, to + ENTRY_WORDS));
    if (index === BLOCK_ENTRIES - 1) this.#endBlock();
  }

  async write(): Promise<void> {
    const bytes = bytesOf(this.#chunk.subarray(0, this.#blocks * BLOCK_WORDS));
    // One large sync at the end would stall the flushes of the logs on this disk.
    await this.#file.writeDurably(this.#writtenBlocks * BLOCK_BYTES, [bytes]);
    this.#writtenBlocks += this.#blocks;
    this.#blocks = 0;
  }

  /** Writes the rest of the entries, the levels above them, and the footer. */
  async finish(footer: Uint8Array): Promise<void> {
    if (this.count % BLOCK_ENTRIES > 0) this.#endBlock();
    if (this.isFull) await this.write();
    const firsts = Uint32Array.from(this.#firsts);
    if (firsts.length <= ENTRY_WORDS) {
      bytesOf(this.#chunk).set(footer, this.#blocks * BLOCK_BYTES);
      this.#endBlock();
      return this.write();
    }
    [this.count, this.#firsts] = [0, []];
    for (let at = 0; at < firsts.length; at += ENTRY_WORDS) {
      this.add(firsts, at);
      if (this.isFull) await this.write();
    }
    return this.finish(footer);
  }

  #endBlock(): void {
    const block = this.#chunk.subarray(this.#blocks * BLOCK_WORDS, (this.#blocks + 1) * BLOCK_WORDS);
    block[BLOCK_WORDS - 1] = checksumOf(this.#ports.checksum, block, this.#writtenBlocks + this.#blocks);
    this.#blocks++;
  }
}
