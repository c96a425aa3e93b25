import { runServer } from "./node.js";
import { parseArgs } from "node:util";
// packages/cluster/server/src/main.ts
const { values } = parseArgs({ options: {
	config: { type: "string" },
	set: {
		type: "string",
		multiple: true,
		default: []
	}
} });
const code = await runServer({
	...values.config !== void 0 && { configFile: values.config },
	sets: values.set,
	env: process.env,
	onRefused: (message) => void process.stderr.write(`moldau server: ${message}\n`)
});
process.exit(code);
export {};
