import { present } from "./base.js";
import { MoldauError, delay, partitionKey, partsOf } from "./core.js";
import { BatchReader, LinkStore, appendMirrored, applyTopicPlan, checkClusters, compareTopics, configOf, copyConfigs, describeInState, describeMirrored, endOffsets, failureOf, inSource, isCopy, lagRecords, listCopies, listTopics, mapConcurrently, openSource, openTarget, partitionsOf, promoteMirrored, readLink, setConfigs, sourceTopics, statusOf, syncAcls, syncGroups, targetTopics, withConfigs, withDeadline } from "./mirror.js";
import { MIRROR_CONFIGS } from "./replicas.js";
import { _usingCtx } from "./usingCtx.js";
import { CliError, Table, counted, timeText, usageError } from "./cli.js";
// packages/services/mirror/src/operations/handover.ts
const SETTLE_MS = 500;
const LOOK_AGAIN_MS = 100;
const ENDS_MS_MAX = 3e3;
async function handOver(clusters, { link, store, note }, call) {
	const { source, target } = clusters;
	if (link.state === "paused") throw unplanned(`mirror ${link.name} is paused: resume it`);
	if (!statusOf(store, link.name, partsOf(target).ports.clock.wallMs()).isCopierRunning) throw unplanned(`no copier is running: start moldau mirror run ${link.name}`);
	const copies = await completeTopics(clusters, link, call);
	const originals = await withConfigs(source, await sourceTopics(source, link, call), call);
	const fenced = originals.filter((topic) => configOf(topic, "mirror.source.topic.id") === "");
	const isFenced = await fence(source, {
		topics: fenced,
		link,
		note
	}, call);
	try {
		await awaitEqualEnds(clusters, {
			originals,
			copies
		}, call);
		const mayChange = () => Promise.resolve(true);
		await syncAcls(clusters, {
			link,
			store,
			mayChange
		}, call);
		throwFirst(await syncGroups(clusters, {
			link,
			copies,
			mayChange
		}, call));
	} catch (error) {
		if (isFenced) await unfence(source, {
			topics: fenced,
			note
		}, { timeoutMs: call.timeoutMs });
		throw error;
	}
}
async function completeTopics(clusters, link, call) {
	const { target } = clusters;
	const plan = await compareTopics(clusters, link, await targetTopics(target, link, call), call);
	throwFirst(plan.blocked.filter(({ why }) => why !== "deleted"));
	throwFirst(await applyTopicPlan(target, plan, call));
	const copies = await listCopies(target, link, call);
	throwFirst(copies.map((copy) => ({
		topic: copy.name,
		message: configOf(copy, "mirror.error")
	})).filter(({ message }) => message !== ""));
	return copies;
}
async function fence(source, { topics, link, note }, call) {
	try {
		await setConfigs(source, topics, () => ({
			"mirror.state": "stopped",
			"mirror.link": link.name
		}), call);
		return true;
	} catch (error) {
		const failure = failureOf(error, call.signal);
		const isUnsupported = failure.code === "INVALID_CONFIG";
		note(`the source is not closed to producers (${isUnsupported ? "it has no read-only topics" : failure.message}): stop them yourself`);
		return !isUnsupported;
	}
}
async function unfence(source, { topics, note }, call) {
	try {
		await setConfigs(source, topics, () => ({
			"mirror.state": void 0,
			"mirror.link": void 0
		}), call);
	} catch (error) {
		note(`topics of the source may still be read-only (${failureOf(error, void 0).message}): run moldau topic config unset TOPIC mirror.state mirror.link there`);
	}
}
async function awaitEqualEnds({ source, target }, { originals, copies }, call) {
	const { clock, timers } = partsOf(target).ports;
	const deadlineMs = clock.nowMs() + call.timeoutMs;
	const once = {
		...call,
		timeoutMs: Math.min(call.timeoutMs, ENDS_MS_MAX)
	};
	const keys = originals.flatMap(partitionsOf).map(partitionKey);
	let settled;
	for (;;) {
		const copied = (await endOffsets(target, copies, once)).ends;
		const stable = (await endOffsets(source, originals, once, "stable")).ends;
		const { ends } = await endOffsets(source, originals, once);
		const obstacleOf = (key) => {
			const [end, copyEnd] = [ends.get(key), copied.get(key)];
			if (end === void 0 || copyEnd === void 0) return `${key} has no leader that answers`;
			if (end !== copyEnd) return `the copy of ${key} ends at offset ${copyEnd}, the source at ${end}`;
			if (stable.get(key) !== end) return `${key} has an open transaction`;
			return settled !== void 0 && settled.get(key) !== end ? `${key} is still written to` : void 0;
		};
		const obstacle = keys.map(obstacleOf).find((each) => each !== void 0);
		if (obstacle === void 0 && settled !== void 0) return;
		if (obstacle !== void 0 && clock.nowMs() >= deadlineMs) throw unplanned(`after ${call.timeoutMs} ms ${obstacle}: stop the producers, allow more time`);
		settled = obstacle === void 0 ? ends : void 0;
		await delay(timers, obstacle === void 0 ? SETTLE_MS : LOOK_AGAIN_MS, call.signal);
	}
}
function throwFirst([problem]) {
	if (problem !== void 0) throw unplanned(problem.topic === "" ? problem.message : `topic ${problem.topic}: ${problem.message}`);
}
function unplanned(why) {
	return new MoldauError("POLICY_VIOLATION", `nothing was failed over; ${why}; or use --force`);
}
// packages/services/mirror/src/operations/promotion.ts
function stopTopics(target, topics, call) {
	return setConfigs(target, topics, () => ({ "mirror.state": "stopped" }), call);
}
function finalEnds(target, topic, call) {
	return mapConcurrently(partitionsOf(topic), (at) => describeInState(target, at, "stopped", call));
}
async function promoteTopic(target, topic, call) {
	const partitions = partitionsOf(topic);
	await mapConcurrently(partitions, (at) => promoteMirrored(target, at, call));
	await setConfigs(target, [topic], () => Object.fromEntries(MIRROR_CONFIGS.map(({ name }) => [name, void 0])), call);
	await mapConcurrently(partitions, (at) => describeInState(target, at, "none", call));
}
// packages/services/mirror/src/operations/failover.ts
const SOURCE_MS = 2e3;
async function failOver(options, call) {
	try {
		var _usingCtx$3 = _usingCtx();
		const { name, target, note } = options;
		const store = _usingCtx$3.a(await LinkStore.open(target, call));
		let link = store.link(name);
		if (!options.isForced && (link.state === "active" || link.state === "paused")) await handOver({
			source: options.source,
			target
		}, {
			link,
			store,
			note
		}, call);
		await store.refresh(call);
		const { partitions: reported } = statusOf(store, name, partsOf(target).ports.clock.wallMs());
		link = {
			...link,
			state: "failing-over"
		};
		await store.putLink(link, call);
		const copies = await listCopies(target, link, call);
		await stopTopics(target, copies, call);
		const failures = [];
		const aborted = /* @__PURE__ */ new Map();
		const points = new Map(link.failoverPoints.map((point) => [point.topicId, point]));
		const stopped = await eachTopic(copies, {
			failures,
			call
		}, async (copy) => {
			const ends = await finalEnds(target, copy, call);
			const { name: topic, topicId } = copy;
			for (const [partition, end] of ends.entries()) aborted.set(partitionKey({
				topic,
				partition
			}), end.openTransactions);
			if (!points.has(topicId)) points.set(topicId, {
				topic,
				topicId,
				sourceTopicId: inSource(copy).topicId,
				endOffsets: ends.map(({ endOffset }) => endOffset)
			});
		});
		link = {
			...link,
			failoverPoints: [...points.values()].sort((left, right) => left.topic < right.topic ? -1 : 1)
		};
		await store.putLink(link, call);
		const [recovery] = await Promise.all([recoveryPoints(options, {
			points: link.failoverPoints,
			reported,
			aborted
		}, call), eachTopic(stopped, {
			failures,
			call
		}, (copy) => promoteTopic(target, copy, call))]);
		if (failures.length > 0) throw unfinished(link, failures);
		await store.putLink({
			...link,
			state: "failed-over"
		}, call);
		return recovery;
	} catch (_) {
		_usingCtx$3.e = _;
	} finally {
		await _usingCtx$3.d();
	}
}
async function recoveryPoints({ source, target }, of, call) {
	const askedMs = partsOf(target).ports.clock.wallMs();
	const originals = of.points.map((each) => ({
		name: each.topic,
		topicId: each.sourceTopicId,
		partitionCount: each.endOffsets.length
	}));
	const found = source && await endOffsets(source, originals, {
		...call,
		timeoutMs: SOURCE_MS
	});
	const reported = new Map(of.reported.map((each) => [partitionKey(each), each]));
	return of.points.flatMap(({ topic, endOffsets: ends }) => ends.map((end, partition) => {
		const key = partitionKey({
			topic,
			partition
		});
		const [sourceEnd, last] = [found?.ends.get(key), reported.get(key)];
		return {
			topic,
			partition,
			endOffset: end,
			missingRecords: lagRecords({
				sourceEnd: sourceEnd ?? last?.sourceEndOffset ?? -1,
				copyEnd: end
			}),
			isExact: sourceEnd !== void 0,
			completeMs: sourceEnd === end ? askedMs : last?.completeMs ?? null,
			abortedTransactions: of.aborted.get(key) ?? 0
		};
	}));
}
async function eachTopic(topics, { failures, call }, work) {
	return (await mapConcurrently(topics, async (topic) => {
		try {
			await work(topic);
			return [topic];
		} catch (error) {
			failures.push(`${topic.name}: ${failureOf(error, call.signal).message}`);
			return [];
		}
	})).flat();
}
function unfinished({ name }, failures) {
	const message = `the failover of ${name} has not ended for ${failures.length} of its topics (${failures[0]}); the others are writable. Run it again`;
	return new MoldauError("REQUEST_TIMED_OUT", message);
}
// packages/services/mirror/src/operations/drill.ts
const TAIL_OFFSETS = 100;
const TAIL_BYTES = 262144;
async function drill(clusters, name, call) {
	const { target } = clusters;
	const { clock } = partsOf(target).ports;
	const store = await LinkStore.open(target, call);
	const link = store.link(name);
	const copies = await listCopies(target, link, call);
	if (copies.length === 0) throw new MoldauError("POLICY_VIOLATION", `mirror ${name} has no copies to fail over`);
	await store.refresh(call);
	const startedMs = clock.wallMs();
	const { partitions: reported } = statusOf(store, name, startedMs);
	const partitions = copies.flatMap(partitionsOf);
	const ends = new Map(await mapConcurrently(partitions, async (at) => [partitionKey(at), await describeMirrored(target, at, call)]));
	const endOf = (at) => present(ends.get(partitionKey(at)), "the end of a copy");
	const points = await recoveryPoints(clusters, {
		points: copies.map((copy) => ({
			topic: copy.name,
			topicId: copy.topicId,
			sourceTopicId: inSource(copy).topicId,
			endOffsets: partitionsOf(copy).map((at) => endOf(at).endOffset)
		})),
		reported,
		aborted: new Map([...ends].map(([key, { openTransactions }]) => [key, openTransactions]))
	}, call);
	const prefix = `__drill.${name}.`;
	await deleteStandIns(target, prefix, call);
	try {
		const standIns = await mapConcurrently([...copies.entries()], ([index, copy]) => createStandIn(target, {
			name: `${prefix}${index}`,
			link: name,
			copy,
			endOf
		}, call));
		const beganMs = clock.nowMs();
		await failOverAndWrite(target, standIns, call);
		return {
			points,
			startedMs,
			recoveryMs: Math.round(clock.nowMs() - beganMs)
		};
	} finally {
		await deleteStandIns(target, prefix, { timeoutMs: call.timeoutMs });
	}
}
async function createStandIn(target, of, call) {
	const { name, copy } = of;
	const wanted = {
		name,
		partitions: copy.partitionCount,
		configs: copyConfigs(of.link, copy.topicId)
	};
	const { topicId } = present((await target.admin().createTopics([wanted], call))[0], "the created topic");
	const reader = new BatchReader(partsOf(target));
	try {
		await mapConcurrently(partitionsOf(copy), async (at) => {
			const { logStartOffset, endOffset, lastBatch } = of.endOf(at);
			if (lastBatch === void 0) return;
			const offset = Math.max(logStartOffset, endOffset - TAIL_OFFSETS);
			const subscription = reader.subscribe({
				...at,
				offset,
				creditBytes: TAIL_BYTES
			});
			const { records } = await withDeadline(target, call, (signal) => subscription.take(signal));
			subscription.close();
			await appendMirrored(target, {
				...at,
				topic: name,
				topicId
			}, {
				expectedEnd: 0,
				records,
				logStartOffset: offset
			}, call);
		});
	} finally {
		reader.close();
	}
	return {
		name,
		topicId,
		partitionCount: copy.partitionCount
	};
}
async function failOverAndWrite(target, topics, call) {
	await stopTopics(target, topics, call);
	await mapConcurrently(topics, (topic) => finalEnds(target, topic, call));
	await mapConcurrently(topics, (topic) => promoteTopic(target, topic, call));
	const producer = target.producer();
	const probe = {
		key: Uint8Array.of(0),
		value: Uint8Array.of(0)
	};
	try {
		await withDeadline(target, call, () => Promise.all(topics.flatMap(partitionsOf).map(({ topic, partition }) => producer.send(topic, {
			...probe,
			partition
		}))));
	} finally {
		await producer.close({ drain: false });
	}
}
async function deleteStandIns(target, prefix, call) {
	const names = (await listTopics(target, call)).topics.map(({ name }) => name).filter((name) => name.startsWith(prefix));
	if (names.length > 0) await target.admin().deleteTopics(names, call);
}
// packages/services/mirror/src/operations/failback.ts
async function planFailback(clusters, wanted, call) {
	const { source, target } = clusters;
	const { name } = wanted;
	const sourceClusterId = await checkClusters(clusters, call);
	const oldStore = await LinkStore.open(source, call);
	const old = oldStore.find(name);
	if (old?.state !== "failed-over" || old.sourceClusterId !== (await target.admin().describeCluster(call)).clusterId) {
		const message = `the source has no mirror ${name} of this cluster that has failed over: run failback on the old source, and name the cluster that took over as the source`;
		throw new MoldauError("RESOURCE_NOT_FOUND", message);
	}
	const own = (await LinkStore.open(target, call)).find(name);
	if (own !== void 0 && own.state !== "failed-over") throw new MoldauError("DUPLICATE_RESOURCE", `this cluster has a mirror ${name} that is ${own.state}: see moldau mirror status`);
	const link = {
		...old,
		...wanted,
		state: "active",
		sourceClusterId,
		failoverPoints: []
	};
	const promoted = new Set((await sourceTopics(source, link, call)).map(({ topicId }) => topicId));
	const points = new Map(old.failoverPoints.filter(({ topicId }) => promoted.has(topicId)).map((each) => [each.sourceTopicId, each]));
	const topics = (await targetTopics(target, link, call)).flatMap((topic) => {
		const point = points.get(topic.topicId);
		return point === void 0 || isCopy(topic, link) ? [] : [{
			...topic,
			point
		}];
	});
	const surplus = await mapConcurrently(topics, async (topic) => surplusOf(topic.point, await mapConcurrently(partitionsOf(topic), (at) => describeMirrored(target, at, call))));
	return {
		link,
		acls: oldStore.acls(name),
		topics,
		surplus: surplus.flat()
	};
}
async function failBack(clusters, plan, call) {
	try {
		var _usingCtx$2 = _usingCtx();
		const { target } = clusters;
		const { link, topics } = plan;
		await stopTopics(target, topics, call);
		const surplus = (await mapConcurrently(topics, async (topic) => surplusOf(topic.point, await finalEnds(target, topic, call)))).flat();
		const shown = new Map(plan.surplus.map((each) => [partitionKey(each), each.endOffset]));
		const unseen = surplus.find((each) => shown.get(partitionKey(each)) !== each.endOffset);
		if (unseen !== void 0) {
			const message = `${partitionKey(unseen)} got more records meanwhile, so nothing was dropped. The topics are read-only now: run failback again`;
			throw new MoldauError("POLICY_VIOLATION", message);
		}
		const dropped = new Set(surplus.map(({ topic }) => topic));
		if (dropped.size > 0) await target.admin().deleteTopics([...dropped], call);
		const kept = topics.filter(({ name }) => !dropped.has(name));
		await setConfigs(target, kept, ({ point }) => copyConfigs(link.name, point.topicId), call);
		const store = _usingCtx$2.a(new LinkStore(target));
		await store.create(call);
		await store.remove(link.name, call);
		await store.putAcls(link.name, plan.acls, call);
		await store.putLink(link, call);
		await applyTopicPlan(target, await compareTopics(clusters, link, await targetTopics(target, link, call), call), call);
	} catch (_) {
		_usingCtx$2.e = _;
	} finally {
		await _usingCtx$2.d();
	}
}
function surplusOf({ topic, endOffsets }, ends) {
	return ends.map(({ endOffset }, partition) => ({
		topic,
		partition,
		startOffset: endOffsets[partition] ?? 0,
		endOffset
	})).filter(({ startOffset, endOffset }) => endOffset > startOffset);
}
// packages/tools/cli/src/commands/mirror/recovery.ts
const POINTS = [
	{
		header: "TOPIC",
		value: (each) => each.topic
	},
	{
		header: "PARTITION",
		value: (each) => each.partition,
		right: true
	},
	{
		header: "END",
		value: (each) => each.endOffset,
		right: true
	},
	{
		header: "MISSING",
		value: (each) => `${each.missingRecords}${each.isExact ? "" : "+"}`,
		right: true
	},
	{
		header: "COMPLETE-UNTIL",
		value: (each) => each.completeMs === null ? "-" : timeText(each.completeMs)
	},
	{
		header: "ABORTED",
		value: (each) => each.abortedTransactions,
		right: true
	}
];
const SURPLUS = [
	{
		header: "TOPIC",
		value: (each) => each.topic
	},
	{
		header: "PARTITION",
		value: (each) => each.partition,
		right: true
	},
	{
		header: "FROM",
		value: (each) => each.startOffset,
		right: true
	},
	{
		header: "END",
		value: (each) => each.endOffset,
		right: true
	},
	{
		header: "RECORDS",
		value: (each) => each.endOffset - each.startOffset,
		right: true
	}
];
async function failOverMirror(context, name, options) {
	try {
		var _usingCtx$1 = _usingCtx();
		const kind = "RecoveryPointList";
		const target = await openTarget(context);
		const link = await readLink(target, name, context.call);
		const isForced = options.force === true;
		const source = _usingCtx$1.a(isForced ? await sourceIfAny(context, options, link) : (await openSource(context, options, link)).client);
		const what = isForced ? `this ends mirror ${name} at once: records that are not copied yet will be missing, and the source stays writable` : `this ends mirror ${name}: the topics of the source become read-only, and their copies writable`;
		if (context.options.dryRun === true) {
			context.note(`${what}: --dry-run, nothing was changed; see also moldau mirror drill`);
			return await context.show({
				kind,
				items: [],
				columns: POINTS
			});
		}
		await context.confirm(what);
		const startedMs = context.io.nowMs();
		const items = await failOver({
			name,
			target,
			note: (text) => context.note(text),
			...isForced || source === void 0 ? {
				isForced: true,
				source
			} : {
				isForced,
				source
			}
		}, context.call);
		context.note(`failed over in ${Math.round(context.io.nowMs() - startedMs)} ms; ${missingText(items)}`);
		return await context.show({
			kind,
			items,
			columns: POINTS
		});
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function drillMirror(context, name, options) {
	try {
		var _usingCtx3 = _usingCtx();
		if (context.options.dryRun === true) throw usageError("a drill creates and deletes temporary topics", "leave out --dry-run");
		const target = await openTarget(context);
		const { points, startedMs, recoveryMs } = await drill({
			source: _usingCtx3.a(await sourceIfAny(context, options, await readLink(target, name, context.call))),
			target
		}, name, context.call);
		const oldestMs = points.reduce((oldest, { completeMs }) => Math.min(oldest, completeMs ?? -Infinity), startedMs);
		const age = oldestMs === -Infinity ? "" : `, from the last ${((startedMs - oldestMs) / 1e3).toFixed(1)} s at most`;
		context.note(`recovery point: ${missingText(points)}${age}`);
		context.note(`recovery time: temporary topics with ${counted(points.length, "partition")} were writable after ${recoveryMs} ms`);
		const items = points.map((point) => ({
			...point,
			recoveryMs
		}));
		return await context.show({
			kind: "DrillList",
			items,
			columns: [...POINTS, {
				header: "RECOVERY-MS",
				value: () => recoveryMs,
				right: true
			}]
		});
	} catch (_) {
		_usingCtx3.e = _;
	} finally {
		await _usingCtx3.d();
	}
}
async function failBackMirror(context, name, options) {
	try {
		var _usingCtx4 = _usingCtx();
		const { client, named } = await openSource(context, options);
		const clusters = {
			source: _usingCtx4.a(client),
			target: await openTarget(context)
		};
		const plan = await planFailback(clusters, {
			name,
			...named
		}, context.call);
		const { surplus, topics } = plan;
		const count = surplus.reduce((sum, { startOffset, endOffset }) => sum + endOffset - startOffset, 0);
		const dropped = new Set(surplus.map(({ topic }) => topic));
		const loss = `, and drops ${counted(count, "record")} that only this cluster has: it deletes ${counted(dropped.size, "topic")} here to copy all again`;
		const what = `this turns ${counted(topics.length, "topic")} of this cluster into read-only copies${count > 0 ? loss : ""}`;
		if (context.options.dryRun === true) context.note(`${what}: --dry-run, nothing was changed`);
		else {
			if (count > 0 && context.options.yes !== true) context.io.stderr.write(new Table(SURPLUS, { headers: true }).rows(surplus));
			await context.confirm(what, count > 0 ? {
				text: name,
				what: "the name of the mirror"
			} : void 0);
			await failBack(clusters, plan, context.call);
			context.note(`to copy, keep this running: moldau mirror run ${name}; to move the producers back: moldau mirror failover ${name}`);
		}
		return await context.show({
			kind: "DroppedRecordsList",
			items: surplus,
			columns: SURPLUS
		});
	} catch (_) {
		_usingCtx4.e = _;
	} finally {
		await _usingCtx4.d();
	}
}
async function sourceIfAny(context, options, link) {
	try {
		return (await openSource(context, options, link)).client;
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		context.note(`the source is not asked for its ends: ${error.message}`);
		return;
	}
}
function missingText(points) {
	const missing = counted(points.reduce((sum, each) => sum + each.missingRecords, 0), "record");
	return points.every(({ isExact }) => isExact) ? `${missing} missing` : `at least ${missing} missing (the source does not answer)`;
}
export { drillMirror, failBackMirror, failOverMirror };
