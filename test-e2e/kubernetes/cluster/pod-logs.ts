import { existsSync, globSync, linkSync, mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Hub } from './hub.ts';

/** A kubelet deletes the logs of a deleted pod. Hard links keep them in logs/pods/NAMESPACE_POD_UID/CONTAINER. */
export function keepPodLogs(hub: Hub): void {
  for (const file of globSync(hub.path('machine-*/var/log/pods/*/*/*.log'))) {
    const link = hub.path('logs', ...file.split(path.sep).slice(-4));
    if (existsSync(link)) continue;
    mkdirSync(path.dirname(link), { recursive: true });
    try {
      linkSync(file, link);
    } catch (error) {
      // The kubelet was faster, or another run on the kept cluster.
      if (!['ENOENT', 'EEXIST'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }
}

/** Returns the output of each container that the pods had so far. `pods` is a pattern for NAMESPACE_POD. */
export function readPodLogs(hub: Hub, pods: string): string[] {
  keepPodLogs(hub);
  const files = globSync(hub.path(`logs/pods/${pods}_*/*/*.log`));
  return files.map((file) => readFileSync(file, 'utf8').replaceAll(/^\S+ std(out|err) [FP] /gm, ''));
}
