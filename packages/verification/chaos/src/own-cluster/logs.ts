import { cpSync, readdirSync } from 'node:fs';
import path from 'node:path';

/** Those of the workloads' processes and of the nodes, but no segment. */
const LOG_FILE = /^[^/\\]+\.log$|[/\\]node\.log[^/\\]*$/;

/** Copies the logs of all processes out of a run's data directory. */
export function copyLogs({ data, to }: { readonly data: string; readonly to: string }): void {
  for (const file of readdirSync(data, { recursive: true, encoding: 'utf8' }))
    if (LOG_FILE.test(file)) cpSync(path.join(data, file), path.join(to, file));
}
