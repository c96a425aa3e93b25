import {
  type DirectoryId,
  DiskError,
  isFullDisk,
  isShortage,
  type Logger,
  type PartitionId,
  RequestError,
  type TopicId,
  topicPartitionKey,
} from '@moldau/base';
import { DirectoryRejectedError, type LogDirectory } from '@moldau/log';
import { type DirectoryClaims, FULL_DISK_CAUSE } from '@moldau/metadata';
import type { BrokerConfig } from '../../config.ts';
import type { DirectoryRoster, KnownDirectory } from './directory-roster.ts';

/** A data directory that the broker cannot use. */
export interface OfflineDirectory {
  /** Empty when the id is unknown. */
  readonly directoryId: DirectoryId;
  /** Empty when the path is unknown. */
  readonly path: string;
  /** Description of the problem for the operator. */
  readonly reason: string;
}

export type DirectoriesConfig = Pick<BrokerConfig, 'nodeId' | 'logDirectories'>;

/** @param mustExist reject an empty directory instead of setting it up */
export type OpenDirectory = (path: string, mustExist: boolean) => Promise<LogDirectory>;

/** The reason why a configured path is not open. */
interface Rejection {
  readonly reason: string;
  readonly isEmpty: boolean;
}

/**
 * The data directories of this broker, including those that it cannot use.
 *
 *     new ──> online <──────────────> offline ──replaced by an operator──> replaced ──its replicas are created again──> forgotten
 *                     comes back                                              │
 *                        ^────────────────────────────────────────────────────┘
 *
 * A directory is offline when its disk is full, broken or not mounted, when it is damaged, or when it is missing from
 * the configuration. Its replicas are then unavailable but not lost. The metadata shows which ones they are: a replica
 * that the metadata assigns to this broker and that no open directory has must be in an offline directory. It is not
 * created again, since an empty log in its place would count as a complete replica.
 *
 * Only a replaced directory has lost its replicas. If it comes back after all, its copies of replicas that were created
 * again elsewhere are moved to `stray/`.
 */
