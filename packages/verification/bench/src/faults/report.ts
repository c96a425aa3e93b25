import { summarize } from '../against/statistics.ts';
import type { Table } from '../table.ts';
import { crashText, type Outcome, SENDERS, type Sender, type System } from './steps.ts';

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
  const rows = [...Map.groupBy(results, ({ fault }) => fault)].map(([fault, trials]) => [
    fault,
    ...columns.map(({ system, sender }) =>
      cell(
        trials.filter((trial) => trial.system === system),
        sender,
      ),
    ),
  ]);
  const notes = [...Map.groupBy(results, ({ fault, system }) => `${fault} ${system}`).values()].flatMap(notesOf);
  return { head, rows, notes };
}

/** Returns a sentence for each thing that went wrong in the trials of one fault and system. */
function notesOf(trials: readonly TrialResult[]): string[] {
  const texts = trials.flatMap(({ fault, system, outcome }) => {
    if (outcome.kind === 'failed') return [];
    const crash = outcome.crashes.length > 0 ? ['a node ended by itself'] : [];
    return [...crash, ...outcome.caveats].map((text) => `${system}, ${text} (${fault})`);
  });
  return [...Map.groupBy(texts, (text) => text)].map(
    ([text, { length }]) => `${text}, in ${length} of ${trials.length} runs.`,
  );
}

export function trialText({ system, outcome }: TrialResult): string {
  if (outcome.kind === 'failed') return `  ${system}: the trial could not be made: ${outcome.reason}\n`;
  const { outSeconds, acknowledged, lost, crashes, caveats, notes } = outcome;
  const times = Object.entries(outSeconds).map(([sender, seconds]) => `${sender} ${seconds.toFixed(1)} s`);
  const head = `  ${system}: ${times.join(', ')}; ${lost} of ${acknowledged} acknowledged records lost`;
  return `${[head, ...notes, ...caveats, ...crashes.map(crashText)].join('\n      ')}\n`;
}

/** Whether the trial was made, lost nothing, and crashed no node of Moldau. A crash of Kafka is a result, with a note. */
export function isSound({ system, outcome }: TrialResult): boolean {
  return outcome.kind === 'measured' && outcome.lost === 0 && (system === 'kafka' || outcome.crashes.length === 0);
}

function cell(trials: readonly TrialResult[], sender: Sender): string {
  const values = trials.flatMap(({ outcome }) =>
    outcome.kind === 'measured' ? (outcome.outSeconds[sender] ?? []) : [],
  );
  const median = summarize(values)?.median.toFixed(1);
  if (median === undefined) return 'failed';
  return values.length === trials.length ? median : `${median} (${values.length} of ${trials.length} runs)`;
}
