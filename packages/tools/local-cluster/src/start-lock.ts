import { readFileSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { dataOption } from './data-directory.ts';
import { DevError } from './dev-error.ts';
import { isAlive } from './pid.ts';

/** No start takes so long. The pid in an older lock belongs to another process by now. */
const START_MS_MAX = 300_000;

/**
 * Refuses a second start while one is under way. Both would find no supervisor, and the one that fails would delete
 * the address of the other, which nothing could stop then.
 *
 * @throws DevError
 */
export function lockStart(data: string): Disposable {
  const file = path.join(data, 'start.lock');
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' });
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EEXIST')) throw error;
    const pid = readFileSync(file, 'utf8');
    if (Date.now() - statSync(file).mtimeMs < START_MS_MAX && (pid === '' || isAlive(Number(pid)))) {
      const hint = `wait for it, and show it with npx moldau dev status${dataOption(data)}`;
      throw new DevError(`a cluster is already starting on ${data}`, { hint });
    }
    writeFileSync(file, String(process.pid));
  }
  return { [Symbol.dispose]: () => unlinkSync(file) };
}
