import {
  type DirectoryId,
  type KeyValueChange,
  type KeyValueStore,
  type PartitionId,
  type TopicId,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import type { LogDirectory } from '@moldau/log';

/**
 *     ~moves/wanted/<topic id>/<partition>                the path of the target
 *     ~moves/void/<topic id>/<partition>/<directory id>   empty, or the wall time in ms of the first start that found it
 */
const KEYS = { from: '~moves/', to: '~moves0' };
const EMPTY = new Uint8Array(0);

export interface ReplicaId {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

export interface WantedMove extends ReplicaId {
  readonly path: string;
}

interface VoidCopy extends ReplicaId {
  readonly directoryId: DirectoryId;
  /** When a start first found the mark. That start may have crashed after it set the copy aside. */
  readonly foundMs?: number;
}

/**
 * What the broker's store knows of moves between data directories: those that were accepted, and the copies that do not
 * count. Writes keep their order, and are durable when resolved.
 */
export class MoveLedger {
  /** The moves that the last run did not finish. */
  readonly unfinished: WantedMove[] = [];
  readonly #store: KeyValueStore;
  readonly #void = new Map<string, VoidCopy>();
  #writing: Promise<void> = Promise.resolve();

  private constructor(store: KeyValueStore) {
    this.#store = store;
  }

  static async open(store: KeyValueStore, wallMs: number): Promise<MoveLedger> {
    const ledger = new MoveLedger(store);
    for await (const [key, value] of store.entries(KEYS)) {
      const [, kind, topicId = '', number, directoryId = ''] = key.split('/');
      const partition = Number(number);
      if (kind === 'void')
        ledger.#void.set(key, { topicId, partition, directoryId, foundMs: Number(utf8Decode(value) || wallMs) });
      else ledger.unfinished.push({ topicId, partition, path: utf8Decode(value) });
    }
    // A killed process may not have synced its last mark. A loss of power would then bring back the one before it.
    await ledger.#write([...ledger.#void].map(([key, { foundMs }]) => ({ key, value: utf8Encode(String(foundMs)) })));
    return ledger;
  }

  /** Resolves when all writes so far have ended. */
  get written(): Promise<void> {
    return this.#writing;
  }

  /** Stores moves, and forgets those without a path. */
  want(moves: readonly (ReplicaId & { readonly path: string | undefined })[]): Promise<void> {
    return this.#write(
      moves.map(({ topicId, partition, path }) => ({
        key: `${KEYS.from}wanted/${topicId}/${partition}`,
        value: path === undefined ? undefined : utf8Encode(path),
      })),
    );
  }

  /** Sets and removes marks in one step. */
  async mark(copies: readonly (VoidCopy & { readonly isVoid: boolean })[]): Promise<void> {
    await this.#write(copies.map((copy) => ({ key: voidKey(copy), value: copy.isVoid ? EMPTY : undefined })));
    for (const copy of copies) {
      if (copy.isVoid) this.#void.set(voidKey(copy), copy);
      else this.#void.delete(voidKey(copy));
    }
  }

  /**
   * Takes the void copies out of a directory that was just opened. They are not deleted at once: the disk with the valid
   * copy may be lost.
   *
   * @param openedMs the wall time before the opening, whose recovery sets aside a copy that no checkpoint knew
   * @throws DiskError
   */
  async putVoidAside(directory: LogDirectory, openedMs: number): Promise<void> {
    const copies = [...this.#void.values()].filter(({ directoryId }) => directoryId === directory.directoryId);
    if (copies.length === 0) return;
    await directory.moveToStray(copies);
    await directory.strays.markObsolete(({ replica, sinceMs }) => {
      const copy = this.#void.get(voidKey({ ...replica, directoryId: directory.directoryId }));
      return copy !== undefined && sinceMs >= Math.min(openedMs, copy.foundMs ?? openedMs);
    });
    await directory.checkpoint();
    if (directory.isOffline) throw directory.failure;
    await this.mark(copies.map((copy) => ({ ...copy, isVoid: false })));
  }

  #write(changes: readonly KeyValueChange[]): Promise<void> {
    if (changes.length > 0) this.#writing = this.#writing.then(() => this.#store.write(changes, { sync: true }));
    return this.#writing;
  }
}

function voidKey({ topicId, partition, directoryId }: VoidCopy): string {
  return `${KEYS.from}void/${topicId}/${partition}/${directoryId}`;
}
