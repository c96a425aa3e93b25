import { usageError } from "./cli.js";
// packages/tools/cli/src/commands/config.ts
function wordsOf({ type, name }) {
	return type === "cluster" ? {
		subject: "the cluster",
		command: "cluster config get"
	} : {
		subject: `a ${type}`,
		command: `${type} config get ${name}`
	};
}
async function getConfig(context, target, wanted) {
	const [described] = await (await context.admin()).describeConfigs([target], context.call);
	const entries = described?.entries ?? [];
	const unknown = wanted.find((setting) => !entries.some((entry) => entry.name === setting));
	if (unknown !== void 0) {
		const { subject, command } = wordsOf(target);
		throw usageError(`${subject} has no setting ${unknown}`, `npx moldau ${command}`);
	}
	return await context.show({
		kind: "ConfigList",
		items: entries.filter((entry) => wanted.length === 0 || wanted.includes(entry.name)),
		columns: [
			{
				header: "NAME",
				value: (entry) => entry.name
			},
			{
				header: "VALUE",
				value: (entry) => entry.value
			},
			{
				header: "SOURCE",
				value: (entry) => entry.source
			}
		]
	});
}
async function changeConfig(context, target, changes) {
	const validateOnly = context.options.dryRun ?? false;
	const unset = changes.filter(([, value]) => value === void 0).map(([setting]) => setting);
	if (target.type === "cluster" && unset.length > 0 && !validateOnly) await context.confirm(`this resets ${unset.join(", ")} of the whole cluster to the default`);
	const admin = await context.admin();
	const alterations = changes.map(([setting, value]) => ({
		...target,
		setting,
		value
	}));
	await admin.alterConfigs(alterations, {
		...context.call,
		validateOnly
	});
	if (validateOnly) context.note("nothing was changed: --dry-run");
	return await context.show({
		kind: "ConfigChangeList",
		items: changes.map(([setting, value]) => ({
			name: setting,
			value: value ?? null
		})),
		columns: [{
			header: "NAME",
			value: (change) => change.name
		}, {
			header: "VALUE",
			value: (change) => change.value ?? "(default)"
		}]
	});
}
export { changeConfig, getConfig };
