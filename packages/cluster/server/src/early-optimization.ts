import { setFlagsFromString } from 'node:v8';

/**
 * Makes V8 compile busy functions with its best compiler sooner. Its defaults suit pages that live for seconds. A batch
 * passes through hundreds of small functions, once each, so a broker would run slower code for minutes after a start.
 */
export function optimizeEarly(): void {
  // The defaults are 400, 3000 and 500.
  setFlagsFromString('--invocation-count-for-maglev=100');
  setFlagsFromString('--invocation-count-for-turbofan=500');
  setFlagsFromString('--minimum-invocations-after-ic-update=50');
}
