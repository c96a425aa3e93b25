import type { DiskFile } from '@moldau/base';
import { compareWords, DIGEST_WORDS, ENTRY_WORDS, isTombstoneAt } from './entry.ts';
import { type Run, type RunPorts, readBlocks } from './run.ts';
import { BLOCK_ENTRIES, BLOCK_WORDS, CHUNK_BLOCKS } from './run-format.ts';
import type { RunWriter } from './run-writer.ts';

/** Each run has this many times the entries of all later ones. So ten million entries lie in at most six runs. */
const SIZE_RATIO = 2;
const CHUNK_ENTRIES = CHUNK_BLOCKS * BLOCK_ENTRIES;

export interface MergeRules {
  readonly keepsHistories: boolean;
  /** Whether no older run remains, so that a tombstone has nothing to hide. */
  readonly isOldest: boolean;
  /** Throws if the merge must stop. */
  readonly check: () => void;
}

/** Returns the runs that are due to become one: the last ones, or none. */
export function dueRuns(runs: readonly Run[]): readonly Run[] {
  let [first, laterCount] = [runs.length, 0];
  for (const [index, { footer }] of [...runs.entries()].reverse()) {
    if (index < runs.length - 1 && footer.count <= SIZE_RATIO * laterCount) first = index;
    laterCount += footer.count;
  }
  return runs.slice(first);
}

/** Adds the entries of neighbouring runs that no later one replaces. @param runs oldest first @throws DiskError */
export async function merge(
  ports: RunPorts,
  runs: readonly Run[],
  writer: RunWriter,
  { keepsHistories, isOldest, check }: MergeRules,
): Promise<void> {
  await using files = new AsyncDisposableStack();
  const cursors: Cursor[] = [];
  for (const { path, footer } of runs) {
    const file = files.adopt(await ports.disk.open(path, { lane: 'bulk', mode: 'existing' }), (each) => each.close());
    cursors.push(new Cursor(ports, file, footer.count));
  }
  for (const cursor of cursors) await cursor.fill();
  const digest = new Uint32Array(DIGEST_WORDS);
  const replaces = (cursor: Cursor): boolean =>
    cursor.isAt(digest) && (!keepsHistories || isTombstoneAt(cursor.words, cursor.at));
  while (takeLeast(cursors, digest)) {
    const firstKept = cursors.findLastIndex(replaces);
    for (let index = 0; index < cursors.length; index++) {
      for (const cursor = cursors[index]; cursor?.isAt(digest); ) {
        const isKept = index >= firstKept && !(isOldest && isTombstoneAt(cursor.words, cursor.at));
        if (isKept) writer.add(cursor.words, cursor.at);
        if (writer.isFull) await writer.write();
        if (cursor.advance()) continue;
        check();
        await cursor.fill();
      }
    }
  }
}

/** Sets `digest` to the least one that is left. Returns false at the end. */
function takeLeast(cursors: readonly Cursor[], digest: Uint32Array): boolean {
  let least: Cursor | undefined;
  for (const cursor of cursors) {
    if (cursor.isAtEnd) continue;
    if (least === undefined || compareWords(cursor.words, cursor.at, least.words, least.at, DIGEST_WORDS) < 0)
      least = cursor;
  }
  for (let word = 0; word < DIGEST_WORDS; word++) digest[word] = least?.words[least.at + word] ?? 0;
  return least !== undefined;
}

/** Reads the entries of a run in order. */
class Cursor {
  words: Uint32Array = new Uint32Array(0);
  /** The position of the current entry in `words`. */
  at = 0;
  readonly #ports: RunPorts;
  readonly #file: DiskFile;
  readonly #count: number;
  #index = 0;

  constructor(ports: RunPorts, file: DiskFile, count: number) {
    this.#ports = ports;
    this.#file = file;
    this.#count = count;
  }

  get isAtEnd(): boolean {
    return this.#index === this.#count;
  }

  isAt(digest: Uint32Array): boolean {
    return !this.isAtEnd && compareWords(this.words, this.at, digest, 0, DIGEST_WORDS) === 0;
  }

  /** Returns false if it needs {@link fill}. */
  advance(): boolean {
    const inChunk = ++this.#index % CHUNK_ENTRIES;
    this.at = Math.floor(inChunk / BLOCK_ENTRIES) * BLOCK_WORDS + (inChunk % BLOCK_ENTRIES) * ENTRY_WORDS;
    return inChunk > 0;
  }

  async fill(): Promise<void> {
    const blockCount = Math.min(CHUNK_BLOCKS, Math.ceil((this.#count - this.#index) / BLOCK_ENTRIES));
    this.words = await readBlocks(this.#ports, this.#file, this.#index / BLOCK_ENTRIES, blockCount);
  }
}
