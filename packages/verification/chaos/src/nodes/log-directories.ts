import path from 'node:path';
import type { NodePlan } from '@moldau/local-cluster';

/** Returns the data directory that the supervisor gives to a broker. */
export function logDirectory({ directory }: Pick<NodePlan, 'directory'>): string {
  return path.join(directory, 'log');
}

/** Returns a second data directory, for scenarios in which a broker loses one of two. */
export function secondLogDirectory({ directory }: Pick<NodePlan, 'directory'>): string {
  return path.join(directory, 'log-2');
}
