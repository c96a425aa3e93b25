import { usageError } from "./cli.js";
import { ProfileStore, addressList, bootstrapAddresses, readCommandConfig, securityOf } from "./cli-connection.js";
// packages/cli/src/connection/target.ts
async function findTarget(options, io, note) {
	if (options.commandConfig !== void 0) return await configuredTarget(options.commandConfig, options, io);
	const { MOLDAU_BOOTSTRAP_SERVER, MOLDAU_PROFILE } = io.env;
	const isExplicit = options.profile !== void 0;
	const named = options.bootstrapServer ?? (isExplicit ? void 0 : MOLDAU_BOOTSTRAP_SERVER);
	const store = new ProfileStore(io.env);
	const name = options.profile ?? (MOLDAU_PROFILE || await store.current());
	if (name !== void 0) {
		const profile = await store.read(name);
		const own = withSchemes(profile.bootstrapServer);
		const bootstrap = named ? withSchemes(named) : own;
		const foreign = bootstrap.find((address) => !own.includes(address));
		if (foreign === void 0) return {
			bootstrap,
			security: await securityOf(profile, io),
			profile: name
		};
		const problem = `${foreign} is not an address of profile ${name}`;
		if (isExplicit) throw usageError(problem, "leave out -b, or create a profile for this address");
		note(`${problem}: connecting without the profile`);
	}
	return {
		bootstrap: await bootstrapAddresses(named, io),
		security: {}
	};
}
async function configuredTarget(file, options, io) {
	if (options.profile !== void 0) throw usageError("--profile and --command-config exclude each other");
	const { bootstrapServer, security } = await readCommandConfig(file, io);
	const named = options.bootstrapServer ?? bootstrapServer ?? io.env["MOLDAU_BOOTSTRAP_SERVER"];
	if (!named) throw usageError(`${file} has no bootstrap.servers`, "add -b kafka://HOST:PORT");
	return {
		bootstrap: await bootstrapAddresses(named, io),
		security
	};
}
function withSchemes(list) {
	const addresses = addressList(list);
	const [scheme = ""] = /^.*:\/\//.exec(addresses[0] ?? "") ?? [];
	return addresses.map((address) => address.includes("://") ? address : scheme + address);
}
export { findTarget };
