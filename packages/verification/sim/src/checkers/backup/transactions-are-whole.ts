import { getOrCreate } from '@moldau/base';
import { outcomesOf } from '../../ghost/outcomes.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachOnce } from './each-once.ts';

export const transactionsAreWhole: Invariant = {
  name: 'backup/transactions-are-whole',
  // Limits of the check: only in the included topics; not for a record that an unclean election has left without its
  // marker.
  sentence:
    'In a restore point, all records and offsets of a transaction are committed, or none. They are committed if the producer was told so before the time of the point.',
  create() {
    const check = violationReporter(transactionsAreWhole.name);
    return eachOnce(
      ({ points }) => points,
      ({ id, cuts, beganMs }, { everKnown, backup }) => {
        const firsts = new Map<string, { readonly isCommitted: boolean; readonly what: string }>();
        for (const [key, { topic, end }] of cuts) {
          const source = everKnown.get(key);
          const past = source?.pastWithin({ start: source.inheritedEnd }) ?? [];
          const visible = new Set(outcomesOf(past.filter(({ offset }) => offset < end)).visible);
          // After an abort, a program may write the same value again.
          const lastOf = new Map(past.map((record) => [record.value, record]));
          for (const record of past) {
            const { transaction, atMs, offset, value } = record;
            if (transaction === undefined || transaction.outcome !== undefined || source?.torn.has(value)) continue;
            const isCommitted = visible.has(record);
            const what = `offset ${offset} of ${topic} (${key}) is ${isCommitted ? '' : 'not '}committed`;
            // With the old protocol, the transactions of a producer share its epoch.
            const number = backup.completions.get(transaction.producerId)?.filter((ms) => ms < atMs).length ?? 0;
            const first = getOrCreate(firsts, `${transaction.producerId} ${number}`, () => ({ isCommitted, what }));
            check(first.isCommitted === isCommitted, () => `${id} splits a transaction: ${first.what}, ${what}`);
            const toldMs = backup.commitsTold.get(value) ?? Infinity;
            check(
              isCommitted || toldMs >= beganMs || lastOf.get(value) !== record,
              () => `in ${id}, ${what}, but its producer was told so before`,
            );
          }
        }
      },
    );
  },
};
