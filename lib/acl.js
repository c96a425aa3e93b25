import { unreachable } from "./base.js";
import { aclProblem, aclText } from "./replicas.js";
import { EXIT, counted, itemErrors, parsePrincipal, parseResource, usageError } from "./cli.js";
// packages/tools/cli/src/commands/acl.ts
const COLUMNS = [
	{
		header: "PRINCIPAL",
		value: (each) => each.principal
	},
	{
		header: "PERMISSION",
		value: (each) => each.permission
	},
	{
		header: "OPERATION",
		value: (each) => each.operation
	},
	{
		header: "TYPE",
		value: (each) => each.resourceType
	},
	{
		header: "NAME",
		value: (each) => each.resourceName
	},
	{
		header: "PATTERN",
		value: (each) => each.patternType
	},
	{
		header: "HOST",
		value: (each) => each.host
	}
];
async function createAcls(context, options) {
	const acls = combinations(options).map((each) => ({
		...each,
		host: each.host ?? "*"
	}));
	const problem = acls.map(aclProblem).find((each) => each !== void 0);
	if (problem !== void 0) throw usageError(problem);
	const listed = {
		kind: "CreatedAclList",
		columns: COLUMNS
	};
	try {
		if (context.options.dryRun === true) context.note("nothing was created: --dry-run");
		else await (await context.admin()).createAcls(acls, context.call);
		return await context.show({
			...listed,
			items: acls
		});
	} catch (error) {
		const partial = itemErrors(error);
		if (partial === void 0) throw error;
		const done = new Set(partial.done);
		return await context.show({
			...listed,
			items: acls.filter((_, index) => done.has(`acls[${index}]`)),
			errors: partial.errors
		});
	}
}
async function listAcls(context, resource, user) {
	const pattern = resource === void 0 ? void 0 : parseResource(resource);
	const filter = {
		...pattern,
		...pattern?.patternType === "literal" && { patternType: "match" },
		principal: user === void 0 ? void 0 : parsePrincipal(user)
	};
	const items = await (await context.admin()).describeAcls(filter, context.call);
	return await context.show({
		kind: "AclList",
		items,
		columns: COLUMNS
	});
}
async function deleteAcls(context, options) {
	const permission = options.deny === true ? "deny" : void 0;
	const filters = options.rights.length > 0 ? combinations(options) : clients(options).map((each) => ({
		...each,
		permission
	}));
	const admin = await context.admin();
	const found = (await Promise.all(filters.map((filter) => admin.describeAcls(filter, context.call)))).flat();
	const listed = {
		kind: "DeletedAclList",
		columns: COLUMNS
	};
	if (found.length === 0 || context.options.dryRun === true) {
		context.note(`nothing was deleted: ${found.length === 0 ? "there is no such ACL; see npx moldau acl list" : "--dry-run"}`);
		return await context.show({
			...listed,
			items: found
		});
	}
	if (context.options.yes !== true) for (const acl of found) context.note(aclText(acl));
	await context.confirm(`this deletes ${counted(found.length, "ACL")}`);
	return await context.show({
		...listed,
		items: await admin.deleteAcls(found, context.call)
	});
}
const CHECKED = [
	{
		header: "RESULT",
		value: (each) => each.allowed ? "allowed" : "denied"
	},
	{
		header: "PRINCIPAL",
		value: (each) => each.principal
	},
	{
		header: "OPERATION",
		value: (each) => each.operation
	},
	{
		header: "RESOURCE",
		value: (each) => `${each.resourceType} ${each.resourceName}`
	},
	{
		header: "HOST",
		value: (each) => each.host
	},
	{
		header: "RULE",
		value: ruleOf
	}
];
async function checkAcls(context, options) {
	const checks = combinations(options).map(({ principal, host, operation, resourceType, resourceName, patternType }) => {
		if (patternType === "prefixed" || operation === "all") throw usageError("a check needs one operation and one name, not --all or a prefix");
		return {
			principal,
			host,
			operation,
			resourceType,
			resourceName
		};
	});
	const admin = await context.admin();
	const items = [];
	for (const check of checks) {
		const decision = await admin.checkAccess(check, context.call);
		items.push({
			...check,
			...decision,
			acl: decision.acl ?? null
		});
	}
	await context.show({
		kind: "AccessDecisionList",
		items,
		columns: CHECKED
	});
	return items.every(({ allowed }) => allowed) ? EXIT.done : EXIT.no;
}
function ruleOf({ allowed, reason, acl }) {
	switch (reason) {
		case "acl": return acl === null ? "an ACL" : aclText(acl);
		case "super-user": return "the principal is in super.users";
		case "no-authorizer": return "authorizer.class.name is not set";
		case "no-matching-acl": return "the resource has ACLs, but none allows this";
		case "no-acl-found": return `the resource has no ACL, and allow.everyone.if.no.acl.found=${allowed}`;
		default: return unreachable(reason);
	}
}
function clients({ user, host: hosts }) {
	return user.flatMap((name) => (hosts ?? [void 0]).map((host) => ({
		principal: parsePrincipal(name),
		host
	})));
}
function combinations(options) {
	if (options.rights.length === 0) throw usageError("the operation is missing", "add one, such as --write orders or --read group:billing");
	const permission = options.deny === true ? "deny" : "allow";
	return clients(options).flatMap((client) => options.rights.map(({ operation, resource }) => ({
		...client,
		permission,
		operation,
		...parseResource(resource)
	})));
}
export { checkAcls, createAcls, deleteAcls, listAcls };
