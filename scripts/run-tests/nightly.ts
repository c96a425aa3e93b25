/** Decides which parts of the nightly tier run, and records their results. */
import { parseArgs } from 'node:util';
import { NIGHTLY_PARTS, type NightlyPart, PART_MINUTES_MAX } from './nightly-parts.ts';
import type { RunRecord } from './run-record.ts';
import type { Tally } from './tally.ts';

export interface NightlyCommand {
  readonly parts: readonly NightlyPart[];
  /** The time for all parts together. */
  readonly minutes: number;
  readonly onlyLists: boolean;
}

export interface NightlyHost {
  readonly record: RunRecord;
  readonly commit: string;
  run(part: NightlyPart): Promise<readonly Tally[]>;
  hasPassed(tallies: readonly Tally[]): boolean;
  isStopped(): boolean;
  nowMs(): number;
  say(line: string): void;
}

const MINUTE_MS = 60_000;
const PART_MS_MAX = PART_MINUTES_MAX * MINUTE_MS;

/** Reads `--part NAME`, `--minutes M` and `--list`. Returns undefined if the arguments are meant for Vitest. */
export function parseNightly(args: readonly string[]): NightlyCommand | undefined {
  if (args.length > 0 && !args.some((each) => /^--(part|minutes|list)(=|$)/.test(each))) return undefined;
  const { values } = parseArgs({
    args: [...args],
    options: { part: { type: 'string', multiple: true }, minutes: { type: 'string' }, list: { type: 'boolean' } },
  });
  const unknown = values.part?.find((name) => !NIGHTLY_PARTS.some((part) => part.name === name));
  if (unknown !== undefined) throw new Error(`there is no part ${unknown}; --list names all parts`);
  const minutes = Number(values.minutes ?? Infinity);
  if (!(minutes >= PART_MINUTES_MAX))
    throw new Error(`--minutes takes at least ${PART_MINUTES_MAX}, the time of one part`);
  const parts = NIGHTLY_PARTS.filter(({ name }) => values.part?.includes(name) ?? true);
  return { parts, minutes, onlyLists: values.list ?? false };
}

/** Runs the stalest parts first. A part starts only if the time of its last pass, or else its limit, still fits. */
export async function runNightly({ parts, minutes }: NightlyCommand, host: NightlyHost): Promise<Tally[]> {
  const all: Tally[] = [];
  let leftMs = minutes * MINUTE_MS;
  let endedCount = 0;
  for (const part of host.record.stalestFirst(parts)) {
    const { name } = part;
    if ((host.record.read(name).lastPassed?.durationMs ?? PART_MS_MAX) > leftMs) continue;
    host.say(`Part ${name}: ${host.record.describe(name)}`);
    const startedAtMs = host.nowMs();
    const tallies = [...(await host.run(part))];
    const endedAtMs = host.nowMs();
    const durationMs = endedAtMs - startedAtMs;
    if (durationMs > PART_MS_MAX) tallies.push(overtime(name, durationMs));
    all.push(...tallies);
    if (host.isStopped()) break;
    const fileTimes = tallies.flatMap((tally) => tally.fileTimes ?? []);
    host.record.add(name, {
      commit: host.commit,
      endedAtMs,
      durationMs,
      hasPassed: host.hasPassed(tallies),
      fileTimes,
    });
    leftMs -= durationMs;
    endedCount++;
  }
  host.say(
    `${endedCount} of the ${NIGHTLY_PARTS.length} nightly parts have run. Their record is in ${host.record.folder}`,
  );
  return all;
}

function overtime(name: string, durationMs: number): Tally {
  const took = `the part ${name} took ${Math.ceil(durationMs / MINUTE_MS)} minutes`;
  return {
    passed: 0,
    failed: 1,
    failures: [`${took}, and may take ${PART_MINUTES_MAX}: split it in scripts/run-tests/nightly-parts.ts`],
  };
}
