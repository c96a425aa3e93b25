import { type DirectoryId, type KeyValueStore, utf8Decode, utf8Encode } from '@moldau/base';

/**
 * These keys sort after those of the applied metadata, which are deleted when the metadata is fetched again. The ids
 * have a key of their own, which every version reads and writes. A directory whose id is missing there no longer
 * belongs to this broker.
 */
const IDS_KEY = '~directories';
/** Id, path and state of each directory, joined by a separator that paths cannot contain. */
const FACTS_KEY = '~directories/facts';
const SEPARATOR = '\0';

export interface KnownDirectory {
  readonly directoryId: DirectoryId;
  /** Last known path; empty when an older version wrote the entry. */
  readonly path: string;
  /** Whether an operator has given the directory up. */
  readonly isReplaced: boolean;
  /** Whether it has no replica, and gets none. */
  readonly isDrained: boolean;
}

/**
 * The data directories of this broker, stored outside of them. So a directory that cannot be read counts as missing
 * instead of being forgotten.
 */
export class DirectoryRoster {
  /** Nothing is stored: this is the first start, or the metadata directory was lost. */
  readonly isNew: boolean;
  readonly #store: KeyValueStore;
  #known: readonly KnownDirectory[];
  #saving: Promise<void> = Promise.resolve();

  private constructor(store: KeyValueStore, known: readonly KnownDirectory[] | undefined) {
    this.#store = store;
    this.isNew = known === undefined;
    this.#known = known ?? [];
  }

  static async open(store: KeyValueStore): Promise<DirectoryRoster> {
    const [ids, facts] = [await store.get(IDS_KEY), await store.get(FACTS_KEY)];
    if (ids === undefined) return new DirectoryRoster(store, undefined);
    const noted = new Map(facts === undefined ? [] : decodeFacts(utf8Decode(facts)));
    const known = utf8Decode(ids)
      .split('\n')
      .map((directoryId) => noted.get(directoryId) ?? { directoryId, path: '', isReplaced: false, isDrained: false });
    return new DirectoryRoster(store, known);
  }

  get known(): readonly KnownDirectory[] {
    return this.#known;
  }

  /** Durable when resolved. Saves keep their order. */
  async save(known: readonly KnownDirectory[]): Promise<void> {
    this.#known = known;
    const facts = known.flatMap(({ directoryId, path, isReplaced, isDrained }) => [
      directoryId,
      path,
      isReplaced ? REPLACED : isDrained ? DRAINED : '',
    ]);
    this.#saving = this.#saving.then(() =>
      this.#store.write(
        [
          { key: IDS_KEY, value: utf8Encode(known.map(({ directoryId }) => directoryId).join('\n')) },
          { key: FACTS_KEY, value: utf8Encode(facts.join(SEPARATOR)) },
        ],
        { sync: true },
      ),
    );
    await this.#saving;
  }
}

const REPLACED = 'replaced';
const DRAINED = 'drained';

function decodeFacts(text: string): [DirectoryId, KnownDirectory][] {
  const fields = text.split(SEPARATOR);
  const facts: [DirectoryId, KnownDirectory][] = [];
  for (let at = 0; at + 2 < fields.length; at += 3) {
    const [directoryId = '', path = '', state] = fields.slice(at, at + 3);
    facts.push([directoryId, { directoryId, path, isReplaced: state === REPLACED, isDrained: state === DRAINED }]);
  }
  return facts;
}
