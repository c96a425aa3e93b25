import { deferred, present, unreachable } from "../base.js";
import { FilterFailure, MISS_KEPT_MS, Masking, SeenRecord, VERDICT, buffersOf, candidatesOf, compileFilters, frameOf, offsetAt, parsed, partsAt, timestampAt } from "../thread-messages.js";
import { parentPort, workerData } from "node:worker_threads";
// packages/services/gateway/src/scan/filter/pack-filter.ts
const MESSAGE_LENGTH_MAX = 300;
var PackFilter = class {
	#filters;
	#candidates;
	#isBackward;
	#schemas = /* @__PURE__ */ new Map();
	#reading;
	#place;
	#find;
	#missesUntilMs = 0;
	constructor(settings, place, find) {
		const { filters, topic, rules } = settings;
		this.#filters = compileFilters(filters);
		this.#candidates = filters.text === void 0 || rules.length > 0 ? void 0 : candidatesOf(filters.text, filters);
		this.#isBackward = settings.isBackward;
		this.#reading = {
			masks: new Masking(rules).of(topic),
			schemas: this.#schemas
		};
		this.#place = place;
		this.#find = find;
	}
	async judge(pack, partition) {
		this.#forgetMisses();
		const candidates = this.#candidates?.(pack);
		const verdicts = new Uint8Array(pack.count);
		const errors = /* @__PURE__ */ new Map();
		for (let step = 0; step < pack.count; step++) {
			const index = this.#isBackward ? pack.count - 1 - step : step;
			if (candidates?.[index] === 0) continue;
			const parts = partsAt(pack, index);
			if (this.#unknownSchema(parts) !== void 0) await this.#learnSchemas(parts);
			Atomics.store(this.#place, 0, index);
			const place = {
				partition,
				offset: offsetAt(pack, index),
				timestamp: timestampAt(pack, index)
			};
			const verdict = this.#verdict(new SeenRecord(place, parts, this.#reading));
			verdicts[index] = typeof verdict === "number" ? verdict : VERDICT.failed;
			if (typeof verdict === "string" && errors.size < 20) errors.set(index, verdict.slice(0, MESSAGE_LENGTH_MAX));
		}
		Atomics.store(this.#place, 0, -1);
		return {
			verdicts,
			errors
		};
	}
	#verdict(record) {
		try {
			for (const filter of this.#filters) if (!filter(record)) return VERDICT.other;
			return VERDICT.match;
		} catch (error) {
			if (error instanceof FilterFailure) return error.message;
			throw error;
		}
	}
	#unknownSchema(parts) {
		const [key, value] = [frameOf(parts, "key"), frameOf(parts, "value")];
		if (key !== void 0 && !this.#schemas.has(key.name)) return key.name;
		return value !== void 0 && !this.#schemas.has(value.name) ? value.name : void 0;
	}
	async #learnSchemas(parts) {
		Atomics.store(this.#place, 0, -1);
		if (this.#schemas.size >= 200) this.#schemas.clear();
		for (let name = this.#unknownSchema(parts); name !== void 0; name = this.#unknownSchema(parts)) this.#schemas.set(name, parsed(name, await this.#find(name)));
	}
	#forgetMisses() {
		if (performance.now() < this.#missesUntilMs) return;
		this.#missesUntilMs = performance.now() + MISS_KEPT_MS;
		for (const [name, schema] of this.#schemas) if ("missing" in schema) this.#schemas.delete(name);
	}
};
// packages/services/gateway/src/filter-thread/main.ts
const port = present(parentPort, "the port of a thread");
const place = workerData;
let filter;
let source;
function send(message, moved = []) {
	port.postMessage(message, moved);
}
async function handle(message) {
	switch (message.kind) {
		case "begin":
			filter = new PackFilter(message.settings, place, (name) => {
				source = deferred();
				send({
					kind: "needs-schema",
					name
				});
				return source.promise;
			});
			return;
		case "schema":
			present(source, "the request for a schema").resolve(message.source);
			return;
		case "judge": {
			const { pack, partition } = message;
			send({
				kind: "judged",
				pack,
				...await present(filter, "the filter").judge(pack, partition)
			}, buffersOf(pack));
			return;
		}
		default: unreachable(message);
	}
}
port.on("message", (message) => void handle(message));
export {};
