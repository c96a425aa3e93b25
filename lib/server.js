import { runServer } from "./supervisor.js";
import { CliError, EXIT, packageVersion } from "./cli.js";
// packages/tools/cli/src/commands/server.ts
async function serve(context, { config, set = [] }) {
	let refusal;
	const code = await runServer({
		release: packageVersion(),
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
