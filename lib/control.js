import { counted } from "./cli.js";
import { forEachName, restClient } from "./cli-commands.js";
// packages/tools/cli/src/commands/connect/control.ts
async function control(context, verb, names, options) {
	const rest = await restClient(context, options);
	const found = await forEachName(names, (name) => rest("GET", [
		"connectors",
		name,
		"status"
	]).then(() => name));
	const isDryRun = context.options.dryRun === true;
	if (isDryRun) context.note("nothing was changed: --dry-run");
	else if (verb === "delete" && found.items.length > 0) await context.confirm(`this deletes ${counted(found.items.length, "connector")}: ${found.items.join(", ")}`);
	const send = (name) => {
		if (verb === "delete") return rest("DELETE", ["connectors", name]);
		if (verb !== "restart") return rest("PUT", [
			"connectors",
			name,
			verb
		]);
		return rest("POST", [
			"connectors",
			name,
			verb
		], { query: `includeTasks=true&onlyFailed=${options.failed === true}` });
	};
	const { items, errors } = await forEachName(found.items, async (name) => {
		if (!isDryRun) await send(name);
		return {
			name,
			action: verb
		};
	});
	return await context.show({
		kind: "ConnectorActionList",
		items,
		errors: [...found.errors, ...errors],
		columns: [{
			header: "CONNECTOR",
			value: ({ name }) => name
		}, {
			header: "ACTION",
			value: ({ action }) => action
		}]
	});
}
export { control };
