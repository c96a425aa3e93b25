// Writes the platforms in the lockfile as lists. pnpm 10 copies `cpu: x64` from a package, and pnpm 12 ignores such a lockfile.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const LOCKFILE = join(import.meta.dirname, '../../pnpm-lock.yaml');

writeFileSync(LOCKFILE, readFileSync(LOCKFILE, 'utf8').replaceAll(/^( {4}(?:cpu|os|libc): )([^[].*)$/gm, '$1[$2]'));
