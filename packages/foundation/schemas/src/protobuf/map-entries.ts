/**
 * A field `map<K, V> tags` is short for a repeated nested message `TagsEntry`. Descriptors have that message, and their
 * clients count it in message indexes. Clients that read text count only the messages that are written out.
 */

import {
  type Container,
  camelName,
  emptyMessage,
  type FieldDeclaration,
  type MessageDeclaration,
  optionWord,
} from './declarations.ts';

/** Returns the name of the message of a map's entries. */
export function entryName(field: string): string {
  return `${camelName(`_${field}`)}Entry`;
}

/** Returns the messages that the maps and groups of a message stand for. */
export function impliedMessages({ fields }: MessageDeclaration, syntax: string): MessageDeclaration[] {
  return fields.flatMap((field) => field.group ?? (field.keyType === undefined ? [] : entryMessage(field, syntax)));
}

function entryMessage({ name, keyType = '', type }: FieldDeclaration, syntax: string): MessageDeclaration {
  const label = syntax === 'proto2' ? 'optional' : undefined;
  const plain = { label, keyType: undefined, oneof: undefined, extendee: undefined } as const;
  return {
    ...emptyMessage(entryName(name)),
    options: [{ name: 'map_entry', value: { kind: 'word', text: 'true' } }],
    fields: [
      { ...plain, options: [], name: 'key', number: 1, type: keyType },
      { ...plain, options: [], name: 'value', number: 2, type },
    ],
  };
}

/** Replaces entry messages with map fields. With `trailing`, only where that changes the index of no other message. */
export function withMapFields<T extends Container>(container: T, which: 'trailing' | 'all'): T {
  return {
    ...container,
    messages: container.messages.map((message) => collapseEntries(withMapFields(message, which), which)),
  };
}

function collapseEntries(message: MessageDeclaration, which: 'trailing' | 'all'): MessageDeclaration {
  const places = new Map<string, number>();
  for (const [index, { name, label, type }] of message.fields.entries()) {
    const tail = `.${message.name}.${entryName(name)}`;
    if (label === 'repeated' && (type === entryName(name) || `.${type}`.endsWith(tail)))
      places.set(entryName(name), index);
  }
  const fields = [...message.fields];
  const kept: MessageDeclaration[] = [];
  for (const nested of message.messages.toReversed()) {
    const index = places.get(nested.name) ?? -1;
    const [field, key, value] = [fields[index], ...nested.fields];
    const isEntry = optionWord(nested, 'map_entry') === 'true' && key?.number === 1 && value?.number === 2;
    if (isEntry && field !== undefined && (which === 'all' || kept.length === 0))
      fields[index] = { ...field, label: undefined, keyType: key.type, type: value.type };
    else kept.push(nested);
  }
  return { ...message, fields, messages: kept.reverse() };
}
