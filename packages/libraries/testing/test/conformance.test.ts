import {
  clockSuite,
  type DiskWorld,
  diskSuite,
  keyValueStoreSuite,
  type StoreWorld,
  type TimersWorld,
  timersSuite,
} from '@moldau/sim-host/suites';
import { TurnableClock } from '../src/clock/turnable-clock.ts';
import { TurnableTimers } from '../src/clock/turnable-timers.ts';
import { MemoryDisk } from '../src/memory/memory-disk.ts';
import { MemoryStores } from '../src/memory/memory-stores.ts';
import { Life } from '../src/node/life.ts';
import { MortalDisk, MortalStore } from '../src/node/mortal-disk.ts';

const ended = (): Promise<void> => Promise.resolve();

async function diskWorld(): Promise<DiskWorld> {
  const memory = new MemoryDisk();
  await memory.makeDirectory('/data');
  const [disk, otherProcess] = [new MortalDisk(new Life(), memory), new MortalDisk(new Life(), memory)];
  return { disk, otherProcess, directory: '/data', run: (body) => body(), end: ended };
}

async function storeWorld(): Promise<StoreWorld> {
  const stores = new MemoryStores();
  const life = new Life();
  return { open: async () => new MortalStore(life, await stores.open('/store')), run: (body) => body(), end: ended };
}

async function timersWorld(): Promise<TimersWorld> {
  const clock = new TurnableClock();
  clock.turn(86_400_000);
  return { clock, timers: new TurnableTimers(clock, new Life()), run: (body) => body(), end: ended };
}

diskSuite('memory disk', diskWorld);
keyValueStoreSuite('memory store', storeWorld);
timersSuite('turnable timers', timersWorld);
clockSuite('turnable clock', timersWorld);
