import { setImmediate } from 'node:timers/promises';
import { EMPTY_IMAGE } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { OpenNode } from '../src/open-node.ts';
import type { RunningRole } from '../src/running-role.ts';

const ROLE: RunningRole = {
  address: '127.0.0.1:1',
  metrics: { samples: () => [] },
  health: () => [{ name: 'metadata', ok: true, detail: 'applied' }],
  inSync: () => ({ name: 'replicas', ok: true, detail: 'in sync' }),
  mayStop: () => Promise.resolve({ allowed: true, reasons: [], warnings: [], reservedMs: 0 }),
  inspect: () => ({ image: EMPTY_IMAGE }),
  close: () => Promise.resolve(),
};

test('open node: a node with two roles is ready when both run', async () => {
  const open = new OpenNode(2);
  expect(open.isReady).toBe(false);
  open.roles.push(ROLE);
  expect(open.isReady).toBe(false);
  expect(open.health()[0]).toEqual({ name: 'start', ok: false, detail: 'opening directories and listeners' });
  open.roles.push(ROLE);
  expect(open.isReady).toBe(true);
  await open.close();
});

test('open node: the controller is closed too if the broker does not end in time', async () => {
  const [broker, impatient, controller] = [
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
    Promise.withResolvers<void>(),
  ];
  const closed: string[] = [];
  const open = new OpenNode(2);
  const closeController = (): Promise<void> => {
    closed.push('controller');
    controller.resolve();
    return controller.promise;
  };
  open.roles.push({ ...ROLE, close: closeController }, { ...ROLE, close: () => broker.promise });
  const closing = open.close(impatient.promise).then(() => closed.push('node'));
  await setImmediate();
  expect(closed).toEqual([]);
  impatient.resolve();
  await setImmediate();
  expect(closed).toEqual(['controller']);
  broker.resolve();
  await closing;
  expect(closed).toEqual(['controller', 'node']);
});
