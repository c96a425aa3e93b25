import type { RawConfig, SourceDriver } from '@moldau/connect';
import { expect } from 'vitest';

const REMEDY = /add (\S+) to accepted\.gaps/;

/** Expects a source to stop at a gap, and again after a restart. Returns the setting that its error asks for. */
export async function stopsAtGap(source: SourceDriver, what: string | RegExp): Promise<RawConfig> {
  const failure = (): Promise<string> => source.read(1, 30_000).then(() => 'no failure', String);
  const first = await failure();
  expect(first).toMatch(what);
  expect(first).toMatch(/^Error: /);
  const [, ids = ''] = REMEDY.exec(first) ?? [];
  expect(await failure()).toContain(`add ${ids} to`);
  return { 'accepted.gaps': ids };
}
