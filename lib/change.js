import { CliError, EXIT, counted } from "./cli.js";
import { readSchemaFile, unlessMissing, versionOf, withRegistry } from "./cli-commands.js";
// packages/tools/cli/src/commands/schema/change.ts
function register(context, subject, flags) {
	return withRegistry(context, flags, async (registry) => context.show({
		kind: "SchemaRegistration",
		items: [await registration(context, registry, subject, flags)],
		columns: [
			{
				header: "SUBJECT",
				value: (item) => item.subject
			},
			{
				header: "VERSION",
				value: ({ version }) => version ?? "-",
				right: true
			},
			{
				header: "ID",
				value: ({ id }) => id ?? "-",
				right: true
			},
			{
				header: "RESULT",
				value: ({ result }) => result
			}
		]
	}));
}
function remove(context, { subject, version }, flags) {
	const permanent = flags.permanent === true;
	return withRegistry(context, flags, async (registry) => {
		const name = version === void 0 ? void 0 : versionOf(version);
		const one = name && (await registry.version(subject, name, {
			...context.call,
			deleted: permanent
		})).version;
		const versions = one ? [one] : await registry.versions(subject, {
			...context.call,
			deleted: permanent
		});
		const what = `${one ? `version ${one}` : counted(versions.length, "version")} of ${subject}`;
		const question = permanent ? `this removes ${what} permanently, and records with these schemas may become unreadable` : `this soft-deletes ${what}`;
		if (await context.mayChange(question)) {
			const live = await unlessMissing(registry.versions(subject, context.call)) ?? [];
			const send = (isPermanent) => {
				const options = {
					...context.call,
					permanent: isPermanent
				};
				return one ? registry.deleteVersion(subject, one, options) : registry.deleteSubject(subject, options);
			};
			if (!permanent || versions.some((each) => live.includes(each))) await send(false);
			if (permanent) await send(true);
		}
		return await context.show({
			kind: "SchemaDeletionList",
			items: versions.map((each) => ({
				subject,
				version: each,
				permanent
			})),
			columns: [
				{
					header: "SUBJECT",
					value: (item) => item.subject
				},
				{
					header: "VERSION",
					value: (item) => item.version,
					right: true
				},
				{
					header: "PERMANENT",
					value: (item) => item.permanent
				}
			]
		});
	});
}
async function registration(context, registry, subject, flags) {
	const schema = await readSchemaFile(context, {
		registry,
		subject
	}, flags);
	const call = () => ({
		...context.call,
		normalize: flags.normalize
	});
	const before = await unlessMissing(registry.lookup(subject, schema, call()));
	const { id = before?.id, asVersion = before?.version } = flags;
	if (before !== void 0 && id === before.id && asVersion === before.version) return {
		subject,
		version: before.version,
		id: before.id,
		result: "unchanged"
	};
	if (context.options.dryRun !== true) {
		const given = await registry.register(subject, schema, {
			...call(),
			id: flags.id,
			version: flags.asVersion
		});
		return {
			subject,
			version: flags.asVersion ?? (await registry.lookup(subject, schema, call())).version,
			id: given,
			result: "registered"
		};
	}
	const mode = await registry.mode({
		...context.call,
		subject
	});
	const refusal = (problem) => new CliError("OPERATION_NOT_PERMITTED", problem, { exitCode: EXIT.someFailed });
	if (mode.startsWith("READONLY")) throw refusal(`${subject} has the mode ${mode}`);
	if (mode === "IMPORT" !== (flags.id !== void 0)) throw refusal(`${subject} has the mode ${mode}: give --id in the mode IMPORT, and in no other`);
	if (mode !== "IMPORT" && flags.asVersion !== void 0) {
		const next = ((await unlessMissing(registry.versions(subject, {
			...context.call,
			deleted: true
		})))?.at(-1) ?? 0) + 1;
		if (flags.asVersion !== next) throw refusal(`the next version of ${subject} is ${next}, not ${flags.asVersion}`);
	}
	const { isCompatible, messages } = await registry.checkCompatibility(subject, schema, call());
	if (!isCompatible && mode !== "IMPORT") throw new CliError("INCOMPATIBLE_SCHEMA", ["the schema is incompatible", ...messages].join("\n"), { exitCode: EXIT.someFailed });
	context.note("nothing was changed: --dry-run");
	return {
		subject,
		version: flags.asVersion ?? null,
		id: flags.id ?? null,
		result: "would register"
	};
}
export { register, remove };
