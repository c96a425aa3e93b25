// biome-ignore lint/style/noRestrictedImports: asks git which commit this is
import { execFileSync } from 'node:child_process';
import type { Coverage } from '../coverage.ts';
import type { JobCoverage } from '../jobs/job-coverage.ts';
import type { KeyCoverage } from '../mixed/keys/key-coverage.ts';
import type { LossCoverage } from '../mixed/losses/loss-coverage.ts';
import type { QueueCoverage } from '../mixed/queues/queue-coverage.ts';
import { describeOptions } from '../options.ts';
import type { PartitionCounts } from '../run-seed.ts';
import type { TierCoverage } from '../tiering.ts';
import { type JobResult, optionsOf, replayCommand } from './job.ts';

/** Number of last events that a failure prints. */
const EVENTS_PRINTED = 60;

/** Returns the short commit hash, with `-dirty` if files other than docs differ from it. */
export function commitHash(): string {
  try {
    const commit = git('rev-parse', '--short=12', 'HEAD');
    return git('status', '--porcelain', '--', ':/', ':(top,exclude)docs') === '' ? commit : `${commit}-dirty`;
  } catch {
    // Not a git checkout, for example sources from an archive.
    return 'unknown';
  }
}

function git(...args: readonly string[]): string {
  return execFileSync('git', args, { cwd: import.meta.dirname, encoding: 'utf8' }).trim();
}

/** Returns the one-line summary of a seed. */
export function describeResult({ job, result, durationMs }: JobResult): string {
  const { failure, coverage, isThin, eventCount, virtualMs, traceHash, partitions } = result;
  const verdict = failure ? `FAILED ${failure.check}` : isThin ? 'passed, met too little' : 'passed';
  const run = `${eventCount} events, ${(virtualMs / 1000).toFixed(1)} virtual s, ${(durationMs / 1000).toFixed(1)} s`;
  const exempt = partitions.exempt > 0 ? `, ${partitions.exempt} partitions exempt` : '';
  if (result.jobCoverage !== undefined)
    return `seed ${job.seed} with jobs: ${verdict} (${run}, trace ${traceHash.toString(16)}; ${describeCoverage(result.jobCoverage)}${exempt})`;
  if (result.lasting !== undefined) {
    const { faults, judgedCount, outMsMax } = result.lasting;
    return `lasting seed ${job.seed}: ${verdict} (${run}, trace ${traceHash.toString(16)}; ${faults.join('; ')}; the worst of ${judgedCount} probes was out for ${(outMsMax / 1000).toFixed(1)} s)`;
  }
  if (result.mixed !== undefined)
    return `mixed seed ${job.seed}: ${verdict} (${run}, trace ${traceHash.toString(16)}; met ${result.mixed.join(', ') || 'nothing'})`;
  return `${job.isTiered ? 'tiered ' : ''}seed ${job.seed}${job.hasUnits ? ' with units' : ''}: ${verdict} (${run}, trace ${traceHash.toString(16)}; ${describeCoverage({ ...coverage, ...result.tierCoverage })}${exempt})`;
}

export function describeCoverage(
  coverage: Coverage | TierCoverage | JobCoverage | LossCoverage | QueueCoverage | KeyCoverage,
): string {
  return Object.entries(coverage)
    .map(([name, count]) => `${name} ${count}`)
    .join(', ');
}

export function addPartitions(total: PartitionCounts, seed: PartitionCounts): void {
  for (const name of Object.keys(total) as (keyof PartitionCounts)[]) total[name] += seed[name];
}

/** Returns how many partitions were exempt from checks. */
export function describePartitions({ all, exempt, exemptOnce }: PartitionCounts): string {
  return `of ${all} partitions, ${exempt} were exempt at the end and ${exemptOnce - exempt} for a while`;
}

/** Returns everything needed to reproduce a failure; empty if the seed passed. */
export function describeFailure({ job, result }: JobResult): string {
  const { failure } = result;
  if (failure === undefined) return '';
  return [
    '',
    `last ${Math.min(EVENTS_PRINTED, failure.lastEvents.length)} events:`,
    ...failure.lastEvents.slice(-EVENTS_PRINTED),
    '',
    failure.stack,
    '',
    // One complete line: the summary of a long test run repeats only lines that begin so.
    `FAILED ${replayCommand(job)}: ${failure.check}: ${failure.message}`,
    `options: ${describeOptions(optionsOf(job))}`,
    `commit:  ${commitHash()}`,
    `replay:  ${replayCommand(job)}`,
    '',
  ].join('\n');
}
