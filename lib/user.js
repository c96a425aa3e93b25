import { CliError, EXIT, inUtf8, textOf, usageError } from "./cli.js";
import { SECRET_BYTES_MAX, inputUpTo, readSecret } from "./cli-commands.js";
// packages/tools/cli/src/commands/user.ts
const USERS = {
	kind: "UserList",
	columns: [
		{
			header: "USER",
			value: ({ name }) => name
		},
		{
			header: "MECHANISMS",
			value: ({ credentials }) => credentials.map(({ mechanism }) => mechanism).join(",")
		},
		{
			header: "ITERATIONS",
			value: ({ credentials }) => credentials.map(({ iterations }) => iterations).join(",")
		}
	]
};
async function listUsers(context) {
	return await context.show({
		...USERS,
		items: await (await context.admin()).describeUsers([], context.call)
	});
}
async function createUser(context, name, options) {
	if ((await (await context.admin()).describeUsers([], context.call)).some((user) => user.name === name)) throw new CliError("DUPLICATE_RESOURCE", `user ${name} already exists`, {
		exitCode: EXIT.someFailed,
		hint: "change the password with npx moldau user passwd NAME"
	});
	return await setPassword(context, name, options);
}
async function changePassword(context, name, options) {
	await (await context.admin()).describeUsers([name], context.call);
	return await setPassword(context, name, options);
}
async function deleteUsers(context, names) {
	const admin = await context.admin();
	const items = await admin.describeUsers(names, context.call);
	const what = `this deletes the passwords of ${names.join(", ")}; their ACLs and delegation tokens stay`;
	const listed = {
		...USERS,
		kind: "DeletedUserList"
	};
	if (context.options.dryRun === true) {
		context.note(`${what}: --dry-run, nothing was deleted`);
		return await context.show({
			...listed,
			items: []
		});
	}
	await context.confirm(what);
	await admin.deleteUsers(names, context.call);
	return await context.show({
		...listed,
		items
	});
}
async function setPassword(context, name, options) {
	if (context.options.dryRun === true) {
		context.note("nothing was changed: --dry-run");
		return await context.show({
			...USERS,
			items: []
		});
	}
	const { mechanism, iterations, passwordEnv } = options;
	const wanted = {
		name,
		password: await newPassword(context, name, passwordEnv),
		mechanisms: mechanism && [mechanism],
		iterations
	};
	return await context.show({
		...USERS,
		items: [await (await context.admin()).setPassword(wanted, context.call)]
	});
}
async function newPassword({ io }, name, env) {
	if (env === void 0 && io.stdin.isTTY !== true) {
		const line = textOf(await inputUpTo(inUtf8(io.stdin), SECRET_BYTES_MAX, "the password")).replace(/[\r\n]{1,2}$/, "");
		if (/^[^\r\n]+$/.test(line)) return line;
		throw usageError("standard input must hold the password as one line", "or name a variable with --password-env");
	}
	const password = await readSecret(`new password of ${name}`, { env }, io);
	if (env !== void 0 || password === await readSecret("same password again", {}, io)) return password;
	throw usageError("the two passwords differ: nothing was changed");
}
export { changePassword, createUser, deleteUsers, listUsers };
