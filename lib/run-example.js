import { MoldauError, createClient, json, string } from "./core.js";
import { dataOption, ensureTopic, partitionsOf, statusOf } from "./supervisor.js";
import { _usingCtx } from "./usingCtx.js";
import { printable } from "./base.js";
import pc from "picocolors";
import path from "node:path";
import { readFile, rename, writeFile } from "node:fs/promises";
import { setTimeout } from "node:timers/promises";
// packages/dev/src/example/topics.ts
const PRICES = "prices";
const ORDERS = "orders";
const MIB = 1048576;
const BOUNDED = {
	"retention.bytes": String(64 * MIB),
	"segment.bytes": String(8 * MIB)
};
async function ensureExampleTopics(client, replicationFactor) {
	const shared = {
		replicationFactor,
		configs: BOUNDED
	};
	await ensureTopic(client, {
		name: PRICES,
		partitions: 6,
		...shared
	});
	await ensureTopic(client, {
		name: ORDERS,
		partitions: 1,
		...shared
	});
}
const symbolCodec = string();
const priceCodec = json();
const orderCodec = json();
// packages/dev/src/example/feed-position.ts
function publishedCount(prices, last) {
	const places = new Map(prices.map(({ symbol, date }, index) => [`${symbol} ${date}`, index]));
	return last.reduce((count, { symbol, date, round }) => {
		const place = places.get(`${symbol} ${date}`);
		return place === void 0 ? count : Math.max(count, round * prices.length + place + 1);
	}, 0);
}
async function lastPrices(client, signal) {
	try {
		var _usingCtx$3 = _usingCtx();
		const admin = client.admin();
		const [topic] = await admin.describeTopics([PRICES], { signal });
		const partitions = (topic?.partitions ?? []).map(({ partition }) => ({
			topic: PRICES,
			partition
		}));
		const offsets = async (at) => {
			const specs = partitions.map((each) => ({
				...each,
				at
			}));
			return (await admin.listOffsets(specs, { signal })).map(({ offset }) => offset);
		};
		const [starts, ends] = await Promise.all([offsets("earliest"), offsets("latest")]);
		const assignments = partitions.flatMap((each, index) => {
			const [start = 0n, end = 0n] = [starts[index], ends[index]];
			return end > start ? [{
				...each,
				from: end - 1n
			}] : [];
		});
		const found = /* @__PURE__ */ new Map();
		if (assignments.length === 0) return [];
		const consumer = _usingCtx$3.a(client.consumer({
			assignments,
			value: priceCodec,
			onOffsetOutOfRange: "latest",
			signal
		}));
		for await (const { partition, value } of consumer) {
			found.set(partition, value);
			if (found.size === assignments.length) break;
		}
		return [...found.values()].filter((value) => value !== null);
	} catch (_) {
		_usingCtx$3.e = _;
	} finally {
		await _usingCtx$3.d();
	}
}
// packages/dev/src/example/market-data.ts
async function loadMarketData() {
	return parsePrices(await readFile(new URL("prices.csv", import.meta.url), "utf8"));
}
function parsePrices(csv) {
	const [first, ...rows] = csv.split("\n").filter((line) => line !== "" && !line.startsWith("#"));
	if (first !== "symbol,date,price") throw new Error(`unexpected header of the market data: ${JSON.stringify(first)}`);
	return rows.map((row) => {
		const [symbol = "", date = "", price] = row.split(",");
		if (symbol !== "" && /^\d{4}-(0[1-9]|1[0-2])-\d\d$/.test(date) && Number(price) > 0) return {
			symbol,
			date,
			price: Number(price)
		};
		throw new Error(`invalid price: ${JSON.stringify(row)}`);
	});
}
// packages/dev/src/example/feed.ts
const PRICES_PER_SECOND = 500;
const TICK_MS = 20;
const WAITING_MAX = 5e3;
async function runFeed(client, counts, signal) {
	const prices = await loadMarketData();
	let sent;
	try {
		sent = publishedCount(prices, await lastPrices(client, signal));
	} catch (error) {
		if (signal.aborted) return;
		throw error;
	}
	const producer = client.producer({
		key: symbolCodec,
		value: priceCodec
	});
	let failure;
	let tickAtMs = performance.now();
	let due = 0;
	for (; !signal.aborted && failure === void 0; await setTimeout(TICK_MS)) {
		const nowMs = performance.now();
		due = Math.min(due + (nowMs - tickAtMs) / 1e3 * PRICES_PER_SECOND, PRICES_PER_SECOND);
		tickAtMs = nowMs;
		if (counts.waiting >= WAITING_MAX) due = 0;
		for (; due >= 1; due--, sent++) {
			const price = prices[sent % prices.length];
			if (!price) throw new Error("there are no prices");
			counts.waiting++;
			const round = Math.floor(sent / prices.length);
			producer.send(PRICES, {
				key: price.symbol,
				value: {
					...price,
					round
				}
			}).then(() => {
				counts.waiting--;
				counts.acknowledged++;
			}, (error) => {
				counts.waiting--;
				if (!(error instanceof MoldauError)) failure = error;
			});
		}
	}
	await producer.close({ timeoutMs: 1e3 });
	if (failure !== void 0) throw failure;
}
// packages/dev/src/example/live-view.ts
function renderView(view, colors) {
	return [
		colors.bold("Moldau") + colors.dim(`   Ctrl-C stops it; in another shell: npx moldau dev kill|start 1${view.dataOption}`),
		"",
		view.nodes.map((node) => nodeCell(node, colors)).join("   "),
		"",
		`prices  ${colors.bold(String(view.acknowledgedPerSecond).padStart(6))} acknowledged/s   ${view.acknowledged} in all   ${view.waiting} waiting`,
		"",
		colors.dim("partition  leader  in sync    high watermark"),
		...view.partitions.map((partition) => partitionLine(partition, colors)),
		"",
		colors.dim(`orders (${view.orderCount})`),
		...view.orders.map((order) => orderLine(order, colors)),
		"",
		...view.notices.map((notice) => colors.yellow(notice))
	];
}
function renderPlain(view) {
	const down = view.nodes.filter(({ state }) => state !== "running").map(({ name, state }) => `${name} ${state}`);
	const behind = view.partitions.filter(({ isr, replicas }) => isr.length < replicas.length).length;
	return [
		`prices ${view.acknowledgedPerSecond}/s acknowledged, ${view.acknowledged} in all, ${view.waiting} waiting`,
		`leaders ${view.partitions.map(({ leader }) => leader).join(",")}`,
		`${behind} of ${view.partitions.length} partitions not fully in sync`,
		`orders ${view.orderCount}`,
		...down
	].join("; ");
}
function nodeCell({ name, state, pid }, colors) {
	if (state === "running") return `${colors.green("●")} ${name} ${colors.dim(String(pid))}`;
	return colors.red(`● ${name} ${state}`);
}
function partitionLine({ partition, leader, replicas, isr, highWatermark }, colors) {
	const members = replicas.map((id) => isr.includes(id) ? String(id) : colors.red(String(id))).join(" ");
	const padding = " ".repeat(Math.max(0, 9 - replicas.join(" ").length));
	const leads = leader < 0 ? colors.red("none".padStart(6)) : String(leader).padStart(6);
	return `${String(partition).padStart(9)}  ${leads}  ${members}${padding}  ${String(highWatermark ?? "?").padStart(14)}`;
}
function orderLine({ symbol, date, side, quantity, price }, colors) {
	const sided = side === "buy" ? colors.green("buy ") : colors.red("sell");
	return `${printable(String(date))}  ${sided} ${String(quantity).padStart(4)} ${printable(symbol).padEnd(6)} at ${price.toFixed(2).padStart(9)}`;
}
// packages/dev/src/example/screen.ts
const ESCAPE = "\x1B[";
const ROWS_DEFAULT = 24;
var Screen = class {
	#out;
	#showCursor = () => void this.#out.write(`${ESCAPE}?25h`);
	#height = 0;
	constructor(out) {
		this.#out = out;
		out.write(`${ESCAPE}?25l`);
		process.once("exit", this.#showCursor);
	}
	draw(lines) {
		const rows = lines.slice(0, (this.#out.rows || ROWS_DEFAULT) - 1);
		const back = this.#height > 0 ? `${ESCAPE}${this.#height}A` : "";
		const body = rows.map((line) => `${line}${ESCAPE}K\n`).join("");
		this.#out.write(`${ESCAPE}?7l${back}\r${body}${ESCAPE}J${ESCAPE}?7h`);
		this.#height = rows.length;
	}
	close() {
		process.off("exit", this.#showCursor);
		this.#showCursor();
	}
};
const QUANTITY = 100;
const NEW_SYMBOL = {
	prices: [],
	position: 0,
	cash: 0
};
function onPrice(state, price) {
	const prices = [...state.prices, price].slice(-20);
	if (prices.length < 20) return {
		state: {
			...state,
			prices
		},
		decision: void 0
	};
	const rising = average(prices.slice(-5)) > average(prices);
	if (rising && state.position === 0) {
		const decision = {
			side: "buy",
			quantity: QUANTITY,
			price
		};
		return {
			state: {
				prices,
				position: QUANTITY,
				cash: state.cash - QUANTITY * price
			},
			decision
		};
	}
	if (!rising && state.position > 0) {
		const decision = {
			side: "sell",
			quantity: state.position,
			price
		};
		return {
			state: {
				prices,
				position: 0,
				cash: state.cash + state.position * price
			},
			decision
		};
	}
	return {
		state: {
			...state,
			prices
		},
		decision: void 0
	};
}
function average(values) {
	return values.reduce((sum, value) => sum + value, 0) / values.length;
}
// packages/dev/src/example/strategy-file.ts
async function loadStrategy(file) {
	try {
		return JSON.parse(await readFile(file, "utf8"));
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "ENOENT") return {
			next: {},
			symbols: {},
			ordersEnd: "0"
		};
		throw error;
	}
}
async function saveStrategy(file, state) {
	const text = JSON.stringify(state);
	await writeFile(`${file}.tmp`, text);
	await rename(`${file}.tmp`, file);
}
function symbolState(state, symbol) {
	return state.symbols[symbol] ?? NEW_SYMBOL;
}
// packages/dev/src/example/strategy.ts
const SAVE_MS = 1e3;
const LAST_ORDERS = 5;
async function runStrategy(client, { file, book, signal }) {
	try {
		var _usingCtx$2 = _usingCtx();
		const state = await loadStrategy(file);
		const known = await ordersSince(client, BigInt(state.ordersEnd), signal);
		const producer = _usingCtx$2.a(client.producer({
			key: symbolCodec,
			value: orderCodec
		}));
		const consumer = _usingCtx$2.a(client.consumer({
			assignments: Array.from({ length: 6 }, (_, partition) => {
				const next = state.next[partition];
				return {
					topic: PRICES,
					partition,
					from: next === void 0 ? "earliest" : BigInt(next)
				};
			}),
			key: symbolCodec,
			value: priceCodec,
			onOffsetOutOfRange: "earliest"
		}));
		signal.addEventListener("abort", () => void consumer.close());
		let savedAtMs = performance.now();
		for await (const message of consumer) {
			await trade(message, {
				state,
				known,
				book,
				producer
			});
			if (performance.now() - savedAtMs < SAVE_MS) continue;
			savedAtMs = performance.now();
			await saveStrategy(file, state);
		}
		await saveStrategy(file, state);
	} catch (_) {
		_usingCtx$2.e = _;
	} finally {
		await _usingCtx$2.d();
	}
}
async function trade({ partition, offset, value }, desk) {
	if (value === null) return;
	const { symbol, date, price } = value;
	const { state: after, decision } = onPrice(symbolState(desk.state, symbol), price);
	if (decision) {
		const cause = `${partition}:${offset}`;
		const order = {
			symbol,
			date,
			cause,
			...decision
		};
		if (!desk.known.delete(cause)) {
			const written = await desk.producer.send(ORDERS, {
				key: symbol,
				value: order
			});
			desk.state.ordersEnd = String(written.offset + 1n);
		}
		desk.book.count++;
		desk.book.last.unshift(order);
		desk.book.last.length = Math.min(desk.book.last.length, LAST_ORDERS);
	}
	desk.state.symbols[symbol] = after;
	desk.state.next[partition] = String(offset + 1n);
}
async function ordersSince(client, from, signal) {
	try {
		var _usingCtx3 = _usingCtx();
		const causes = /* @__PURE__ */ new Set();
		const consumer = _usingCtx3.a(client.consumer({
			assignments: [{
				topic: ORDERS,
				partition: 0,
				from
			}],
			value: orderCodec,
			onOffsetOutOfRange: "earliest"
		}));
		const [end] = await consumer.endOffsets({ signal });
		if (!end || end.offset <= from) return causes;
		for await (const { offset, value } of consumer) {
			if (value !== null) causes.add(value.cause);
			if (offset + 1n >= end.offset) break;
		}
		return causes;
	} catch (_) {
		_usingCtx3.e = _;
	} finally {
		await _usingCtx3.d();
	}
}
// packages/dev/src/example/run-example.ts
const REDRAW_MS = 500;
const PLAIN_LINE_MS = 5e3;
const NOTICES_SHOWN = 6;
const DESCRIBE_TIMEOUT_MS = 1e3;
async function runExample(context) {
	try {
		var _usingCtx$1 = _usingCtx();
		const { cluster, data, signal } = context;
		const client = _usingCtx$1.a(createClient({
			bootstrap: cluster.bootstrap,
			clientId: "trading-example"
		}));
		await ensureExampleTopics(client, Math.min(3, cluster.bootstrap.length));
		const counts = {
			acknowledged: 0,
			waiting: 0
		};
		const book = {
			count: 0,
			last: []
		};
		const file = path.join(data, "example-strategy.json");
		await Promise.all([
			runFeed(client, counts, signal),
			runStrategy(client, {
				file,
				book,
				signal
			}),
			runView(context, {
				client,
				counts,
				book
			})
		]);
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function runView(context, shown) {
	const { notices, stdout, signal } = context;
	const recent = [];
	const screen = stdout.isTTY ? new Screen(stdout) : void 0;
	if (screen) notices.showIn((line) => {
		recent.push(line);
		recent.splice(0, recent.length - NOTICES_SHOWN);
	});
	const intervalMs = screen ? REDRAW_MS : PLAIN_LINE_MS;
	let partitions = [];
	let before = {
		acknowledged: 0,
		atMs: performance.now()
	};
	while (!signal.aborted) {
		await setTimeout(intervalMs, void 0, { signal }).catch(() => void 0);
		partitions = await describe(shown.client, partitions);
		const { acknowledged, waiting } = shown.counts;
		const nowMs = performance.now();
		const view = {
			dataOption: dataOption(context.data),
			nodes: statusOf(context.cluster),
			acknowledgedPerSecond: Math.round((acknowledged - before.acknowledged) / ((nowMs - before.atMs) / 1e3)),
			acknowledged,
			waiting,
			partitions,
			orders: shown.book.last,
			orderCount: shown.book.count,
			notices: recent
		};
		before = {
			acknowledged,
			atMs: nowMs
		};
		if (screen) screen.draw(renderView(view, pc));
		else stdout.write(`${renderPlain(view)}\n`);
	}
	screen?.close();
	notices.showIn(void 0);
}
async function describe(client, before) {
	let shown = before;
	try {
		const known = new Map(before.map(({ partition, highWatermark }) => [partition, highWatermark]));
		const facts = await partitionsOf(client, PRICES, DESCRIBE_TIMEOUT_MS);
		shown = facts.map((one) => ({
			...one,
			highWatermark: known.get(one.partition)
		}));
		const specs = facts.map(({ partition }) => ({
			topic: PRICES,
			partition,
			at: "latest"
		}));
		const ends = await client.admin().listOffsets(specs, { timeoutMs: DESCRIBE_TIMEOUT_MS });
		return facts.map((one, index) => ({
			...one,
			highWatermark: ends[index]?.offset
		}));
	} catch (error) {
		if (error instanceof MoldauError) return shown;
		throw error;
	}
}
export { runExample };
