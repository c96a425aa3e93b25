import { JobQueue, LocalStateDirectory, StateCorruptError, assert, byteLength, randomUuid, utf8Encode } from "./streams.js";
import { constants } from "node:fs";
import { mkdir, open, readFile, readdir, rename, rm, stat, statfs, unlink, writeFile } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import { Level } from "level";
import { crc32c } from "@node-rs/crc32";
// packages/foundation/base/src/ports/disk.ts
var DiskError = class extends Error {
	name = "DiskError";
	code;
	path;
	constructor(code, path, message, options) {
		super(`${message} (${code}, ${path})`, options);
		this.code = code;
		this.path = path;
	}
};
// packages/foundation/host/src/disk-errors.ts
const CODES = {
	ENOENT: "ENOENT",
	EEXIST: "EEXIST",
	ENOTEMPTY: "EEXIST",
	ENOSPC: "ENOSPC",
	EDQUOT: "ENOSPC",
	EIO: "EIO",
	EACCES: "EACCES",
	EPERM: "EACCES",
	EROFS: "EACCES",
	LEVEL_LOCKED: "ELOCKED",
	LEVEL_CORRUPTION: "EIO",
	LEVEL_IO_ERROR: "EIO"
};
function diskError(error, path, what) {
	if (error instanceof DiskError) return error;
	const reason = error instanceof Error ? error.message : String(error);
	return new DiskError(codeOf(error), path, `${what}: ${reason}`, { cause: error });
}
function codeOf(error) {
	if (!(error instanceof Error)) return "EOTHER";
	return ("code" in error && typeof error.code === "string" ? CODES[error.code] : void 0) ?? (error.cause === void 0 ? "EOTHER" : codeOf(error.cause));
}
// packages/foundation/host/src/native-checksum.ts
const nativeChecksum = { crc32c: (bytes, previous) => crc32c(bytes, previous) };
const CHECK = nativeChecksum.crc32c(utf8Encode("123456789"));
assert(CHECK === 3808858755, "the native checksum is CRC-32C", { found: CHECK });
// packages/foundation/host/src/disk-space.ts
function diskSpace({ bavail, blocks, bsize, frsize = bsize }) {
	return {
		freeBytes: bavail * frsize,
		totalBytes: blocks * frsize
	};
}
// packages/foundation/host/src/node-disk.ts
const JOURNAL_JOBS_MAX = 8;
const CHECKPOINT_JOBS_MAX = 8;
const BACKGROUND_JOBS_MAX = 2;
const WRITE_DURABLY = constants.O_DSYNC === void 0 ? void 0 : constants.O_WRONLY | constants.O_DSYNC;
const FLAGS = {
	create: "wx+",
	existing: "r+"
};
var NodeDisk = class {
	#lanes = {
		journal: new JobQueue(JOURNAL_JOBS_MAX),
		checkpoint: new JobQueue(CHECKPOINT_JOBS_MAX),
		bulk: new JobQueue(BACKGROUND_JOBS_MAX),
		names: new JobQueue(BACKGROUND_JOBS_MAX)
	};
	#nameSyncs = /* @__PURE__ */ new Map();
	async open(path, options) {
		const lane = this.#lanes[options.lane];
		return new NodeFile(path, await run(lane, path, "open", () => openHandle(path, options.mode)), lane);
	}
	async makeDirectory(path) {
		const topmost = await this.#names(path, "make directory", () => mkdir(path, { recursive: true }));
		if (topmost === void 0) return;
		let parent = dirname(resolve(topmost));
		const made = relative(parent, resolve(path)).split(sep);
		for (const name of made) {
			await this.syncDirectory(parent);
			parent = resolve(parent, name);
		}
	}
	list(path) {
		return run(this.#lanes.bulk, path, "list", async () => {
			return (await readdir(path, { withFileTypes: true })).map((entry) => ({
				name: entry.name,
				kind: entry.isDirectory() ? "directory" : "file"
			})).sort((left, right) => left.name < right.name ? -1 : 1);
		});
	}
	rename(source, target) {
		return this.#names(target, `rename from ${source}`, () => rename(source, target));
	}
	removeFile(path) {
		return this.#names(path, "remove file", () => unlink(path));
	}
	removeDirectory(path) {
		return run(this.#lanes.bulk, path, "remove directory", () => rm(path, { recursive: true }));
	}
	syncDirectory(path) {
		const waiting = this.#nameSyncs.get(path);
		if (waiting !== void 0) return waiting;
		const sync = Promise.resolve().then(() => this.#names(path, "sync directory", () => {
			this.#nameSyncs.delete(path);
			return syncName(path);
		}));
		this.#nameSyncs.set(path, sync);
		return sync;
	}
	lock(directory) {
		return this.#names(directory, "lock", async () => {
			await stat(directory);
			const path = resolve(directory, "lock");
			const holder = new Level(path);
			try {
				await openAnew(holder, path);
			} catch (error) {
				const reason = diskError(error, directory, "lock");
				if (reason.code !== "ELOCKED") throw reason;
				throw new DiskError("ELOCKED", directory, "another process uses this directory: stop it first, or give this one a directory of its own", { cause: error });
			}
			return { release: () => run(this.#lanes.names, directory, "release", () => holder.close()) };
		});
	}
	async space(path) {
		return diskSpace(await this.#names(path, "space", () => statfs(path)));
	}
	#names(path, what, job) {
		return run(this.#lanes.names, path, what, job);
	}
};
async function openAnew(level, path) {
	try {
		await level.open();
	} catch (error) {
		if (diskError(error, path, "lock").code !== "EIO") throw error;
		for (const name of await readdir(path)) if (name !== "LOCK") await rm(resolve(path, name));
		await level.open();
	}
}
var NodeFile = class {
	path;
	#handle;
	#lane;
	#durable;
	constructor(path, handle, lane) {
		this.path = path;
		this.#handle = handle;
		this.#lane = lane;
	}
	size() {
		return run(this.#lane, this.path, "size", async () => (await this.#handle.stat()).size);
	}
	read(position, into) {
		return run(this.#lane, this.path, "read", async () => {
			let count = 0;
			while (count < into.length) {
				const { bytesRead } = await this.#handle.read(into, count, into.length - count, position + count);
				if (bytesRead === 0) break;
				count += bytesRead;
			}
			return count;
		});
	}
	write(position, parts) {
		return run(this.#lane, this.path, "write", () => this.#writeAll(this.#handle, position, parts));
	}
	writeDurably(position, parts) {
		return run(this.#lane, this.path, "durable write", async () => {
			if (WRITE_DURABLY === void 0) {
				await this.#writeAll(this.#handle, position, parts);
				await this.#handle.datasync();
				return;
			}
			this.#durable ??= open(this.path, WRITE_DURABLY);
			await this.#writeAll(await this.#durable, position, parts);
		});
	}
	sync() {
		return run(this.#lane, this.path, "sync", () => this.#handle.datasync());
	}
	truncate(size) {
		return run(this.#lane, this.path, "truncate", () => this.#handle.truncate(size));
	}
	close() {
		return run(this.#lane, this.path, "close", async () => {
			const durable = await this.#durable?.catch(() => void 0);
			await Promise.all([durable?.close(), this.#handle.close()]);
		});
	}
	async #writeAll(handle, position, parts) {
		let left = parts.filter((part) => part.length > 0);
		let at = position;
		while (left.length > 0) {
			const { bytesWritten } = await handle.writev(left, at);
			assert(bytesWritten > 0, "a write without an error makes progress", {
				path: this.path,
				left: byteLength(left)
			});
			at += bytesWritten;
			left = afterBytes(left, bytesWritten);
		}
	}
};
function afterBytes(parts, count) {
	let left = count;
	for (const [index, part] of parts.entries()) {
		if (left < part.length) return [part.subarray(left), ...parts.slice(index + 1)];
		left -= part.length;
	}
	return [];
}
async function openHandle(path, mode) {
	if (mode !== "createOrOpen") return open(path, FLAGS[mode]);
	try {
		return await open(path, FLAGS.existing);
	} catch (error) {
		if (diskError(error, path, "open").code !== "ENOENT") throw error;
		return open(path, FLAGS.create);
	}
}
async function syncName(directory) {
	if (process.platform === "win32") return;
	const handle = await open(directory, "r");
	try {
		await handle.sync();
	} finally {
		await handle.close();
	}
}
async function run(queue, path, what, job) {
	try {
		return await queue.run(job);
	} catch (error) {
		throw diskError(error, path, what);
	}
}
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
