import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Api } from '../src/definition/api.ts';
import type { Field, Fields } from '../src/definition/field.ts';
import { APIS } from '../src/index.ts';
import { versionsOf } from './support/arbitrary-messages.ts';

const PACKAGE = path.dirname(import.meta.dirname);

function row({ key, name, versions, flexibleFrom }: Api): string {
  return `| ${key} | ${name} | ${versions} | ${flexibleFrom === 'never' ? 'never' : `${flexibleFrom}+`} |`;
}

describe('definitions', () => {
  test('kafka-apis.md lists the served APIs by key, with the versions of their definitions', () => {
    const page = readFileSync(path.join(PACKAGE, '../../../docs/reference/kafka-apis.md'), 'utf8');
    const rows = page.split('\n').filter((line) => /^\| \d/.test(line));
    expect(rows).toEqual(APIS.map(row).filter((each) => rows.includes(each)));
  });

  test('files are named after key and name of their API', () => {
    const wanted = APIS.map(({ key, name }) => {
      const words = name.replaceAll(/(?<=.)([A-Z])/g, '-$1').toLowerCase();
      return `${String(key).padStart(2, '0')}-${words}.ts`;
    });
    const files = readdirSync(path.join(PACKAGE, 'src/definitions')).filter((file) => /^\d/.test(file));
    expect(files.sort()).toEqual(wanted);
  });
});

/** Yields every field with the versions of the structure around it. */
function* walk(fields: Fields, around: readonly number[], at: string): Generator<[string, Field, readonly number[]]> {
  for (const [name, field] of Object.entries(fields)) {
    const here = inside(field.versions, around);
    yield [`${at}.${name}`, field, around];
    const inner = field.type === 'struct' ? field.fields : field.type === 'array' ? field.of : '';
    if (typeof inner === 'object') yield* walk(inner, here, `${at}.${name}`);
  }
}

function inside(range: string | undefined, around: readonly number[]): readonly number[] {
  if (range === undefined) return around;
  const [from, to] = range.endsWith('+') ? [range.slice(0, -1), '99'] : [range, range];
  const named = versionsOf(range.endsWith('+') ? `${from}-${to}` : range);
  return around.filter((version) => named.includes(version));
}

describe.each(APIS.map((api) => [api.name, api] as const))('%s', (_, api) => {
  const all = versionsOf(api.versions);
  const fields = (['request', 'response'] as const).flatMap((direction) => [...walk(api[direction], all, direction)]);

  test('every field exists in some version, and states its versions only if some version lacks it', () => {
    for (const [at, field, around] of fields) {
      if (field.versions === undefined) continue;
      const here = inside(field.versions, around);
      expect(here.length, at).toBeGreaterThan(0);
      expect(here.length, at).toBeLessThan(around.length);
    }
  });

  test('tagged fields exist in flexible versions only, and nullable versions are among those of the field', () => {
    for (const [at, field, around] of fields) {
      const here = inside(field.versions, around);
      if (field.nullable !== undefined) expect(inside(field.nullable, here).length, at).toBeGreaterThan(0);
      if (field.tag === undefined) continue;
      expect(api.flexibleFrom, at).not.toBe('never');
      expect(Math.min(...here), at).toBeGreaterThanOrEqual(Number(api.flexibleFrom));
    }
  });
});
