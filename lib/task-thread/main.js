import { JobQueue, present, utf8Encode } from "../base.js";
import { MoldauError, createClient, partitionKey } from "../core.js";
import { COMMON_FIELDS, CONVERTER_TYPES, RetriableError, SINK_FIELDS, SOURCE_FIELDS, compilePattern, configOf, createChain, ensureTopic, findConnector, findPlugin, hider, isDependencyError, levelLogger, loadPlugins, logRecord, mayPass, offsetKey, sinkGroup, topicSpec, traceOf, unless, waitMs, workerTopics } from "../connect-shared.js";
import { inspect } from "node:util";
import { setImmediate, setTimeout as setTimeout$1 } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
// packages/services/connect/src/tasks/attempt.ts
function aborted(signal) {
	return new Promise((resolve) => {
		if (signal.aborted) resolve();
		else signal.addEventListener("abort", () => resolve(), { once: true });
	});
}
async function awaitEnd({ spec }, ending, cause) {
	if (await Promise.race([ending, setTimeout$1(spec.stopMsMax, "late")]) === "late") throw new Error(`the connector did not end within ${spec.stopMsMax} ms after its signal aborted`, { cause });
}
// packages/services/connect/src/tasks/error-policy.ts
const MESSAGE_LENGTH_MAX = 2e3;
var ErrorPolicy = class {
	deadLetterTopic;
	isTolerant;
	#spec;
	#settings;
	#link;
	constructor(spec, settings, link) {
		this.deadLetterTopic = settings["errors.deadletterqueue.topic.name"];
		this.isTolerant = settings["errors.tolerance"] === "all";
		this.#spec = spec;
		this.#settings = settings;
		this.#link = link;
	}
	async createTopic(admin) {
		const replicas = this.#settings["errors.deadletterqueue.topic.replication.factor"];
		const topic = {
			name: this.deadLetterTopic,
			partitions: 1,
			replicationFactor: replicas > 0 ? replicas : void 0
		};
		if (topic.name !== "") await ensureTopic(admin, topic);
	}
	async each(inputs, pipeline, { convert, onResult, onFailure }) {
		for (const input of inputs) try {
			const result = convert(input);
			onResult(result instanceof Promise ? await result : result, input);
		} catch (first) {
			const failed = await this.#retry(async () => onResult(await convert(input), input), first);
			if (failed === void 0) continue;
			if (isDependencyError(failed.error)) throw failed.error;
			const { stage, plugin } = pipeline.step;
			onFailure(input, {
				stage,
				plugin,
				error: failed.error
			});
			if (this.isTolerant) continue;
			const message = `a record failed in ${stage} (${plugin}), and errors.tolerance is none`;
			throw new Error(message, { cause: failed.error });
		}
	}
	note({ stage, plugin, error, content, origin }) {
		this.#link.counters.record_errors++;
		if (!this.#settings["errors.log.enable"]) return;
		const shown = this.#settings["errors.log.include.messages"] ? { content: readable(content) } : {};
		this.#link.logger.error("connect.bad_record", {
			stage,
			plugin,
			...origin,
			...shown,
			err: error
		});
	}
	deadLetter(bytes, failure) {
		const { key, value, timestamp, headers = [] } = bytes;
		const reason = this.#settings["errors.deadletterqueue.context.headers.enable"] ? this.#headers(failure) : [];
		return {
			topic: this.deadLetterTopic,
			key,
			value,
			timestamp,
			headers: [...headers, ...reason]
		};
	}
	#headers({ stage, plugin, error, origin }) {
		const message = this.#link.hide(error instanceof Error ? error.message : String(error));
		return Object.entries({
			...origin,
			"connector.name": this.#spec.connector,
			"task.id": this.#spec.task,
			stage,
			"class.name": plugin,
			"exception.class.name": error instanceof Error ? error.name : typeof error,
			"exception.message": message.slice(0, MESSAGE_LENGTH_MAX),
			"exception.stacktrace": this.#link.traceOf(error)
		}).map(([name, value]) => ({
			name: `__connect.errors.${name}`,
			value: utf8Encode(String(value))
		}));
	}
	async #retry(convert, first) {
		const timeoutMs = this.#settings["errors.retry.timeout"];
		const endMs = timeoutMs < 0 ? Infinity : performance.now() + timeoutMs;
		let error = first;
		for (let failures = 0; mayPass(error) && performance.now() < endMs; failures++) {
			const delayMs = Math.min(waitMs(failures, this.#settings["errors.retry.delay.max.ms"]), endMs - performance.now());
			await setTimeout$1(Math.max(delayMs, 0), void 0, { signal: this.#link.stop });
			this.#link.counters.record_retries++;
			try {
				await convert();
				return;
			} catch (next) {
				error = next;
			}
		}
		return { error };
	}
};
function readable(content) {
	return content instanceof Uint8Array ? Buffer.from(content).toString() : content;
}
// packages/services/connect/src/tasks/pipeline.ts
var Pipeline = class {
	step;
	#key;
	#value;
	#header;
	#chain;
	constructor(config, settings, plugins, signal) {
		const create = (part, stage) => {
			const name = `${part}.converter`;
			const plugin = present(findPlugin(plugins, CONVERTER_TYPES[name], settings[name]), "a validated converter");
			const own = configOf(plugin, config, `${name}.`);
			const converter = plugin.type === "converter" ? plugin.create(own, {
				part,
				signal
			}) : plugin.create(own);
			return {
				stage,
				plugin: plugin.name,
				converter
			};
		};
		this.#key = create("key", "KEY_CONVERTER");
		this.#value = create("value", "VALUE_CONVERTER");
		this.#header = create("header", "HEADER_CONVERTER");
		this.#chain = createChain(config, plugins).map((step) => ({
			...step,
			stage: "TRANSFORMATION"
		}));
		this.step = this.#value;
	}
	encode(original) {
		const record = this.#transform(original);
		if (record === null) return null;
		const { topic, partition, timestamp, headers } = record;
		const parts = [
			{
				value: record.key ?? null,
				schema: record.keySchema
			},
			{
				value: record.value,
				schema: record.valueSchema
			},
			...headers ?? []
		];
		return this.#inOrder(parts, (converter, data) => data.value === null ? null : converter.encode(data, topic), (bytes) => ({
			topic,
			partition,
			timestamp,
			key: bytes[0] ?? null,
			value: bytes[1] ?? null,
			headers: headers?.map(({ name }, index) => ({
				name,
				value: bytes[2 + index] ?? null
			}))
		}));
	}
	decode(message) {
		const parts = [message.key, message.value];
		for (const header of message.headers) parts.push(header.value);
		return this.#inOrder(parts, (converter, bytes) => converter.decode(bytes, message.topic), (decoded) => this.#sinkRecord(message, decoded));
	}
	#sinkRecord(message, decoded) {
		const { topic, partition, offset, timestamp } = message;
		const part = (index) => present(decoded[index], "a decoded part");
		const original = {
			topic,
			partition,
			timestamp: timestamp < 0 ? void 0 : timestamp,
			key: part(0).value,
			keySchema: part(0).schema,
			value: part(1).value,
			valueSchema: part(1).schema,
			headers: message.headers.map(({ name }, index) => ({
				name,
				...part(2 + index)
			})),
			origin: {
				topic,
				partition,
				offset
			}
		};
		const record = this.#transform(original);
		return record === original ? original : record && {
			...record,
			origin: original.origin
		};
	}
	#transform(original) {
		let record = original;
		for (const step of this.#chain) {
			this.step = step;
			record = step.apply(record);
			if (record === null) break;
		}
		return record;
	}
	#inOrder(parts, convert, finish, done = []) {
		for (const part of parts.slice(done.length)) {
			const step = done.length === 0 ? this.#key : done.length === 1 ? this.#value : this.#header;
			this.step = step;
			const converted = convert(step.converter, part);
			if (converted instanceof Promise) return converted.then((late) => this.#inOrder(parts, convert, finish, [...done, late]));
			done.push(converted);
		}
		return finish(done);
	}
};
// packages/services/connect/src/tasks/batch-queue.ts
var BatchQueue = class {
	#bytesMax;
	#items = [];
	#bytes = 0;
	#isClosed = false;
	#wakeReader = () => void 0;
	#wakeWriter = () => void 0;
	constructor(bytesMax) {
		this.#bytesMax = bytesMax;
	}
	get isClosed() {
		return this.#isClosed;
	}
	get isEmpty() {
		return this.#items.length === 0;
	}
	get isFull() {
		return this.#bytes >= this.#bytesMax;
	}
	push(item, bytes) {
		if (this.#isClosed) return;
		this.#items.push(item);
		this.#bytes += bytes;
		this.#wakeWriter();
	}
	async room() {
		if (this.isFull && !this.#isClosed) await new Promise((resolve) => this.#wakeReader = resolve);
	}
	async items(timeoutMs) {
		if (!this.isEmpty || this.#isClosed) return;
		const timer = timeoutMs === void 0 ? void 0 : setTimeout(() => this.#wakeWriter(), Math.max(timeoutMs, 0));
		await new Promise((resolve) => this.#wakeWriter = resolve);
		clearTimeout(timer);
	}
	take() {
		const items = this.#items;
		this.#items = [];
		this.#bytes = 0;
		this.#wakeReader();
		return items;
	}
	drop(isUnwanted) {
		this.#items = this.#items.filter((item) => !isUnwanted(item));
	}
	close() {
		this.#isClosed = true;
		this.#wakeReader();
		this.#wakeWriter();
	}
};
// packages/services/connect/src/tasks/sink-run.ts
const QUEUE_BYTES_MAX$1 = 2097152;
const OVERHEAD_BYTES$1 = 1e3;
const HEARTBEAT_MS = 500;
const METADATA_AGE_MS = 5e3;
var SinkRun = class {
	#attempt;
	#connector;
	#settings;
	#consumer;
	#deadLetterProducer;
	#queue = new BatchQueue(QUEUE_BYTES_MAX$1);
	#calls = new JobQueue(1);
	#owned = /* @__PURE__ */ new Set();
	#progress = /* @__PURE__ */ new Map();
	#originals = /* @__PURE__ */ new WeakMap();
	#deadLetters = [];
	#failures = [];
	#task;
	constructor(attempt, connector) {
		const { client, spec } = attempt;
		this.#attempt = attempt;
		this.#connector = connector;
		this.#settings = configOf({ config: SINK_FIELDS }, spec.config);
		this.#deadLetterProducer = client.producer();
		this.#consumer = client.consumer({
			group: sinkGroup(spec.connector),
			topics: this.#topics(),
			autoCommit: false,
			autoOffsetReset: this.#settings["consumer.override.auto.offset.reset"],
			sessionTimeoutMs: spec.sessionTimeoutMs,
			heartbeatIntervalMs: HEARTBEAT_MS,
			metadataMaxAgeMs: METADATA_AGE_MS,
			listener: {
				onAssigned: (partitions) => this.#call((task) => this.#assign(task, partitions)),
				onRevoked: (partitions) => this.#call(async (task) => {
					await this.#commit(task);
					await this.#revoke(task, partitions);
				}),
				onLost: (partitions) => this.#call((task) => this.#revoke(task, partitions))
			}
		});
	}
	async run() {
		const { link, context } = this.#attempt;
		const opened = await this.#connector.open({
			...context,
			reject: (record, error) => this.#reject(record, error)
		});
		this.#task = opened;
		this.#attempt.started();
		const close = () => this.#queue.close();
		link.stop.addEventListener("abort", close);
		const reading = this.#read().catch((error) => this.#fail(error));
		const intervalMs = this.#settings["offset.flush.interval.ms"];
		let commitAtMs = performance.now() + intervalMs;
		while (!link.stop.aborted && !this.#queue.isClosed) {
			await this.#call((task) => this.#put(task));
			if (performance.now() >= commitAtMs) {
				await this.#call((task) => this.#commit(task));
				commitAtMs = performance.now() + intervalMs;
			}
			await this.#queue.items(commitAtMs - performance.now());
		}
		link.stop.removeEventListener("abort", close);
		close();
		await this.#call(async (task) => {
			await this.#commit(task);
			this.#task = void 0;
		});
		this.#attempt.abort();
		const closeTask = async () => await opened.close?.();
		await awaitEnd(this.#attempt, closeTask().catch((error) => this.#fail(error)), this.#failures[0]);
		await this.#consumer.close();
		await reading;
		if (this.#failures.length > 0) throw this.#failures[0];
	}
	#topics() {
		const { spec, errors } = this.#attempt;
		if (this.#settings.topics.length > 0) return this.#settings.topics;
		const pattern = compilePattern(this.#settings["topics.regex"]);
		const excluded = [errors.deadLetterTopic, ...Object.values(workerTopics(spec.groupId))];
		return (topic) => !excluded.includes(topic) && pattern.matches(topic);
	}
	async #read() {
		for await (const batch of this.#consumer.batches()) {
			let bytes = 0;
			for (const { key, value, headers } of batch.messages) {
				bytes += OVERHEAD_BYTES$1 + (key?.length ?? 0) + (value?.length ?? 0);
				for (const header of headers) bytes += header.value?.length ?? 0;
			}
			if (this.#owned.has(partitionKey(batch))) this.#queue.push(batch, bytes);
			await this.#queue.room();
			if (this.#queue.isClosed) return;
		}
	}
	#call(work) {
		return this.#calls.run(async () => {
			if (this.#task !== void 0) await work(this.#task).catch((error) => this.#fail(error));
		});
	}
	#fail(error) {
		this.#failures.push(error);
		this.#task = void 0;
		this.#queue.close();
	}
	async #assign(task, partitions) {
		for (const partition of partitions) this.#owned.add(partitionKey(partition));
		const starts = await task.assigned?.(partitions) ?? [];
		const assigned = this.#assigned();
		const added = new Set(partitions.map(partitionKey).filter((key) => assigned.has(key)));
		for (const start of starts) if (added.has(partitionKey(start))) this.#consumer.seek(start.topic, start.partition, start.offset);
	}
	async #revoke(task, partitions) {
		for (const key of partitions.map(partitionKey)) {
			this.#owned.delete(key);
			this.#progress.delete(key);
		}
		this.#queue.drop((batch) => !this.#owned.has(partitionKey(batch)));
		await task.revoked?.(partitions);
	}
	async #put(task) {
		const { link, pipeline, errors } = this.#attempt;
		const records = [];
		let bad;
		for (const { topic, partition, messages } of this.#queue.take()) {
			let last;
			let end = 0n;
			link.topics.add(topic);
			link.counters.records_read += messages.length;
			try {
				await errors.each(messages, pipeline, {
					convert: (message) => {
						last = message;
						return pipeline.decode(message);
					},
					onResult: (record, message) => {
						if (record === null) return;
						if (errors.deadLetterTopic !== "") this.#originals.set(record.origin, message);
						records.push(record);
					},
					onFailure: (message, step) => this.#report(message, {
						...step,
						content: message.value,
						origin: {
							topic,
							partition,
							offset: message.offset
						}
					})
				});
				end = (last?.offset ?? 0n) + 1n;
			} catch (cause) {
				end = last?.offset ?? 0n;
				bad = {
					origin: {
						topic,
						partition,
						offset: end
					},
					cause
				};
			}
			const key = partitionKey({
				topic,
				partition
			});
			this.#progress.set(key, {
				topic,
				partition,
				end,
				committed: this.#progress.get(key)?.committed
			});
			if (bad !== void 0) break;
		}
		if (records.length > 0) {
			await task.put(records);
			link.counters.records_written += records.length;
			this.#attempt.progressed();
		}
		await this.#awaitDeadLetters();
		if (bad === void 0) return;
		await this.#commit(task);
		if (isDependencyError(bad.cause)) throw bad.cause;
		throw new Error(`the task cannot pass offset ${bad.origin.offset} of ${partitionKey(bad.origin)}`, { cause: bad.cause });
	}
	async #commit(task) {
		const all = [...this.#progress.values()];
		if (all.every(({ end, committed }) => end === committed)) return;
		const ends = all.map(({ topic, partition, end }) => ({
			topic,
			partition,
			offset: end
		}));
		const durable = await task.flush?.(ends) ?? ends;
		await this.#awaitDeadLetters();
		const assigned = this.#assigned();
		const offsets = durable.flatMap((each) => {
			const progress = this.#progress.get(partitionKey(each));
			if (progress === void 0 || !assigned.has(partitionKey(each))) return [];
			const offset = each.offset > progress.end ? progress.end : each.offset;
			return offset === progress.committed ? [] : [{
				...progress,
				offset
			}];
		});
		if (offsets.length === 0) return;
		await this.#consumer.commit(offsets);
		for (const each of offsets) this.#progress.set(partitionKey(each), {
			...each,
			committed: each.offset
		});
		this.#attempt.link.counters.commits++;
	}
	#assigned() {
		return new Set(this.#consumer.assignments().map(partitionKey));
	}
	#reject(record, error) {
		const { origin, value: content } = record;
		const failure = {
			stage: "TASK_PUT",
			plugin: this.#connector.name,
			error,
			content,
			origin
		};
		this.#report(this.#originals.get(origin), failure);
		if (!this.#attempt.errors.isTolerant) throw error;
	}
	#report(message, failure) {
		const { errors, link } = this.#attempt;
		errors.note(failure);
		if (errors.deadLetterTopic === "") return;
		if (message === void 0) throw new Error("reject needs a record with the `origin` object that put has received");
		const letter = errors.deadLetter(message, failure);
		const sent = this.#deadLetterProducer.send(letter.topic, letter).then(() => void link.counters.dead_letters++);
		sent.catch((error) => this.#fail(error));
		this.#deadLetters.push(sent);
	}
	async #awaitDeadLetters() {
		while (this.#deadLetters.length > 0) await Promise.all(this.#deadLetters.splice(0));
	}
};
// packages/services/connect/src/tasks/source-run.ts
const QUEUE_BYTES_MAX = 4194304;
const OVERHEAD_BYTES = 400;
const COMMIT_GAP_MS = 20;
const TURN_MS_MAX = 5;
const BAD_RECORD = /* @__PURE__ */ new Set([
	"BAD_RECORD",
	"INVALID_ARGUMENT",
	"INVALID_RECORD",
	"INVALID_TIMESTAMP",
	"MESSAGE_TOO_LARGE"
]);
var SourceRun = class {
	#attempt;
	#connector;
	#settings;
	#producer;
	#queue = new BatchQueue(QUEUE_BYTES_MAX);
	#knownTopics = /* @__PURE__ */ new Map();
	constructor(attempt, connector) {
		const { config, transactionalId } = attempt.spec;
		this.#attempt = attempt;
		this.#connector = connector;
		this.#settings = configOf({ config: SOURCE_FIELDS }, config);
		this.#producer = attempt.client.producer({
			compression: this.#settings["producer.override.compression.type"],
			...transactionalId !== void 0 && { transactionalId }
		});
	}
	async run() {
		const { spec, link, context } = this.#attempt;
		if (spec.transactionalId !== void 0) await this.#producer.transaction(() => void 0);
		const offsets = new Map((await link.offsets()).map((each) => [offsetKey(spec.connector, each.partition), each.offset]));
		if (link.stop.aborted) return;
		this.#attempt.started();
		const failures = [];
		const close = () => this.#queue.close();
		link.stop.addEventListener("abort", close);
		const reading = this.#read((partition) => offsets.get(offsetKey(spec.connector, partition)) ?? void 0).catch((error) => {
			if (context.signal.aborted) link.logger.debug("connect.source_aborted", { err: error });
			else failures.push(error);
		}).finally(close);
		await this.#write().catch((error) => failures.push(error));
		link.stop.removeEventListener("abort", close);
		close();
		this.#attempt.abort();
		await awaitEnd(this.#attempt, reading, failures[0]);
		if (failures.length > 0) throw failures[0];
	}
	async #read(offset) {
		const { context } = this.#attempt;
		const reject = (input, error) => this.#reject(input, error);
		let turnEndMs = 0;
		for await (const batch of this.#connector.poll({
			...context,
			offset,
			reject
		})) {
			await this.#convert(batch);
			await this.#queue.room();
			if (this.#queue.isClosed) return await aborted(context.signal);
			if (performance.now() < turnEndMs) continue;
			await setImmediate();
			turnEndMs = performance.now() + TURN_MS_MAX;
		}
	}
	async #convert(batch) {
		const { spec, link, pipeline, errors } = this.#attempt;
		const records = [];
		link.counters.records_read += batch.records.length;
		await errors.each(batch.records, pipeline, {
			convert: (original) => pipeline.encode(original),
			onResult: (record) => {
				if (record !== null) records.push(record);
			},
			onFailure: (content, step) => errors.note({
				...step,
				content
			})
		});
		const offsets = (batch.offsets ?? []).map(({ partition, offset }) => {
			const key = offsetKey(spec.connector, partition);
			return [key, logRecord(key, offset)];
		});
		this.#push({
			records,
			offsets,
			partitionCount: batch.partitionCount,
			onCommitted: batch.onCommitted?.bind(batch)
		});
	}
	#push(batch) {
		let bytes = OVERHEAD_BYTES * (1 + batch.records.length + batch.offsets.length);
		for (const { key, value, headers = [] } of batch.records) {
			bytes += (key?.length ?? 0) + (value?.length ?? 0);
			for (const header of headers) bytes += header.value?.length ?? 0;
		}
		this.#queue.push(batch, bytes);
	}
	#reject(input, error) {
		const { errors } = this.#attempt;
		const failure = {
			stage: "TASK_POLL",
			plugin: this.#connector.name,
			error,
			content: input
		};
		errors.note(failure);
		if (errors.deadLetterTopic !== "") {
			const value = typeof input === "string" ? utf8Encode(input) : new Uint8Array(input);
			this.#push({
				records: [errors.deadLetter({ value }, failure)],
				offsets: []
			});
		}
		if (!errors.isTolerant) throw error;
	}
	async #write() {
		const queue = this.#queue;
		for (await queue.items(); !queue.isEmpty; await queue.items()) {
			const nextMs = performance.now() + COMMIT_GAP_MS;
			const batches = queue.take();
			const records = batches.flatMap((batch) => batch.records);
			const offsets = [...new Map(batches.flatMap((batch) => batch.offsets)).values()];
			for (const { records: own, partitionCount = 1 } of batches) for (const topic of new Set(own.map((record) => record.topic))) await this.#prepareTopic(topic, partitionCount);
			if (records.length + offsets.length > 0) await this.#commit(records, offsets);
			for (const { onCommitted } of batches) await onCommitted?.();
			this.#attempt.progressed();
			if (!queue.isFull && performance.now() < nextMs) await setTimeout$1(Math.max(nextMs - performance.now(), 0));
		}
	}
	async #commit(records, offsets) {
		const { spec, link, errors } = this.#attempt;
		const producer = this.#producer;
		const offsetsTopic = workerTopics(spec.groupId).offsets;
		const topics = new Set(records.map(({ topic }) => topic));
		topics.delete(errors.deadLetterTopic);
		const refused = /* @__PURE__ */ new Set();
		if (spec.transactionalId !== void 0) await producer.transaction(async (transaction) => {
			for (const record of records) while (!transaction.enqueue(record.topic, record)) await transaction.ready();
			for (const offset of offsets) while (!transaction.enqueue(offsetsTopic, offset)) await transaction.ready();
		});
		else {
			const send = (record) => producer.send(record.topic, record).catch((error) => {
				this.#tolerate(record, error);
				refused.add(record);
			});
			await Promise.all(records.map(send));
			await Promise.all(offsets.map((offset) => producer.send(offsetsTopic, offset)));
		}
		for (const record of records) if (!refused.has(record)) link.counters[topics.has(record.topic) ? "records_written" : "dead_letters"]++;
		for (const topic of topics) link.topics.add(topic);
		link.counters.commits++;
	}
	#tolerate(record, error) {
		const { errors } = this.#attempt;
		if (!(error instanceof MoldauError && BAD_RECORD.has(error.code))) throw error;
		errors.note({
			stage: "KAFKA_PRODUCE",
			plugin: this.#connector.name,
			error,
			content: record.value
		});
		if (!errors.isTolerant || record.topic === errors.deadLetterTopic) throw error;
	}
	async #prepareTopic(topic, partitionCount) {
		const { client, spec, errors } = this.#attempt;
		if ((this.#knownTopics.get(topic) ?? 0) >= partitionCount || topic === errors.deadLetterTopic) return;
		if (Object.values(workerTopics(spec.groupId)).includes(topic)) throw new Error(`a source must not write to ${topic}, which belongs to the workers`);
		const admin = client.admin();
		const rule = topicSpec(spec.config, this.#settings["topic.creation.groups"], topic);
		const partitions = partitionCount > (rule.partitions ?? 1) ? partitionCount : rule.partitions;
		if (!await ensureTopic(admin, {
			...rule,
			partitions
		}) && partitionCount > 1) {
			const [found] = await admin.describeTopics([topic]);
			if ((found?.partitions.length ?? 0) < partitionCount) await unless("INVALID_PARTITIONS", admin.createPartitions([{
				name: topic,
				partitions: partitionCount
			}]));
		}
		this.#knownTopics.set(topic, partitionCount);
	}
};
// packages/services/connect/src/tasks/run-task.ts
const RECOVERY_MS = 5e3;
async function runTask(spec, link) {
	const plugins = await loadPlugins(spec.modules);
	const connector = present(findConnector(plugins, spec.config), "a validated connector");
	const settings = configOf({ config: COMMON_FIELDS }, spec.config);
	const { stop, logger } = link;
	const context = {
		connector: spec.connector,
		config: configOf(connector, spec.config),
		taskId: spec.task,
		taskCount: spec.taskCount,
		directories: spec.directories,
		logger
	};
	let failures = 0;
	let abort = new AbortController();
	stop.addEventListener("abort", () => setTimeout(() => abort.abort(), spec.stopMsMax / 2));
	const recovered = () => {
		if (failures > 0) link.report("RUNNING");
		failures = 0;
	};
	while (!stop.aborted) {
		abort = new AbortController();
		let recovery;
		const client = clientOf(spec, link);
		const attempt = {
			spec,
			link,
			client,
			pipeline: new Pipeline(spec.config, settings, plugins, abort.signal),
			errors: new ErrorPolicy(spec, settings, link),
			context: {
				...context,
				signal: abort.signal
			},
			abort: () => abort.abort(),
			started: () => {
				if (failures === 0) link.report("RUNNING");
				else recovery = setTimeout(recovered, RECOVERY_MS);
			},
			progressed: recovered
		};
		try {
			await attempt.errors.createTopic(client.admin());
			await (connector.type === "source" ? new SourceRun(attempt, connector) : new SinkRun(attempt, connector)).run();
			await aborted(stop);
		} catch (error) {
			if (stop.aborted && isDependencyError(error) && error.retriable) return;
			if (stop.aborted || !mayPass(error)) throw error;
			link.counters.restarts++;
			link.report("RESTARTING", link.traceOf(error));
			failures++;
		} finally {
			clearTimeout(recovery);
			abort.abort();
			await client.close();
		}
		const delayMs = waitMs(failures - 1, settings["errors.retry.delay.max.ms"]);
		await setTimeout$1(delayMs, void 0, { signal: stop }).catch(() => aborted(stop));
	}
}
function clientOf({ client, sasl }, link) {
	const login = sasl?.mechanism === "oauthbearer" ? {
		...sasl,
		token: () => link.token()
	} : sasl;
	return createClient({
		...client,
		sasl: login,
		logger: link.logger
	});
}
// packages/services/connect/src/tasks/worker-link.ts
const LOG_LINES_PER_BEAT_MAX = 500;
const LOG_TEXT_LENGTH_MAX = 8e3;
var WorkerLink = class {
	logger;
	hide;
	counters = {
		records_read: 0,
		records_written: 0,
		commits: 0,
		record_errors: 0,
		record_retries: 0,
		dead_letters: 0,
		restarts: 0
	};
	topics = /* @__PURE__ */ new Set();
	#port;
	#stop = new AbortController();
	#asked = /* @__PURE__ */ new Map();
	#questionCount = 0;
	#logLevel;
	#logLines = 0;
	constructor(port, { spec, logLevel, beatMs }) {
		this.#port = port;
		this.#logLevel = logLevel;
		this.hide = hider(spec.secrets);
		this.logger = levelLogger(() => this.#logLevel, (level, event, fields) => this.#log(level, event, fields));
		port.on("message", (message) => this.#receive(message));
		setInterval(() => this.#beat(), beatMs);
	}
	get stop() {
		return this.#stop.signal;
	}
	traceOf(error) {
		return traceOf(error, this.hide);
	}
	report(state, trace) {
		this.#beat();
		this.#send({
			kind: "state",
			state,
			trace
		});
	}
	async offsets() {
		return JSON.parse(await this.#ask("offsets"));
	}
	async token() {
		return JSON.parse(await this.#ask("token"));
	}
	end(trace) {
		this.#beat();
		this.#send({
			kind: "end",
			trace
		});
	}
	#ask(what) {
		const id = this.#questionCount++;
		this.#send({
			kind: "question",
			id,
			what
		});
		return new Promise((resolve, reject) => this.#asked.set(id, {
			resolve,
			reject
		}));
	}
	#receive(message) {
		if (message.kind === "stop") this.#stop.abort();
		else if (message.kind === "level") this.#logLevel = message.level;
		else {
			const asked = this.#asked.get(message.id);
			this.#asked.delete(message.id);
			if (message.kind === "answer") asked?.resolve(message.json);
			else asked?.reject(message.isRetriable ? new RetriableError(message.message) : new Error(message.message));
		}
	}
	#beat() {
		const lines = this.#logLines - LOG_LINES_PER_BEAT_MAX;
		this.#logLines = 0;
		if (lines > 0) this.logger.warn("connect.log_lines_dropped", { lines });
		this.#send({
			kind: "beat",
			counters: this.counters,
			topics: [...this.topics]
		});
		this.topics.clear();
	}
	#log(level, event, fields) {
		if (++this.#logLines > LOG_LINES_PER_BEAT_MAX) return;
		const plain = Object.entries(fields).map(([name, value]) => [name, this.#plain(value)]);
		this.#send({
			kind: "log",
			level,
			event: this.hide(event),
			fields: Object.fromEntries(plain)
		});
	}
	#plain(value) {
		if (value instanceof Error) return this.traceOf(value);
		if (typeof value === "number" || typeof value === "boolean" || value === null || value === void 0) return value;
		const text = typeof value === "object" ? inspect(value, {
			maxStringLength: null,
			breakLength: Infinity
		}) : String(value);
		return this.hide(text).slice(0, LOG_TEXT_LENGTH_MAX);
	}
	#send(message) {
		this.#port.postMessage(message);
	}
};
// packages/services/connect/src/task-thread/main.ts
const data = workerData;
const link = new WorkerLink(present(parentPort, "the port to the worker"), data);
await runTask(data.spec, link).then(() => link.end(void 0), (error) => link.end(link.traceOf(error)));
export {};
