import { EXIT, jsonRecord, parseStartOffset, recordFormat, usageError, write } from "./cli.js";
import { _usingCtx } from "./usingCtx.js";
import { placesOf } from "./cli-commands.js";
// packages/tools/cli/src/commands/record-printer.ts
function recordPrinter(context, format) {
	const render = recordFormat(format ?? "%v\n", { isTerminal: context.io.stdout.isTTY });
	if (context.options.output === "table") return {
		print: (messages) => write(context.io.stdout, Buffer.concat(messages.map(render))),
		end: () => Promise.resolve(EXIT.done)
	};
	let listing;
	const begun = () => listing ??= context.listing({
		kind: "RecordList",
		columns: []
	});
	return {
		print: (messages) => begun().add(messages.map(jsonRecord)),
		end: () => begun().end()
	};
}
// packages/tools/cli/src/commands/consume-group.ts
async function consumeAsMember(context, topics, options) {
	const { group, count = Infinity, partitions, untilEnd = false, format, isolation, rack } = options;
	if (partitions !== void 0) throw usageError("-p and -g cannot be used together", "the group assigns the partitions");
	if (untilEnd) throw usageError("--until-end and -g cannot be used together", "stop after N records with -n N, or with Ctrl-C");
	const autoOffsetReset = resetAt(options.offset);
	const { signal } = context.call;
	await (await context.admin()).describeTopics(topics, context.call);
	const client = await context.client();
	const printer = recordPrinter(context, format);
	let interrupted = false;
	if (count > 0) try {
		var _usingCtx$2 = _usingCtx();
		const consumer = _usingCtx$2.a(client.consumer({
			group,
			topics,
			autoOffsetReset,
			isolation,
			rack,
			signal
		}));
		let left = count;
		try {
			for await (const { topic, partition, messages } of consumer.batches()) {
				const shown = messages.slice(0, left);
				await printer.print(shown);
				left -= shown.length;
				if (left > 0) continue;
				const next = (shown.at(-1)?.offset ?? 0n) + 1n;
				await consumer.commit([{
					topic,
					partition,
					offset: next
				}], context.call);
				break;
			}
		} catch (error) {
			if (!signal.aborted) throw error;
			interrupted = true;
		}
	} catch (_) {
		_usingCtx$2.e = _;
	} finally {
		await _usingCtx$2.d();
	}
	const code = await printer.end();
	return interrupted ? EXIT.interrupted : code;
}
function resetAt(text) {
	const place = parseStartOffset(text, Date.now());
	if (place.kind === "start" && place.plus === 0n) return "earliest";
	if (place.kind === "end" && place.minus === 0n) return "latest";
	if (place.kind === "time") return { durationMs: Math.max(Date.now() - place.timestamp, 1) };
	throw usageError(`with -g, -O is the start of partitions without a committed offset: ${JSON.stringify(text)} is not allowed there`, "write start, end or @TIME; npx moldau group seek moves a group to other offsets");
}
// packages/tools/cli/src/commands/consume.ts
const END_CHECK_MS = 100;
async function consume(context, topics, options) {
	const { count, untilEnd = false, format, group, isolation, rack } = options;
	const { output } = context.options;
	if (output === "json" && count === void 0 && !untilEnd) throw usageError("-o json prints one document and needs an end", "use -o jsonl, or add -n N or --until-end");
	if (format !== void 0 && output !== "table") throw usageError("-f and -o cannot be used together");
	if (group !== void 0) return await consumeAsMember(context, topics, {
		...options,
		group
	});
	const start = parseStartOffset(options.offset, Date.now());
	const { signal } = context.call;
	const printer = recordPrinter(context, format);
	const places = await placesOf(context, topics, options.partitions, start);
	const client = await context.client();
	const assignments = places.map(({ topic, partition, start: from }) => ({
		topic,
		partition,
		from
	}));
	let interrupted = false;
	const open = new Map(places.filter((each) => each.start < each.end).map((each) => [keyOf(each), each]));
	if (count !== 0 && !(untilEnd && open.size === 0)) try {
		var _usingCtx$1 = _usingCtx();
		const consumer = _usingCtx$1.a(client.consumer({
			assignments,
			onOffsetOutOfRange: "earliest",
			isolation,
			rack,
			signal
		}));
		const limits = {
			count: count ?? Infinity,
			open: untilEnd ? open : void 0
		};
		const advance = progressOf(context, limits);
		let endCheck;
		try {
			await consumer.start();
			if (untilEnd) endCheck = setInterval(() => closeAtEnd(consumer, open), END_CHECK_MS);
			await read(consumer, limits, async (messages) => {
				await printer.print(messages);
				advance(messages.length);
			});
		} catch (error) {
			if (!signal.aborted) throw error;
			interrupted = true;
		} finally {
			clearInterval(endCheck);
		}
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
	const code = await printer.end();
	return interrupted ? EXIT.interrupted : code;
}
async function read(consumer, { count, open }, show) {
	let left = count;
	for await (const { topic, partition, messages } of consumer.batches()) {
		const place = open?.get(keyOf({
			topic,
			partition
		}));
		const wanted = open === void 0 ? messages : messages.filter(({ offset }) => place !== void 0 && offset < place.end);
		await show(wanted.slice(0, left));
		left -= wanted.length;
		if (place !== void 0 && (consumer.position(topic, partition) ?? 0n) >= place.end) open?.delete(keyOf(place));
		if (left <= 0 || open?.size === 0) return;
	}
}
function closeAtEnd(consumer, open) {
	if ([...open.values()].every(({ topic, partition, end }) => (consumer.position(topic, partition) ?? 0n) >= end)) consumer.close().catch(() => void 0);
}
function progressOf(context, { count, open }) {
	const { stdout } = context.io;
	if (open === void 0 && count === Infinity) return () => void 0;
	const toRead = open === void 0 ? Infinity : [...open.values()].reduce((sum, each) => sum + distance(each), 0);
	const total = Math.min(count, toRead);
	const advance = context.progress("record", { isDrawn: stdout.isTTY !== true });
	let done = 0;
	return (records) => {
		done += records;
		advance({
			count: done,
			share: Math.min(done / total, 1)
		});
	};
}
function distance({ start, end }) {
	return Number(end - start);
}
function keyOf({ topic, partition }) {
	return `${topic}/${partition}`;
}
export { consume };
