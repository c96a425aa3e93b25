import { COMPATIBILITY_LEVELS, MODES } from "./registry-client.js";
import { usageError } from "./cli.js";
import { unlessMissing, withRegistry } from "./cli-commands.js";
// packages/tools/cli/src/commands/schema/settings.ts
function compatibility(context, subject, flags) {
	const call = () => ({
		...context.call,
		subject
	});
	return withRegistry(context, flags, (registry) => showOrChange(context, subject, flags, {
		kind: "SchemaCompatibility",
		name: "compatibility",
		values: COMPATIBILITY_LEVELS,
		read: async (defaultToGlobal) => (await registry.config({
			...call(),
			defaultToGlobal
		})).compatibilityLevel,
		write: (compatibilityLevel) => registry.setConfig({ compatibilityLevel }, call()),
		reset: () => registry.deleteConfig(call())
	}));
}
function mode(context, subject, flags) {
	const call = () => ({
		...context.call,
		subject
	});
	return withRegistry(context, flags, (registry) => showOrChange(context, subject, flags, {
		kind: "SchemaMode",
		name: "mode",
		values: MODES,
		read: (defaultToGlobal) => registry.mode({
			...call(),
			defaultToGlobal
		}),
		write: (value) => registry.setMode(value, {
			...call(),
			force: flags.force
		}),
		reset: () => registry.deleteMode(call())
	}));
}
async function showOrChange(context, subject, { set, reset = false }, setting) {
	const wanted = setting.values.find((each) => each === set?.toUpperCase().replaceAll("-", "_"));
	if (set !== void 0 && reset) throw usageError("give --set or --reset, not both");
	if (set !== void 0 && wanted === void 0) throw usageError(`--set must be one of ${setting.values.join(", ")}`);
	if (context.options.dryRun === true && (wanted !== void 0 || reset)) context.note(`nothing was changed: --dry-run; the ${setting.name} would become ${wanted ?? "the default"}`);
	else if (wanted !== void 0) await setting.write(wanted);
	else if (reset) await unlessMissing(setting.reset());
	const value = await setting.read(true);
	const inherited = subject !== void 0 && await unlessMissing(setting.read(false)) !== value;
	return await context.show({
		kind: setting.kind,
		items: [{
			subject: subject ?? null,
			[setting.name]: value,
			inherited
		}],
		columns: [
			{
				header: "SUBJECT",
				value: () => subject ?? "(registry)"
			},
			{
				header: setting.name.toUpperCase(),
				value: () => value ?? ""
			},
			{
				header: "INHERITED",
				value: () => inherited
			}
		]
	});
}
export { compatibility, mode };
