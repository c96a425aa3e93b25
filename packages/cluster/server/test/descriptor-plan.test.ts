import { expect, test } from 'vitest';
import { planDescriptors } from '../src/descriptor-plan.ts';
import type { Role } from '../src/listeners.ts';

function plan(descriptorsMax: number, roles: Role[], directories: number): ReturnType<typeof planDescriptors> {
  const logDirs = Array.from({ length: directories }, (_, index) => `/data/${index}`);
  return planDescriptors(descriptorsMax, { roles: new Set(roles), logDirs });
}

test.each([
  [1024, 1],
  [1024, 4],
  [4096, 12],
  [65_536, 2],
])('descriptor plan: %i descriptors are enough for all connections and %i directories', (limit, directories) => {
  const { connections, openSegmentsMax } = plan(limit, ['broker', 'controller'], directories);
  const { clients, protocol, nodes, controller } = connections;
  expect(clients + nodes + controller + directories * openSegmentsMax * 6).toBeLessThan(limit - 200);
  expect(Math.min(nodes, controller, clients - protocol)).toBeGreaterThan(30);
  expect(connections.controllerNodes).toBeGreaterThan(15);
});

test.each([32_768, Infinity])('descriptor plan: a limit of %d leaves the defaults as they are', (limit) => {
  expect(plan(limit, ['broker'], 2).openSegmentsMax).toBe(512);
  expect(plan(limit, ['broker'], 2).connections.clients).toBeGreaterThan(20_000);
  expect(plan(limit, ['controller'], 0).connections.controller).toBeGreaterThan(10_000);
});
