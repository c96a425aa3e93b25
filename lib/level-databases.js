import { randomUuid } from "./base.js";
import { NodeDisk } from "./node.js";
import { nativeChecksum } from "./core.js";
import { LocalStateDirectory, StateCorruptError } from "./streams-shared.js";
import { join } from "node:path";
import { mkdir, readFile, readdir, rm, writeFile } from "node:fs/promises";
import { Level } from "level";
// packages/libraries/streams/src/node/level-databases.ts
const CHECKSUM_BYTES = 4;
const LEVEL_SIZES = {
	writeBufferSize: 16777216,
	maxFileSize: 16777216
};
async function openStateDirectory(path, ports) {
	const directory = new LocalStateDirectory(await openLevelDatabases(path, ports.random), ports);
	try {
		await directory.load();
	} catch (error) {
		await directory.close();
		throw error;
	}
	return directory;
}
async function openLevelDatabases(path, random) {
	const tasks = join(path, "tasks");
	await mkdir(tasks, {
		recursive: true,
		mode: 448
	});
	const lock = await new NodeDisk().lock(path);
	try {
		return {
			instanceId: await instanceIdIn(join(path, "instance-id"), random),
			list: async () => (await readdir(tasks)).filter((name) => /\.[0-9a-f]{8}$/.test(name)),
			open: (name) => openDatabase(join(tasks, name)),
			remove: (name) => rm(join(tasks, name), {
				recursive: true,
				force: true
			}),
			close: () => lock.release()
		};
	} catch (error) {
		await lock.release();
		throw error;
	}
}
async function instanceIdIn(file, random) {
	const stored = (await readFile(file, {
		encoding: "utf8",
		flag: "a+"
	})).trim();
	if (/^[\w-]{22}$/.test(stored)) return stored;
	const id = randomUuid(random);
	await writeFile(file, `${id}\n`, { flush: true });
	return id;
}
async function openDatabase(path) {
	const level = new Level(path, {
		keyEncoding: "buffer",
		valueEncoding: "buffer",
		...LEVEL_SIZES
	});
	try {
		await level.open();
	} catch (error) {
		throw translated(error instanceof Error && error.cause !== void 0 ? error.cause : error, path);
	}
	return {
		get(binary) {
			const key = bufferOf(binary);
			try {
				const stored = level.getSync(key);
				return stored && verified(key, stored, path);
			} catch (error) {
				throw translated(error, path);
			}
		},
		write: (writes) => level.batch(writes.map(operationOf)).catch((error) => Promise.reject(translated(error, path))),
		async *entries({ start, end }) {
			try {
				for await (const [key, stored] of level.iterator({
					gte: bufferOf(start),
					lt: bufferOf(end)
				})) yield [key.toString("latin1"), verified(key, stored, path)];
			} catch (error) {
				throw translated(error, path);
			}
		},
		close: () => level.close()
	};
}
function bufferOf(binary) {
	return Buffer.from(binary, "latin1");
}
function operationOf([binary, value]) {
	const key = bufferOf(binary);
	if (value === null) return {
		type: "del",
		key
	};
	const stored = Buffer.allocUnsafe(value.length + CHECKSUM_BYTES);
	stored.set(value);
	stored.writeUInt32BE(checksumOf(key, value), value.length);
	return {
		type: "put",
		key,
		value: stored
	};
}
function checksumOf(key, value) {
	return nativeChecksum.crc32c(value, nativeChecksum.crc32c(key));
}
function verified(key, stored, path) {
	const length = stored.length - CHECKSUM_BYTES;
	const value = new Uint8Array(stored.buffer, stored.byteOffset, Math.max(length, 0));
	if (length >= 0 && stored.readUInt32BE(length) === checksumOf(key, value)) return value;
	throw new StateCorruptError(`a value in ${path} does not match its checksum`);
}
function translated(error, path) {
	if (!(error instanceof Error && "code" in error)) return error;
	return error.code === "LEVEL_CORRUPTION" || /MANIFEST.*No such file/.test(error.message) ? new StateCorruptError(`${path} is damaged: ${error.message}`, { cause: error }) : error;
}
export { openStateDirectory };
