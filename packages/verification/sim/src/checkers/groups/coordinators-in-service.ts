import { type Invariant, violationReporter } from '../checker.ts';

/** A broker outlives a failed assertion in a coordinator, so the end of its process does not show the bug. */
export const coordinatorsInService: Invariant = {
  name: 'groups/coordinators-in-service',
  sentence:
    'No coordinator of groups, transactions or share states is out of service because it cannot apply its records.',
  create() {
    const check = violationReporter(coordinatorsInService.name);
    return ({ brokers }) => {
      for (const { brokerId, outages } of brokers) {
        for (const { topic, partition, reason } of outages)
          check(false, () => `the coordinator of ${topic}/${partition} on broker ${brokerId} has failed: ${reason}`);
      }
    };
  },
};
