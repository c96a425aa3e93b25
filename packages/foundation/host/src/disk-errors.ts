import { DiskError, type DiskErrorCode, isError } from '@moldau/base';

const CODES: Readonly<Record<string, DiskErrorCode>> = {
  ENOENT: 'ENOENT',
  EEXIST: 'EEXIST',
  ENOTEMPTY: 'EEXIST',
  ENOSPC: 'ENOSPC',
  EDQUOT: 'ENOSPC',
  EMFILE: 'EMFILE',
  ENFILE: 'EMFILE',
  EIO: 'EIO',
  EACCES: 'EACCES',
  EPERM: 'EACCES',
  EROFS: 'EACCES',
  LEVEL_LOCKED: 'ELOCKED',
  LEVEL_CORRUPTION: 'EIO',
  LEVEL_IO_ERROR: 'EIO',
};

/** LevelDB has one code for all errors of the system, and ends its message with the system's words. */
const LEVEL_CAUSES: readonly (readonly [RegExp, DiskErrorCode])[] = [
  [/: Too many open files( in system)?$/, 'EMFILE'],
  [/: (No space left on device|Dis[ck] quota exceeded)$/, 'ENOSPC'],
  [/: (Permission denied|Operation not permitted|Read-only file system)$/, 'EACCES'],
];

/** Converts an error of the system to a {@link DiskError}, with the original as its cause. */
export function diskError(error: unknown, path: string, what: string): DiskError {
  if (error instanceof DiskError) return error;
  const reason = isError(error) ? error.message : String(error);
  return new DiskError(codeOf(error), path, `${what}: ${reason}`, { cause: error });
}

/** Whether the process or the system has no descriptor left. */
export function lacksDescriptors(error: unknown): boolean {
  return codeOf(error) === 'EMFILE';
}

/** Returns the code of an error. LevelDB has it in the cause: the outer error only says that the store is not open. */
function codeOf(error: unknown): DiskErrorCode {
  if (!isError(error)) return 'EOTHER';
  const code = error.message.startsWith('IO error: ') && LEVEL_CAUSES.find(([text]) => text.test(error.message))?.[1];
  if (code) return code;
  const own = 'code' in error && typeof error.code === 'string' ? CODES[error.code] : undefined;
  return own ?? (error.cause === undefined ? 'EOTHER' : codeOf(error.cause));
}
