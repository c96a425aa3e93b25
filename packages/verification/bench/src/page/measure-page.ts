import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { DevError } from '@moldau/local-cluster';
import type { Table } from '../table.ts';
import { committedCode, PAGE } from './conditions.ts';
import { sectionText, withBlocks } from './page-text.ts';
import { type Place, runSection } from './run-section.ts';
import type { Section } from './sections.ts';

export const RESULTS = 'dist/bench-page';

export interface PageRun extends Place {
  readonly sections: readonly Section[];
  /** The sections to measure, even if they have a result. Default: those without one. */
  readonly chosen: readonly Section[] | undefined;
  readonly machine: string;
  readonly print: (text: string) => void;
}

interface Result {
  readonly date: string;
  readonly tables: readonly Table[];
}

/** Measures sections, and writes the page if all have a result then. @throws DevError */
export async function measurePage(run: PageRun): Promise<void> {
  const { root, sections, machine, print } = run;
  const { commit, hashes } = committedCode(root, sections);
  const page = path.join(root, PAGE);
  const pageWith = (conditions: string, textOf: (section: Section) => string): string =>
    withBlocks(
      readFileSync(page, 'utf8'),
      new Map(sections.map((each) => [each.name, textOf(each)])).set('conditions', conditions),
    );
  // A wrong marker must fail now, not after the last section.
  pageWith('', () => '');
  // The conditions are in the name of the file, so a result of other conditions is never found.
  const fileOf = ({ name, runs, takes }: Section): string => {
    const conditions = JSON.stringify([hashes.get(name), machine, path.resolve(run.data), Object.values(runs), takes]);
    return path.join(root, RESULTS, `${name}-${hash('sha256', conditions).slice(0, 16)}.json`);
  };
  const missing = (): Section[] => sections.filter((section) => !existsSync(fileOf(section)));
  mkdirSync(path.join(root, RESULTS), { recursive: true });
  print(`sections without a result for this code, machine and directory: ${namesOf(missing()) || 'none'}`);
  await eachSection(run.chosen ?? missing(), run, async (section) => {
    const file = fileOf(section);
    // An older result must not hide a failure.
    rmSync(file, { force: true });
    const checkCode = (): void => {
      if (committedCode(root, [section]).hashes.get(section.name) !== hashes.get(section.name))
        throw new DevError('its code has changed during the run');
    };
    checkCode();
    const result: Result = { tables: await runSection(section, run), date: new Date().toISOString().slice(0, 10) };
    checkCode();
    writeFileSync(`${file}.new`, JSON.stringify(result));
    renameSync(`${file}.new`, file);
    return result.tables;
  });
  if (missing().length > 0) return print(`${PAGE} is not written until these have a result: ${namesOf(missing())}`);
  const resultOf = (section: Section): Result => JSON.parse(readFileSync(fileOf(section), 'utf8'));
  const dates = [...new Set(sections.map((section) => resultOf(section).date))].sort().join(' and ');
  const conditions = `\`npm run bench -- page\` measured the tables on ${dates}, with the code of commit ${commit}. The machine had ${machine}.\n`;
  writeFileSync(
    page,
    pageWith(conditions, (section) => sectionText(section, resultOf(section).tables)),
  );
  print(`${PAGE} is written. Compare its sentences with the new figures.`);
}

/** Runs a short form of the first command of each section, and keeps nothing. @throws DevError */
export async function trySections(run: PageRun): Promise<void> {
  const short = (run.chosen ?? run.sections).map((section) => {
    const [[label, first] = ['', '']] = Object.entries(section.runs);
    return { ...section, runs: { [label && 'trial']: `${first} ${section.quick}` } };
  });
  await eachSection(short, run, (section) => runSection(section, run));
  run.print(`This was a trial: its figures mean nothing, and ${PAGE} is not written.`);
}

/** Goes on after a section has failed. @throws DevError at the end, with each failure */
async function eachSection(
  sections: readonly Section[],
  { signal, print }: PageRun,
  measure: (section: Section) => Promise<readonly Table[]>,
): Promise<void> {
  const failures: string[] = [];
  for (const section of sections) {
    const startMs = performance.now();
    print(`section ${section.name} begins`);
    try {
      const text = sectionText(section, await measure(section));
      print(`section ${section.name} took ${((performance.now() - startMs) / 1000).toFixed(0)} s\n\n${text}`);
    } catch (error) {
      signal.throwIfAborted();
      if (!(error instanceof DevError)) throw error;
      const failure = `section ${section.name} failed: ${error.message}`;
      failures.push(failure);
      print(failure);
    }
  }
  if (failures.length > 0) throw new DevError([`${PAGE} is not written`, ...failures].join('\n  '));
}

function namesOf(sections: readonly Section[]): string {
  return sections.map(({ name }) => name).join(', ');
}
