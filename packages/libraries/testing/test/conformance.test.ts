import {
  clockSuite,
  type DiskWorld,
  diskSuite,
  keyValueStoreSuite,
  type StoreWorld,
  type TimersWorld,
  timersSuite,
} from '@moldau/sim-host/suites';
import { AdjustableClock } from '../src/clock/adjustable-clock.ts';
import { AdjustableTimers } from '../src/clock/adjustable-timers.ts';
import { Lifetime } from '../src/lifetime.ts';
import { MemoryDisk } from '../src/memory/memory-disk.ts';
import { MemoryStores } from '../src/memory/memory-stores.ts';
import { KillableDisk, KillableStore } from '../src/node/killable-disk.ts';

const ended = (): Promise<void> => Promise.resolve();

async function diskWorld(): Promise<DiskWorld> {
  const memory = new MemoryDisk();
  await memory.makeDirectory('/data');
  const [disk, otherProcess] = [new KillableDisk(new Lifetime(), memory), new KillableDisk(new Lifetime(), memory)];
  return { disk, otherProcess, directory: '/data', run: (body) => body(), end: ended };
}

async function storeWorld(): Promise<StoreWorld> {
  const stores = new MemoryStores();
  const life = new Lifetime();
  return { open: async () => new KillableStore(life, await stores.open('/store')), run: (body) => body(), end: ended };
}

async function timersWorld(): Promise<TimersWorld> {
  const clock = new AdjustableClock();
  clock.turn(86_400_000);
  return { clock, timers: new AdjustableTimers(clock, new Lifetime()), run: (body) => body(), end: ended };
}

diskSuite('memory disk', diskWorld);
keyValueStoreSuite('memory store', storeWorld);
timersSuite('turnable timers', timersWorld);
clockSuite('turnable clock', timersWorld);
