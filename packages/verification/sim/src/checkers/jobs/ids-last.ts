import { getOrCreate } from '@moldau/base';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const idsLast: Invariant = {
  name: 'jobs/ids-last',
  // Limits of the check: no seed sends dead letters back.
  sentence:
    'A job has the same default id for its sender and in each attempt, also after an undelete, a restore or a failover. No other job of any queue has that id, even at the same offset.',
  create() {
    const check = violationReporter(idsLast.name);
    const [ids, names] = [new Map<string, string>(), new Map<string, string>()];
    return eachJobEvent((event) => {
      if (event.kind !== 'identified') return;
      const { name, id } = event;
      check(getOrCreate(ids, name, () => id) === id, () => `${name} had the id ${ids.get(name)}, and now has ${id}`);
      check(getOrCreate(names, id, () => name) === name, () => `${name} has the id ${id} of ${names.get(id)}`);
    });
  },
};
