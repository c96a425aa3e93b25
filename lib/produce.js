import { CliError, EXIT, LINE_BYTES_MAX, counted, explain, inUtf8, lines, recordOfJson, settings, textOf, unescaped, usageError } from "./cli.js";
import { checkPartitions, findTopic } from "./cli-commands.js";
// packages/tools/cli/src/input/record-maker.ts
function recordMaker(options) {
	const { input, key, header = [], partition } = options;
	const keySeparator = options.keySeparator === void 0 ? void 0 : unescaped(options.keySeparator);
	if (key !== void 0 && keySeparator !== void 0) throw usageError("-k and -K cannot be used together");
	if (input === "jsonl" && keySeparator !== void 0) throw usageError("-K cannot be used with --input jsonl: the key is a field of each line");
	const headers = settings(header).map(([name, value]) => ({
		name,
		value: Buffer.from(value)
	}));
	const fixedKey = key === void 0 ? void 0 : Buffer.from(key);
	if (input === "jsonl") return (line) => {
		const text = textOf(line);
		if (text.trim() === "") return void 0;
		const record = recordOfJson(text);
		return {
			...record,
			key: fixedKey ?? record.key,
			headers: [...record.headers, ...headers],
			partition
		};
	};
	if (keySeparator === void 0) return (line) => ({
		key: fixedKey,
		value: line,
		headers,
		partition
	});
	return (line) => {
		const at = Buffer.from(line).indexOf(keySeparator);
		if (at < 0) throw usageError(`the line has no separator ${JSON.stringify(keySeparator)} between key and value`);
		const valueAt = at + Buffer.byteLength(keySeparator);
		return {
			key: line.subarray(0, at),
			value: line.subarray(valueAt),
			headers,
			partition
		};
	};
}
// packages/tools/cli/src/output/deliveries.ts
var Deliveries = class {
	#sums = /* @__PURE__ */ new Map();
	#failures = /* @__PURE__ */ new Map();
	#records = 0;
	get sums() {
		return [...this.#sums.values()].sort((left, right) => left.partition - right.partition);
	}
	get records() {
		return this.#records;
	}
	get failures() {
		return [...this.#failures.values()].map(({ explained }) => explained);
	}
	errors() {
		return [...this.#failures.values()].map(({ explained: { code, message, hint }, count }) => ({
			code,
			message: count > 0 ? `${counted(count, "record")}: ${message}` : message,
			hint
		}));
	}
	settled({ partition, recordCount, baseOffset, error }) {
		if (error !== void 0) {
			this.failed(error, recordCount);
			return;
		}
		const lastOffset = baseOffset < 0n ? -1n : baseOffset + BigInt(recordCount) - 1n;
		const sum = this.#sums.get(partition) ?? {
			partition,
			records: 0,
			firstOffset: baseOffset,
			lastOffset
		};
		sum.records += recordCount;
		this.#records += recordCount;
		if (lastOffset > sum.lastOffset) sum.lastOffset = lastOffset;
		if (baseOffset < sum.firstOffset) sum.firstOffset = baseOffset;
		this.#sums.set(partition, sum);
	}
	failed(error, recordCount) {
		const explained = explain(error);
		if (explained === void 0) throw error;
		const known = this.#failures.get(explained.code);
		if (known === void 0) this.#failures.set(explained.code, {
			explained,
			count: recordCount
		});
		else known.count += recordCount;
	}
};
// packages/tools/cli/src/commands/produce.ts
const JSON_LINE_BYTES_MAX = 6 * LINE_BYTES_MAX;
const DELIVERY_TIMEOUT_MS_MIN = 1e3;
async function produce(context, topic, options) {
	const toRecord = recordMaker(options);
	const acks = acksOf(options.acks);
	const found = await findTopic(context, topic);
	if (options.partition !== void 0) checkPartitions(found, [options.partition]);
	const { signal, timeoutMs } = context.call;
	const client = await context.client();
	const deliveries = new Deliveries();
	const input = new MeasuredInput(context.io.stdin);
	const failed = new AbortController();
	const producer = client.producer({
		acks,
		compression: options.compression,
		lingerMs: 5,
		deliveryTimeoutMs: Math.max(timeoutMs, DELIVERY_TIMEOUT_MS_MIN),
		onDelivery: (report) => {
			deliveries.settled(report);
			if (report.error !== void 0) failed.abort();
		}
	});
	const badInput = await sendLines({
		context,
		producer,
		deliveries,
		ended: AbortSignal.any([signal, failed.signal]),
		input,
		lines: lines(inUtf8(input, options.encoding), options.input === "jsonl" ? JSON_LINE_BYTES_MAX : LINE_BYTES_MAX),
		enqueue: (line) => {
			const record = toRecord(line);
			return record === void 0 || producer.enqueue(topic, record);
		}
	});
	await producer.flush().catch((error) => {
		if (deliveries.failures.length === 0) deliveries.failed(error, 0);
	});
	return await showDeliveries(context, {
		topic,
		deliveries,
		badInput
	});
}
var MeasuredInput = class {
	readBytes = 0;
	#input;
	constructor(input) {
		this.#input = input;
	}
	async *[Symbol.asyncIterator]() {
		for await (const chunk of this.#input) {
			const bytes = typeof chunk === "string" ? Buffer.from(chunk) : chunk;
			this.readBytes += bytes.length;
			yield bytes;
		}
	}
};
async function sendLines(sending) {
	const { context, producer, deliveries, ended, input, enqueue } = sending;
	const { stdin, inputBytes } = context.io;
	const advance = context.progress("record", { isDrawn: stdin.isTTY !== true });
	const totalBytes = inputBytes?.();
	const stop = () => void stdin.destroy();
	if (ended.aborted) stop();
	ended.addEventListener("abort", stop, { once: true });
	let lineNumber = 0;
	try {
		for await (const line of sending.lines) {
			lineNumber++;
			while (!ended.aborted && !atLine(lineNumber, () => enqueue(line))) await producer.ready({ signal: ended });
			if (ended.aborted) return void 0;
			const share = totalBytes === void 0 || totalBytes === 0 ? void 0 : Math.min(input.readBytes / totalBytes, 1);
			advance({
				count: deliveries.records,
				share
			});
		}
	} catch (error) {
		if (ended.aborted) return void 0;
		const explained = explain(error);
		if (explained === void 0) throw error;
		return explained;
	} finally {
		ended.removeEventListener("abort", stop);
	}
}
function atLine(lineNumber, work) {
	try {
		return work();
	} catch (error) {
		const explained = explain(error);
		if (explained === void 0) throw error;
		throw new CliError(explained.code, `line ${lineNumber}: ${explained.message}`, explained);
	}
}
async function showDeliveries(context, { topic, deliveries, badInput }) {
	const { signal } = context.call;
	const { failures, sums } = deliveries;
	const errors = [...deliveries.errors()];
	if (badInput !== void 0) {
		const { code, message, hint } = badInput;
		errors.push({
			code,
			message,
			hint
		});
	}
	context.note(`${counted(deliveries.records, "record")} to ${topic}`);
	const shown = await context.show({
		kind: "ProducedList",
		items: sums.map((sum) => ({
			topic,
			...sum
		})),
		columns: [
			{
				header: "PARTITION",
				value: (item) => item.partition,
				right: true
			},
			{
				header: "RECORDS",
				value: (item) => item.records,
				right: true
			},
			{
				header: "FIRST-OFFSET",
				value: (item) => item.firstOffset,
				right: true
			},
			{
				header: "LAST-OFFSET",
				value: (item) => item.lastOffset,
				right: true
			}
		],
		errors
	});
	if (signal.aborted) return EXIT.interrupted;
	const [first] = failures;
	if (first !== void 0 && first.code !== "TIMED_OUT" && sums.length === 0) return first.exitCode;
	return failures.length === 0 ? badInput?.exitCode ?? shown : shown;
}
function acksOf(text) {
	if (text === "all" || text === "-1") return "all";
	if (text === "0") return 0;
	if (text === "1") return 1;
	throw usageError(`acks must be 0, 1 or all, not ${JSON.stringify(text)}`);
}
export { produce };
