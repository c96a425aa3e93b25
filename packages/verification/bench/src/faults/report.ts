import { groupBy } from '@moldau/base';
import { summarize } from '../against/statistics.ts';
import type { Table } from '../table.ts';
import { type Outcome, SENDERS, type Sender, type System } from './steps.ts';

export interface TrialResult {
  readonly fault: string;
  readonly system: System;
  readonly outcome: Outcome;
}

/** Returns the median of each fault, system and sender. */
export function faultsTable(results: readonly TrialResult[]): Table {
  const systems = [...new Set(results.map(({ system }) => system))];
  const columns = systems.flatMap((system) => SENDERS[system].map((sender) => ({ system, sender })));
  const head = ['fault', ...columns.map(({ system, sender }) => `${system}, ${sender}`)];
  const rows = [...groupBy(results, ({ fault }) => fault)].map(([fault, trials]) => [
    fault,
    ...columns.map(({ system, sender }) =>
      cell(
        trials.filter((trial) => trial.system === system),
        sender,
      ),
    ),
  ]);
  return { head, rows };
}

export function trialText({ system, outcome }: TrialResult): string {
  if (outcome.kind === 'failed') return `  ${system}: the trial could not be made: ${outcome.reason}\n`;
  const { outSeconds, acknowledged, lost, notes } = outcome;
  const times = Object.entries(outSeconds).map(([sender, seconds]) => `${sender} ${seconds.toFixed(1)} s`);
  const head = `  ${system}: ${times.join(', ')}; ${lost} of ${acknowledged} acknowledged records lost`;
  return `${[head, ...notes].join('\n      ')}\n`;
}

/** Whether the trial was made, and lost nothing. */
export function isSound({ outcome }: TrialResult): boolean {
  return outcome.kind === 'measured' && outcome.lost === 0;
}

function cell(trials: readonly TrialResult[], sender: Sender): string {
  const values = trials.flatMap(({ outcome }) =>
    outcome.kind === 'measured' ? (outcome.outSeconds[sender] ?? []) : [],
  );
  const median = summarize(values)?.median.toFixed(1);
  if (median === undefined) return 'failed';
  return values.length === trials.length ? median : `${median} (${values.length} of ${trials.length} runs)`;
}
