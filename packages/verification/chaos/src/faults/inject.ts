import type { FaultSpec } from '../scenarios/scenario.ts';
import { jumpClock } from './clock-jump.ts';
import { distantZones } from './distant-zones.ts';
import type { FaultContext } from './fault-context.ts';
import { fillDisk } from './fill-disk.ts';
import { flipBits } from './flip-bits.ts';
import { freeze } from './freeze.ts';
import { kill } from './kill.ts';
import { disturbLinks } from './links.ts';
import { missingDirectory, wipeDisk } from './lost-disks.ts';
import { command, deploy } from './operate.ts';
import { reassign } from './reassign.ts';
import { restart, rollingRestart } from './restart.ts';
import { stallDisk } from './stall-disk.ts';

/**
 * Injects a fault and reverts it, also after an error. What remains is only damage that the cluster has to repair
 * itself.
 */
export async function inject(fault: FaultSpec, context: FaultContext): Promise<void> {
  switch (fault.kind) {
    case 'wait':
      context.begins('no fault');
      return await context.pause(fault.forMs);
    case 'kill':
      return await kill(fault, context);
    case 'restart':
      return await restart(fault, context);
    case 'rolling-restart':
      return await rollingRestart('clean restart', context);
    case 'upgrade':
      context.useThisVersion();
      return await rollingRestart('upgrade', context);
    case 'command':
      return await command(fault, context);
    case 'deploy':
      return await deploy(fault, context);
    case 'freeze':
      return await freeze(fault, context);
    case 'cut':
    case 'slow':
      return await disturbLinks(fault, context);
    case 'distant-zones':
      return await distantZones(fault, context);
    case 'reassign':
      return await reassign(fault, context);
    case 'flip-bits':
      return await flipBits(fault, context);
    case 'wipe-disk':
      return await wipeDisk(fault, context);
    case 'missing-directory':
      return await missingDirectory(fault, context);
    case 'clock-jump':
      return await jumpClock(fault, context);
    case 'disk-hang':
    case 'disk-slow':
      return await stallDisk(fault, context);
    case 'disk-full':
      return await fillDisk(fault, context);
  }
}
