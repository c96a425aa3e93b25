import { runTool } from '@moldau/harness';
import { DevError } from '@moldau/local-cluster';
import { until } from '../waiting.ts';

/** A pod may wait for its turn before it stops. */
const COMMAND_MS_MAX = 600_000;
/** Each check starts a program. */
const CHECK_MS = 500;

/**
 * Runs `docker` or `kubectl`, and resolves with its output. Ctrl-C does not end it: an interrupted run still has to
 * revert its fault. @throws DevError
 */
export function runCommand(program: string, argv: readonly string[]): Promise<string> {
  return runTool({ program, argv, deadlineMs: COMMAND_MS_MAX, signal: new AbortController().signal });
}

/** Repeats the check while it throws DevError. @throws StuckError with the last reason, or MoldauError ABORTED */
export async function untilPasses(what: string, check: () => Promise<unknown>, signal: AbortSignal): Promise<void> {
  let reason = '';
  const passes = async (): Promise<boolean> => {
    try {
      await check();
      return true;
    } catch (error) {
      if (!(error instanceof DevError)) throw error;
      reason = error.message;
      return false;
    }
  };
  await until(passes, () => `${what}: ${reason}`, signal, { pollMs: CHECK_MS });
}
