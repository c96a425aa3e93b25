import { expect, test } from 'vitest';
import { diskError } from '../src/disk-errors.ts';

test.for([
  ['/data/lock/000001.dbtmp: No space left on device', 'ENOSPC'],
  ['/data/lock/000001.dbtmp: Disk quota exceeded', 'ENOSPC'],
  ['/data/lock/LOCK: Too many open files', 'EMFILE'],
  ['/data/lock/LOCK: Read-only file system', 'EACCES'],
  ['/No space left on device/LOCK: Input/output error', 'EIO'],
])('disk errors: "%s" of LevelDB has the code %s', ([text, code]) => {
  const cause = Object.assign(new Error(`IO error: ${text}`), { code: 'LEVEL_IO_ERROR' });
  const error = Object.assign(new Error('Database failed to open', { cause }), { code: 'LEVEL_DATABASE_NOT_OPEN' });
  expect(diskError(error, '/data/lock', 'lock').code).toBe(code);
});
