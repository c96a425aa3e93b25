/** The rules of "Schema Resolution" in the specification of Avro. */

import { getOrCreate, quoted } from '@moldau/base';
import { type Comparison, TooComplexError } from '../comparison.ts';
import { pathTo, pathToAll } from '../data/walk.ts';
import { DEPTH_MAX } from '../limits.ts';
import { type AvroNamed, type AvroRecord, type AvroType, type AvroUnion, shortName, typeName } from './types.ts';

/** The types that can read each type of a writer, besides itself. */
const PROMOTIONS: Readonly<Partial<Record<AvroType['kind'], readonly string[]>>> = {
  int: ['long', 'float', 'double'],
  long: ['float', 'double'],
  float: ['double'],
  string: ['bytes'],
  bytes: ['string'],
};

interface Pair<T = AvroType> {
  readonly reader: T;
  readonly writer: T;
  readonly path: string;
}

/** The branches of unions that are being tried. Within their own trial they count as fitting, which ends cycles. */
type Trials = readonly Omit<Pair, 'path'>[];

/** Reports what keeps a reader from reading the data of a writer. Each pair of named types is compared once. */
export function compareAvro(types: Omit<Pair, 'path'>, comparison: Comparison, trials: Trials = []): void {
  if (trials.length > DEPTH_MAX) throw new TooComplexError('a comparison has too many levels');
  const compared = new Map<AvroType, Set<AvroType>>();
  const pairs: Pair[] = [{ ...types, path: '$' }];
  for (const pair of pairs) {
    const { reader, writer } = pair;
    comparison.spend(4);
    if ('name' in reader && 'name' in writer && matches(reader, writer, comparison)) {
      const writers = getOrCreate(compared, reader, () => new Set());
      if (writers.has(writer)) continue;
      writers.add(writer);
    }
    for (const part of compare(pair, comparison, trials)) pairs.push(part);
  }
}

/** Reports the problems of one level, and returns the pairs within it. */
function compare({ reader, writer, path }: Pair, comparison: Comparison, trials: Trials): Pair[] {
  const report = (problem: string): Pair[] => {
    comparison.report(path, problem);
    return [];
  };
  if (writer.kind === 'union') return writer.branches.map((branch) => ({ reader, writer: branch, path }));
  if (reader.kind === 'union') {
    const branch = branchFor(reader, writer, comparison, trials);
    if (branch !== undefined) return [{ reader: branch, writer, path }];
    return report(`The writer can write ${describeType(writer)}, but the union of the reader has no branch for it.`);
  }
  if (!matches(reader, writer, comparison)) {
    const hint = reader.kind === writer.kind ? ' Keep the name, or add the old one to the aliases.' : '';
    return report(
      `The writer can write ${describeType(writer)}, but the reader expects ${describeType(reader)}.${hint}`,
    );
  }
  const [ours, theirs] = [reader.logical, writer.logical];
  if (ours?.kind === 'decimal' && theirs?.kind === 'decimal') {
    if (ours.scale !== theirs.scale || ours.precision < theirs.precision)
      report(
        `The writer has decimal(${theirs.precision}, ${theirs.scale}), but the reader decimal(${ours.precision}, ${ours.scale}). Keep the scale, and do not lower the precision.`,
      );
  }
  if ('items' in reader && 'items' in writer)
    return [{ reader: reader.items, writer: writer.items, path: pathToAll(path) }];
  if (reader.kind === 'fixed' && writer.kind === 'fixed' && reader.size !== writer.size)
    return report(`The fixed type has ${writer.size} bytes for the writer, but ${reader.size} for the reader.`);
  if (reader.kind === 'enum' && writer.kind === 'enum' && reader.default === undefined) {
    comparison.spend(writer.symbols.length);
    for (const symbol of writer.symbols.filter((one) => !reader.indexes.has(one)))
      report(`The enum of the reader lacks the symbol ${quoted(symbol)}, and has no default.`);
  }
  return reader.kind === 'record' && writer.kind === 'record' ? fieldPairs({ reader, writer, path }, comparison) : [];
}

function fieldPairs({ reader, writer, path }: Pair<AvroRecord>, comparison: Comparison): Pair[] {
  return reader.fields.flatMap((field) => {
    comparison.spend(1 + field.aliases.length);
    const [name, other] = [...new Set([field.name, ...field.aliases])].filter((one) => writer.fieldsByName.has(one));
    const written = name === undefined ? undefined : writer.fieldsByName.get(name);
    const place = pathTo(path, field.name);
    if (name !== undefined && other !== undefined)
      comparison.report(
        place,
        `The writer has both ${quoted(name)} and ${quoted(other)} for this field. Remove the alias.`,
      );
    if (written !== undefined) return { reader: field.type, writer: written.type, path: place };
    if (field.default === undefined)
      comparison.report(place, 'The writer lacks this field, and the reader has no default for it. Add a default.');
    return [];
  });
}

function branchFor(
  { branches, indexes }: AvroUnion,
  writer: AvroType,
  comparison: Comparison,
  trials: Trials,
): AvroType | undefined {
  const same = branches[indexes.get(typeName(writer)) ?? -1];
  if (same?.kind === writer.kind) return same;
  const matching = branches.filter((branch) => matches(branch, writer, comparison));
  const fits = (reader: AvroType): boolean =>
    trials.some((trial) => trial.reader === reader && trial.writer === writer) ||
    comparison.passes(() => compareAvro({ reader, writer }, comparison, [...trials, { reader, writer }]));
  return (matching.length > 1 && matching.find(fits)) || matching[0];
}

function matches(reader: AvroType, writer: AvroType, comparison: Comparison): boolean {
  comparison.spend('name' in reader ? 1 + reader.aliases.length : 1);
  if (reader.kind !== writer.kind) return PROMOTIONS[writer.kind]?.includes(reader.kind) ?? false;
  return !('name' in reader && 'name' in writer) || hasName(reader, writer);
}

function hasName(reader: AvroNamed, { name }: AvroNamed): boolean {
  return shortName(reader.name) === shortName(name) || reader.aliases.includes(name);
}

function describeType(type: AvroType): string {
  return 'name' in type ? `the ${type.kind} ${quoted(type.name)}` : type.kind;
}
