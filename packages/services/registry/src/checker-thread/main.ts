/** Entry of the thread that parses and compares schemas. */
import { isDeepStrictEqual } from 'node:util';
import { parentPort } from 'node:worker_threads';
import { present, quoted, unreachable } from '@moldau/base';
import {
  droppedTags,
  incompatibilities,
  parseSchema,
  type Schema,
  SchemaError,
  type SchemaSource,
} from '@moldau/schemas';
import type { Outcome, Task } from '../checker/messages.ts';

/** A new schema is compared with one version after the other, and in both directions. */
const KEPT_MAX = 3;

const port = present(parentPort, 'the port of the thread');
let kept: { readonly source: SchemaSource; readonly schema: Schema }[] = [];

port.on('message', (task: Task) => port.postMessage(outcomeOf(task)));
port.postMessage({ texts: [] } satisfies Outcome);

function outcomeOf(task: Task): Outcome {
  try {
    return { texts: run(task) };
  } catch (error) {
    if (error instanceof SchemaError) return { invalid: error.message };
    throw error;
  }
}

function run(task: Task): readonly string[] {
  switch (task.kind) {
    case 'forms': {
      const { text, former, key } = parseCached(task.source).forms(task.normalize);
      return [text, former, key];
    }
    case 'serialized':
    case 'resolved':
      return [parseCached(task.source)[task.kind]()];
    case 'gaps':
      return parseCached(task.source).gaps;
    case 'fields': {
      const schema = parseCached(task.source);
      checkFields(schema);
      return task.reserved.filter((name) => schema.hasTopLevelField(name));
    }
    case 'tags':
      return droppedTags({ previous: parseCached(task.previous), next: parseCached(task.next) });
    case 'compare':
      return incompatibilities({
        reader: parseCached(task.reader),
        writer: parseCached(task.writer),
        policy: task.policy,
      });
    default:
      return unreachable(task);
  }
}

/** @throws SchemaError */
function checkFields({ type, text, gaps: [gap] }: Schema): void {
  if (type === 'PROTOBUF' && gap !== undefined) throw new SchemaError(gap);
  const name = type === 'JSON' && Object.keys(JSON.parse(text).properties ?? {}).find((each) => each.startsWith('$$'));
  if (name) throw new SchemaError(`The property ${quoted(name)} begins with $$, which validateFields forbids.`);
}

function parseCached(source: SchemaSource): Schema {
  const entry = kept.find((each) => isDeepStrictEqual(each.source, source)) ?? { source, schema: parseSchema(source) };
  kept = [entry, ...kept.filter((each) => each !== entry)].slice(0, KEPT_MAX);
  return entry.schema;
}
