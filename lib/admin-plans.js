import { present, unreachable } from "./base.js";
import { Ending, MoldauError, PartialFailureError, partitionKey } from "./core.js";
import { REASSIGNMENT_RATE, balanceReplicas, moveReplicas, spansZones, zonesOf } from "./replicas.js";
import { _usingCtx } from "./usingCtx.js";
// packages/tools/admin-plans/src/call.ts
async function unlessRefused({ signal }, work) {
	try {
		return await work;
	} catch (error) {
		if (error instanceof MoldauError && signal?.aborted !== true) return error;
		throw error;
	}
}
// packages/tools/admin-plans/src/move-plans.ts
var PlanError = class extends Error {
	name = "PlanError";
	code;
	hint;
	constructor(code, message, hint = "") {
		super(message);
		this.code = code;
		this.hint = hint;
	}
};
function planMoves({ brokers, topics }, named, wish) {
	checkBrokers(brokers, [...wish.brokers ?? [], ...wish.replicas ?? []]);
	const wanted = new Set(named.map(partitionKey));
	const allowed = new Set(wish.brokers ?? brokers.map(({ brokerId }) => brokerId));
	const leaving = new Set(brokers.map(({ brokerId }) => brokerId).filter((id) => !allowed.has(id)));
	return topics.flatMap((topic, index) => {
		const isWanted = ({ partition }) => wanted.has(partitionKey({
			topic: topic.name,
			partition
		}));
		const moving = topic.partitions.filter(isWanted);
		const { replicas, replicationFactor } = wish;
		if (replicas !== void 0) return changes(topic, moving, moving.map(() => replicas), brokers);
		return changes(topic, moving, moveReplicas({
			brokers,
			targets: takers(brokers),
			leaving,
			partitions: moving.map(targetOf),
			existing: topic.partitions.filter((each) => !isWanted(each)).map(targetOf),
			replicationFactor,
			even: true,
			start: index
		}), brokers);
	});
}
function planDrain({ brokers, topics }, brokerId) {
	checkBrokers(brokers, [brokerId]);
	let start = 0;
	return topics.flatMap((topic) => {
		const isOnIt = (each) => targetOf(each).includes(brokerId);
		const moving = topic.partitions.filter(isOnIt);
		const placed = moveReplicas({
			brokers,
			targets: takers(brokers),
			leaving: /* @__PURE__ */ new Set([brokerId]),
			partitions: moving.map(targetOf),
			existing: topic.partitions.filter((each) => !isOnIt(each)).map(targetOf),
			even: false,
			start
		});
		start += moving.length;
		return changes(topic, moving, placed, brokers);
	});
}
function planBalance({ brokers, topics }) {
	refuseWhileDown({
		brokers,
		topics
	});
	const placed = balanceReplicas({
		brokers,
		targets: takers(brokers),
		topics: topics.map(({ partitions }) => partitions.map(targetOf)),
		start: 0
	});
	return topics.flatMap((topic, index) => changes(topic, topic.partitions, placed[index] ?? [], brokers));
}
function refuseWhileDown({ brokers, topics }) {
	const running = serving(brokers);
	const holders = topics.flatMap(({ partitions }) => partitions.flatMap(({ replicas }) => replicas));
	const down = [...brokers.map(({ brokerId }) => brokerId), ...holders].find((id) => !running.has(id));
	if (down === void 0) return;
	const hint = `start it; if it is gone for good: npx moldau broker remove ${down}, or reassign apply for its topics`;
	throw new PlanError("BROKER_NOT_AVAILABLE", `broker ${down} is not running, so the cluster cannot be balanced`, hint);
}
function planCancel(topics, named) {
	const wanted = new Set(named.map(partitionKey));
	return topics.flatMap((topic) => {
		return topic.partitions.filter((each) => isMoving(each) && wanted.has(partitionKey({
			topic: topic.name,
			partition: each.partition
		}))).map((each) => ({
			topic: topic.name,
			partition: each.partition,
			from: targetOf(each),
			to: without(each.replicas, each.addingReplicas),
			adding: [],
			removing: each.addingReplicas
		}));
	});
}
function isMoving({ addingReplicas, removingReplicas }) {
	return addingReplicas.length + removingReplicas.length > 0;
}
function targetOf({ replicas, removingReplicas }) {
	return replicas.filter((id) => !removingReplicas.includes(id));
}
function partitionsByKey(topics) {
	return new Map(topics.flatMap(({ name, partitions }) => partitions.map((each) => [partitionKey({
		topic: name,
		partition: each.partition
	}), each])));
}
function changes(topic, partitions, placed, brokers) {
	const running = serving(brokers);
	return partitions.flatMap((each, index) => {
		const [from, to] = [targetOf(each), placed[index]];
		const name = partitionKey({
			topic: topic.name,
			partition: each.partition
		});
		if (to === void 0) throw new PlanError("TOO_FEW_BROKERS", `${name} needs more brokers: too few of the allowed ones are running and not cordoned`);
		if (from.length === to.length && from.every((id, at) => to[at] === id)) return [];
		const adding = to.filter((id) => !each.replicas.includes(id));
		const absent = adding.find((id) => !running.has(id));
		if (absent !== void 0) throw new PlanError("USAGE", `broker ${absent} is not running, so it cannot copy ${name}`, "start it, or choose another broker");
		return [{
			topic: topic.name,
			partition: each.partition,
			from,
			to,
			adding,
			removing: without(each.replicas, to)
		}];
	});
}
function without(ids, others) {
	return ids.filter((id) => !others.includes(id));
}
function serving(brokers) {
	return new Set(brokers.filter(({ fenced, shuttingDown }) => !fenced && !shuttingDown).map(({ brokerId }) => brokerId));
}
function takers(brokers) {
	return serving(brokers.filter(({ cordoned }) => !cordoned));
}
function checkBrokers(brokers, ids) {
	const known = brokers.map(({ brokerId }) => brokerId);
	const missing = ids.find((id) => !known.includes(id));
	if (missing !== void 0) throw new PlanError("USAGE", `there is no broker ${missing}`, `the brokers are ${known.join(", ")}`);
	const twice = ids.find((id, index) => ids.indexOf(id) !== index);
	if (twice !== void 0) throw new PlanError("USAGE", `broker ${twice} is given twice`);
}
// packages/tools/admin-plans/src/findings.ts
const VOTER_SILENT_MS = 5e3;
function silentVoters({ leaderId, voters }) {
	return voters.filter(({ nodeId, lastContactMs }) => nodeId !== leaderId && lastContactMs > 5e3);
}
function partitionFindings(topics) {
	const all = topics.flatMap(namedPartitions);
	return {
		all,
		offline: all.filter(({ leaderId }) => leaderId < 0),
		waiting: all.filter(({ offlineReplicas }) => offlineReplicas.length > 0),
		lacking: all.filter(({ isr, replicas }) => isr.length < replicas.length)
	};
}
function namedPartitions({ name: topic, partitions }) {
	return partitions.map((each) => ({
		...each,
		topic,
		name: `${topic}/${each.partition}`
	}));
}
function zoneFindings(brokers, topics) {
	const racks = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
	const zoneOf = (brokerId) => racks.get(brokerId) ?? "";
	const running = brokers.filter(({ fenced }) => !fenced).map(({ brokerId }) => brokerId);
	const available = zonesOf(running, zoneOf).length;
	const partitions = topics.flatMap((topic) => {
		const { minInsyncZones } = topic;
		return minInsyncZones === void 0 ? [] : namedPartitions(topic).map((each) => ({
			...each,
			minInsyncZones
		}));
	});
	return {
		total: partitions.length,
		underMinimum: partitions.filter(({ isr, minInsyncZones }) => !spansZones(isr, {
			minInsyncZones,
			zoneOf
		})),
		narrow: partitions.filter((each) => {
			const target = targetOf(each);
			return zonesOf(target, zoneOf).length < Math.max(each.minInsyncZones, Math.min(target.length, available));
		})
	};
}
// packages/tools/admin-plans/src/first-records.ts
const PARTITIONS_AT_ONCE = 100;
const LAG_CHECK_MS = 20;
async function firstRecords(client, places, call, onMissing) {
	const found = /* @__PURE__ */ new Map();
	const signal = new Ending(call.signal);
	const late = () => signal.end(new MoldauError("TIMED_OUT", `not all records came in ${call.timeoutMs} ms`));
	const timer = client.ports.timers.after(call.timeoutMs, late);
	try {
		for (const round of roundsOf(places)) {
			const failure = await unlessRefused(call, readRound(client, round, {
				signal,
				found
			}));
			if (failure !== void 0) onMissing?.(signal.reason instanceof MoldauError ? signal.reason : failure);
			if (signal.aborted) break;
		}
	} finally {
		timer.cancel();
		signal.unlink();
	}
	return places.map((place) => found.get(place));
}
function roundsOf(places) {
	const rounds = [];
	const nextRounds = /* @__PURE__ */ new Map();
	let firstWithRoom = 0;
	for (const place of places) {
		const key = partitionKey(place);
		while (rounds[firstWithRoom]?.size === PARTITIONS_AT_ONCE) firstWithRoom++;
		const at = Math.max(firstWithRoom, nextRounds.get(key) ?? 0);
		rounds[at] = (rounds[at] ?? /* @__PURE__ */ new Map()).set(key, place);
		nextRounds.set(key, at + 1);
	}
	return rounds;
}
async function readRound(client, round, { signal, found }) {
	try {
		var _usingCtx$1 = _usingCtx();
		const open = new Map(round);
		const assignments = [...round.values()].map(({ topic, partition, offset }) => ({
			topic,
			partition,
			from: offset
		}));
		const consumer = _usingCtx$1.a(client.consumer({
			assignments,
			prefetchBytes: 1,
			onOffsetOutOfRange: "earliest",
			signal
		}));
		const settle = (name, record) => {
			const place = open.get(partitionKey(name));
			if (place === void 0) return;
			open.delete(partitionKey(name));
			found.set(place, record);
			consumer.pause([name]);
		};
		const batches = consumer.batches();
		let next = batches.next();
		while (open.size > 0) {
			const batch = await orNothingSoon(client, next);
			if (batch?.done === true) break;
			if (batch === void 0) for (const name of exhausted(consumer)) settle(name, "none");
			else {
				const [first] = batch.value.messages;
				if (first !== void 0) settle(batch.value, {
					offset: first.offset,
					timestamp: first.timestamp
				});
				if (open.size > 0) next = batches.next();
			}
		}
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
function exhausted(consumer) {
	return consumer.lag().filter(({ lag }) => lag === 0n);
}
function orNothingSoon({ ports }, work) {
	return new Promise((resolve, reject) => {
		const timer = ports.timers.after(LAG_CHECK_MS, () => resolve(void 0));
		work.finally(() => timer.cancel()).then(resolve, reject);
	});
}
// packages/tools/admin-plans/src/moves.ts
const MOVES_PER_REQUEST_MAX = 1e3;
async function alterMoves(admin, moves, call, onRefused) {
	for (let at = 0; at < moves.length; at += MOVES_PER_REQUEST_MAX) try {
		await admin.alterPartitionReassignments(moves.slice(at, at + MOVES_PER_REQUEST_MAX), call);
	} catch (failure) {
		if (!(failure instanceof PartialFailureError)) throw failure;
		for (const { name, error } of failure.outcomes) if (error !== void 0) onRefused(name, error);
	}
}
function setMoveRate(admin, bytesPerSecond, call) {
	const value = bytesPerSecond === void 0 ? void 0 : String(bytesPerSecond);
	return admin.alterConfigs([{
		type: "cluster",
		name: "",
		setting: REASSIGNMENT_RATE,
		value
	}], call);
}
// packages/tools/admin-plans/src/offset-ranges.ts
async function offsetRanges(admin, names, call) {
	const at = (end) => admin.listOffsets(names.map(({ topic, partition }) => ({
		topic,
		partition,
		at: end
	})), call);
	const [firsts, ends] = await Promise.all([at("earliest"), at("latest")]);
	return firsts.map(({ offset }, index) => ({
		earliest: offset,
		latest: present(ends[index], "end").offset
	}));
}
// packages/tools/admin-plans/src/replica-sizes.ts
const SIZES_TIMEOUT_MS = 3e3;
async function withSizes(admin, copies, call) {
	const topics = [...new Set(copies.map(({ topic }) => topic))];
	const answers = [...new Set(copies.flatMap(({ leaderId, copying }) => leaderId < 0 ? [] : [leaderId, ...copying]))].map(async (id) => [id, await sizesOn(admin, id, topics, call)]);
	const sizes = new Map(await Promise.all(answers));
	return copies.map((copy) => {
		const bytes = sizes.get(copy.leaderId)?.get(partitionKey(copy)) ?? null;
		const lacking = copy.copying.map((id) => {
			const held = sizes.get(id);
			return bytes === null || held === void 0 ? null : Math.max(0, bytes - (held.get(partitionKey(copy)) ?? 0));
		});
		return {
			...copy,
			bytes,
			bytesLeft: sumOf(lacking)
		};
	});
}
async function sizesOn(admin, brokerId, topics, call) {
	const timeoutMs = Math.min(call.timeoutMs, SIZES_TIMEOUT_MS);
	const replicas = await unlessRefused(call, admin.describeReplicaSizes(brokerId, topics, {
		...call,
		timeoutMs
	}));
	if (replicas instanceof MoldauError) return void 0;
	return new Map(replicas.map((replica) => [partitionKey(replica), replica.sizeBytes]));
}
function copyOf(topic, { partition, leaderId, addingReplicas, isr }) {
	return {
		topic,
		partition,
		leaderId,
		copying: addingReplicas.filter((id) => !isr.includes(id))
	};
}
function sumOf(amounts) {
	return amounts.reduce((sum, each) => sum === null || each === null ? null : sum + each, 0);
}
// packages/tools/admin-plans/src/seek-plan.ts
async function planSeek(admin, group, wanted, call) {
	const committed = new Map((group?.partitions ?? []).map((each) => [partitionKey(each), each.committedOffset]));
	const timed = wanted.flatMap(({ topic, partition, to }) => to.kind === "time" ? [{
		topic,
		partition,
		at: { timestamp: to.timestamp }
	}] : []);
	const [ranges, found] = await Promise.all([offsetRanges(admin, wanted, call), admin.listOffsets(timed, call)]);
	const atTime = new Map(found.map((each) => [partitionKey(each), each.offset]));
	return wanted.map((each, index) => {
		const range = present(ranges[index], "range");
		const from = committed.get(partitionKey(each)) ?? null;
		const target = offsetOf(each.to, {
			...range,
			from,
			atTime: atTime.get(partitionKey(each)) ?? -1n
		});
		return {
			topic: each.topic,
			partition: each.partition,
			...range,
			from,
			target,
			to: within(target, range)
		};
	});
}
function offsetOf(to, known) {
	switch (to.kind) {
		case "start": return known.earliest + to.plus;
		case "end": return known.latest - to.minus;
		case "offset": return to.offset;
		case "time": return known.atTime < 0n ? known.latest : known.atTime;
		case "shift": return (known.from ?? known.earliest) + to.by;
		default: return unreachable(to);
	}
}
function within(offset, { earliest, latest }) {
	if (offset < earliest) return earliest;
	return offset > latest ? latest : offset;
}
export { PlanError, VOTER_SILENT_MS, alterMoves, copyOf, firstRecords, isMoving, offsetRanges, partitionFindings, partitionsByKey, planBalance, planCancel, planDrain, planMoves, planSeek, serving, setMoveRate, silentVoters, sumOf, targetOf, unlessRefused, withSizes, zoneFindings };
