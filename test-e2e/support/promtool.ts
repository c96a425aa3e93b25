import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { installDebian } from './debian.ts';
import { type Installed, STEP_TIMEOUT_MS, step } from './installed.ts';

/** The alert rules and the dashboard. */
export const MONITORING: string = fileURLToPath(new URL('../../deploy/chart/monitoring', import.meta.url));

/** Returns the folder of Prometheus' tool: from PATH, or else from Debian's packages. */
export async function installPromtool(): Promise<Installed> {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  const found = folders.find((folder) => existsSync(path.join(folder, 'promtool')));
  if (found !== undefined) return { folder: found };
  // The tool has its own package only in newer releases. A pattern that matches nothing is not an error.
  const installed = await installDebian('promtool', ['?or(?exact-name(prometheus),?exact-name(promtool))'], (folder) =>
    step(path.join(folder, 'usr/bin/promtool'), ['--version']),
  );
  return installed.missing === undefined ? { folder: path.join(installed.folder, 'usr/bin') } : installed;
}

/** Exit code, and standard output and error together. */
export interface Verdict {
  readonly code: number | null;
  readonly said: string;
}

export function promtool(folder: string, argv: readonly string[], input = ''): Verdict {
  const options = { input, encoding: 'utf8', timeout: STEP_TIMEOUT_MS } as const;
  const { status, stdout, stderr, error } = spawnSync(path.join(folder, 'promtool'), argv, options);
  if (error !== undefined) throw error;
  return { code: status, said: stdout + stderr };
}

/** Series with one value a minute in promtool's notation, and the samples that expressions must return at a time. */
export interface QueryTest {
  readonly series: Readonly<Record<string, string>>;
  readonly atMinute: number;
  /** By expression, the labels of the samples. Each must have the value 1. */
  readonly expected: Readonly<Record<string, readonly string[]>>;
}

/** Runs `promtool test rules`. */
export function testQueries(
  folder: string,
  ruleFiles: readonly string[],
  { series, atMinute, expected }: QueryTest,
): Verdict {
  const group = {
    interval: '1m',
    input_series: Object.entries(series).map(([each, values]) => ({ series: each, values })),
    promql_expr_test: Object.entries(expected).map(([expr, samples]) => ({
      expr,
      eval_time: `${atMinute}m`,
      exp_samples: samples.map((labels) => ({ labels, value: 1 })),
    })),
  };
  const scratch = mkdtempSync(path.join(tmpdir(), 'moldau-promtool-'));
  try {
    const file = path.join(scratch, 'tests.yaml');
    // JSON is YAML.
    writeFileSync(file, JSON.stringify({ rule_files: ruleFiles, evaluation_interval: '1m', tests: [group] }));
    return promtool(folder, ['test', 'rules', file]);
  } finally {
    rmSync(scratch, { recursive: true });
  }
}
