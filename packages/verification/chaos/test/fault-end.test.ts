import { expect, test } from 'vitest';
import type { FaultContext } from '../src/faults/fault-context.ts';
import { inject } from '../src/faults/inject.ts';

test.each(['freeze', 'cut'] as const)('faults: only records after its time can end a %s', async (kind) => {
  const steps: string[] = [];
  const done = (): Promise<void> => Promise.resolve();
  const context = {
    nodes: { freeze: done, thaw: done, disconnect: done, reconnect: done },
    victims: async () => ['broker-1'],
    begins: () => steps.push('begins'),
    pause: () => done().then(() => steps.push('time is over')),
    untilHeard: async () => steps.push('waits for records'),
    repairs: () => steps.push('repairs'),
  };
  const fault = { kind, node: 'leader', peers: 'nodes', forMs: 1 } as const;
  await inject(fault, context as unknown as FaultContext);
  expect(steps).toEqual(['begins', 'time is over', 'waits for records', 'repairs']);
});
