/**
 * Whether a read failed because its file was closed or deleted meanwhile, or its process is ending. The files of an
 * ending process belong to root.
 */
export function isGone(error: unknown): boolean {
  return error instanceof Error && 'code' in error && ['ENOENT', 'ESRCH', 'EACCES'].includes(String(error.code));
}