export class DataDirectories {
  readonly #logger: Logger;
  readonly #roster: DirectoryRoster;
  readonly #config: DirectoriesConfig;
  readonly #open: OpenDirectory;
  #opened: readonly LogDirectory[] = [];
  readonly #rejections = new Map<string, Rejection>();
  /**
   * Forgotten directories that came back with nothing but outdated copies. They register as new, because the controller
   * applies the worst verdict of a broker to the replicas in its other directories too.
   */
  readonly #superseded = new WeakSet<LogDirectory>();
  #isClaimed = false;
  #claimedReplaced: readonly DirectoryId[] = [];
  /** The directories that were open at the last {@link claims}, and the drained ones that were missing. */
  #claimed: { readonly opened: readonly LogDirectory[]; readonly gone: readonly KnownDirectory[] } = {
    opened: [],
    gone: [],
  };
  /**
   * The roster is missing although directories were used before. A path that cannot be opened may then hold any
   * replica.
   */
  #hasForgotten = false;

  private constructor(logger: Logger, roster: DirectoryRoster, config: DirectoriesConfig, open: OpenDirectory) {
    this.#logger = logger;
    this.#roster = roster;
    this.#config = config;
    this.#open = open;
  }

  /** @throws DiskError or DirectoryRejectedError when no directory can be used, or one belongs to another broker */
  static async open(
    logger: Logger,
    roster: DirectoryRoster,
    config: DirectoriesConfig,
    open: OpenDirectory,
  ): Promise<DataDirectories> {
    const directories = new DataDirectories(logger, roster, config, open);
    try {
      await directories.#openAll();
    } catch (error) {
      await directories.close({ clean: true });
      throw error;
    }
    return directories;
  }

  /** Includes directories that have failed since they were opened. */
  get opened(): readonly LogDirectory[] {
    return this.#opened;
  }

  get online(): readonly LogDirectory[] {
    return this.#opened.filter((directory) => !directory.isOffline);
  }

  /** Directories that are offline and not replaced. */
  get offline(): readonly OfflineDirectory[] {
    const failed = this.#opened.flatMap(({ directoryId, path, isOffline, failure }) =>
      isOffline ? [{ directoryId, path, reason: reasonOf(failure) }] : [],
    );
    const missed = this.#absent().flatMap(({ directoryId, path, isReplaced }) => {
      const isTaken = this.#opened.some((directory) => directory.path === path);
      const reason =
        this.#rejections.get(path)?.reason ??
        (isTaken ? 'another data directory is at its path' : 'it is not in log.dirs');
      return isReplaced ? [] : [{ directoryId, path, reason }];
    });
    const named = new Set(missed.map(({ path }) => path));
    const unknown = [...this.#rejections].flatMap(([path, { reason }]) =>
      named.has(path) ? [] : [{ directoryId: '', path, reason }],
    );
    return [...failed, ...missed, ...unknown];
  }

  /** The command that gives up a directory which will not come back. */
  replaceCommand(name: string): string {
    return `npx moldau broker replace-directory ${this.#config.nodeId} ${name}`;
  }

  /**
   * Returns the directories for the registration. A replaced one also counts as offline until its replicas are reported
   * as lost.
   */
  claims(): DirectoryClaims {
    this.#isClaimed = true;
    const opened = this.#opened.map((directory) => {
      const { directoryId, isOffline, isReported } = directory;
      const verdict = this.#superseded.has(directory) ? 'new' : directory.verdict;
      return { directoryId, verdict: isOffline ? 'damaged' : isReported ? 'clean' : verdict } as const;
    });
    const absent = this.#absent();
    const gone = this.#notOpen().filter(({ isDrained }) => isDrained);
    this.#claimed = { opened: this.#opened, gone };
    this.#claimedReplaced = this.#roster.known
      .filter(({ isReplaced }) => isReplaced)
      .map(({ directoryId }) => directoryId);
    const offline = [...this.#opened.filter(({ isOffline }) => isOffline), ...absent];
    return {
      directories: [
        ...opened,
        ...absent.map(({ directoryId }) => ({ directoryId, verdict: 'damaged' }) as const),
        ...gone.map(({ directoryId }) => ({ directoryId, verdict: 'drained' }) as const),
      ],
      offlineDirectories: offline.map(({ directoryId, path }) => ({ directoryId, path })),
    };
  }

  /** Whether the last {@link claims} are still valid: no directory has come back, or was replaced or forgotten, since. */
  get isClaimed(): boolean {
    return this.#isClaimed;
  }

  /** Whether the last {@link claims} name all online directories as such. */
  get areRegistered(): boolean {
    return this.online.every((directory) => this.#claimed.opened.includes(directory));
  }

  isDrained({ directoryId }: LogDirectory): boolean {
    return this.#roster.known.some((known) => known.isDrained && known.directoryId === directoryId);
  }

  /** A drained directory has no replica, so it may be missing at the next start. Durable when resolved. */
  setDrained({ directoryId }: LogDirectory, isDrained: boolean): Promise<void> {
    return this.#roster.save(
      this.#roster.known.map((known) => (known.directoryId === directoryId ? { ...known, isDrained } : known)),
    );
  }

  /** Whether a missing replica may be in an offline directory: in the given one, if it is known. */
  mayHide(directoryId: DirectoryId | undefined): boolean {
    if (this.#hasForgotten && this.#rejections.size > 0) return true;
    const online = new Set(this.online.map((directory) => directory.directoryId));
    return this.#roster.known.some(
      (known) =>
        !known.isReplaced &&
        !known.isDrained &&
        !online.has(known.directoryId) &&
        (directoryId === undefined || directoryId === known.directoryId),
    );
  }

  /** Whether a missing replica may have been lost with a replaced directory. */
  get hasReplaced(): boolean {
    return this.#roster.known.some(({ isReplaced }) => isReplaced);
  }

  /** The directories that were already replaced at the last {@link claims}. */
  get claimedReplaced(): readonly DirectoryId[] {
    return this.#claimedReplaced;
  }

  /**
   * Forgets the replaced directories after the controller knows all losses, and drained ones that are gone. Durable when
   * resolved.
   *
   * @param reported the replaced directories whose losses the controller knows
   */
  async settled(reported: readonly DirectoryId[]): Promise<void> {
    const gone = this.#notOpen().filter((known) => this.#claimed.gone.includes(known));
    if (gone.length > 0) await this.#roster.save(this.#roster.known.filter((known) => !gone.includes(known)));
    if (!this.hasReplaced || this.mayHide(undefined)) return;
    if (this.#roster.known.some(({ isReplaced, directoryId }) => isReplaced && !reported.includes(directoryId))) return;
    await this.#roster.save(this.#roster.known.filter(({ isReplaced }) => !isReplaced));
    // The registration still names them as offline, which monitoring reports as a failed disk.
    this.#isClaimed = false;
  }

  /**
   * Gives up an offline directory, named by its path or id: its replicas are lost. Durable when resolved.
   *
   * @param isAbandoned whether this process must not open a path again
   * @throws RequestError when no offline directory has this name
   */
  async replace(name: string, isAbandoned: (path: string) => boolean): Promise<void> {
    const replaced = this.offline.filter(
      ({ directoryId, path }) => name !== '' && (directoryId === name || path === name),
    );
    if (replaced.length === 0) {
      const names = this.offline.map(({ directoryId, path }) => (path === '' ? directoryId : path)).join(', ');
      const message = `Data directory ${name} of this broker is not offline${names === '' ? '' : `. Offline are: ${names}`}.`;
      throw new RequestError('INVALID_REQUEST', message);
    }
    this.#logger.warn('data directory is replaced; its replicas are lost', { name });
    const isReplaced = ({ directoryId }: KnownDirectory): boolean =>
      replaced.some((each) => each.directoryId === directoryId);
    await this.#roster.save(
      this.#roster.known.map((known) => (isReplaced(known) ? { ...known, isReplaced: true } : known)),
    );
    for (const directory of this.#opened)
      if (replaced.some(({ path }) => path === directory.path)) await this.#letGo(directory);
    this.#isClaimed = false;
    // A directory without a known id is not in the roster, so only the rejection has to be removed.
    for (const { directoryId, path } of replaced)
      if (directoryId === '' || isAbandoned(path)) this.#rejections.delete(path);
  }

  /** Tries to open directories that could not be opened, were full, or lacked descriptors. */
  async reopen(): Promise<void> {
    for (const directory of this.#opened) {
      if (directory.isOffline && isShortage(directory.failure)) await this.#letGo(directory);
    }
    const before = this.#opened;
    for (const path of this.#rejections.keys()) {
      try {
        await this.#tryOpen(path, !this.#mayBeNew(path));
      } catch (error) {
        // At the start this would be a configuration error. Now the broker runs and serves the other directories.
        if (!(error instanceof DiskError || error instanceof DirectoryRejectedError)) throw error;
        this.#rejections.set(path, { reason: reasonOf(error), isEmpty: false });
      }
    }
    const back = this.#opened.filter((each) => !before.includes(each));
    if (back.length === 0) return;
    this.#logger.info('data directories are online again', { paths: back.map(({ path }) => path) });
    await this.#addToRoster(back);
    this.#isClaimed = false;
  }

  async #letGo(directory: LogDirectory): Promise<void> {
    await directory.close({ clean: false });
    this.#opened = this.#opened.filter((each) => each !== directory);
    this.#rejections.set(directory.path, { reason: reasonOf(directory.failure), isEmpty: false });
  }

  async close(options: { readonly clean: boolean }): Promise<void> {
    await Promise.all(this.#opened.map((directory) => directory.close(options)));
  }

  async #openAll(): Promise<void> {
    let failure: unknown;
    for (const path of this.#config.logDirectories) failure = (await this.#tryOpen(path, true)) ?? failure;
    this.#hasForgotten = this.#roster.isNew && this.#opened.some(({ verdict }) => verdict !== 'new');
    for (const [path, { isEmpty }] of this.#rejections) {
      if (isEmpty && this.#mayBeNew(path)) failure = (await this.#tryOpen(path, false)) ?? failure;
    }
    // A full disk is sound. The broker starts without it, so that the cluster can say why its replicas are offline.
    const awaitsSpace = this.offline.some(
      ({ directoryId, reason }) => directoryId !== '' && reason === FULL_DISK_CAUSE,
    );
    if (this.#opened.length === 0 && !awaitsSpace) throw this.#withAdvice(failure);
    for (const { directoryId, path, reason } of this.offline) {
      const ifLost = reason === FULL_DISK_CAUSE ? undefined : this.replaceCommand(path === '' ? directoryId : path);
      this.#logger.error('data directory is unavailable; its replicas are offline', {
        directoryId,
        path,
        reason,
        ifLost,
      });
    }
    await this.#addToRoster(this.#opened);
  }

  /** Adds advice for a broker without any usable directory, since such a broker cannot answer the replace command. */
  #withAdvice(failure: unknown): unknown {
    if (!(failure instanceof DirectoryRejectedError)) return failure;
    const lost = this.#absent().find(({ isReplaced }) => !isReplaced);
    if (lost === undefined) return failure;
    const command = `${this.replaceCommand(lost.path || lost.directoryId)} --stopped --config FILE`;
    const advice = `If the data is lost for good, put an empty disk in its place and run on this machine: ${command}`;
    return new DirectoryRejectedError(failure.rejection, `${failure.message}. ${advice}`);
  }

  /**
   * Returns the reason if the directory cannot be used. @throws for configuration errors: another process uses it, or
   * it belongs to another broker
   */
  async #tryOpen(path: string, mustExist: boolean): Promise<unknown> {
    try {
      this.#opened = [...this.#opened, await this.#open(path, mustExist)];
      this.#rejections.delete(path);
      return undefined;
    } catch (error) {
      const isMistake =
        error instanceof DiskError
          ? error.code === 'ELOCKED'
          : !(error instanceof DirectoryRejectedError) || error.rejection === 'foreign';
      if (isMistake) throw error;
      const isEmpty = error instanceof DirectoryRejectedError && error.rejection === 'empty';
      this.#rejections.set(path, { reason: reasonOf(error), isEmpty });
      return error;
    }
  }

  /** An empty directory counts as new unless a missing directory was at this path, or may have been. */
  #mayBeNew(path: string): boolean {
    const missed = this.#absent().filter(({ isReplaced }) => !isReplaced);
    return !this.#hasForgotten && missed.every((each) => each.path !== '' && each.path !== path);
  }

  /** Directories that are not open, and may hold replicas. */
  #absent(): readonly KnownDirectory[] {
    return this.#notOpen().filter(({ isDrained }) => !isDrained);
  }

  #notOpen(): readonly KnownDirectory[] {
    const there = new Set(this.#opened.map(({ directoryId }) => directoryId));
    return this.#roster.known.filter(({ directoryId }) => !there.has(directoryId));
  }

  /** Adds the directories to the roster. This is durable before any replica is created in them. */
  async #addToRoster(opened: readonly LogDirectory[]): Promise<void> {
    const welcome: KnownDirectory[] = [];
    for (const directory of opened) {
      const { directoryId, path } = directory;
      const known = this.#roster.known.find((each) => each.directoryId === directoryId);
      // If moving the copies fails, the directory is added when it comes back again.
      const isBack = known === undefined ? !this.#roster.isNew : known.isReplaced;
      if (isBack && !(await this.#putCopiesAside(directory))) continue;
      welcome.push({ directoryId, path, isReplaced: false, isDrained: known?.isDrained === true });
    }
    const ids = new Set(welcome.map(({ directoryId }) => directoryId));
    await this.#roster.save([...welcome, ...this.#roster.known.filter(({ directoryId }) => !ids.has(directoryId))]);
  }

  /**
   * Moves outdated copies to `stray/` in a directory that was replaced and came back. Replicas that were created again
   * elsewhere are newer there, and nothing on this disk shows that. Returns false when the disk failed.
   */
  async #putCopiesAside(directory: LogDirectory): Promise<boolean> {
    const { path } = directory;
    const others = this.online.filter((each) => each !== directory);
    const isElsewhere = (topicId: TopicId, partition: PartitionId): boolean =>
      others.some((other) => other.get(topicId, partition) !== undefined);
    const names = [...directory.logs()].map(({ name }) => name);
    const recreated = names.filter(({ topicId, partition }) => isElsewhere(topicId, partition));
    const copies = this.mayHide(undefined) ? names : recreated;
    if (copies.length === 0) return true;
    this.#logger.warn('replaced data directory is back; its outdated replicas are moved to stray/', {
      path,
      replicas: copies.map(({ topicId, partition }) => topicPartitionKey(topicId, partition)),
    });
    try {
      await directory.moveToStray(copies);
      const isForgotten = this.#roster.known.every(({ directoryId }) => directoryId !== directory.directoryId);
      if (isForgotten && recreated.length === names.length) this.#superseded.add(directory);
      return true;
    } catch (error) {
      if (!(error instanceof DiskError)) throw error;
      return false;
    }
  }
}

/** Returns why a directory is offline, for people. */
export function reasonOf(error: unknown): string {
  if (isFullDisk(error)) return FULL_DISK_CAUSE;
  return error instanceof Error ? error.message : String(error);
}
