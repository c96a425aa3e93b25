import { EXIT } from "./cli.js";
// packages/tools/cli/src/commands/may-stop.ts
async function mayStop(context, nodeId, { wait }) {
	const admin = await context.admin();
	const options = {
		...context.call,
		validateOnly: context.options.dryRun
	};
	let answer = await admin.mayStop(nodeId, options);
	if (!answer.allowed && wait === true) {
		context.note(`waiting for up to ${context.options.timeout}: ${answer.reasons[0]}`);
		answer = await admin.mayStop(nodeId, {
			...options,
			wait
		});
	}
	if (context.options.output === "table") await context.show({
		kind: "StopAnswer",
		items: findingsOf(nodeId, answer),
		columns: [{
			header: "ANSWER",
			value: ({ kind }) => kind
		}, {
			header: "DETAIL",
			value: ({ detail }) => detail
		}]
	});
	else await context.show({
		kind: "StopAnswer",
		items: [{
			nodeId,
			...answer
		}],
		columns: []
	});
	return answer.allowed ? EXIT.done : EXIT.no;
}
function findingsOf(nodeId, { allowed, reasons, warnings, reservedMs }) {
	const when = reservedMs > 0 ? ` within ${Math.floor(reservedMs / 1e3)} s` : "; nothing is reserved";
	return [
		allowed ? {
			kind: "yes",
			detail: `node ${nodeId} may stop${when}`
		} : {
			kind: "no",
			detail: `node ${nodeId} must not stop now`
		},
		...reasons.map((detail) => ({
			kind: "reason",
			detail
		})),
		...warnings.map((detail) => ({
			kind: "warning",
			detail
		}))
	];
}
export { mayStop };
