import type { LogDirectory } from '@moldau/log';
import { cordonedPaths } from '@moldau/metadata';
import type { ReplicaId } from '../directories/move-ledger.ts';
import type { MoveParts } from './move-parts.ts';

/**
 * Keeps new replicas out of the data directories in `cordoned.log.dirs` (KIP-1066).
 *
 *     in use <──config──> cordoned ──empty──> drained: the broker starts without it
 *        ^──────────────────config───────────────┘
 */
export class Cordons {
  readonly #parts: () => MoveParts;
  /** The directory whose mark is being stored. It counts neither as drained nor as usable. */
  #marking: { readonly directory: LogDirectory; readonly done: Promise<void> } | undefined;
  #unknownPaths = '';

  constructor(parts: () => MoveParts) {
    this.#parts = parts;
  }

  /** The running write to the store. */
  get marking(): Promise<void> | undefined {
    return this.#marking?.done;
  }

  isCordoned(directory: LogDirectory): boolean {
    return this.#isListed(directory) || this.#mayBeDrained(directory);
  }

  isDrained(directory: LogDirectory): boolean {
    return this.#parts().directories.isDrained(directory) && this.#marking?.directory !== directory;
  }

  /** Returns the directories in which a new replica may be created. */
  placesFor(replica: ReplicaId): readonly LogDirectory[] {
    const { directories, logger, moves } = this.#parts();
    const places = directories.online.filter((each) => !this.isCordoned(each));
    const preferred = places.filter(({ path }) => path === moves.preferredPath(replica));
    if (places.length > 0) return preferred.length > 0 ? preferred : places;
    logger.warn('a replica is assigned although all data directories are cordoned or offline', { ...replica });
    return directories.online.filter((each) => !this.#mayBeDrained(each));
  }

  /** Marks a directory that has become drained, or is no longer cordoned. The metadata must be current. */
  update(): void {
    const { directories, ports } = this.#parts();
    this.#warnOfUnknownPaths();
    if (this.#marking !== undefined) return;
    const directory = directories.online.find((each) =>
      directories.isDrained(each) ? !this.#isListed(each) : this.#hasDrained(each),
    );
    if (directory === undefined) return;
    const done = directories.setDrained(directory, !directories.isDrained(directory)).then(() => {
      this.#marking = undefined;
    }, ports.stopProcess);
    this.#marking = { directory, done };
  }

  #hasDrained(directory: LogDirectory): boolean {
    const { directories, moves, replicas } = this.#parts();
    const [anyLog] = directory.logs();
    if (anyLog !== undefined || !this.#isListed(directory) || !moves.isIdle) return false;
    return !replicas.uses(directory) && directories.online.some((each) => !this.isCordoned(each));
  }

  #mayBeDrained(directory: LogDirectory): boolean {
    return this.#parts().directories.isDrained(directory) || this.#marking?.directory === directory;
  }

  #isListed({ path }: LogDirectory): boolean {
    return this.#paths().some((each) => each === '*' || each === path);
  }

  #paths(): readonly string[] {
    const { config, observer } = this.#parts();
    return cordonedPaths(observer.image, config.nodeId);
  }

  /** The controller cannot check the paths: it does not know them. */
  #warnOfUnknownPaths(): void {
    const { config, logger } = this.#parts();
    const paths = this.#paths().filter((path) => path !== '*' && !config.logDirectories.includes(path));
    if (paths.length > 0 && paths.join() !== this.#unknownPaths)
      logger.warn('cordoned.log.dirs names paths that are not in log.dirs', { paths });
    this.#unknownPaths = paths.join();
  }
}
