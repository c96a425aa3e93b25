import { existsSync, mkdirSync, mkdtempSync, statSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { ClientSecurity } from '@moldau/client';
import { DevUsageError } from '@moldau/local-cluster';
import type { Entry } from './history-file/entry.ts';
import { HistoryReader } from './history-file/history-reader.ts';
import { HistoryWriter } from './history-file/history-writer.ts';
import { onNamedCluster } from './named-cluster.ts';
import type { Nodes } from './nodes/nodes.ts';
import { copyLogs } from './own-cluster/logs.ts';
import { oldServerFile } from './own-cluster/old-version.ts';
import type { CommandLine } from './own-cluster/own-cluster.ts';
import { FigureCounter } from './report/figures.ts';
import { reportPage } from './report/page.ts';
import { pausesOfFault } from './report/pauses.ts';
import { judge, type Verdict } from './report/verdict.ts';
import { runScenario } from './run-scenario.ts';
import { checkOwnNodes, readScenario } from './scenarios/read-scenario.ts';
import type { Scenario } from './scenarios/scenario.ts';
import { onOwnCluster, type TargetCluster } from './target-cluster.ts';

export interface ChaosOptions {
  readonly scenario: Scenario;
  /**
   * Brokers of an existing cluster. If absent, the run starts a cluster.
   */
  readonly bootstrap?: readonly string[] | undefined;
  /** TLS and login for the existing cluster. */
  readonly security?: ClientSecurity | undefined;
  /** Nodes of the existing cluster. Without them the run does only what a client can do. */
  readonly nodes?: Nodes | undefined;
  /** Needed for a locked cluster, backups, a mirror and commands. */
  readonly commandLine?: CommandLine | undefined;
  /** Folder of the installation on which a scenario with an upgrade begins. */
  readonly upgradeFrom?: string | undefined;
  /** Directory for the history and the report. It is created if missing. */
  readonly directory: string;
  /** Aborts the run. */
  readonly signal: AbortSignal;
  /** Receives progress lines. */
  readonly note: (line: string) => void;
}

/** The verdict of a run, and the files that document it. */
export interface ChaosOutcome {
  readonly verdict: Verdict;
  readonly historyFile: string;
  readonly reportFile: string;
}

const HISTORY_FILE = 'history.jsonl';

/**
 * Runs the scenario on a new cluster on loopback or on the given one, and judges what the clients saw.
 *
 * @throws DevError, and MoldauError, which includes ABORTED
 */
export async function runChaos(options: ChaosOptions): Promise<ChaosOutcome> {
  const { scenario, bootstrap, security = {}, nodes, commandLine, directory, signal, note } = options;
  // Options may have changed the scenario, and the verdict would reject it only after the run.
  readScenario(JSON.stringify(scenario), scenario.name);
  if ((security.tls || security.sasl) && scenario.workloads.some((each) => 'client' in each && each.client === 'kafka'))
    throw new DevUsageError('workloads with the client kafka cannot use TLS or a login: give them the client moldau');
  if (!bootstrap) checkOwnNodes(scenario);
  if (scenario.sampleMs > 0 && !existsSync('/proc/self/fd'))
    throw new DevUsageError(`${scenario.name}: sampleMs needs Linux`);
  const oldFile = oldServerFile(scenario, options.upgradeFrom);
  mkdirSync(directory, { recursive: true });
  const historyFile = path.join(directory, HISTORY_FILE);
  const progress = new Progress(scenario, note);
  const history = new HistoryWriter(historyFile, (entry) => progress.add(entry));
  const work = (target: TargetCluster): Promise<void> =>
    runScenario(scenario, { ...target, history, signal }).finally(() => history.flush());
  if (bootstrap) {
    await onNamedCluster({ bootstrap, security, nodes }, note, work);
    history.close();
    return checkChaos(historyFile);
  }
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-chaos-'));
  let isWell = false;
  try {
    await onOwnCluster(scenario, { data, note, commandLine, oldFile, onExit: (exit) => history.exited(exit) }, work);
    history.close();
    const outcome = checkChaos(historyFile);
    isWell = outcome.verdict.checks.every(({ result }) => result === 'kept' || result === 'told');
    return outcome;
  } finally {
    if (scenario.durationMs > 0) copyLogs({ data, to: path.join(directory, 'logs') });
    // Data of a failed run is kept for analysis.
    if (isWell || signal.aborted) await rm(data, { recursive: true });
    else note(`logs and data of the nodes: ${data}`);
  }
}

/** Judges the history of a run and writes the report beside it. @throws DevUsageError if the file is not a history */
export function checkChaos(historyFile: string): ChaosOutcome {
  if (!statSync(historyFile, { throwIfNoEntry: false })?.isFile()) {
    throw new DevUsageError(`there is no file ${historyFile}`);
  }
  const verdict = judge(new HistoryReader(historyFile), (load) => new HistoryReader(historyFile, load));
  const { dir, name } = path.parse(historyFile);
  const reportFile = path.join(dir, `${name}.html`);
  writeFileSync(reportFile, reportPage(verdict));
  return { verdict, historyFile, reportFile };
}

/** Reports each fault when it is over, and the first violation of each check that does not wait for the end. */
class Progress {
  readonly #violated = new Set<string>();
  readonly #counter = new FigureCounter();
  /** Empty if the number of faults depends on their duration. */
  readonly #ofTotal: string;
  readonly #note: (line: string) => void;

  constructor({ cycles, durationMs, opening, faults }: Scenario, note: (line: string) => void) {
    this.#ofTotal = durationMs > 0 ? '' : `/${opening.length + cycles * faults.length}`;
    this.#note = note;
  }

  add(entry: Entry): void {
    this.#counter.add(entry);
    if (entry.kind === 'stuck') this.#note(entry.message);
    if (entry.kind === 'observed' && entry.result === 'violated' && !this.#violated.has(entry.name)) {
      this.#violated.add(entry.name);
      this.#note(`violated: ${entry.name}: ${entry.detail}`);
    }
    if (entry.kind !== 'fault' || entry.phase !== 'over') return;
    const { faults, pauses } = this.#counter.figures();
    const last = faults.at(-1);
    if (!last) return;
    const afterwards = last.repairsMs === undefined ? '' : `, ${last.repairGapMs.toFixed(0)} ms during the repair`;
    // The pause of a lone producer is its gap.
    const paused = pauses.length > 1 ? `; pauses: ${pausesOfFault(pauses, faults.length - 1)}` : '';
    this.#note(
      `${faults.length}${this.#ofTotal}  ${last.detail}: longest gap ${last.gapMs.toFixed(0)} ms${afterwards}${paused}`,
    );
  }
}
