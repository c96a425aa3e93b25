import { DevError } from '@moldau/local-cluster';

export const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Returns a signal that aborts when this process is told to stop. The caller must then end it. */
export function stopSignal(): AbortSignal {
  const stop = new AbortController();
  for (const name of STOP_SIGNALS) process.on(name, () => stop.abort(new DevError(`stopped by ${name}`)));
  return stop.signal;
}
