import { ByteReader, ByteWriter, JobQueue, assert, crc32c, deferred, getOrCreate, present, utf8Decode, utf8Encode } from "./base.js";
import { MoldauError, PartialFailureError } from "./core.js";
import { _usingCtx } from "./usingCtx.js";
// packages/libraries/streams/src/state/binary.ts
const CHUNK_BYTES$1 = 8192;
function toBinary(bytes) {
	if (bytes.length <= CHUNK_BYTES$1) return Reflect.apply(String.fromCharCode, void 0, bytes);
	let binary = "";
	for (let at = 0; at < bytes.length; at += CHUNK_BYTES$1) binary += toBinary(bytes.subarray(at, at + CHUNK_BYTES$1));
	return binary;
}
function fromBinary(binary) {
	const bytes = new Uint8Array(binary.length);
	for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
	return bytes;
}
// packages/libraries/streams/src/state/databases.ts
function keysOf(space) {
	return {
		start: `${space}/`,
		end: `${space}0`
	};
}
// packages/libraries/streams/src/state/task-state.ts
var StateCorruptError = class extends Error {
	name = "StateCorruptError";
};
var StateLayoutError = class extends Error {
	name = "StateLayoutError";
};
// packages/libraries/streams/src/state/key-tree.ts
const PAGE_KEYS_MAX = 32;
const PAGE_BYTES_MAX = 4096;
const SPLIT_KEYS_MIN = 4;
const CACHE_BYTES_MAX = 8388608;
const KEY_OVERHEAD_BYTES = 32;
const ROOT = 0;
const LAST_ID = "last";
var KeyTree = class {
	#read;
	#cache = /* @__PURE__ */ new Map();
	#changed = /* @__PURE__ */ new Map();
	#cacheBytes = 0;
	#changedBytes = 0;
	#lastId;
	constructor(read) {
		this.#read = read;
	}
	get changedBytes() {
		return this.#changedBytes;
	}
	add(key) {
		const split = this.#add(ROOT, key);
		if (split === void 0) return;
		const left = this.#allocate(this.#page(ROOT));
		this.#change(ROOT, {
			keys: [split.key],
			children: [left, split.right]
		});
	}
	delete(key) {
		this.#delete(ROOT, key);
	}
	range(bounds) {
		const found = [];
		this.#collect(ROOT, bounds, found);
		return found;
	}
	drain() {
		const writes = [];
		for (const [id, page] of this.#changed) {
			writes.push([`${id}`, page && encodePage(page)]);
			if (page !== null) this.#remember(id, page);
		}
		if (this.#lastId !== void 0) writes.push([LAST_ID, new ByteWriter(8).int64(this.#lastId).finish()]);
		this.#lastId = void 0;
		this.#changed.clear();
		this.#changedBytes = 0;
		return writes;
	}
	#add(id, key) {
		const page = this.#page(id);
		const { keys, children } = page;
		const at = countUpTo(keys, key);
		const child = children[at];
		if (child === void 0) {
			if (keys[at - 1] === key) return void 0;
			keys.splice(at, 0, key);
		} else {
			const split = this.#add(child, key);
			if (split === void 0) return void 0;
			keys.splice(at, 0, split.key);
			children.splice(at + 1, 0, split.right);
		}
		this.#change(id, page);
		if (!isOverfull(page)) return void 0;
		const middle = keys.length >> 1;
		const right = {
			keys: keys.splice(middle),
			children: children.splice(middle + 1)
		};
		const [first = key] = child === void 0 ? right.keys : right.keys.splice(0, 1);
		return {
			key: first,
			right: this.#allocate(right)
		};
	}
	#delete(id, key) {
		const page = this.#page(id);
		const { keys, children } = page;
		const at = countUpTo(keys, key);
		const child = children[at];
		if (child === void 0 ? keys[at - 1] !== key : !this.#delete(child, key)) return false;
		keys.splice(Math.max(at - 1, 0), 1);
		children.splice(at, 1);
		const isEmpty = keys.length === 0 && children.length === 0;
		this.#change(id, isEmpty ? null : page);
		return isEmpty;
	}
	#collect(id, bounds, found) {
		const { keys, children } = this.#page(id);
		const { start, end, isReversed, countMax } = bounds;
		const isLeaf = children.length === 0;
		const from = start === void 0 ? 0 : (isLeaf ? countBelow : countUpTo)(keys, start);
		const to = (end === void 0 ? keys.length : countBelow(keys, end)) + (isLeaf ? 0 : 1);
		for (let step = 0; step < to - from && found.length < countMax; step++) {
			const at = isReversed ? to - 1 - step : from + step;
			const child = children[at];
			if (child === void 0) found.push(keys[at] ?? "");
			else this.#collect(child, bounds, found);
		}
	}
	#page(id) {
		const known = this.#changed.has(id) ? this.#changed.get(id) : this.#cache.get(id);
		if (known) return known;
		const bytes = known === null ? void 0 : this.#read(`${id}`);
		if (bytes === void 0 && id !== ROOT) throw new StateCorruptError(`page ${id} of the keys of a store is missing`);
		const page = bytes === void 0 ? {
			keys: [],
			children: []
		} : decodePage(bytes);
		this.#remember(id, page);
		return page;
	}
	#remember(id, page) {
		if (this.#cacheBytes > CACHE_BYTES_MAX) {
			this.#cache.clear();
			this.#cacheBytes = 0;
		}
		this.#cache.set(id, page);
		this.#cacheBytes += memoryOf$1(page);
	}
	#change(id, page) {
		if (page !== null && !this.#changed.has(id)) this.#changedBytes += memoryOf$1(page);
		this.#cache.delete(id);
		this.#changed.set(id, page);
	}
	#allocate(page) {
		const stored = this.#lastId === void 0 ? this.#read(LAST_ID) : void 0;
		this.#lastId = (stored === void 0 ? this.#lastId ?? ROOT : new ByteReader(stored).int64()) + 1;
		this.#change(this.#lastId, page);
		return this.#lastId;
	}
};
function countBelow(keys, key) {
	const count = countUpTo(keys, key);
	return keys[count - 1] === key ? count - 1 : count;
}
function countUpTo(keys, key) {
	let low = 0;
	let high = keys.length;
	while (low < high) {
		const middle = low + high >> 1;
		if ((keys[middle] ?? "") <= key) low = middle + 1;
		else high = middle;
	}
	return low;
}
function keyBytesOf(page) {
	return page.keys.reduce((sum, key) => sum + key.length, 0);
}
function memoryOf$1(page) {
	return keyBytesOf(page) + (page.keys.length + 1) * KEY_OVERHEAD_BYTES;
}
function isOverfull(page) {
	const count = page.keys.length;
	return count > PAGE_KEYS_MAX || count >= SPLIT_KEYS_MIN && keyBytesOf(page) > PAGE_BYTES_MAX;
}
function encodePage({ keys, children }) {
	const text = keys.join("");
	const writer = new ByteWriter(text.length + 4 * (keys.length + children.length + 1));
	writer.varlong(keys.length).varlong(children.length);
	for (const key of keys) writer.varlong(key.length);
	for (const child of children) writer.varlong(child);
	return writer.bytes(fromBinary(text)).finish();
}
function decodePage(bytes) {
	const reader = new ByteReader(bytes);
	const keyCount = reader.varlong();
	const childCount = reader.varlong();
	const lengths = [];
	const children = [];
	while (lengths.length < keyCount) lengths.push(reader.varlong());
	while (children.length < childCount) children.push(reader.varlong());
	const text = toBinary(reader.bytes(reader.remaining));
	let end = 0;
	return {
		keys: lengths.map((length) => {
			end += length;
			return text.slice(end - length, end);
		}),
		children
	};
}
// packages/libraries/streams/src/state/buffered-store.ts
const WRITE_OVERHEAD_BYTES = 256;
var Space = class {
	#database;
	#prefix;
	drained = /* @__PURE__ */ new Map();
	sealed = /* @__PURE__ */ new Map();
	constructor(database, name) {
		this.#database = database;
		this.#prefix = keysOf(name).start;
	}
	get = (key) => {
		const value = this.drained.get(key);
		return value === void 0 ? this.getCommitted(key) : value ?? void 0;
	};
	getCommitted = (key) => {
		const value = this.sealed.get(key);
		return value === void 0 ? this.#database.get(this.#prefix + key) : value ?? void 0;
	};
	seal(writes) {
		this.sealed = this.drained;
		this.drained = /* @__PURE__ */ new Map();
		for (const [key, value] of this.sealed) writes.push([this.#prefix + key, value]);
	}
};
var BufferedStore = class {
	#database;
	#dataName;
	#data;
	#pages;
	#open = /* @__PURE__ */ new Map();
	#tree;
	#openBytes = 0;
	#drainedBytes = 0;
	constructor(database, spec) {
		const name = encodeURIComponent(spec.name);
		this.#database = database;
		this.#dataName = `d/${name}`;
		this.#data = new Space(database, this.#dataName);
		this.#pages = new Space(database, `p/${name}`);
		this.#tree = spec.isOrdered ? new KeyTree(this.#pages.get) : void 0;
	}
	get bufferedBytes() {
		return this.#openBytes + this.#drainedBytes + (this.#tree?.changedBytes ?? 0);
	}
	get(key) {
		return this.#get(toBinary(key));
	}
	put(key, value) {
		this.apply({
			key,
			value
		});
	}
	delete(key) {
		this.apply({
			key,
			value: null
		});
	}
	range(range, countMax) {
		return this.#range(this.#tree, this.#get, range, countMax);
	}
	apply(change) {
		const key = toBinary(change.key);
		const before = this.#open.get(key);
		try {
			if (change.value === null) this.#tree?.delete(key);
			else if (!before?.value) this.#tree?.add(key);
		} catch (error) {
			throw this.#database.fail(error);
		}
		this.#open.set(key, change);
		this.#openBytes += memoryOf(change) - (before === void 0 ? 0 : memoryOf(before));
	}
	committed() {
		return {
			get: (key) => this.#data.getCommitted(toBinary(key)),
			range: (range, countMax) => this.#range(this.#tree && new KeyTree(this.#pages.getCommitted), this.#data.getCommitted, range, countMax),
			scan: (start) => this.#scan(start)
		};
	}
	drain() {
		const changes = [...this.#open.values()];
		for (const [key, { value }] of this.#open) this.#data.drained.set(key, value);
		for (const [key, page] of this.#tree?.drain() ?? []) {
			this.#pages.drained.set(key, page);
			this.#drainedBytes += page?.length ?? 0;
		}
		this.#open.clear();
		this.#drainedBytes += this.#openBytes;
		this.#openBytes = 0;
		return changes;
	}
	seal(writes) {
		this.#data.seal(writes);
		this.#pages.seal(writes);
		this.#drainedBytes = 0;
	}
	release() {
		this.#data.sealed.clear();
		this.#pages.sealed.clear();
	}
	rollback() {
		this.#open.clear();
		this.#data.drained.clear();
		this.#pages.drained.clear();
		this.#tree &&= new KeyTree(this.#pages.get);
		this.#openBytes = 0;
		this.#drainedBytes = 0;
	}
	#get = (key) => {
		const change = this.#open.get(key);
		return change === void 0 ? this.#data.get(key) : change.value ?? void 0;
	};
	#range(tree, read, range, countMax) {
		assert(tree !== void 0, "a store that is read by range is ordered", { store: this.#dataName });
		const { start, end, isReversed = false } = range;
		try {
			return tree.range({
				start: start && toBinary(start),
				end: end && toBinary(end),
				isReversed,
				countMax
			}).map((key) => {
				const value = read(key);
				if (value === void 0) throw new StateCorruptError("the value of a key in a store is missing");
				return [fromBinary(key), value];
			});
		} catch (error) {
			throw this.#database.fail(error);
		}
	}
	async *#scan(from) {
		const { start, end } = keysOf(this.#dataName);
		for await (const [key, value] of this.#database.entries({
			start: start + toBinary(from),
			end
		})) yield [fromBinary(key.slice(start.length)), value];
	}
};
function memoryOf({ key, value }) {
	return 2 * key.length + (value?.length ?? 0) + WRITE_OVERHEAD_BYTES;
}
// packages/libraries/streams/src/state/local-task-state.ts
var LocalTaskState = class {
	#database;
	#clock;
	#onClosed;
	#stores;
	#head;
	constructor(database, head, clock, onClosed) {
		this.#database = database;
		this.#head = head;
		this.#clock = clock;
		this.#onClosed = onClosed;
		this.#stores = new Map(head.stores.map((spec) => [spec.name, new BufferedStore(database, spec)]));
	}
	get checkpoint() {
		return this.#head.checkpoint;
	}
	get savedAtMs() {
		return this.#head.savedAtMs;
	}
	get bufferedBytes() {
		let bytes = 0;
		for (const store of this.#stores.values()) bytes += store.bufferedBytes;
		return bytes;
	}
	store(name) {
		return this.#store(name);
	}
	committed(name) {
		return this.#store(name).committed();
	}
	drain() {
		this.#database.usable();
		const drained = /* @__PURE__ */ new Map();
		for (const [name, store] of this.#stores) {
			const changes = store.drain();
			if (changes.length > 0) drained.set(name, changes);
		}
		return drained;
	}
	async commit(offsets) {
		this.#database.usable();
		const writes = [];
		for (const store of this.#stores.values()) store.seal(writes);
		const { checkpoint } = this.#head;
		if (writes.length === 0 && [...offsets].every(([name, offset]) => checkpoint.get(name) === offset)) return;
		this.#head = {
			...this.#head,
			checkpoint: new Map([...checkpoint, ...offsets]),
			savedAtMs: this.#clock.wallMs()
		};
		await this.#database.write(writes, this.#head);
		for (const store of this.#stores.values()) store.release();
	}
	rollback() {
		for (const store of this.#stores.values()) store.rollback();
	}
	async restore(name, records, offset) {
		assert(this.bufferedBytes === 0, "a task that restores has no writes of its own", { task: this.#head.task });
		const store = this.#store(name);
		for (const record of records) store.apply(record);
		store.drain();
		await this.commit(/* @__PURE__ */ new Map([[name, offset]]));
	}
	async wipe() {
		this.#head = {
			...this.#head,
			checkpoint: /* @__PURE__ */ new Map(),
			savedAtMs: this.#clock.wallMs()
		};
		await this.#database.wipe();
		this.rollback();
		for (const store of this.#stores.values()) store.release();
	}
	async close() {
		this.rollback();
		try {
			await this.#database.close();
		} finally {
			this.#onClosed();
		}
	}
	#store(name) {
		return present(this.#stores.get(name), `the store ${name}`);
	}
};
// packages/libraries/streams/src/state/task-database.ts
const FORMAT = "1";
const FORMAT_KEY = "format";
const HEADS = keysOf("h");
var TaskDatabase = class {
	#databases;
	#name;
	#database;
	#writeCount = 0;
	#writing;
	#failure;
	constructor(databases, name) {
		this.#databases = databases;
		this.#name = name;
	}
	async open() {
		const database = await this.#databases.open(this.#name);
		this.#database = database;
		this.#writeCount = 0;
		const format = database.get(FORMAT_KEY);
		if (format === void 0) {
			for await (const _ of database.entries({
				start: "",
				end: "ÿ"
			})) throw new StateCorruptError("the first write to the state is lost");
			return;
		}
		if (utf8Decode(format) !== FORMAT) throw new StateCorruptError(`the state has format ${utf8Decode(format)}, and this version reads ${FORMAT}`);
		const heads = [];
		for await (const entry of database.entries(HEADS)) heads.push(entry);
		const [only] = heads;
		if (only === void 0 || heads.length > 1) throw new StateCorruptError("a write to the state is lost");
		this.#writeCount = Number(only[0].slice(HEADS.start.length));
		const head = JSON.parse(utf8Decode(only[1]));
		return {
			...head,
			checkpoint: new Map(head.checkpoint.map(([name, offset]) => [name, BigInt(offset)]))
		};
	}
	get(key) {
		const database = this.usable();
		try {
			return database.get(key);
		} catch (error) {
			throw this.fail(error);
		}
	}
	async *entries(range) {
		await this.#writing;
		try {
			yield* this.usable().entries(range);
		} catch (error) {
			throw error instanceof StateCorruptError ? this.fail(error) : error;
		}
	}
	async write(writes, head) {
		const database = this.usable();
		const stored = {
			...head,
			checkpoint: [...head.checkpoint].map(([name, at]) => [name, `${at}`])
		};
		writes.push(this.#writeCount === 0 ? [FORMAT_KEY, utf8Encode(FORMAT)] : [HEADS.start + this.#writeCount, null]);
		this.#writeCount++;
		writes.push([HEADS.start + this.#writeCount, utf8Encode(JSON.stringify(stored))]);
		assert(this.#writing === void 0, "the previous write to the state has ended");
		this.#writing = database.write(writes).catch((error) => void this.fail(error));
		await this.#writing;
		this.#writing = void 0;
		if (this.#failure !== void 0) throw this.#failure.error;
	}
	fail(error) {
		this.#failure ??= { error };
		return error;
	}
	usable() {
		if (this.#failure !== void 0) throw this.#failure.error;
		if (this.#database === void 0) throw new Error(`the state ${this.#name} is closed`);
		return this.#database;
	}
	async wipe() {
		await this.close();
		await this.#databases.remove(this.#name);
		await this.open();
		this.#failure = void 0;
	}
	async close() {
		const database = this.#database;
		this.#database = void 0;
		await this.#writing;
		await database?.close();
	}
};
// packages/libraries/streams/src/state/local-state-directory.ts
const NAME_LENGTH_MAX = 100;
var LocalStateDirectory = class {
	#databases;
	#ports;
	#open = /* @__PURE__ */ new Map();
	#idle = /* @__PURE__ */ new Map();
	#queue = new JobQueue(1);
	constructor(databases, ports) {
		this.#databases = databases;
		this.#ports = ports;
	}
	get instanceId() {
		return this.#databases.instanceId;
	}
	async load() {
		for (const name of await this.#databases.list()) {
			const database = new TaskDatabase(this.#databases, name);
			let head;
			try {
				head = await this.#headOf(database, name);
			} finally {
				await database.close();
			}
			if (head === void 0 || nameOf(head.task) !== name) await this.#databases.remove(name);
			else this.#setIdle(head.task, head.checkpoint);
		}
	}
	open(task, stores) {
		return this.#queue.run(async () => {
			assert(!this.#open.has(task), "the state of a task is opened once", { task });
			const database = new TaskDatabase(this.#databases, nameOf(task));
			try {
				const state = new LocalTaskState(database, await this.#adopt(database, task, stores), this.#ports.clock, () => {
					if (this.#open.get(task) !== state) return;
					this.#open.delete(task);
					this.#setIdle(task, state.checkpoint);
				});
				this.#idle.delete(task);
				this.#open.set(task, state);
				return state;
			} catch (error) {
				await database.close();
				throw error;
			}
		});
	}
	checkpoints() {
		return new Map([...this.#idle, ...this.#open].map(([task, { checkpoint }]) => [task, checkpoint]));
	}
	clean(idleMs) {
		return this.#queue.run(async () => {
			for (const [task, { sinceMs }] of this.#idle) {
				if (this.#ports.clock.nowMs() - sinceMs < idleMs) continue;
				this.#idle.delete(task);
				await this.#databases.remove(nameOf(task));
				this.#ports.logger.info("streams.idle_state_deleted", { task });
			}
		});
	}
	close() {
		return this.#queue.run(async () => {
			try {
				await Promise.all([...this.#open.values()].map((state) => state.close()));
			} finally {
				await this.#databases.close();
			}
		});
	}
	async #adopt(database, task, specs) {
		const stores = specs.map(({ name, layout, isOrdered, changelogId }) => ({
			name,
			layout,
			isOrdered,
			changelogId
		}));
		const head = await this.#headOf(database, task);
		if (head !== void 0) {
			const reason = head.task === task ? mismatchOf(head, stores) : `it belongs to the task ${head.task}`;
			if (reason === void 0) return {
				...head,
				stores
			};
			this.#ports.logger.info("streams.state_discarded", {
				task,
				reason
			});
			await database.wipe();
		}
		return {
			task,
			stores,
			checkpoint: /* @__PURE__ */ new Map(),
			savedAtMs: this.#ports.clock.wallMs()
		};
	}
	async #headOf(database, task) {
		try {
			return await database.open();
		} catch (error) {
			if (!(error instanceof StateCorruptError)) throw error;
			this.#ports.logger.warn("streams.state_unreadable", {
				task,
				err: error
			});
			await database.wipe();
			return;
		}
	}
	#setIdle(task, checkpoint) {
		this.#idle.set(task, {
			checkpoint,
			sinceMs: this.#ports.clock.nowMs()
		});
	}
};
function mismatchOf(head, stores) {
	let reason;
	for (const old of head.stores) {
		const store = stores.find(({ name }) => name === old.name);
		if (store === void 0) reason = `the topology no longer has the store ${old.name}`;
		else if (store.changelogId !== old.changelogId) reason = `the topic of the store ${old.name} was created again`;
		else if (store.layout !== old.layout && head.checkpoint.has(old.name)) throw new StateLayoutError(`the store ${old.name} was written as ${old.layout}, and the topology now uses it as ${store.layout}: give the store a new name, or run "moldau streams reset"`);
		else if (store.layout !== old.layout || store.isOrdered !== old.isOrdered) reason = `the store ${old.name} has changed`;
	}
	return reason;
}
function nameOf(task) {
	const checksum = crc32c(utf8Encode(task)).toString(16).padStart(8, "0");
	return `${task.replace(/[^\w.-]/g, "_").slice(0, NAME_LENGTH_MAX)}.${checksum}`;
}
// packages/libraries/streams/src/topology/topology-error.ts
var TopologyError = class extends Error {
	name = "TopologyError";
};
// packages/libraries/streams/src/topology/partition-counts.ts
function partitionCounts(topology, countOf) {
	const counts = /* @__PURE__ */ new Map();
	const groups = joinedSources(topology);
	for (const group of groups) {
		const count = commonCount(group, ({ name, isInternal, partitions }) => {
			const actual = isInternal ? partitions : countOf(name);
			if (partitions === void 0 || partitions === actual) return actual;
			throw new TopologyError(`topic ${name} has ${actual} partitions, but the topology declares ${partitions}`);
		});
		if (count !== void 0) for (const { name } of group) counts.set(name, count);
	}
	const derived = groups.filter((group) => group.every(({ name }) => !counts.has(name)));
	for (let hasGrown = true; hasGrown;) {
		hasGrown = false;
		for (const group of derived) {
			const writers = topology.subtopologies.filter(({ sinks }) => sinks.some((sink) => group.includes(sink)));
			const count = Math.max(...writers.flatMap(({ sources }) => sources.map(({ name }) => counts.get(name) ?? 0)));
			hasGrown ||= count > (counts.get(present(group[0], "a topic").name) ?? 0);
			for (const { name } of group) counts.set(name, count);
		}
	}
	return counts;
}
function checkDeclaredPartitions(topology) {
	for (const group of joinedSources(topology)) commonCount(group, ({ partitions }) => partitions);
}
function joinedSources({ subtopologies }) {
	let groups = subtopologies.flatMap(({ sources }) => sources.map((source) => [source]));
	for (const topics of subtopologies.flatMap(({ copartitioned }) => copartitioned)) {
		const joined = groups.filter((group) => group.some((topic) => topics.includes(topic)));
		groups = [...groups.filter((group) => !joined.includes(group)), joined.flat()];
	}
	return groups;
}
function commonCount(group, countOf) {
	const known = group.map((topic) => ({
		topic,
		count: countOf(topic)
	})).filter(({ count }) => count !== void 0);
	if (known.every(({ count }) => count === known[0]?.count)) return known[0]?.count;
	throw new TopologyError(`topics that are joined or aggregated together need the same number of partitions, but ${known.map(({ topic, count }) => `${topic.name} has ${count}`).join(", ")}: call repartition() on one of the streams before that step`);
}
// packages/libraries/streams/src/runtime/plan.ts
var TopicNames = class {
	#applicationId;
	constructor(applicationId) {
		this.#applicationId = applicationId;
	}
	get manifest() {
		return `${this.#applicationId}-topology`;
	}
	of({ name, isInternal }) {
		return isInternal ? `${this.#applicationId}-${name}` : name;
	}
	changelog(store) {
		return `${this.#applicationId}-${store}-changelog`;
	}
};
function internalTopics(topology, names, existing) {
	const refs = /* @__PURE__ */ new Map();
	const pin = (ref) => getOrCreate(refs, names.of(ref), () => ref.isInternal ? {
		...ref,
		partitions: ref.partitions ?? existing.get(names.of(ref))?.partitionCount
	} : ref);
	const subtopologies = topology.subtopologies.map((each) => ({
		...each,
		sources: each.sources.map(pin)
	})).map((each) => ({
		...each,
		sinks: each.sinks.map(pin),
		copartitioned: each.copartitioned.map((topics) => topics.map(pin))
	}));
	const counts = partitionCounts({
		...topology,
		subtopologies
	}, (name) => present(existing.get(name), name).partitionCount);
	const countOf = ({ name }) => present(counts.get(name), name);
	return [{
		name: names.manifest,
		partitionCount: 1,
		isCompacted: true
	}, ...subtopologies.flatMap(({ sources, stores }) => [...sources.filter(({ isInternal }) => isInternal).map((source) => ({
		name: names.of(source),
		partitionCount: countOf(source),
		isCompacted: false
	})), ...stores.map(({ name }) => ({
		name: names.changelog(name),
		partitionCount: Math.max(...sources.map(countOf)),
		isCompacted: true
	}))])];
}
function layoutOf(subtopology, { names, topic }) {
	const { name, stores, copartitioned } = subtopology;
	const mayGrow = stores.length === 0 && copartitioned.every((topics) => topics.length < 2);
	return {
		name,
		sources: subtopology.sources.map((source) => {
			return {
				topic: names.of(source),
				partitionCount: mayGrow && !source.isInternal ? 1 : topic(names.of(source)).partitionCount
			};
		}),
		stores: stores.map((store) => store.name),
		mayGrow
	};
}
// packages/libraries/streams/src/runtime/failures.ts
const PASSING = /* @__PURE__ */ new Set([
	"PRODUCER_FENCED",
	"OUTCOME_UNKNOWN",
	"TRANSACTION_ABORTABLE",
	"INVALID_TXN_STATE",
	"OUT_OF_ORDER_SEQUENCE_NUMBER",
	"UNKNOWN_PRODUCER_ID",
	"ILLEGAL_GENERATION",
	"UNKNOWN_MEMBER_ID",
	"REBALANCE_IN_PROGRESS"
]);
const RETRY_MS_FIRST = 50;
const RETRY_MS_MAX = 5e3;
function isPassing(error) {
	return error instanceof MoldauError && (error.retriable || PASSING.has(error.code));
}
function isCorruption(error) {
	return error instanceof StateCorruptError || error instanceof Error && error.cause instanceof StateCorruptError;
}
function retryMs(failureCount) {
	return Math.min(RETRY_MS_FIRST * 2 ** (failureCount - 1), RETRY_MS_MAX);
}
function decodeManifest(topic, bytes) {
	try {
		const data = JSON.parse(utf8Decode(bytes));
		if (data?.version === 1 && Array.isArray(data.stores) && Array.isArray(data.sources)) return data;
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
	}
	throw new TopologyError(`the last record of topic ${topic} is no manifest of version 1: a newer @moldau/streams or another program has written it; upgrade, or choose another applicationId`);
}
function conflictsOf(kept, stores, retired) {
	return kept.flatMap(({ name, layout, sources, changelog }) => {
		const next = stores.find((store) => store.name === name);
		const advice = `give the store a new name and add "${name}" to retiredStores, or delete the topic ${changelog}`;
		if (next === void 0) {
			if (sources.length === 0 || retired.includes(name)) return [];
			return `store ${name} has state, but is no longer in the topology: give its step this name again, or add "${name}" to retiredStores`;
		}
		if (sources.length === 0) return `store ${name} was retired, so its state lacks the records since then: ${advice}`;
		if (next.layout !== layout) return `store ${name} was written as ${layout}, and is now ${next.layout}: ${advice}`;
		if (next.sources.some((source) => sources.includes(source))) return [];
		return `store ${name} was computed from ${sources.join(", ")}, and now from ${next.sources.join(", ")}: ${advice}`;
	});
}
// packages/libraries/streams/src/runtime/waiting.ts
var Stop = class {
	aborted = false;
	reason = void 0;
	#listeners = /* @__PURE__ */ new Set();
	abort() {
		this.aborted = true;
		const listeners = [...this.#listeners];
		this.#listeners.clear();
		for (const listener of listeners) listener();
	}
	addEventListener(_type, listener) {
		this.#listeners.add(listener);
	}
	removeEventListener(_type, listener) {
		this.#listeners.delete(listener);
	}
	async sleep(timers, delayMs) {
		if (this.aborted) return;
		const { promise, resolve } = deferred();
		const timer = timers.after(delayMs, resolve);
		this.addEventListener("abort", resolve);
		await promise;
		timer.cancel();
		this.removeEventListener("abort", resolve);
	}
};
var Bell = class {
	#timers;
	#hasRung = false;
	#wake;
	constructor(timers) {
		this.#timers = timers;
	}
	ring() {
		this.#hasRung = true;
		this.#wake?.();
	}
	wait(timeoutMs, look) {
		const { promise, resolve, reject } = deferred();
		const wake = () => {
			this.#wake = void 0;
			timer?.cancel();
			this.#timers.endOfTurn(() => {
				this.#hasRung = false;
				try {
					resolve(look());
				} catch (error) {
					reject(error);
				}
			});
		};
		const timer = this.#hasRung || timeoutMs <= 0 ? void 0 : this.#timers.after(timeoutMs, wake);
		if (timer === void 0) wake();
		else this.#wake = wake;
		return promise;
	}
};
// packages/libraries/streams/src/runtime/read-logs.ts
const PREFETCH_BYTES = 4194304;
const CHUNK_BYTES = 1048576;
const MESSAGE_OVERHEAD_BYTES = 300;
const COLLECT_MS = {
	end: 10,
	stop: 100
};
function bytesOf(messages) {
	let bytes = 0;
	for (const { key, value, headers } of messages) {
		bytes += MESSAGE_OVERHEAD_BYTES + (key?.length ?? 0) + (value?.length ?? 0);
		for (const header of headers) bytes += MESSAGE_OVERHEAD_BYTES + (header.value?.length ?? 0);
	}
	return bytes;
}
function lagOf(cursors) {
	return cursors.reduce((sum, { offset, end }) => sum + Math.max(Number(end - offset), 0), 0);
}
async function* readLogs(client, cursors, { until, signal }) {
	const isDone = () => until === "end" && lagOf(cursors) === 0;
	if (isDone()) return;
	const assignments = cursors.map(({ topic, partition, offset }) => ({
		topic,
		partition,
		from: offset
	}));
	const consumer = client.consumer({
		assignments,
		prefetchBytes: PREFETCH_BYTES,
		...signal && { signal }
	});
	const bell = new Bell(client.ports.timers);
	const lanes = cursors.map((cursor) => ({
		cursor,
		messages: []
	}));
	let bytes = 0;
	let room = deferred();
	let failure;
	const collect = async () => {
		for await (const { topic, partition, messages, highWatermark } of consumer.batches()) {
			const found = lanes.find(({ cursor }) => cursor.topic === topic && cursor.partition === partition);
			const lane = present(found, "an assigned partition");
			for (const message of messages) lane.messages.push(message);
			if (until === "stop" && highWatermark > lane.cursor.end) lane.cursor.end = highWatermark;
			bytes += bytesOf(messages);
			if (bytes < CHUNK_BYTES) continue;
			bell.ring();
			await room.promise;
		}
		throw new MoldauError("CLOSED", "the client is closed");
	};
	const take = () => {
		if (failure !== void 0) throw failure.error;
		bytes = 0;
		room.resolve();
		room = deferred();
		return lanes.flatMap(({ cursor, messages }) => {
			const offset = consumer.position(cursor.topic, cursor.partition) ?? cursor.offset;
			return offset > cursor.offset ? [{
				cursor,
				messages: messages.splice(0),
				offset
			}] : [];
		});
	};
	try {
		await consumer.start();
		collect().catch((error) => {
			failure = { error };
			bell.ring();
		});
		while (!isDone()) for (const chunk of await bell.wait(COLLECT_MS[until], take)) {
			yield chunk;
			chunk.cursor.offset = chunk.offset;
		}
	} finally {
		room.resolve();
		await consumer.close();
	}
}
// packages/libraries/streams/src/runtime/prepare-topics.ts
const SHARED_CONFIGS = {
	"message.timestamp.type": "CreateTime",
	"segment.bytes": String(67108864)
};
const COMPACTED_CONFIGS = {
	...SHARED_CONFIGS,
	"cleanup.policy": "compact"
};
const REPARTITION_CONFIGS = {
	...SHARED_CONFIGS,
	"cleanup.policy": "delete",
	"retention.ms": "-1"
};
const LOOKUP_ATTEMPTS_MAX = 10;
async function prepareTopics(topology, settings) {
	const { client, applicationId, deadLetterTopic } = settings;
	const names = new TopicNames(applicationId);
	const all = new Set(await client.admin().listTopics());
	const external = [...[...topology.subtopologies, ...topology.globals].flatMap(({ sources, sinks }) => [...sources, ...sinks]).flatMap(({ name, isInternal }) => isInternal ? [] : name), ...[deadLetterTopic ?? []].flat()];
	refuse(applicationId, [...new Set(external)].filter((name) => !all.has(name)).map((name) => `topic ${name} does not exist, or this user may not describe it`));
	if (topology.subtopologies.some(({ sources }) => sources.some((source) => names.of(source) === deadLetterTopic))) refuse(applicationId, [`topic ${deadLetterTopic} is a source, so its dead letters would be read again for ever`]);
	const existing = await describe(client, [...all].filter((name) => name.startsWith(`${applicationId}-`) || external.includes(name)));
	const internal = internalTopics(topology, names, existing);
	const stores = topology.subtopologies.flatMap((each) => each.stores.map(({ name, layout }) => ({
		name,
		layout,
		sources: each.sources.map((source) => names.of(source))
	})));
	const previous = existing.has(names.manifest) ? await readManifest(client, names.manifest) : void 0;
	const { stores: before = [], sources: sourcesBefore = [] } = previous?.manifest ?? {};
	const kept = before.filter(({ changelog, changelogId }) => existing.get(changelog)?.topicId === changelogId);
	const unused = sourcesBefore.flatMap(({ topic, isInternal }) => isInternal && existing.has(topic) && internal.every(({ name }) => name !== topic) ? topic : []);
	refuse(applicationId, [
		...conflictsOf(kept, stores, settings.retiredStores),
		...internal.flatMap((each) => wrongCount(each, existing)),
		...await unprocessed(settings, unused)
	]);
	await create(settings, internal.filter(({ name }) => !existing.has(name)));
	const copied = [...internal.map(({ name }) => name), ...topology.globals.flatMap(({ sources }) => sources.map(({ name }) => name))];
	const { described, configs } = await whenKnown(client, async () => ({
		described: await describe(client, [...copied, ...external]),
		configs: await configsOf(client, copied)
	}));
	refuse(applicationId, internal.flatMap((each) => [...wrongCount(each, described), ...wrongPolicy(each, configs.get(each.name))]));
	const topics = new Map([...described].map(([name, known]) => [name, {
		...known,
		tombstoneMs: configs.get(name)?.tombstoneMs
	}]));
	const topic = (name) => present(topics.get(name), `the topic ${name}`);
	const manifest = {
		version: 1,
		stores: [...stores.map((store) => {
			const changelog = names.changelog(store.name);
			return {
				...store,
				changelog,
				changelogId: topic(changelog).topicId
			};
		}), ...kept.filter((old) => stores.every(({ name }) => name !== old.name)).map((old) => ({
			...old,
			sources: []
		}))],
		sources: topology.subtopologies.flatMap(({ sources }) => sources).map((ref) => ({
			topic: names.of(ref),
			partitionCount: topic(names.of(ref)).partitionCount,
			isInternal: ref.isInternal
		}))
	};
	const empty = stores.map(({ name }) => name).filter((name) => !existing.has(names.changelog(name)));
	if (previous !== void 0 && empty.length > 0) client.ports.logger.warn("streams.stores_start_empty", {
		applicationId,
		stores: empty
	});
	return {
		topology,
		names,
		topic,
		revision: previous !== void 0 && JSON.stringify(previous.manifest) === JSON.stringify(manifest) ? previous.revision : await writeManifest(client, names.manifest, manifest),
		layout: topology.subtopologies.map((each) => layoutOf(each, {
			names,
			topic
		}))
	};
}
function refuse(applicationId, reasons) {
	if (reasons.length > 0) throw new TopologyError(`application ${applicationId} cannot start: ${reasons.join("; ")}`);
}
function wrongCount({ name, partitionCount }, topics) {
	const actual = topics.get(name)?.partitionCount ?? partitionCount;
	if (actual === partitionCount) return [];
	return [`topic ${name} has ${actual} partitions, and the topology now needs ${partitionCount}: keys would no longer meet their state, so run "moldau streams reset"`];
}
function wrongPolicy({ name, isCompacted }, found) {
	const wanted = isCompacted ? "compact" : "delete";
	return found?.policy === wanted ? [] : [`topic ${name} would lose records with cleanup.policy=${found?.policy}: set it to ${wanted}`];
}
async function describe(client, names) {
	const found = await client.admin().describeTopics([...new Set(names)]);
	return new Map(found.map(({ name, topicId, partitions }) => [name, {
		topicId,
		partitionCount: partitions.length
	}]));
}
async function configsOf(client, names) {
	const found = await client.admin().describeConfigs(names.map((name) => ({
		type: "topic",
		name
	})));
	return new Map(found.map(({ name, entries }) => {
		const value = (setting) => entries.find((entry) => entry.name === setting)?.value;
		return [name, {
			policy: value("cleanup.policy") ?? "",
			tombstoneMs: Number(value("delete.retention.ms") ?? 0)
		}];
	}));
}
async function create({ client, replicationFactor }, topics) {
	if (topics.length === 0) return;
	const specs = topics.map(({ name, partitionCount: partitions, isCompacted }) => {
		return {
			name,
			partitions,
			replicationFactor,
			configs: isCompacted ? COMPACTED_CONFIGS : REPARTITION_CONFIGS
		};
	});
	try {
		await client.admin().createTopics(specs);
	} catch (error) {
		if (!(error instanceof MoldauError)) throw error;
		const refusal = (error instanceof PartialFailureError ? error.outcomes.flatMap((each) => each.error ?? []) : [error]).find(({ code }) => code !== "TOPIC_ALREADY_EXISTS" && code !== "REQUEST_TIMED_OUT");
		if (refusal !== void 0) throw refusal;
	}
}
async function whenKnown(client, lookUp) {
	for (let attempts = 1;; attempts++) try {
		return await lookUp();
	} catch (error) {
		if (!(error instanceof MoldauError && error.code === "UNKNOWN_TOPIC_OR_PARTITION") || attempts === LOOKUP_ATTEMPTS_MAX) throw error;
		await new Stop().sleep(client.ports.timers, retryMs(attempts));
	}
}
async function readManifest(client, topic, options = {}) {
	const [found] = await whenKnown(client, () => client.admin().listOffsets([{
		topic,
		partition: 0,
		at: "latest"
	}], options));
	const end = found?.offset ?? 0n;
	if (end === 0n) return void 0;
	let last;
	for await (const { messages } of readLogs(client, [{
		topic,
		partition: 0,
		offset: end - 1n,
		end
	}], {
		...options,
		until: "end"
	})) last = messages.at(-1) ?? last;
	return {
		manifest: decodeManifest(topic, last?.value ?? /* @__PURE__ */ new Uint8Array()),
		revision: Number(last?.offset)
	};
}
async function writeManifest(client, topic, manifest) {
	try {
		var _usingCtx$1 = _usingCtx();
		await _usingCtx$1.a(client.producer({ topicTimeoutMs: 1e4 })).send(topic, {
			key: utf8Encode("manifest"),
			value: utf8Encode(JSON.stringify(manifest))
		});
		return present(await readManifest(client, topic), "the manifest").revision;
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function unprocessed({ client, applicationId }, topics) {
	if (topics.length === 0) return [];
	const group = await client.admin().describeGroup(applicationId).catch((error) => {
		if (error instanceof MoldauError && error.code === "GROUP_ID_NOT_FOUND") return void 0;
		throw error;
	});
	const partitions = [...await describe(client, topics)].flatMap(([topic, { partitionCount }]) => Array.from({ length: partitionCount }, (_, partition) => ({
		topic,
		partition
	})));
	const starts = await client.admin().listOffsets(partitions.map((each) => ({
		...each,
		at: "earliest"
	})));
	const ends = await client.admin().listOffsets(partitions.map((each) => ({
		...each,
		at: "latest"
	})), { isolation: "read-uncommitted" });
	const cursors = starts.map(({ topic, partition, offset: start }, index) => {
		const committed = group?.partitions.find((each) => each.topic === topic && each.partition === partition)?.committedOffset ?? 0n;
		return {
			topic,
			partition,
			offset: BigInt(Math.max(Number(committed), Number(start))),
			end: ends[index]?.offset ?? 0n
		};
	});
	for await (const { cursor, messages } of readLogs(client, cursors, { until: "end" })) {
		if (messages.length === 0) continue;
		return [`topic ${cursor.topic} has unprocessed records, and is no longer in the topology: let the previous topology process them, or delete the topic`];
	}
	return [];
}
// packages/libraries/streams/src/admin/applications.ts
const MANIFEST_SUFFIX = new TopicNames("").manifest;
async function listApplicationIds(client, options = {}) {
	return (await client.admin().listTopics(options)).flatMap((name) => name.endsWith(MANIFEST_SUFFIX) ? name.slice(0, -MANIFEST_SUFFIX.length) : []).sort();
}
async function describeApplication(client, applicationId, options = {}) {
	const admin = client.admin();
	const name = new TopicNames(applicationId).manifest;
	const existing = new Map((await admin.describeTopics([], options)).map((topic) => [topic.name, topic]));
	const manifest = existing.has(name) ? await manifestIn(client, name, options) : void 0;
	if (manifest === void 0) return void 0;
	const row = (topic, kind, store = "", layout = "") => {
		const partitionCount = existing.get(topic)?.partitions.length;
		const isNamed = kind === "source" || topic.startsWith(`${applicationId}-`) && SUFFIXES[kind].test(topic);
		return partitionCount !== void 0 && isNamed ? [{
			topic,
			kind,
			partitionCount,
			store,
			layout
		}] : [];
	};
	const topics = [
		...manifest.sources.flatMap(({ topic, isInternal }) => row(topic, isInternal ? "repartition" : "source")),
		...manifest.stores.flatMap(({ changelog, changelogId, name: store, layout }) => existing.get(changelog)?.topicId === changelogId ? row(changelog, "changelog", store, layout) : []),
		...row(name, "manifest")
	];
	return {
		applicationId,
		group: await admin.describeGroup(applicationId, options).catch(unlessNoGroup),
		topics
	};
}
function applicationLag({ group, topics }, only) {
	const counted = topics.filter(({ topic, kind }) => only === void 0 ? kind === "source" || kind === "repartition" : topic === only);
	const lags = (group?.partitions ?? []).flatMap(({ topic, lag }) => lag !== void 0 && counted.some((each) => each.topic === topic) ? lag : []);
	const count = counted.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
	return lags.length === count ? lags.reduce((sum, lag) => sum + lag, 0n) : void 0;
}
const SUFFIXES = {
	repartition: /-(repartition|subscriptions|responses)$/,
	changelog: /-changelog$/,
	manifest: /-topology$/
};
async function planReset(client, { applicationId, topics }, options = {}) {
	const isRelated = (id) => id.startsWith(`${applicationId}-`) || applicationId.startsWith(`${id}-`);
	const foreign = /* @__PURE__ */ new Set();
	for (const id of (await listApplicationIds(client, options)).filter(isRelated)) {
		const other = await describeApplication(client, id, options);
		for (const { topic, kind } of other?.topics ?? []) if (kind !== "source") foreign.add(topic);
	}
	const owned = topics.filter(({ kind }) => kind !== "source");
	const kept = (await client.admin().listTopics(options)).filter((name) => name.startsWith(`${applicationId}-`) && (SUFFIXES.changelog.test(name) || SUFFIXES.repartition.test(name)) && foreign.has(name) === owned.some(({ topic }) => topic === name));
	return {
		applicationId,
		topics: owned.filter(({ topic }) => !foreign.has(topic)),
		kept
	};
}
async function resetApplication(client, plan, options = {}) {
	const admin = client.admin();
	await admin.deleteGroup(plan.applicationId, options).catch(unlessNoGroup);
	for (const isManifest of [false, true]) {
		const names = plan.topics.flatMap(({ topic, kind }) => kind === "manifest" === isManifest ? topic : []);
		if (names.length > 0) await admin.deleteTopics(names, options);
	}
}
async function manifestIn(client, topic, options) {
	try {
		return (await readManifest(client, topic, options))?.manifest;
	} catch (error) {
		if (error instanceof TopologyError) return void 0;
		throw error;
	}
}
function unlessNoGroup(error) {
	if (error instanceof MoldauError && error.code === "GROUP_ID_NOT_FOUND") return void 0;
	throw error;
}
export { Bell, LocalStateDirectory, StateCorruptError, Stop, TopologyError, applicationLag, bytesOf, checkDeclaredPartitions, describeApplication, fromBinary, isCorruption, isPassing, lagOf, listApplicationIds, planReset, prepareTopics, readLogs, resetApplication, retryMs, toBinary };
