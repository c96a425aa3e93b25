import type { SimDisk } from '@moldau/sim-host';
import { pick } from '../pick.ts';
import { logDirectories } from '../world/nodes.ts';
import { type FilePart, flipRandomBit } from './bit-rot.ts';
import type { Fault } from './fault.ts';
import { FRAMES_START, writtenFrames } from './written-frames.ts';

/** Share of these faults in which all brokers end, as when a rack is restarted. */
const ALL_SHARE = 0.4;
/** Longest delay between the starts of brokers that ended together. */
const START_MS_MAX = 500;

/**
 * A broker ends, and a file that it reads first at its next start is damaged: the lock of a data directory (until it is
 * repaired), the directory's `meta` file, or frames of its journal.
 */
export const directoryRotten: Fault = {
  kind: 'directory-rotten',
  strike(context) {
    const { world, random, budget, healLater } = context;
    const running = [...world.brokers].filter(([, { running, held, stopping }]) => running && !held && !stopping);
    const [brokerId, machine] = pick(random, running) ?? [];
    const directory = pick(random, logDirectories(world.options));
    const part = pick(random, ['lock', 'meta', 'journal']);
    if (brokerId === undefined || machine === undefined || directory === undefined) return false;
    if (part !== 'lock' && !budget.takeBroker(brokerId, true)) return false;
    const ending = random.chance(ALL_SHARE) ? running.map(([, each]) => each) : [machine];
    for (const each of ending) {
      world.crashed(each.host);
      each.kill();
    }
    const { disk } = machine;
    if (part === 'lock')
      healLater(disk.inject({ operation: 'lock', pathPart: directory, code: 'EIO', count: Infinity }));
    else {
      const file =
        part === 'meta' ? disk.files().find(({ path }) => path === `${directory}/meta`) : closedFrames(disk, directory);
      if (file !== undefined) flipRandomBit(context, machine, file);
    }
    for (const each of ending) world.startLater(each, random.between(0, START_MS_MAX));
    return true;
  },
};

/**
 * Returns the frames in a journal's last file that a later frame names as durable: damage there cannot pass for a torn
 * write.
 */
function closedFrames(disk: SimDisk, directory: string): FilePart | undefined {
  const files = disk.files().filter(({ path }) => path.startsWith(`${directory}/journal/`) && path.endsWith('.frames'));
  const path = files
    .map((file) => file.path)
    .sort()
    .at(-1);
  if (path === undefined) return undefined;
  const frames = writtenFrames(disk, path);
  const durableEnd = frames.at(-1)?.durableEnd ?? 0n;
  const last = frames.findLast(({ sequence }) => sequence < durableEnd);
  return last && { path, start: FRAMES_START, size: last.end };
}
