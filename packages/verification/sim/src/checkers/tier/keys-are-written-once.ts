import { type Invariant, violationReporter } from '../checker.ts';

export const keysAreWrittenOnce: Invariant = {
  name: 'tier/keys-are-written-once',
  // Limits of the check: not a spare after the loss of the bucket.
  sentence: 'A key of the bucket never gets other bytes, also after its deletion.',
  create() {
    const check = violationReporter(keysAreWrittenOnce.name);
    return ({ ghost: { bucket } }) => {
      check(bucket.overwritten.length === 0, () => `${bucket.overwritten} got other bytes`);
    };
  },
};
