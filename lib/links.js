import { changeLink, createLink, deleteLink, listMirrors, openSource, openTarget, readLink } from "./mirror.js";
import { _usingCtx } from "./usingCtx.js";
// packages/tools/cli/src/commands/mirror/links.ts
const COPIES = [{
	header: "TOPIC",
	value: (each) => each.topic
}, {
	header: "PARTITIONS",
	value: (each) => each.partitions,
	right: true
}];
async function createMirror(context, name, options) {
	try {
		var _usingCtx$1 = _usingCtx();
		const { topics, groups, acls: copiesAcls, throttle: bytesPerSecondMax } = options;
		const validateOnly = context.options.dryRun === true;
		const { client, named } = await openSource(context, options);
		const source = _usingCtx$1.a(client);
		const target = await openTarget(context);
		const link = {
			name,
			...named,
			topics,
			groups,
			copiesAcls,
			bytesPerSecondMax
		};
		const created = await createLink({
			source,
			target
		}, link, {
			...context.call,
			validateOnly
		});
		if (created.length === 0) context.note("no topic of the source matches yet");
		context.note(validateOnly ? "--dry-run, nothing was created" : `to copy, keep this running: moldau mirror run ${name}`);
		const items = created.map(({ name: topic, partitions = 0 }) => ({
			topic,
			partitions
		}));
		return await context.show({
			kind: "MirroredTopicList",
			items,
			columns: COPIES
		});
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function changeMirror(context, name, change) {
	const target = await openTarget(context);
	if (context.options.dryRun === true) {
		await readLink(target, name, context.call);
		context.note("--dry-run, nothing was changed");
	} else await changeLink(target, name, change, context.call);
	return await listMirrors(context, name);
}
async function deleteMirror(context, name) {
	const target = await openTarget(context);
	await deleteLink(target, name, {
		...context.call,
		validateOnly: true
	});
	const what = `this deletes mirror ${name} and its failover points, which a failback needs`;
	const isDry = context.options.dryRun === true;
	if (isDry) context.note(`${what}: --dry-run, nothing was deleted`);
	else {
		await context.confirm(what);
		await deleteLink(target, name, context.call);
	}
	return await context.show({
		kind: "DeletedMirrorList",
		items: isDry ? [] : [{ name }],
		columns: [{
			header: "MIRROR",
			value: (each) => each.name
		}]
	});
}
export { changeMirror, createMirror, deleteMirror };
