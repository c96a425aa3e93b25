import { CliError, EXIT } from "./cli.js";
// packages/server/src/index.ts
async function runServer(options) {
	return await (await import("./run-server.js")).runServer(options);
}
// packages/cli/src/commands/server.ts
async function serve(context, { config, set = [] }) {
	let refusal;
	const code = await runServer({
		...config !== void 0 && { configFile: config },
		sets: set,
		env: context.io.env,
		onRefused: (message) => {
			refusal = message;
		}
	});
	if (refusal !== void 0) throw new CliError("FAILED", refusal, { exitCode: EXIT.someFailed });
	await context.showNothing("ServerRun");
	return code;
}
export { serve };
