import { counted, timeText } from "./cli.js";
// packages/tools/cli/src/commands/transaction.ts
async function listTransactions(context) {
	const items = await (await context.admin()).listTransactions(context.call);
	return await context.show({
		kind: "TransactionList",
		items,
		columns: [
			{
				header: "ID",
				value: (each) => each.transactionalId
			},
			{
				header: "STATE",
				value: (each) => each.state
			},
			{
				header: "PRODUCER",
				value: (each) => each.producerId,
				right: true
			}
		]
	});
}
const DESCRIPTION = [
	{
		header: "ID",
		value: (each) => each.transactionalId
	},
	{
		header: "STATE",
		value: (each) => each.state
	},
	{
		header: "STARTED",
		value: (each) => each.startedMs === null ? "-" : timeText(each.startedMs)
	},
	{
		header: "TIMEOUT",
		value: (each) => `${each.timeoutMs} ms`,
		right: true
	},
	{
		header: "PRODUCER",
		value: (each) => each.producerId,
		right: true
	},
	{
		header: "EPOCH",
		value: (each) => each.producerEpoch,
		right: true
	},
	{
		header: "COORDINATOR",
		value: (each) => each.coordinatorId,
		right: true
	},
	{
		header: "PARTITIONS",
		value: ({ partitions }) => partitions.map(({ topic, partition }) => `${topic}/${partition}`).join(",")
	}
];
async function describeTransaction(context, transactionalId) {
	const found = await (await context.admin()).describeTransaction(transactionalId, context.call);
	const items = [{
		...found,
		startedMs: found.startedMs ?? null
	}];
	return await context.show({
		kind: "TransactionDescriptionList",
		items,
		columns: DESCRIPTION
	});
}
const ABORTED = [{
	header: "ID",
	value: (each) => each.transactionalId
}];
async function abortTransaction(context, transactionalId) {
	const kind = "AbortedTransactionList";
	const admin = await context.admin();
	const { state, partitions } = await admin.describeTransaction(transactionalId, context.call);
	const what = `this aborts the transaction of ${transactionalId} (${state}, ${counted(partitions.length, "partition")}) and stops its producer`;
	if (context.options.dryRun === true) {
		context.note(`${what}: --dry-run, nothing was aborted`);
		return await context.show({
			kind,
			items: [],
			columns: ABORTED
		});
	}
	if (state === "Ongoing") await context.confirm(what);
	await admin.abortTransaction(transactionalId, context.call);
	return await context.show({
		kind,
		items: [{ transactionalId }],
		columns: ABORTED
	});
}
export { abortTransaction, describeTransaction, listTransactions };
