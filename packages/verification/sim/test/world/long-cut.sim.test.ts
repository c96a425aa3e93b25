import { expect, test } from 'vitest';
import { drawOptions } from '../../src/options.ts';
import { brokerHost } from '../../src/world/names.ts';
import { World } from '../../src/world/world.ts';

const CUT_MS = 22_000;
/**
 * A dial restarts every 5 s, so SYN retries are at most 2 s apart. The broker then has to register and to read
 * metadata.
 */
const BACK_MS_MAX = 5_000;

/** Returns how long after the end of the cut the broker is unfenced, in ms. */
async function backAfterMs(): Promise<number> {
  const world = new World({ ...drawOptions(1, []), networkDelayMsMax: 1, clockDrift: 0 });
  for (const machine of world.machines()) machine.start();
  const isFenced = (): boolean => {
    const active = [...world.controllers.values()].find(({ node }) => node?.inspect().active);
    return active?.node?.inspect().image.brokers.get(3)?.fenced !== false;
  };
  const until = async (condition: () => boolean): Promise<void> => {
    const untilMs = world.nowMs + 60_000;
    while (world.nowMs < untilMs && !condition()) await world.scheduler.run({ untilMs: world.nowMs + 100 });
    expect(condition()).toBe(true);
  };
  await until(() => !isFenced());
  const cut = brokerHost(3);
  const others = [...world.machines()].map(({ host }) => host).filter((host) => host !== cut);
  for (const other of others) {
    world.network.reset(cut, other);
    world.network.partition(cut, other);
  }
  await world.scheduler.run({ untilMs: world.nowMs + CUT_MS });
  expect(isFenced()).toBe(true);
  world.network.healAll();
  const healedMs = world.nowMs;
  await until(() => !isFenced());
  return world.nowMs - healedMs;
}

test('dial deadline: a broker returns soon after a long cut', async () => {
  expect(await backAfterMs()).toBeLessThan(BACK_MS_MAX);
});
