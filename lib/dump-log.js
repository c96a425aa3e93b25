import { MalformedBytesError } from "./base.js";
import { NodeDisk } from "./node.js";
import { NodeTimers, decompressedRecords, isControl, isTransactional, nativeChecksum, nodeCompression, readRecords, systemClock } from "./core.js";
import { dumpSegment } from "./replicas.js";
import { CliError, EXIT, jsonBytes, jsonHeaders, timeText } from "./cli.js";
import { stat } from "node:fs/promises";
// packages/tools/cli/src/commands/dump-log.ts
const ERRORS_MAX = 100;
const SEGMENT_HINT = "a segment is log/<topic id>-<partition>-<incarnation>/<offset>.log in the data directory of a broker";
const TORN_HINT = "the last bytes of a segment in use may be incomplete; a broker truncates or refetches them when it starts";
const DAMAGE_HINT = "a broker that reads this reports the replica as damaged and fetches it again from the leader";
async function dumpLog(context, file, options) {
	const sizeBytes = await fileSize(file);
	const dump = options.records === true ? recordDump(context) : batchDump(context);
	const advance = context.progress("batch", { isDrawn: context.io.stdout.isTTY !== true });
	const ports = {
		disk: new NodeDisk(),
		checksum: nativeChecksum
	};
	let batches = 0;
	const { faults } = await dumpSegment(ports, file, async ({ header, positionBytes, bytes }) => {
		await dump.add(header, positionBytes, bytes);
		advance({
			count: ++batches,
			share: positionBytes / sizeBytes
		});
	});
	const errors = faults.map((fault) => faultError(file, fault, sizeBytes));
	return await dump.end([...dump.errors(), ...errors]);
}
async function fileSize(file) {
	const refused = (message) => new CliError("FAILED", message, {
		exitCode: EXIT.someFailed,
		hint: SEGMENT_HINT
	});
	try {
		const found = await stat(file);
		if (!found.isFile()) throw refused(`${file} is not a file`);
		return found.size;
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "ENOENT") throw refused(`there is no file ${file}`);
		throw error;
	}
}
function faultError(file, { startBytes, endBytes, reason }, sizeBytes) {
	const hint = startBytes === 0 && endBytes === sizeBytes ? SEGMENT_HINT : endBytes === sizeBytes ? TORN_HINT : DAMAGE_HINT;
	return {
		name: file,
		code: "CORRUPT_MESSAGE",
		message: `bytes ${startBytes} to ${endBytes} of ${sizeBytes} are not a valid batch: ${reason}`,
		hint
	};
}
function batchDump(context) {
	const listing = context.listing(BATCHES);
	return {
		add: (header, position) => listing.add([batchRow(header, position)]),
		errors: () => [],
		end: (errors) => listing.end(errors)
	};
}
function recordDump(context) {
	const listing = context.listing(RECORDS);
	const errors = [];
	const ports = {
		compression: nodeCompression,
		timers: new NodeTimers(systemClock)
	};
	return {
		add: async (header, position, bytes) => {
			try {
				await listing.add(recordRows(await decompressedRecords(ports, bytes, header), header));
			} catch (error) {
				if (!(error instanceof MalformedBytesError)) throw error;
				const message = `the records of the batch at byte ${position} cannot be shown: ${error.message}`;
				if (errors.length < ERRORS_MAX) errors.push({
					code: "CORRUPT_MESSAGE",
					message
				});
			}
		},
		errors: () => errors,
		end: (errors) => listing.end(errors)
	};
}
function batchRow(header, position) {
	const { sizeBytes, baseOffset, lastOffsetDelta, recordCount, maxTimestamp } = header;
	const { leaderEpoch, producerId, producerEpoch, baseSequence } = header;
	return {
		position,
		sizeBytes,
		baseOffset,
		lastOffset: baseOffset + lastOffsetDelta,
		records: recordCount,
		maxTimestamp,
		leaderEpoch,
		producerId,
		producerEpoch,
		baseSequence,
		kind: isControl(header) ? "control" : isTransactional(header) ? "transactional" : "plain"
	};
}
function recordRows(bytes, header) {
	return readRecords(bytes, header).map(({ offset, timestampMs, key, value, headers }) => ({
		offset,
		timestamp: timestampMs,
		key: jsonBytes(key),
		value: jsonBytes(value),
		headers: jsonHeaders(headers)
	}));
}
const BATCHES = {
	kind: "BatchList",
	columns: [
		{
			header: "POSITION",
			value: (row) => row.position,
			right: true
		},
		{
			header: "BYTES",
			value: (row) => row.sizeBytes,
			right: true
		},
		{
			header: "FIRST",
			value: (row) => row.baseOffset,
			right: true
		},
		{
			header: "LAST",
			value: (row) => row.lastOffset,
			right: true
		},
		{
			header: "RECORDS",
			value: (row) => row.records,
			right: true
		},
		{
			header: "TIME",
			value: (row) => timeText(row.maxTimestamp)
		},
		{
			header: "EPOCH",
			value: (row) => row.leaderEpoch,
			right: true
		},
		{
			header: "PRODUCER",
			value: (row) => `${row.producerId}:${row.producerEpoch}:${row.baseSequence}`
		},
		{
			header: "KIND",
			value: (row) => row.kind
		}
	]
};
const RECORDS = {
	kind: "DumpedRecordList",
	columns: [
		{
			header: "OFFSET",
			value: (row) => row.offset,
			right: true
		},
		{
			header: "TIME",
			value: (row) => timeText(row.timestamp)
		},
		{
			header: "KEY",
			value: (row) => textOf(row.key)
		},
		{
			header: "HEADERS",
			value: (row) => row.headers.map(({ name, value }) => `${name}=${textOf(value)}`).join(",")
		},
		{
			header: "VALUE",
			value: (row) => textOf(row.value)
		}
	]
};
function textOf(bytes) {
	return typeof bytes === "string" ? bytes : bytes?.base64 ?? "null";
}
export { dumpLog };
