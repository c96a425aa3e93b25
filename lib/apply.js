import { savedText, unreachable } from "./base.js";
import { aclProblem, aclText } from "./replicas.js";
import { CliError, EXIT, OPERATION_FLAGS, counted, parsePrincipal, parseResource, usageError } from "./cli.js";
import { readSecret, readSmallText } from "./cli-commands.js";
import { Fields, parseJson } from "./fields.js";
import { targetOf } from "./admin-plans.js";
import path from "node:path";
import { setTimeout } from "node:timers/promises";
// packages/tools/cli/src/input/declaration.ts
const ITEMS_MAX = 1e3;
const COUNT = {
	min: 1,
	max: 2 ** 31 - 1
};
function readDeclaration(text, file) {
	const fields = new Fields(parseJson(text, file), file);
	const declaration = {
		config: fields.settings("config"),
		topics: fields.list("topics", ITEMS_MAX).map(topicOf),
		users: fields.list("users", ITEMS_MAX).map(userOf)
	};
	fields.end();
	for (const list of ["topics", "users"]) {
		const names = declaration[list].map(({ name }) => name);
		const twice = names.find((name, index) => names.indexOf(name) < index);
		if (twice !== void 0) throw usageError(`${file}: ${list} has ${twice} twice`);
	}
	return declaration;
}
function topicOf(fields) {
	const count = (name) => fields.has(name) ? fields.integer(name, COUNT) : void 0;
	const topic = {
		name: fields.text("name"),
		partitions: count("partitions"),
		replicationFactor: count("replicationFactor"),
		config: fields.settings("config")
	};
	fields.end();
	return topic;
}
function userOf(fields) {
	const name = fields.text("name");
	if (name === parsePrincipal(name)) throw usageError(`write the user ${name} without User:`);
	const acls = fields.list("acls", ITEMS_MAX).map((each) => aclOf(each, parsePrincipal(name)));
	const passwordEnv = fields.text("passwordEnv", "") || void 0;
	fields.end();
	return {
		name,
		passwordEnv,
		acls: fields.has("acls") ? acls : void 0
	};
}
function aclOf(fields, principal) {
	const acl = {
		principal,
		operation: fields.choice("operation", [...OPERATION_FLAGS.keys()]),
		...parseResource(fields.text("resource")),
		host: fields.text("host", "*"),
		permission: fields.flag("deny") ? "deny" : "allow"
	};
	fields.end();
	const problem = aclProblem(acl);
	if (problem !== void 0) throw usageError(`${principal}: ${problem}`);
	return acl;
}
// packages/tools/cli/src/commands/apply-plan.ts
const CLUSTER = {
	type: "cluster",
	name: ""
};
function planChanges({ config, topics, users }, present) {
	const declaredAcls = users.flatMap(({ acls }) => acls ?? []);
	const owners = new Set(users.filter(({ acls }) => acls !== void 0).map(({ name }) => parsePrincipal(name)));
	const ownedAcls = present.acls.filter(({ principal }) => owners.has(principal));
	return [
		...configChanges(CLUSTER, config, present),
		...topics.flatMap((topic) => topicChanges(topic, present)),
		...without(declaredAcls, ownedAcls).map((acl) => ({
			kind: "create-acl",
			acl
		})),
		...users.flatMap(({ name, passwordEnv }) => passwordEnv === void 0 ? [] : [{
			kind: "set-password",
			name,
			passwordEnv
		}]),
		...without(ownedAcls, declaredAcls).map((acl) => ({
			kind: "delete-acl",
			acl
		}))
	];
}
function topicChanges(topic, present) {
	const { name, config } = topic;
	const found = present.topics.find((each) => each.name === name)?.partitions;
	if (found === void 0) return [{
		kind: "create-topic",
		topic
	}];
	const { partitions = found.length, replicationFactor } = topic;
	if (partitions < found.length) throw usageError(`topic ${name} has ${found.length} partitions, and cannot shrink to ${partitions}: nothing was changed`, `declare ${found.length} partitions`);
	const other = found.map((each) => targetOf(each).length).find((factor) => factor !== replicationFactor);
	if (replicationFactor !== void 0 && other !== void 0) throw usageError(`topic ${name} has the replication factor ${other}, not ${replicationFactor}: nothing was changed`, `move its replicas first: npx moldau reassign apply ${name} -r ${replicationFactor}`);
	return [...partitions > found.length ? [{
		kind: "add-partitions",
		name,
		partitions
	}] : [], ...configChanges({
		type: "topic",
		name
	}, config, present)];
}
function configChanges(target, config, { configs }) {
	const entries = configs.find(({ type, name }) => type === target.type && name === target.name)?.entries ?? [];
	const own = new Map(entries.filter(({ source }) => source === target.type).map(({ name, value }) => [name, value]));
	const different = Object.entries(config).filter(([name, value]) => own.get(name) !== value);
	return different.length === 0 ? [] : [{
		kind: "set-config",
		target,
		config: Object.fromEntries(different)
	}];
}
function without(acls, others) {
	const excluded = new Set(others.map(aclText));
	return acls.filter((acl) => !excluded.has(aclText(acl)));
}
// packages/tools/cli/src/commands/apply.ts
const CHANGES = {
	kind: "ChangeList",
	columns: [{
		header: "CHANGE",
		value: ({ change }) => change
	}, {
		header: "SUBJECT",
		value: ({ subject }) => subject
	}]
};
const BROKERS_POLL_MS = 250;
async function applyFile(context, file, { brokers = 1 }) {
	const declared = readDeclaration(await readSmallText(path.resolve(context.io.directory, file), savedText), file);
	const admin = await context.admin();
	const changes = planChanges(declared, await describe(context, admin, declared));
	const steps = [];
	for (const change of changes) steps.push({
		change: change.kind,
		...await stepOf(context, admin, change)
	});
	if (context.options.dryRun === true) {
		context.note("nothing was changed: --dry-run");
		return await context.show({
			...CHANGES,
			items: steps.map(({ change, subject }) => ({
				change,
				subject
			}))
		});
	}
	const deletions = steps.filter(({ change }) => change === "delete-acl");
	if (deletions.length > 0) {
		if (context.options.yes !== true) for (const { subject } of deletions) context.note(subject);
		await context.confirm(`this deletes ${counted(deletions.length, "ACL")} that ${file} does not have`);
	}
	if (changes.some(({ kind }) => kind === "create-topic" || kind === "add-partitions")) await untilBrokersRun(context, admin, brokers);
	const listing = context.listing(CHANGES);
	for (const { change, subject, run } of steps) {
		await run();
		await listing.add([{
			change,
			subject
		}]);
	}
	return await listing.end();
}
async function describe({ call }, admin, { config, topics, users }) {
	const names = new Set(topics.map(({ name }) => name));
	const found = (await admin.describeTopics([], call)).filter(({ name }) => names.has(name));
	const targets = found.map(({ name }) => ({
		type: "topic",
		name
	}));
	if (Object.keys(config).length > 0) targets.push(CLUSTER);
	return {
		topics: found,
		configs: targets.length === 0 ? [] : await admin.describeConfigs(targets, call),
		acls: users.some(({ acls }) => acls !== void 0) ? await admin.describeAcls({}, call) : []
	};
}
async function stepOf({ call, io }, admin, change) {
	switch (change.kind) {
		case "set-config": {
			const { target } = change;
			const alterations = Object.entries(change.config).map(([setting, value]) => ({
				...target,
				setting,
				value
			}));
			const values = alterations.map(({ setting, value }) => `${setting}=${value}`).join(" ");
			return {
				subject: `${target.type === "cluster" ? "cluster" : `topic ${target.name}`}: ${values}`,
				run: () => admin.alterConfigs(alterations, call)
			};
		}
		case "create-topic": {
			const { config, ...topic } = change.topic;
			return {
				subject: topic.name,
				run: () => admin.createTopics([{
					...topic,
					configs: config
				}], call)
			};
		}
		case "add-partitions": {
			const { name, partitions } = change;
			return {
				subject: `${name}: to ${partitions}`,
				run: () => admin.createPartitions([{
					name,
					partitions
				}], call)
			};
		}
		case "set-password": {
			const { name, passwordEnv } = change;
			const password = await readSecret(`password of ${name}`, { env: passwordEnv }, io);
			return {
				subject: name,
				run: () => admin.setPassword({
					name,
					password
				}, call)
			};
		}
		case "create-acl": return {
			subject: aclText(change.acl),
			run: () => admin.createAcls([change.acl], call)
		};
		case "delete-acl": return {
			subject: aclText(change.acl),
			run: () => admin.deleteAcls([change.acl], call)
		};
		default: return unreachable(change);
	}
}
async function untilBrokersRun({ call, io }, admin, wanted) {
	const deadlineMs = io.nowMs() + call.timeoutMs;
	for (;;) {
		const running = (await admin.describeCluster(call)).brokers.filter(({ fenced }) => !fenced).length;
		if (running >= wanted) return;
		if (io.nowMs() >= deadlineMs) throw new CliError("TIMED_OUT", `only ${running} of ${wanted} brokers run: nothing was changed`, {
			exitCode: EXIT.unreachable,
			hint: "see which are missing with npx moldau broker list"
		});
		await setTimeout(BROKERS_POLL_MS);
	}
}
export { applyFile };
