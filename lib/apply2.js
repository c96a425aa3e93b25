import { present } from "./base.js";
import { entriesIn, forEachName, listIn, readDefinitions, restClient, textIn } from "./cli-commands.js";
// packages/tools/cli/src/commands/connect/apply.ts
const HIDDEN = "[hidden]";
const DIFFERENCES = {
	kind: "ConnectorChangeList",
	columns: [
		{
			header: "CONNECTOR",
			value: ({ connector }) => connector
		},
		{
			header: "CHANGE",
			value: ({ change }) => change
		},
		{
			header: "SETTING",
			value: ({ setting }) => setting
		},
		{
			header: "OLD",
			value: ({ old }) => old ?? ""
		},
		{
			header: "NEW",
			value: (difference) => difference.new ?? ""
		}
	]
};
async function validate(context, options) {
	const { checked, errors } = await check(context, options);
	return await context.show({
		kind: "ConnectorValidationList",
		items: checked.map(({ name, problems }) => ({
			name,
			valid: problems.length === 0
		})),
		errors,
		columns: [{
			header: "CONNECTOR",
			value: ({ name }) => name
		}, {
			header: "VALID",
			value: ({ valid }) => valid
		}]
	});
}
async function apply(context, options) {
	const { rest, checked, errors } = await check(context, options);
	if (errors.length > 0) {
		context.note("nothing was changed");
		return await context.show({
			...DIFFERENCES,
			items: [],
			errors
		});
	}
	const existing = new Map(entriesIn(await rest("GET", ["connectors"], { query: "expand=info" })));
	const listing = context.listing(DIFFERENCES);
	for (const connector of checked) {
		const { name, initialState } = connector;
		const current = existing.has(name) ? new Map(entriesIn(existing.get(name), "info", "config").map(([setting, value]) => [setting, String(value)])) : void 0;
		const differences = differencesOf(connector, current);
		const config = Object.fromEntries(connector.config);
		if (differences.length === 0) context.note(`${name} is unchanged`);
		else if (context.options.dryRun !== true) {
			if (current === void 0) await rest("POST", ["connectors"], { body: {
				name,
				config,
				initial_state: initialState
			} });
			else await rest("PUT", [
				"connectors",
				name,
				"config"
			], { body: config });
		}
		await listing.add(differences);
	}
	if (context.options.dryRun === true) context.note("nothing was changed: --dry-run");
	return await listing.end();
}
function differencesOf({ name, config, visible }, current) {
	return [.../* @__PURE__ */ new Set([...config.keys(), ...current?.keys() ?? []])].filter((setting) => setting !== "name" && config.get(setting) !== current?.get(setting)).map((setting) => {
		const shown = (value) => value && (visible.has(setting) ? withoutPassword(value) : HIDDEN);
		return {
			connector: name,
			change: current === void 0 ? "create" : !current.has(setting) ? "add" : config.has(setting) ? "change" : "remove",
			setting,
			old: shown(current?.get(setting)),
			new: shown(config.get(setting))
		};
	});
}
function withoutPassword(value) {
	return value.replace(/(:\/\/[^/:@]*:)[^/]*@/g, `$1${HIDDEN}@`).replace(/(password=)[^&;]*/gi, `$1${HIDDEN}`);
}
async function check(context, options) {
	const definitions = new Map((await readDefinitions(context.io.directory, options.file)).map((each) => [each.name, each]));
	const rest = await restClient(context, options);
	const { items, errors } = await forEachName([...definitions.keys()], (name) => checkOne(context, rest, present(definitions.get(name), "a definition")));
	return {
		rest,
		checked: items,
		errors: [...errors, ...items.flatMap(({ problems }) => problems)]
	};
}
async function checkOne(context, rest, definition) {
	const { name, config } = definition;
	const plugin = config.get("connector.class")?.trim() ?? "";
	const fields = listIn(await rest("PUT", [
		"connector-plugins",
		plugin,
		"config",
		"validate"
	], { body: Object.fromEntries(config) }), "configs");
	const types = new Map(fields.map((field) => [textIn(field, "definition", "name"), textIn(field, "definition", "type")]));
	for (const setting of config.keys()) if (!types.has(setting)) context.note(`${name}: the worker does not know the setting ${setting}`);
	const problems = fields.flatMap((field) => listIn(field, "value", "errors").map((problem) => ({
		name,
		code: "INVALID_CONFIG",
		message: `${name}: ${textIn(field, "value", "name")}: ${textIn(problem)}`
	})));
	return {
		...definition,
		problems,
		visible: new Set([...types].flatMap(([setting, type]) => type === "PASSWORD" ? [] : [setting]))
	};
}
export { apply, validate };
