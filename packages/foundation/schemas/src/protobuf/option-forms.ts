/** One option has many spellings: with dots or braces, with repeated names or a list, `0x10` or `16`. */

import { getOrCreate } from '@moldau/base';
import { itemsOf, type Option, type OptionValue, sortedBy } from './declarations.ts';
import { isUnset, rawOf, withBraces, wordValue } from './descriptor-options.ts';
import type { ProtoFile } from './link.ts';
import type { Scope } from './scope.ts';
import { escaped } from './tokens.ts';
import type { ProtoField } from './types.ts';

/** Gives the options of one declaration another spelling. */
export type Respell = (options: readonly Option[], scope: Scope) => readonly Option[];

/** Returns entries in which each repeated name has become one list. */
export function folded(entries: readonly Option[]): Option[] {
  const values = new Map<string, OptionValue[]>();
  for (const { name, value } of entries) getOrCreate(values, name, () => []).push(value);
  return Array.from(values, ([name, all]) => ({
    name,
    value: (all.length === 1 && all[0]) || { kind: 'list', items: all.flatMap(itemsOf) },
  }));
}

/** Returns the spelling of Confluent's normalised text. It merges only the first level of a declared option. */
export function normalOptions(file: ProtoFile): Respell {
  const fields = extensionsOf(file);
  const normal = (value: OptionValue): OptionValue => {
    if (value.kind === 'word') return { kind: 'word', text: numberText(value.text, Number) };
    if (value.kind === 'string') return value;
    if (value.kind === 'list') {
      const items = value.items.map(normal);
      return (items.length === 1 && items[0]) || { kind: 'list', items };
    }
    const entries = sortedBy(folded(value.entries), ({ name }) => name).filter((one) => itemsOf(one.value).length > 0);
    return { kind: 'message', entries: entries.map((one) => ({ ...one, value: normal(one.value) })) };
  };
  return (options, scope) => {
    const isDeclared = (option: Option): boolean => fields.has(withBraces(option, scope).name);
    const declared = folded(options.filter(isDeclared).map((option) => withBraces(option, scope))).flatMap(
      ({ name, value }) =>
        merged(value, fields.get(name)).map((item) => ({ name: `(${name.slice(1, -1)})`, value: item })),
    );
    const all = [...declared, ...options.filter((option) => !isDeclared(option))];
    return sortedBy(all, ({ name }) => name.replace(/^\(|\).*/g, '')).map(({ name, value }) => ({
      name,
      value: normal(value),
    }));
  };
}

/** Returns the one spelling that a text, its descriptor and Confluent's text of it all have. */
export function comparableOptions(file: ProtoFile, normalize: boolean): Respell {
  const entries = (list: readonly Option[], fields: ReadonlyMap<string, ProtoField> | undefined): Option[] =>
    folded(list).flatMap(({ name, value }) => {
      const field = fields?.get(name);
      const isSet = (item: OptionValue): boolean =>
        field?.label !== 'implicit' || !isUnset(field, rawOf(field.type, item, undefined));
      return merged(value, field)
        .filter(isSet)
        .map((item) => ({ name, value: comparable(item, field) }));
    });
  const comparable = (value: OptionValue, field: ProtoField | undefined): OptionValue => {
    const type = field?.type;
    if (value.kind === 'message')
      return { kind: 'message', entries: entries(value.entries, type?.kind === 'message' ? type.byName : undefined) };
    if (value.kind !== 'word') return value;
    // Confluent's normalised text keeps three places.
    const rounded = (float: number): number => (normalize ? Number(float.toFixed(3)) : float);
    return {
      kind: 'word',
      text: numberText(value.text, (float) => rounded(type?.kind === 'float' ? Math.fround(float) : float)),
    };
  };
  const extensions = extensionsOf(file);
  return (options, scope) =>
    entries(
      options.map((option) => withBraces(option, scope)),
      extensions,
    ).map(bareDefault);
}

/** Confluent writes the default of bytes without quotes. */
function bareDefault({ name, value }: Option): Option {
  const text = name === 'default' && value.kind === 'string' ? escaped(value.bytes, true) : '';
  return { name, value: /^[\w.-]+$/.test(text) ? { kind: 'word', text } : value };
}

function extensionsOf({ extensions }: ProtoFile): Map<string, ProtoField> {
  return new Map(extensions.map(({ field }) => [field.name, field]));
}

/** Returns the values of a field. Those of a single message are its parts, and become one. */
function merged(value: OptionValue, field: ProtoField | undefined): readonly OptionValue[] {
  const items = itemsOf(value);
  if (field === undefined || field.label === 'repeated' || field.label === 'map') return items;
  return items.every((item) => item.kind === 'message')
    ? [{ kind: 'message', entries: items.flatMap((item) => item.entries) }]
    : items;
}

function numberText(word: string, round: (float: number) => number): string {
  const value = /^-?[\d.]/.test(word) ? wordValue(word, { kind: 'double' }) : undefined;
  if (typeof value === 'bigint') return String(value);
  return Number.isFinite(Number(value)) ? String(round(Number(value))) : word;
}
