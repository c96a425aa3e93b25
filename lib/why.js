import { parseDurationMs, printable } from "./base.js";
import { CLUSTER_EVENT_KINDS, MoldauError } from "./core.js";
import { CliError, EXIT, counted, durationText, parseTime, timeText, usageError, write } from "./cli.js";
// packages/tools/cli/src/output/explanation.ts
const TOPICS_SHOWN_MAX = 3;
const PARTITIONS_SHOWN_MAX = 8;
function explanationText(answer, nowMs) {
	const { problems, events, sinceMs, completeSinceMs, unanswered, hasEarlier } = answer;
	const from = timeText(Math.max(sinceMs, Math.min(completeSinceMs, events[0]?.timeMs ?? completeSinceMs)));
	return `${[
		problems.length === 0 ? "Nothing is wrong now." : "Wrong now:",
		...problems.flatMap((problem) => problemLines(problem, nowMs)),
		"",
		events.length === 0 ? `No events since ${from}.` : hasEarlier ? `The latest ${counted(events.length, "event")} (see --limit):` : `Events since ${from}:`,
		...events.flatMap(eventLines),
		...completeSinceMs > sinceMs && !hasEarlier ? ["", `The time line is complete from ${timeText(completeSinceMs)} on.`] : [],
		...unanswered.map(({ role, nodeId, reason }) => `The latest events of ${nodeId < 0 ? "the controllers" : `${role} ${nodeId}`} may be missing: ${reason}.`)
	].map(printable).join("\n")}\n`;
}
function problemLines(problem, nowMs) {
	const { kind, summary, cause, sinceMs, isSinceExact } = problem;
	const age = sinceMs === void 0 ? "" : `${durationText(Math.max(0, nowMs - sinceMs))} ago`;
	return [
		`  ${kind}: ${partitionsText(problem)}${summary}`,
		...sinceMs === void 0 ? [] : [`    since ${isSinceExact ? "" : "at least "}${timeText(sinceMs)}, ${age}`],
		...cause === "" ? [] : [`    cause: ${cause}`]
	];
}
function eventLines(event) {
	const { timeMs, lastTimeMs, count, groupId, summary, cause } = event;
	const about = groupId === "" ? partitionsText(event) : `group ${groupId}: `;
	const repeated = count > 1 ? `, ${counted(count, "time")} until ${timeText(lastTimeMs)}` : "";
	return [`  ${timeText(timeMs)}  ${about}${summary}${repeated}`, `    ${cause === "" ? "the cause is unknown" : `cause: ${cause}`}`];
}
function partitionsText({ topics, partitionCount }) {
	const shown = topics.slice(0, TOPICS_SHOWN_MAX).map(({ topic, partitions }) => ({
		topic,
		partitions: partitions.slice(0, PARTITIONS_SHOWN_MAX)
	}));
	const others = shown.reduce((left, { partitions }) => left - partitions.length, partitionCount);
	const names = shown.map(({ topic, partitions }) => `${topic}/${partitions.join(",")}`).join(" ");
	return names === "" ? "" : `${names}${others > 0 ? ` and ${counted(others, "other partition")}` : ""}: `;
}
// packages/tools/cli/src/commands/why.ts
const EVENTS_PER_PAGE_MAX = 1e3;
const GROUP_TOPICS_MAX = 20;
const SUBJECTS_HINT = "write topic NAME, topic NAME:PARTITION, group NAME, broker ID or controller ID";
async function why(context, words, options) {
	const subject = subjectOf(words);
	const nowMs = Date.now();
	const sinceMs = parseTime(parseDurationMs(options.since) === void 0 ? options.since : `-${options.since}`, nowMs);
	const filter = {
		...subject,
		sinceMs,
		kinds: options.kind?.map(kindOf)
	};
	const admin = await context.admin();
	const [problems, { next, ...page }] = await Promise.all([problemsOf(context, admin, subject), latestEvents(context, admin, filter, options.limit)]).catch(unlessUnavailable);
	if (problems.length + page.events.length === 0) await checkExists(context, admin, subject);
	const explanation = {
		problems,
		...page,
		events: [...page.events].reverse(),
		sinceMs,
		hasEarlier: next !== void 0
	};
	if (context.options.output !== "table") return await context.show({
		kind: "Explanation",
		columns: [],
		items: [explanation]
	});
	await write(context.io.stdout, explanationText(explanation, nowMs));
	return EXIT.done;
}
async function problemsOf(context, admin, subject) {
	const own = await admin.describeProblems(subject, context.call);
	const isOutOfReach = own.some(({ kind }) => [
		"offline",
		"no-active-controller",
		"coordinator-out-of-service"
	].includes(kind));
	if (subject.groupId === void 0 || isOutOfReach) return own;
	const [group] = (await admin.describeGroups([subject.groupId], context.call)).groups;
	const topics = [...new Set(group?.partitions.map(({ topic }) => topic))];
	if (topics.length > GROUP_TOPICS_MAX) context.note(`the group reads ${topics.length} topics; only the problems of the first ${GROUP_TOPICS_MAX} are shown`);
	const asked = topics.slice(0, GROUP_TOPICS_MAX).map((topic) => admin.describeProblems({ topic }, context.call));
	return [...own, ...(await Promise.all(asked)).flat().filter(({ partitionCount }) => partitionCount > 0)];
}
async function latestEvents(context, admin, filter, count) {
	const events = [];
	for (let after;;) {
		const limit = Math.min(count - events.length, EVENTS_PER_PAGE_MAX);
		const page = await admin.describeEvents({
			...filter,
			after,
			limit
		}, context.call);
		events.push(...page.events);
		if (page.next === void 0 || events.length >= count) return {
			...page,
			events
		};
		after = page.next;
	}
}
async function checkExists(context, admin, { topic, partition = 0, groupId, nodeId }) {
	if (groupId !== void 0) await admin.describeGroup(groupId, context.call);
	if (topic !== void 0) {
		const count = (await admin.describeTopics([topic], context.call))[0]?.partitions.length ?? 0;
		if (partition >= count) throw usageError(`topic ${topic} has partitions 0 to ${count - 1}, not ${partition}`);
	}
	if (nodeId === void 0) return;
	if ((await admin.describeCluster(context.call)).brokers.some(({ brokerId }) => brokerId === nodeId)) return;
	if ((await admin.describeQuorum(context.call)).voters.some((voter) => voter.nodeId === nodeId)) return;
	throw usageError(`there is no broker or controller ${nodeId}`, "list the brokers with npx moldau broker list");
}
function unlessUnavailable(error) {
	if (!(error instanceof MoldauError && error.code === "UNSUPPORTED_VERSION")) throw error;
	throw new CliError(error.code, `the time line is not available: ${error.message}`, {
		exitCode: EXIT.someFailed,
		hint: "it needs gRPC addresses of Moldau brokers of this version; npx moldau cluster health works with any cluster"
	});
}
function subjectOf({ subject, name }) {
	if (subject === void 0) return {};
	if (![
		"topic",
		"group",
		"broker",
		"controller"
	].includes(subject)) throw usageError(`${JSON.stringify(subject)} is not something that has events`, SUBJECTS_HINT);
	if (name === void 0) throw usageError(`it is not said which ${subject}`, SUBJECTS_HINT);
	if (subject === "group") return { groupId: name };
	if (subject === "topic") {
		const [, topic = name, number] = /^(.+)[:/](\d{1,9})$/.exec(name) ?? [];
		return {
			topic,
			partition: number === void 0 ? void 0 : Number(number)
		};
	}
	if (/^\d{1,10}$/.test(name)) return { nodeId: Number(name) };
	throw usageError(`${JSON.stringify(name)} is not the id of a ${subject}`, "write its node.id, such as 1");
}
function kindOf(text) {
	const kind = CLUSTER_EVENT_KINDS.find((each) => each === text);
	if (kind !== void 0) return kind;
	throw usageError(`there are no events of kind ${JSON.stringify(text)}`, `use ${CLUSTER_EVENT_KINDS.join(", ")}`);
}
export { why };
