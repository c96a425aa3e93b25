/** The rules of "Updating A Message Type" in Protobuf's language guide. Messages are matched by name, and fields by number. */

import { getOrCreate, quoted } from '@moldau/base';
import type { Comparison } from '../comparison.ts';
import { optionWord } from './declarations.ts';
import type { ProtoFile } from './link.ts';
import { DELIMITED, nameOf, type ProtoField, type ProtoMessage, type ProtoType, SCALARS } from './types.ts';

interface Pair<T> {
  readonly reader: T;
  readonly writer: T;
}

/** Reports what keeps a reader from reading the messages of a writer, also the imported ones that its fields use. */
export function compareProtobuf({ reader, writer }: Pair<ProtoFile>, comparison: Comparison): void {
  const [ours, theirs] = [reader.declaration.name, writer.declaration.name];
  if (ours !== theirs) {
    comparison.report('package', `The writer has the package ${quoted(theirs)}, but the reader ${quoted(ours)}.`);
    return;
  }
  const readers = new Map<ProtoMessage, ProtoMessage>();
  const written = [...writer.messages];
  for (const message of written) {
    if (optionWord(message.declaration, 'map_entry') === 'true') continue;
    const found = reader.scope.resolve(`.${message.name}`)?.type;
    if (found?.kind !== 'message')
      comparison.report(message.name, 'The writer has this message, but the reader does not.');
    else {
      readers.set(message, found);
      for (const nested of message.nested) written.push(nested);
    }
  }
  // The iterator also visits the pairs that the fields add.
  for (const [message, found] of readers) {
    const pair = { reader: found, writer: message };
    comparison.spend(found.fields.length + message.fields.length);
    for (const inner of compareFields(pair, comparison)) readers.set(inner.writer, inner.reader);
    compareOneofs(pair, comparison);
  }
}

/** Returns the messages that both have as types of fields. */
function compareFields({ reader, writer }: Pair<ProtoMessage>, comparison: Comparison): Pair<ProtoMessage>[] {
  for (const { name, number } of writer.required.filter((field) => !reader.byNumber.has(field.number)))
    comparison.report(`${writer.name}.${name}`, `The reader lacks the required field ${number}. Keep required fields.`);
  return reader.fields.flatMap((field) => {
    const report = (problem: string): void => comparison.report(`${reader.name}.${field.name}`, problem);
    const written = writer.byNumber.get(field.number);
    if (field.label === 'required' && written?.label !== 'required')
      report(`The reader requires the field ${field.number}, but the writer does not.`);
    if (written === undefined) return [];
    const [ours, theirs] = [field.type, written.type];
    const areMaps = field.label === 'map' && written.label === 'map';
    if (!areMaps && (groupOf(ours) !== groupOf(theirs) || field.wire !== written.wire)) {
      report(
        `The field ${field.number} has the type ${typeText(written)} for the writer, but ${typeText(field)} for the reader. Give the new type a new number.`,
      );
      return [];
    }
    if (
      field.wire !== DELIMITED &&
      ours.kind !== 'message' &&
      (field.label === 'repeated') !== (written.label === 'repeated')
    )
      report(
        `The field ${field.number} is repeated only for the ${field.label === 'repeated' ? 'reader' : 'writer'}. Only strings, bytes and messages can change in this way.`,
      );
    return ours.kind === 'message' && theirs.kind === 'message' ? { reader: ours, writer: theirs } : [];
  });
}

function compareOneofs({ reader, writer }: Pair<ProtoMessage>, comparison: Comparison): void {
  const members = new Map<string, ProtoField[]>();
  for (const { oneof, number } of reader.fields) {
    const written = writer.byNumber.get(number);
    if (oneof !== undefined && written !== undefined) getOrCreate(members, oneof, () => []).push(written);
  }
  for (const [oneof, [first, ...others]] of members) {
    const other = others.find((field) => field.oneof === undefined || field.oneof !== first?.oneof);
    if (first !== undefined && other !== undefined)
      comparison.report(
        `${reader.name}.${oneof}`,
        `The writer can set both ${quoted(first.name)} and ${quoted(other.name)}, but this oneof of the reader keeps only one.`,
      );
  }
  const kept = new Set(reader.fields.map(({ oneof }) => oneof));
  const surviving = new Set(
    writer.fields.filter(({ number }) => reader.byNumber.has(number)).map(({ oneof }) => oneof),
  );
  for (const { name, number, oneof } of writer.fields) {
    const field = reader.byNumber.get(number);
    if (oneof !== undefined && (kept.has(oneof) ? field?.oneof !== oneof : field === undefined && surviving.has(oneof)))
      comparison.report(
        `${writer.name}.${name}`,
        `The reader lacks the field ${number} in the oneof ${quoted(oneof)}, which would look unset.`,
      );
  }
}

function groupOf(type: ProtoType): string {
  if (type.kind === 'message') return `.${type.name}`;
  return type.kind === 'enum' ? 'varint' : SCALARS[type.kind].group;
}

function typeText({ label, type, declaration }: ProtoField): string {
  if (declaration.group !== undefined) return `group ${nameOf(type)}`;
  if (label !== 'map' || type.kind !== 'message') return nameOf(type);
  return `map<${type.fields.map((field) => nameOf(field.type)).join(', ')}>`;
}
