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
import type { Job, Outcome } from '../checker/messages.ts';

/** A new schema is compared with one version after the other, and in both directions. */
const KEPT_MAX = 3;

const port = present(parentPort, 'the port of the thread');
let kept: { readonly source: SchemaSource; readonly schema: Schema }[] = [];

port.on('message', (job: Job) => port.postMessage(outcomeOf(job)));
port.postMessage({ texts: [] } satisfies Outcome);

function outcomeOf(job: Job): Outcome {
  try {
    return { texts: run(job) };
  } catch (error) {
    if (error instanceof SchemaError) return { invalid: error.message };
    throw error;
  }
}

function run(job: Job): readonly string[] {
  switch (job.kind) {
    case 'forms': {
      const { text, former, key } = parseCached(job.source).forms(job.normalize);
      return [text, former, key];
    }
    case 'serialized':
    case 'resolved':
      return [parseCached(job.source)[job.kind]()];
    case 'gaps':
      return parseCached(job.source).gaps;
    case 'fields': {
      const schema = parseCached(job.source);
      checkFields(schema);
      return job.reserved.filter((name) => schema.hasTopLevelField(name));
    }
    case 'tags':
      return droppedTags({ previous: parseCached(job.previous), next: parseCached(job.next) });
    case 'compare':
      return incompatibilities({
        reader: parseCached(job.reader),
        writer: parseCached(job.writer),
        policy: job.policy,
      });
    default:
      return unreachable(job);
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
