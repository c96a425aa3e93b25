import type { KnownOptions } from '@moldau/base';

// The options that many calls have.

export const SIGNAL_OPTIONS: KnownOptions<'signal'> = { names: { signal: true } };
export const CALL_OPTIONS: KnownOptions<'signal' | 'timeoutMs'> = { names: { signal: true, timeoutMs: true } };
