import { bytesPerSecond, settings, usageError } from "./cli.js";
import { InvalidArgumentError } from "commander";
// packages/libraries/client/src/admin/quota-types.ts
const QUOTA_NAMES = [
	"producer_byte_rate",
	"consumer_byte_rate",
	"request_percentage",
	"controller_mutation_rate",
	"connection_creation_rate"
];
// packages/tools/cli/src/commands/quota.ts
const QUOTAS = {
	kind: "QuotaList",
	columns: [
		{
			header: "USER",
			value: ({ entity }) => partText(entity.user)
		},
		{
			header: "CLIENT-ID",
			value: ({ entity }) => partText(entity.clientId)
		},
		{
			header: "IP",
			value: ({ entity }) => partText(entity.ip)
		},
		{
			header: "QUOTA",
			value: ({ quota }) => quota
		},
		{
			header: "VALUE",
			value: ({ value }) => value ?? "",
			right: true
		}
	]
};
async function listQuotas(context, options) {
	const found = await (await context.admin()).describeQuotas(entityOf(options), context.call);
	return await context.show({
		...QUOTAS,
		items: found.flatMap(rowsOf)
	});
}
function setQuotas(context, options, texts) {
	const values = settings(texts).map(([name, text]) => [quotaName(name), quotaValue(name, text)]);
	return change(context, {
		entity: entityOf(options),
		values: Object.fromEntries(values)
	});
}
function unsetQuotas(context, options, names) {
	const values = names.map((name) => [quotaName(name), null]);
	return change(context, {
		entity: entityOf(options),
		values: Object.fromEntries(values)
	});
}
async function change(context, alteration) {
	if (Object.keys(alteration.entity).length === 0) throw usageError("it is not said whose quota this is", "add --user, --client-id, --ip or one of their defaults");
	const validateOnly = context.options.dryRun === true;
	await (await context.admin()).alterQuotas([alteration], {
		...context.call,
		validateOnly
	});
	if (validateOnly) context.note("nothing was changed: --dry-run");
	return await context.show({
		...QUOTAS,
		items: rowsOf(alteration)
	});
}
function entityOf({ user, defaultUser, clientId, defaultClientId, ip, defaultIp }) {
	return Object.fromEntries(Object.entries({
		user: defaultUser ? null : user,
		clientId: defaultClientId ? null : clientId,
		ip: defaultIp ? null : ip
	}).filter(([, name]) => name !== void 0));
}
function rowsOf({ entity, values }) {
	return Object.entries(values).map(([quota, value]) => ({
		entity,
		quota,
		value
	}));
}
function quotaName(name) {
	const found = QUOTA_NAMES.find((each) => each === name);
	if (found === void 0) throw usageError(`there is no quota ${JSON.stringify(name)}`, `use ${QUOTA_NAMES.join(", ")}`);
	return found;
}
function quotaValue(name, text) {
	const problem = `${JSON.stringify(text)} is not a value of ${name}`;
	if (!name.endsWith("_byte_rate")) {
		if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
		throw usageError(problem, "write a number above 0");
	}
	try {
		return bytesPerSecond(text);
	} catch (error) {
		if (error instanceof InvalidArgumentError) throw usageError(problem, "write bytes per second, such as 10MiB or 800000");
		throw error;
	}
}
function partText(name) {
	return name === null ? "<default>" : name ?? "";
}
export { QUOTA_NAMES, listQuotas, setQuotas, unsetQuotas };
