/**
 * What differs between operating systems. No other shipped file asks which system it runs on. Code that depends on a fact
 * takes a {@link Platform} with {@link PLATFORM} as its default, so that tests can give it each system.
 *
 * An unknown system gets the careful choices of macOS. Whether case is ignored differs by volume, so code asks the file
 * system for that. Directories are synced on Windows too, because the journal of NTFS may lose the latest names. We
 * repeat blocked renames ourselves, because `graceful-fs` does not cover `fs/promises`.
 */
import path from 'node:path';
import process from 'node:process';

export type StopSignal = 'SIGINT' | 'SIGTERM' | 'SIGBREAK' | 'SIGHUP';

/**
 * One Ctrl-C can arrive twice: from the terminal, which signals the whole process group, and from a parent process that
 * forwards it. A second signal within this time counts as the same one.
 */
export const SAME_SIGNAL_MS = 500;

type Environment = Readonly<Record<string, string | undefined>>;

export interface Platform {
  /** System and processor as Node names them, such as `darwin arm64`. For messages and reports only. */
  readonly name: string;
  /** Whether a write with O_DSYNC is on the disk when it returns. On macOS it may still be in the drive's cache. */
  readonly hasDurableWriteFlag: boolean;
  /** Whether statfs names file systems by the numbers of Linux, and files can be opened with O_DIRECT. */
  readonly hasLinuxFileSystems: boolean;
  /** Whether LevelDB's own sync is enough. On macOS it does not flush the drive, and on Windows it syncs no directory. */
  readonly hasDurableLevelSync: boolean;
  /** How a directory is opened for a sync. Windows flushes only a handle that may write, which POSIX does not grant. */
  readonly directorySyncFlags: 'r' | 'r+';
  /** Whether the sync of a directory covers all directories above it (MS-FSA, "Server Requests Flushing Cached Data"). */
  readonly syncsParentDirectories: boolean;
  /** Codes with which an operation fails while another handle of the file is open, such as that of a virus scanner. */
  readonly busyFileCodes: readonly string[];
  /** Whether the mode of a file shows who may use it. Windows has access lists, which Node cannot read. */
  readonly hasFileModes: boolean;
  /** Whether a path may begin with a drive, such as `C:`. */
  readonly hasDriveLetters: boolean;
  /** Whether one process can ask another to stop with a signal. On Windows that kills it. */
  readonly hasStopSignals: boolean;
  /** Signals that ask this process to stop. On Windows SIGHUP means that its console closes, which it cannot survive. */
  readonly stopSignals: readonly StopSignal[];
  /** Whether the exit of a process waits for the threads of Node's pool. */
  readonly joinsThreadsAtExit: boolean;
  /** Whether a detached child can write to the terminal of its parent. On Windows it has no console. */
  readonly detachedChildHasTerminal: boolean;
  /** What describes other processes: the folder `/proc`, or the program `ps`. Windows has neither. */
  readonly processTable: 'proc' | 'ps' | undefined;
  /** Whether a process can listen on a port of 127.0.0.1 while another listens on that port of all addresses. */
  readonly bindsBesideWildcard: boolean;
  /** Codes with which a listen fails if the port is taken. Windows also reserves ports, for example for Hyper-V. */
  readonly takenPortCodes: readonly string[];
  /** Returns the directory for the settings of a user's programs; undefined if the environment names none. */
  configDirectory(env: Environment): string | undefined;
  /** Returns a path as one word of a command that a user can paste into the usual shells. */
  shellWord(text: string): string;
}

type Facts = Omit<Platform, 'name'>;

/** macOS, and the careful choice for a system that is not known. */
const POSIX: Facts = {
  hasDurableWriteFlag: false,
  hasLinuxFileSystems: false,
  hasDurableLevelSync: false,
  directorySyncFlags: 'r',
  syncsParentDirectories: false,
  busyFileCodes: [],
  hasFileModes: true,
  hasDriveLetters: false,
  hasStopSignals: true,
  stopSignals: ['SIGINT', 'SIGTERM'],
  joinsThreadsAtExit: true,
  detachedChildHasTerminal: true,
  processTable: 'ps',
  bindsBesideWildcard: true,
  takenPortCodes: ['EADDRINUSE'],
  configDirectory: ({ XDG_CONFIG_HOME, HOME }) => XDG_CONFIG_HOME || (HOME ? path.join(HOME, '.config') : undefined),
  shellWord: (text) => (/^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`),
};

const LINUX: Facts = {
  ...POSIX,
  hasDurableWriteFlag: true,
  hasLinuxFileSystems: true,
  hasDurableLevelSync: true,
  bindsBesideWildcard: false,
  processTable: 'proc',
};

const WINDOWS: Facts = {
  hasDurableWriteFlag: false,
  hasLinuxFileSystems: false,
  hasDurableLevelSync: false,
  directorySyncFlags: 'r+',
  syncsParentDirectories: true,
  busyFileCodes: ['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'],
  hasFileModes: false,
  hasDriveLetters: true,
  hasStopSignals: false,
  stopSignals: ['SIGINT', 'SIGBREAK', 'SIGHUP'],
  joinsThreadsAtExit: false,
  detachedChildHasTerminal: false,
  processTable: undefined,
  bindsBesideWildcard: true,
  takenPortCodes: ['EADDRINUSE', 'EACCES'],
  // APPDATA comes before HOME, which only Git Bash sets: all shells must find the same directory.
  configDirectory: (env) => env['XDG_CONFIG_HOME'] || env['APPDATA'] || POSIX.configDirectory(env),
  // cmd.exe has no single quotes. A backslash at the end would escape the closing quote.
  shellWord: (text) => (/^[\w+:.~\\/-]+$/.test(text) ? text : `"${text.replace(/\\$/, '/')}"`),
};

export function platformOf({ platform, arch }: { readonly platform: string; readonly arch: string }): Platform {
  const facts = platform === 'linux' ? LINUX : platform === 'win32' ? WINDOWS : POSIX;
  return { name: `${platform} ${arch}`, ...facts };
}

/** The system of this process. */
export const PLATFORM: Platform = platformOf(process);
