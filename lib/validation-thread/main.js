import { MalformedBytesError, RecentlyUsed, present, printable } from "../base.js";
import { readMessageIndexes, unframe } from "../registry-client.js";
import { SchemaError, parseSchema, sourceCharacters } from "../schemas.js";
import { PROGRESS, fieldAt } from "../validation.js";
import { parentPort, workerData } from "node:worker_threads";
// packages/cluster/server/src/validation-thread/turn-runner.ts
const TURN_MS = 50;
const SLOW_MS = 500;
const COMPILED = {
	entriesMax: 1e3,
	sizeMax: 8388608
};
const MESSAGE_LENGTH_MAX = 400;
var TurnRunner = class {
	#progress;
	#compiled = new RecentlyUsed(COMPILED);
	constructor(progress) {
		this.#progress = progress;
	}
	run(turn) {
		const result = this.#validate(turn);
		Atomics.store(this.#progress, PROGRESS.field, -1);
		return result;
	}
	#validate(turn) {
		let nowMs = performance.now();
		const endMs = nowMs + TURN_MS;
		let slowAt;
		const errors = [];
		let at = 0;
		for (let lastIndex = -1; at < turn.fields.length && errors.length < turn.errorsMax; at += 4) {
			const field = fieldAt(turn, at);
			if (errors.at(-1)?.index === field.index) continue;
			if (field.index !== lastIndex && nowMs > endMs) break;
			lastIndex = field.index;
			Atomics.store(this.#progress, PROGRESS.field, at);
			const fault = this.#faultOf(field, turn);
			if (fault === "lacks-schema") return { kind: fault };
			const startMs = nowMs;
			nowMs = performance.now();
			if (nowMs - startMs >= SLOW_MS) slowAt = at;
			if (fault === void 0) continue;
			const message = printable(`the ${field.part} ${fault.message}`.slice(0, MESSAGE_LENGTH_MAX));
			errors.push({
				...fault,
				index: field.index,
				message
			});
		}
		return {
			kind: "validated",
			errors,
			end: at,
			slowAt
		};
	}
	#faultOf({ part, bytes }, turn) {
		const framed = unframe(bytes);
		if (framed === void 0) return { message: "does not begin with a schema id: write it with a serializer of the schema registry" };
		const { id } = framed;
		const known = present(turn.schemas.get(id), "the schema of an id");
		if ("problem" in known) return { message: `has the schema id ${id}, ${known.problem}` };
		const schema = this.#compiled.get(known.key) ?? (known.source && this.#compile(known.key, known.source));
		if (schema === void 0) return "lacks-schema";
		if (schema instanceof SchemaError) return { message: `has the schema id ${id}, which is unusable: ${schema.message}` };
		const content = contentOf(schema, framed.payload);
		if (content instanceof MalformedBytesError) return { message: `has no valid message indexes: ${content.message}` };
		const { payload, messageIndexes } = content;
		const strategy = turn.rules[part];
		const name = strategy === "topic" ? part : schema.recordName(messageIndexes);
		if (name === void 0) return { message: `has the schema id ${id}, which lacks the record name or title for the subject name strategy` };
		const subject = strategy === "record" ? name : `${turn.topic}-${name}`;
		if (!known.subjects.has(subject)) return {
			message: `has the schema id ${id}, which is not registered under the subject ${subject}`,
			unlisted: {
				id,
				subject
			}
		};
		const misfit = schema.validate(payload, messageIndexes);
		return misfit && { message: `does not fit schema ${id}: ${misfit.path}: ${misfit.reason}` };
	}
	#compile(key, source) {
		let schema;
		Atomics.store(this.#progress, PROGRESS.isCompiling, 1);
		try {
			schema = parseSchema({
				...source,
				isRegistered: true
			});
		} catch (error) {
			if (!(error instanceof SchemaError)) throw error;
			schema = error;
		}
		Atomics.store(this.#progress, PROGRESS.isCompiling, 0);
		this.#compiled.set(key, schema, sourceCharacters(source));
		return schema;
	}
};
function contentOf({ type }, payload) {
	if (type !== "PROTOBUF") return { payload };
	try {
		return readMessageIndexes(payload);
	} catch (error) {
		if (error instanceof MalformedBytesError) return error;
		throw error;
	}
}
// packages/cluster/server/src/validation-thread/main.ts
const runner = new TurnRunner(workerData);
parentPort?.on("message", (turn) => parentPort?.postMessage(runner.run(turn)));
export {};
