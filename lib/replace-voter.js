import { VOTER_SILENT_MS } from "./admin-plans.js";
import { CliError, EXIT } from "./cli.js";
import { describeQuorum } from "./cli-commands.js";
// packages/tools/cli/src/commands/replace-voter.ts
async function replaceVoter(context, { id }) {
	const admin = await context.admin();
	const quorum = await admin.describeQuorum(context.call);
	const lost = quorum.voters.find(({ nodeId }) => nodeId === id);
	const { directoryId, address } = successorOf(quorum, id, lost);
	const instead = lost === void 0 ? "" : `; its directory ${lost.directoryId} is given up for good`;
	if (await context.mayChange(`controller ${id} at ${address} votes with directory ${directoryId}${instead}`)) {
		if (lost !== void 0) {
			await admin.removeVoter({
				nodeId: id,
				directoryId: lost.directoryId
			}, context.call);
			context.note(`directory ${lost.directoryId} no longer votes; if the next step fails, run this command again`);
		}
		await admin.addVoter({
			nodeId: id,
			directoryId,
			address
		}, context.call);
		context.note(`controller ${id} is a voter again`);
	}
	return await describeQuorum(context);
}
function successorOf({ observers }, id, lost) {
	const [successor] = observers.filter((each) => each.nodeId === id && silentMs(each) <= 5e3).sort((left, right) => silentMs(left) - silentMs(right));
	if (successor === void 0) throw new CliError("FAILED", `controller ${id} does not follow the quorum with a new directory`, {
		exitCode: EXIT.someFailed,
		hint: "start it with an empty metadata.log.dir; npx moldau cluster quorum then shows it as an observer"
	});
	const aliveMs = lost?.address === successor.address ? silentMs(successor) : VOTER_SILENT_MS;
	if (lost === void 0 || silentMs(lost) > aliveMs) return successor;
	throw new CliError("FAILED", `controller ${id} still votes with directory ${lost.directoryId} at ${lost.address}`, {
		exitCode: EXIT.someFailed,
		hint: "if that directory is to be given up, stop its process and try again in a few seconds"
	});
}
function silentMs({ lastContactMs }) {
	return lastContactMs < 0 ? Number.POSITIVE_INFINITY : lastContactMs;
}
export { replaceVoter };
