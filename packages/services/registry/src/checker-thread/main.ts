/** Entry of the thread that parses and compares schemas. */
import { isDeepStrictEqual } from 'node:util';
import { parentPort } from 'node:worker_threads';
import { present, unreachable } from '@moldau/base';
import { incompatibilities, parseSchema, type Schema, SchemaError, type SchemaSource } from '@moldau/schemas';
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
      const { text, normalized } = parseCached(job.source);
      return [text, normalized];
    }
    case 'serialized':
      return [parseCached(job.source).serialized()];
    case 'compare':
      return incompatibilities({ reader: parseCached(job.reader), writer: parseCached(job.writer) });
    default:
      return unreachable(job);
  }
}

function parseCached(source: SchemaSource): Schema {
  const entry = kept.find((each) => isDeepStrictEqual(each.source, source)) ?? { source, schema: parseSchema(source) };
  kept = [entry, ...kept.filter((each) => each !== entry)].slice(0, KEPT_MAX);
  return entry.schema;
}
