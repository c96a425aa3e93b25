import { setTimeout as sleep } from 'node:timers/promises';
import { type Call, unlessRejected } from '@moldau/admin-plans';
import type { Diagnosis } from '@moldau/client';
import { EXIT, explain } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

/** Longer than an election, and than the way past two brokers that are cut off from the controllers. */
const PATIENCE_MS = 5_000;

/** A broker's report that no controller is active. */
export interface QuorumOutage {
  /** It has the state of each controller, if the broker tells that. */
  readonly text: string;
  readonly otherProblems: Diagnosis['problems'];
}

/**
 * Makes calls that need the active controller. While they are overdue, it asks a broker why, and ends them if there is none.
 *
 * @param options `waits`: the calls get their whole time. The outage is a note at first, and the result only if it lasts
 * @throws the error of `ask`
 */
export async function unlessQuorumOutage<T>(
  context: Context,
  ask: (call: Call) => Promise<T>,
  { waits }: { readonly waits: boolean },
): Promise<{ readonly result: T } | { readonly outage: QuorumOutage }> {
  const admin = await context.admin();
  const ended = new AbortController();
  const call = { ...context.call, signal: AbortSignal.any([context.call.signal, ended.signal]) };
  let outage: QuorumOutage | undefined;
  const untilOutage = async (): Promise<{ readonly outage: QuorumOutage }> => {
    // Only `ask` reports an interruption or a failure. Its timeout also ends this loop.
    const own = { ...call, signal: ended.signal };
    for (;;) {
      await sleep(Math.min(PATIENCE_MS, call.timeoutMs / 2), undefined, { signal: ended.signal });
      const diagnosis = await unlessRejected(own, admin.diagnose({}, own));
      if (diagnosis instanceof Error) continue;
      const { problems } = diagnosis;
      const found = problems.find(({ kind }) => kind === 'no-active-controller');
      if (found === undefined) {
        outage = undefined;
        continue;
      }
      const text = [found.summary, found.cause].filter(Boolean).join(': ');
      if (waits && outage === undefined) {
        context.note(`waiting for up to ${context.options.timeout}: ${text}`);
        context.note(`next step: ${found.nextStep}`);
      }
      outage = { text, otherProblems: problems.filter((each) => each !== found) };
      if (!waits) return { outage };
    }
  };
  try {
    return await Promise.race([ask(call).then((result) => ({ result })), untilOutage()]);
  } catch (error) {
    if (outage === undefined || explain(error)?.exitCode !== EXIT.unreachable) throw error;
    return { outage };
  } finally {
    ended.abort();
  }
}
