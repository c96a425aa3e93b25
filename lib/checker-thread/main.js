import { present, unreachable } from "../base.js";
import { SchemaError, incompatibilities, parseSchema } from "../schemas.js";
import { isDeepStrictEqual } from "node:util";
import { parentPort } from "node:worker_threads";
// packages/services/registry/src/checker-thread/main.ts
const KEPT_MAX = 3;
const port = present(parentPort, "the port of the thread");
let kept = [];
port.on("message", (job) => port.postMessage(outcomeOf(job)));
port.postMessage({ texts: [] });
function outcomeOf(job) {
	try {
		return { texts: run(job) };
	} catch (error) {
		if (error instanceof SchemaError) return { invalid: error.message };
		throw error;
	}
}
function run(job) {
	switch (job.kind) {
		case "forms": {
			const { text, normalized } = parsed(job.source);
			return [text, normalized];
		}
		case "serialized": return [parsed(job.source).serialized()];
		case "compare": return incompatibilities({
			reader: parsed(job.reader),
			writer: parsed(job.writer)
		});
		default: return unreachable(job);
	}
}
function parsed(source) {
	const entry = kept.find((each) => isDeepStrictEqual(each.source, source)) ?? {
		source,
		schema: parseSchema(source)
	};
	kept = [entry, ...kept.filter((each) => each !== entry)].slice(0, KEPT_MAX);
	return entry.schema;
}
export {};
