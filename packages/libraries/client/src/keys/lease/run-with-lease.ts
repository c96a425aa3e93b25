import { kindOf, warnOfUnknownOptions } from '@moldau/base';
import type { BaseClient } from '../../admin/base-client.ts';
import { checkText } from '../../core/base/checks.ts';
import { RunningHandlers } from '../../core/base/closing.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { LinkedAbortController, throwIfAborted } from '../../core/base/waiting.ts';
import { Deadline } from '../deadline.ts';
import type { KeyAccess } from '../key-access.ts';
import { LeaseHolder } from './lease-holder.ts';
import { LEASE_OPTIONS, type Lease, type LeaseOptions, leaseSettings } from './lease-options.ts';
import type { LeaseStreaks } from './lease-streaks.ts';
import { LeaseTerm } from './lease-term.ts';
import { openLeases } from './lease-topic.ts';

interface LeaseParts {
  readonly client: BaseClient & { beforeClose(stop: () => Promise<void>): () => void };
  readonly access: KeyAccess;
  readonly streaks: LeaseStreaks;
}

/** See `client.lease`. A client that closes asks the function to end, and waits for it and for the release. */
export async function runWithLease<T>(
  parts: LeaseParts,
  name: string,
  work: (lease: Lease) => T | Promise<T>,
  options: LeaseOptions,
): Promise<T> {
  const { closed, context } = parts.access;
  const { ports } = context;
  checkText('the name of a lease', name);
  if (typeof work !== 'function')
    throw new MoldauError('INVALID_ARGUMENT', `a lease needs a function, not ${kindOf(work)}`);
  const { topic, durationMs, timeoutMs } = leaseSettings(options);
  warnOfUnknownOptions(ports.logger, 'client.lease', options, LEASE_OPTIONS);
  const stop = new LinkedAbortController(closed, options.signal);
  const over = Promise.withResolvers<void>();
  const leaveClient = parts.client.beforeClose(() => {
    stop.abort(new MoldauError('CLOSED', 'the client is closing'));
    return over.promise;
  });
  let holder: LeaseHolder | undefined;
  let acquiredMs: number | undefined;
  const lease = `${topic}/${name}`;
  try {
    await parts.streaks.standBack(lease, stop);
    const deadline = new Deadline(ports, { signal: stop, timeoutMs });
    holder = new LeaseHolder(ports, await openLeases(parts, { topic, name }, deadline), { name, durationMs });
    const token = await holder.acquire(deadline);
    acquiredMs = ports.clock.nowMs();
    throwIfAborted(stop);
    const term = new LeaseTerm(ports, holder, name, { stop, closed });
    return await runTerm(term, new RunningHandlers(ports, 'lease'), () => work({ signal: term.signal, token }));
  } finally {
    await holder?.release();
    if (acquiredMs !== undefined) parts.streaks.released(lease, acquiredMs);
    stop.unlink();
    leaveClient();
    over.resolve();
  }
}

async function runTerm<T>(term: LeaseTerm, handlers: RunningHandlers, work: () => T | Promise<T>): Promise<T> {
  const call = handlers.begin();
  const [outcome] = await Promise.allSettled([Promise.try(() => call.run(work))]);
  handlers.end(call);
  const loss = await term.end();
  if (loss === undefined) {
    if (outcome.status === 'rejected') throw outcome.reason;
    return outcome.value;
  }
  const isOwnError = outcome.status === 'rejected' && outcome.reason !== loss;
  throw isOwnError ? new MoldauError(loss.code, loss.message, { cause: outcome.reason }) : loss;
}
