import { existsSync, lstatSync, realpathSync } from 'node:fs';
import { basename, dirname, join, parse, resolve, sep } from 'node:path';

/** A file is outside the directories that a worker allows. */
export class PathError extends Error {}

/**
 * Returns the real path of a file that a configuration names, or throws if it is outside the worker's `directories`.
 * Whoever reaches the REST API writes configurations, and must not get at the other files of the machine.
 * A relative path starts in the first directory. The file need not exist. Call this before each opening.
 */
export function allowedPath(directories: readonly string[], path: string): string {
  const absolute = resolve(directories[0] ?? '', path);
  const roots = directories.map((directory) => realPath(resolve(directory)));
  // On Windows even a look at \\HOST\share logs in to that host as the worker's user.
  const isOnKnownDrive = [...directories, ...roots].some(
    (each) => each !== undefined && driveOf(each) === driveOf(absolute),
  );
  const real = isOnKnownDrive ? realPath(absolute) : undefined;
  if (real !== undefined && roots.some((root) => root !== undefined && real.startsWith(join(root, sep)))) return real;
  throw new PathError(
    `The file ${JSON.stringify(path)} is outside the directories that this worker allows (${directories.join(', ') || 'none'}). ` +
      'Choose another file, or start the worker with --allow-dir.',
  );
}

/** Returns the drive or the network share of a path. Without drives it is always `/`. */
function driveOf(path: string): string {
  return parse(resolve(path)).root.toLowerCase();
}

/** Follows the links in the part of a path that exists. A link to nothing has no result: writing would follow it. */
function realPath(path: string): string | undefined {
  // Only the system's own function returns the stored spelling of a name whose case is ignored.
  if (existsSync(path)) return realpathSync.native(path);
  const parent = dirname(path) === path ? undefined : realPath(dirname(path));
  if (parent === undefined) return undefined;
  const real = join(parent, basename(path));
  return isLink(real) ? undefined : real;
}

function isLink(path: string): boolean {
  try {
    return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  } catch {
    // What cannot be inspected is rejected like a link. Its error would tell what exists outside the directories.
    return true;
  }
}
