import { CliError, usageError } from "./cli.js";
import { ProfileStore, addressList, checkProfile, filesOf, hasTls, mechanismOf, readCommandConfig, readSmallFile } from "./cli-commands.js";
// packages/tools/cli/src/commands/profile.ts
const PROFILES = {
	kind: "ProfileList",
	columns: [
		{
			header: "PROFILE",
			value: ({ name }) => name
		},
		{
			header: "CURRENT",
			value: ({ current }) => current ? "yes" : "no"
		},
		{
			header: "ADDRESSES",
			value: ({ addresses }) => addresses.join(",")
		},
		{
			header: "TLS",
			value: ({ tls }) => tls === null ? "" : tls ? "yes" : "no"
		},
		{
			header: "LOGIN",
			value: ({ login, commandConfig }) => login ?? commandConfig ?? ""
		},
		{
			header: "USER",
			value: ({ user }) => user ?? ""
		}
	]
};
async function createProfile(context, name, options) {
	const { io } = context;
	const { commandConfig } = context.options;
	const config = commandConfig === void 0 ? void 0 : await readCommandConfig(commandConfig, io);
	const bootstrapServer = context.options.bootstrapServer ?? config?.bootstrapServer;
	const given = {
		...bootstrapServer && { bootstrapServer },
		...config && { commandConfig },
		...options
	};
	checkProfile(given);
	const files = filesOf(given, io.directory);
	for (const file of Object.values(files)) await readSmallFile(file);
	const profile = {
		...given,
		...files
	};
	const store = new ProfileStore(io.env);
	const row = rowOf(name, profile, await currentOf(context, store));
	if (!isDryRun(context)) {
		if (store.names().includes(name)) await context.confirm(`this replaces profile ${name}`);
		store.write(name, profile);
		if (!row.current) context.note(`use it with --profile ${name}, or always: npx moldau profile use ${name}`);
	}
	return await context.show({
		...PROFILES,
		items: [row]
	});
}
async function useProfile(context, name, { none = false }) {
	if (none === (name !== void 0)) throw usageError("give either the name of a profile or --none");
	const store = new ProfileStore(context.io.env);
	if (name !== void 0) await store.read(name);
	if (!isDryRun(context)) store.use(name);
	for (const variable of ["MOLDAU_PROFILE", "MOLDAU_BOOTSTRAP_SERVER"]) if (context.io.env[variable]) context.note(`${variable} is set, and takes precedence in this shell`);
	return await listProfiles(context);
}
async function listProfiles(context) {
	const store = new ProfileStore(context.io.env);
	const current = await currentOf(context, store);
	const items = [];
	const errors = [];
	for (const name of store.names()) try {
		items.push(rowOf(name, await store.read(name), current));
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		errors.push({
			name,
			code: error.code,
			message: error.message,
			hint: error.hint
		});
	}
	return await context.show({
		...PROFILES,
		items,
		errors
	});
}
async function deleteProfile(context, name) {
	const store = new ProfileStore(context.io.env);
	store.mustHave(name);
	if (!isDryRun(context)) {
		await context.confirm(`this deletes profile ${name}`);
		await store.delete(name);
	}
	return await listProfiles(context);
}
async function currentOf({ io }, store) {
	return io.env["MOLDAU_PROFILE"] || await store.current();
}
function isDryRun(context) {
	if (context.options.dryRun === true) context.note("nothing was changed: --dry-run");
	return context.options.dryRun === true;
}
function rowOf(name, profile, current) {
	const { user = null, commandConfig = null } = profile;
	return {
		name,
		current: name === current,
		addresses: addressList(profile.bootstrapServer),
		tls: commandConfig === null ? hasTls(profile) : null,
		login: mechanismOf(profile) ?? (profile.cert === void 0 ? null : "certificate"),
		user,
		commandConfig
	};
}
export { createProfile, deleteProfile, listProfiles, useProfile };
