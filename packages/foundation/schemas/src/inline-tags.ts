/** Tags in the text of a schema. The rules of Confluent's clients select fields by them, for example to encrypt those. */
import { getOrCreate, quoted } from '@moldau/base';
import { isList, isObject } from './data/json-value.ts';
import type { Container } from './protobuf/declarations.ts';
import { metaTags } from './protobuf/meta.ts';
import { ProtobufSchema } from './protobuf/protobuf-schema.ts';
import type { Schema } from './schema.ts';

/** Only the end of a longer path counts, so that long names cost linear time. */
const PATH_LENGTH_MAX = 300;

type Note = (path: string, tags: unknown) => void;

/** Returns a sentence for each tag of `previous` whose record or field is in `next` without it. */
export function droppedTags({ previous, next }: { readonly previous: Schema; readonly next: Schema }): string[] {
  const kept = tagsByPath(next);
  return [...tagsByPath(previous)].flatMap(([path, tags]) =>
    [...tags]
      .filter((tag) => kept.get(path)?.has(tag) === false)
      .map((tag) => `${quoted(path)} would lose the tag ${quoted(tag)}.`),
  );
}

function tagsByPath(schema: Schema): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>();
  const note: Note = (path, tags) => {
    const known = getOrCreate(found, path, () => new Set<string>());
    for (const tag of isList(tags) ? tags : []) if (typeof tag === 'string') known.add(tag);
  };
  if (schema instanceof ProtobufSchema) visitMessages(schema.file.declaration, '$', note);
  else visitJson(JSON.parse(schema.text), '$', schema.type === 'AVRO', note);
  return found;
}

function visitMessages({ messages }: Container, around: string, note: Note): void {
  for (const message of messages) {
    const path = pathOf(around, message.name);
    note(path, metaTags(message));
    for (const field of message.fields) note(pathOf(path, field.name), metaTags(field));
    visitMessages(message, path, note);
  }
}

/** An Avro record has one path wherever it is defined. The branches of a union share that of their field. */
function visitJson(json: unknown, around: string, isAvro: boolean, note: Note): void {
  if (isList(json)) for (const item of json) visitJson(item, around, isAvro, note);
  if (!isObject(json)) return;
  const { name, fields, 'confluent:tags': tags } = json;
  const path = isAvro && typeof name === 'string' ? pathOf(fields ? '$' : around, name) : around;
  note(path, tags);
  for (const [key, part] of Object.entries(json))
    visitJson(part, isAvro || isList(part) ? path : pathOf(path, key), isAvro, note);
}

function pathOf(...parts: readonly string[]): string {
  return parts.join('.').slice(-PATH_LENGTH_MAX);
}
