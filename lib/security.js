import { KeyStoreError, readKeyStore } from "./core.js";
import { DevError, DevUsageError } from "./supervisor.js";
import { timeText } from "./cli.js";
import { existsSync } from "node:fs";
import path from "node:path";
import { mkdir, readFile, readdir, rename, writeFile } from "node:fs/promises";
import { isIP } from "node:net";
import { KeyObject, X509Certificate, createPrivateKey, randomBytes, webcrypto } from "node:crypto";
// packages/tools/local-cluster/src/authority/certificates.ts
const NODE_UNIT = "moldau-nodes";
const ALGORITHM = {
	name: "ECDSA",
	namedCurve: "P-256",
	hash: "SHA-256"
};
const BACKDATED_MS = 36e5;
async function makeCertificate(request, issuer) {
	const x509 = await library();
	const { kind, commonName, hosts = [], validToMs } = request;
	const { publicKey, privateKey } = await webcrypto.subtle.generateKey(ALGORITHM, true, ["sign", "verify"]);
	const parent = issuer && new x509.X509Certificate(issuer.cert);
	const subject = new x509.Name([...kind === "node" ? [{ OU: [NODE_UNIT] }] : [], { CN: [commonName] }]);
	const { keyCertSign, cRLSign, digitalSignature } = x509.KeyUsageFlags;
	const { serverAuth, clientAuth } = x509.ExtendedKeyUsage;
	const isAuthority = kind === "authority";
	const names = hosts.map((value) => ({
		type: isIP(value) === 0 ? "dns" : "ip",
		value
	}));
	const certificate = await x509.X509CertificateGenerator.create({
		serialNumber: `01${randomBytes(15).toString("hex")}`,
		subject,
		issuer: parent?.subjectName ?? subject,
		notBefore: /* @__PURE__ */ new Date(Date.now() - BACKDATED_MS),
		notAfter: new Date(Math.min(validToMs, parent?.notAfter.getTime() ?? validToMs)),
		publicKey,
		signingKey: issuer === void 0 ? privateKey : await signingKeyOf(issuer),
		signingAlgorithm: ALGORITHM,
		extensions: [
			new x509.BasicConstraintsExtension(isAuthority, void 0, true),
			new x509.KeyUsagesExtension(isAuthority ? keyCertSign | cRLSign : digitalSignature, true),
			await x509.SubjectKeyIdentifierExtension.create(publicKey),
			await x509.AuthorityKeyIdentifierExtension.create(parent?.publicKey ?? publicKey),
			...isAuthority ? [] : [new x509.ExtendedKeyUsageExtension(kind === "node" ? [serverAuth, clientAuth] : [clientAuth])],
			...names.length === 0 ? [] : [new x509.SubjectAlternativeNameExtension(names)]
		]
	});
	return {
		key: KeyObject.from(privateKey).export({
			type: "pkcs8",
			format: "pem"
		}).toString(),
		cert: `${certificate.toString("pem")}\n`
	};
}
async function hostsOf({ cert }) {
	const x509 = await library();
	return new x509.X509Certificate(cert).getExtension(x509.SubjectAlternativeNameExtension)?.names.items.map(({ value }) => value) ?? [];
}
function canIssue({ key }) {
	return createPrivateKey(key).asymmetricKeyDetails?.namedCurve === "prime256v1";
}
function signingKeyOf({ key }) {
	const der = createPrivateKey(key).export({
		type: "pkcs8",
		format: "der"
	});
	return webcrypto.subtle.importKey("pkcs8", der, ALGORITHM, false, ["sign"]);
}
async function library() {
	await import("reflect-metadata");
	return await import("@peculiar/x509");
}
// packages/tools/local-cluster/src/authority/holder.ts
const NODE_COMMON_NAME = "node";
const ADMINISTRATOR = "admin";
const KEY_STORE = "keystore.pem";
const TRUST_STORE = "ca.pem";
const HOST_LENGTH_MAX = 253;
const HOST = /^(\*\.)?\w[\w-]{0,62}(\.\w[\w-]{0,62})*$/;
const USER = /^\w[\w.@-]{0,63}$/;
function nodeHolder(text) {
	const hosts = [...new Set(text.split(",").map((host) => host.trim().toLowerCase()))];
	for (const host of hosts) {
		if (isIP(host) === 6 && !/[%.]/.test(host) || host.length <= HOST_LENGTH_MAX && HOST.test(host)) continue;
		throw new DevUsageError(`${JSON.stringify(host)} is not a host name or an IP address`, { hint: "give the names of a machine without ports, such as b1.example.com,10.0.0.1" });
	}
	return {
		kind: "node",
		name: (hosts[0] ?? "").replace(/[*:]/g, "_"),
		hosts
	};
}
function userHolder(name) {
	if (USER.test(name) && name !== "ANONYMOUS") return {
		kind: "user",
		name,
		hosts: []
	};
	throw new DevUsageError(`${JSON.stringify(name)} cannot be the user of a certificate`, { hint: "use up to 64 letters, digits and . _ @ -, and not ANONYMOUS" });
}
function lockedNodeSettings(folder) {
	return new Map([
		["listener.security.protocol.map", "CONTROLLER:SSL,GRPC:SASL_SSL,KAFKA:SASL_SSL"],
		...storeSettings(folder),
		["ssl.client.auth", "required"],
		["listener.name.grpc.ssl.client.auth", "requested"],
		["ssl.principal.mapping.rules", "RULE:^CN=([^,]+)$/$1/,DEFAULT"],
		["node.principals", `User:CN=${NODE_COMMON_NAME},OU=${NODE_UNIT}`],
		["admin.principals", `User:${ADMINISTRATOR}`],
		["authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"],
		["super.users", `User:${ADMINISTRATOR}`]
	]);
}
function propertiesFile({ kind }, folder) {
	return kind === "node" ? ["security.properties", propertiesText("Append this file to the settings of each node of the machine.", lockedNodeSettings(folder))] : ["client.properties", propertiesText("For --command-config of moldau and of Kafka's tools.", [["security.protocol", "SSL"], ...storeSettings(folder)])];
}
function storeSettings(folder) {
	return [
		["ssl.keystore.type", "PEM"],
		["ssl.keystore.location", path.join(folder, KEY_STORE)],
		["ssl.truststore.type", "PEM"],
		["ssl.truststore.location", path.join(folder, TRUST_STORE)]
	];
}
function propertiesText(comment, settings) {
	const escaped = (value) => value.replaceAll("\\", "\\\\").replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
	return `\n# ${comment}\n${[...settings].map(([name, value]) => `${name}=${escaped(value)}\n`).join("")}`;
}
// packages/tools/local-cluster/src/authority/authority.ts
const AUTHORITY_FILE = "authority.pem";
const AUTHORITY_DAYS = 3650;
const DAYS_DEFAULT = 365;
const DAY_MS = 864e5;
const THIS_MACHINE = "localhost,127.0.0.1,::1";
function initAuthority(options) {
	const { directory, nodes = [], users = [] } = options;
	return explained(async () => {
		const holders = holdersOf({
			nodes: nodes.length > 0 ? nodes : [THIS_MACHINE],
			users: [.../* @__PURE__ */ new Set([ADMINISTRATOR, ...users])]
		});
		if ((await namesIn(directory)).length > 0) throw new DevError(`${directory} is not empty, and nothing is overwritten`, { hint: "add certificates with moldau security issue, or choose another --dir" });
		const authority = await makeCertificate({
			kind: "authority",
			commonName: `Moldau authority ${randomBytes(4).toString("hex")}`,
			validToMs: Date.now() + AUTHORITY_DAYS * DAY_MS
		});
		if (!options.dryRun) await create(directory, [
			[AUTHORITY_FILE, authority.key + authority.cert],
			[TRUST_STORE, authority.cert],
			[".gitignore", "*\n"]
		]);
		return await sign(options, authority, holders, createFolder);
	});
}
function issueCertificates(options) {
	return explained(async () => {
		const holders = holdersOf(options);
		if (holders.length === 0) throw new DevUsageError("name at least one --node or --user");
		const authority = await readAuthority(options.directory);
		const taken = holders.map((holder) => folderOf(options, holder)).find((folder) => existsSync(folder));
		if (taken === void 0) return await sign(options, authority, holders, createFolder);
		throw new DevError(`${taken} exists, and nothing is overwritten`, { hint: "use moldau security renew" });
	});
}
function renewCertificates(options) {
	return explained(async () => {
		const named = holdersOf(options);
		const authority = await readAuthority(options.directory);
		const holders = [];
		for (const holder of named.length > 0 ? named : await allHolders(options.directory)) {
			const old = await readStore(path.join(folderOf(options, holder), KEY_STORE), "use moldau security issue");
			holders.push({
				...holder,
				hosts: [.../* @__PURE__ */ new Set([...await hostsOf(old), ...holder.hosts])]
			});
		}
		return await sign(options, authority, holders, replaceKeyStore);
	});
}
async function sign(options, authority, holders, save) {
	const validToMs = Date.now() + (options.days ?? DAYS_DEFAULT) * DAY_MS;
	const issued = [];
	for (const holder of holders) {
		const commonName = holder.kind === "node" ? NODE_COMMON_NAME : holder.name;
		const { key, cert } = await makeCertificate({
			...holder,
			commonName,
			validToMs
		}, authority);
		const folder = folderOf(options, holder);
		if (!options.dryRun) await save({
			holder,
			folder,
			keyStore: key + cert,
			trustStore: authority.cert
		});
		issued.push({
			...holder,
			folder,
			validToMs: new X509Certificate(cert).validToDate.getTime()
		});
	}
	return issued;
}
function createFolder({ holder, folder, keyStore, trustStore }) {
	return create(folder, [
		[KEY_STORE, keyStore],
		[TRUST_STORE, trustStore],
		propertiesFile(holder, folder)
	]);
}
async function replaceKeyStore({ folder, keyStore }) {
	const next = `${KEY_STORE}.${randomBytes(4).toString("hex")}`;
	await create(folder, [[next, keyStore]]);
	await rename(path.join(folder, next), path.join(folder, KEY_STORE));
}
async function create(folder, files) {
	await mkdir(folder, {
		recursive: true,
		mode: 448
	});
	for (const [name, text] of files) await writeFile(path.join(folder, name), text, {
		flag: "wx",
		mode: 384,
		flush: true
	});
}
function holdersOf({ nodes = [], users = [] }) {
	const holders = [...nodes.map(nodeHolder), ...users.map(userHolder)];
	const seen = /* @__PURE__ */ new Set();
	for (const option of holders.map(({ kind, name }) => `--${kind} ${name}`)) {
		if (seen.has(option)) throw new DevUsageError(`${option} is given twice`);
		seen.add(option);
	}
	return holders;
}
async function allHolders(directory) {
	const holders = [];
	for (const kind of ["node", "user"]) for (const name of await namesIn(path.join(directory, `${kind}s`))) {
		const holder = {
			kind,
			name,
			hosts: []
		};
		if (existsSync(path.join(folderOf({ directory }, holder), "keystore.pem"))) holders.push(holder);
	}
	return holders;
}
function folderOf({ directory }, { kind, name }) {
	return path.resolve(directory, `${kind}s`, name);
}
async function namesIn(directory) {
	return existsSync(directory) ? (await readdir(directory)).sort() : [];
}
async function readAuthority(directory) {
	const file = path.join(directory, AUTHORITY_FILE);
	const hint = "make an authority with moldau security init, or name its --dir";
	const authority = await readStore(file, hint);
	const { ca, validToDate } = new X509Certificate(authority.cert);
	if (!ca || !canIssue(authority)) throw new DevError(`${file} is not an authority with a P-256 key`, { hint });
	if (validToDate.getTime() < Date.now()) throw new DevError(`${file} has expired`, { hint });
	return authority;
}
async function readStore(file, hint) {
	if (!existsSync(file)) throw new DevError(`${file} does not exist`, { hint });
	try {
		return await readKeyStore(await readFile(file));
	} catch (cause) {
		throw cause instanceof KeyStoreError ? new DevError(`${file} cannot be used: ${cause.message}`, { cause }) : cause;
	}
}
async function explained(work) {
	try {
		return await work();
	} catch (cause) {
		if (!(cause instanceof Error && "syscall" in cause)) throw cause;
		throw new DevError(cause.message, {
			cause,
			hint: "--dir must be a directory that you may read and write"
		});
	}
}
// packages/tools/cli/src/commands/security.ts
const COPY = "copy each folder to the same path on its machine, and append a node's security.properties to its settings";
const ACTIONS = {
	init: {
		run: initAuthority,
		next: `${COPY}; authority.pem signs all certificates, so keep it off the nodes`
	},
	issue: {
		run: issueCertificates,
		next: COPY
	},
	renew: {
		run: renewCertificates,
		next: "copy each keystore.pem to its machine: running nodes load it by themselves"
	}
};
async function certify(context, action, { dir, node = [], user = [], days }) {
	const { run, next } = ACTIONS[action];
	const { dryRun } = context.options;
	const code = await context.show({
		kind: "CertificateList",
		items: await run({
			directory: dir,
			nodes: node,
			users: user,
			days,
			dryRun
		}),
		columns: [
			{
				header: "KIND",
				value: ({ kind }) => kind
			},
			{
				header: "FOR",
				value: ({ name, hosts }) => hosts.join() || name
			},
			{
				header: "EXPIRES",
				value: ({ validToMs }) => timeText(validToMs)
			},
			{
				header: "FOLDER",
				value: ({ folder }) => folder
			}
		]
	});
	context.note(dryRun ? "dry run: nothing was written" : next);
	return code;
}
export { certify };
