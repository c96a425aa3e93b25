#!/usr/bin/env node
import { CliError, Context, ENCODINGS, EXIT, FORMAT_HELP, MASK_HELP, OFFSET_HELP, OPERATION_FLAGS, RESOURCE_HELP, bytesPerSecond, envelope, explain, packageVersion, usageError, write } from "./cli.js";
import { fstatSync } from "node:fs";
import { Command, CommanderError, InvalidArgumentError, Option } from "commander";
// packages/tools/cli/src/input/kafka-words.ts
const RENAMED = /* @__PURE__ */ new Map([
	["--topic", ""],
	["--max-messages", "-n"],
	["--partition", "-p"],
	["--producer.config", "--command-config"],
	["--consumer.config", "--command-config"]
]);
const PROPERTIES = /* @__PURE__ */ new Set([
	"--property",
	"--reader-property",
	"--formatter-property"
]);
const PROPERTY_HINT = "supported are parse.key, print.key and key.separator; for more, use -K and -f";
function inOurWords(argv) {
	const words = [];
	const properties = /* @__PURE__ */ new Map();
	for (let at = 0; at < argv.length; at++) {
		const word = argv[at] ?? "";
		if (word === "--") return [
			...words,
			...keyOptions(properties),
			...argv.slice(at)
		];
		const [name = "", ...rest] = word.split("=");
		if (word === "--from-beginning") continue;
		if (!RENAMED.has(name) && !PROPERTIES.has(name)) {
			words.push(word);
			continue;
		}
		const value = rest.length > 0 ? rest.join("=") : argv[++at];
		if (value === void 0) throw usageError(`${name} needs a value`);
		const [property = "", ...text] = value.split("=");
		if (PROPERTIES.has(name)) properties.set(property, text.join("="));
		else words.push(...[RENAMED.get(name) ?? "", value].filter((each) => each !== ""));
	}
	return [...words, ...keyOptions(properties)];
}
function keyOptions(properties) {
	const separator = properties.get("key.separator") ?? "\\t";
	const options = [];
	for (const [name, value] of properties) if (name === "parse.key" && value === "true") options.push("-K", separator);
	else if (name === "print.key" && value === "true") options.push("-f", `%k${separator.replaceAll("%", "%%")}%v\\n`);
	else if (name !== "key.separator" && value !== "false") throw usageError(`unknown property ${JSON.stringify(name)}`, PROPERTY_HINT);
	return options;
}
const KAFKA_TOOLS = /* @__PURE__ */ new Map([
	["kafka-topics", "topic list, topic create NAME -p 3, topic describe NAME, topic delete NAME"],
	["kafka-console-producer", "produce TOPIC"],
	["kafka-console-consumer", "consume TOPIC"],
	["kafka-consumer-groups", "group list, group describe GROUP, group seek GROUP --to start, group delete GROUP"],
	["kafka-configs", "topic config set TOPIC NAME=VALUE, cluster config set NAME=VALUE"],
	["kafka-acls", "acl list, acl create --user NAME --read TOPIC --read group:GROUP, acl delete --user NAME"],
	["kafka-delete-records", "topic delete-records TOPIC --before PLACE"],
	["kafka-reassign-partitions", "reassign apply TOPIC"],
	["kafka-leader-election", "leader elect --all"],
	["kafka-server-start", "server --config FILE; a local cluster: dev up"]
]);
// packages/tools/cli/src/input/option-values.ts
function integer(least) {
	return (text) => {
		const value = Number(text);
		if (/^\d+$/.test(text) && Number.isSafeInteger(value) && value >= least) return value;
		throw new InvalidArgumentError(`It must be a whole number of at least ${least}.`);
	};
}
function collect(text, before = []) {
	return [...before, text];
}
// packages/tools/cli/src/connect-program.ts
function addConnect(program, act) {
	const apply = () => import("./apply2.js");
	const show = () => import("./show.js");
	const control = () => import("./control.js");
	const offsets = () => import("./offsets.js");
	const connect = program.command("connect").description("connectors, which move data between topics and other systems");
	connect.command("worker").description("run connectors until this process is stopped; several workers share them").option("--listen <address>", "HOST:PORT of the REST API; default 127.0.0.1:8083").option("--group <id>", "workers with the same id share their connectors; default moldau-connect").option("--plugin <file>", "module with your connectors, converters or transforms; repeatable", collect).option("--allow-dir <directory>", "let connectors read and write the files below it; repeatable", collect).option("--secret-env <name>", `let \${env:NAME} read this variable; NAME* for a prefix; repeatable`, collect).option("--secret-dir <directory>", `let \${file:PATH:KEY} read the files below it; repeatable`, collect).option("--default <name=value>", "setting of the connectors that do not have it; repeatable", collect).option("--cert <file>", "certificate of the REST API with its chain, as PEM").option("--key <file>", "key of that certificate, unless it is in the same file").option("--users <file>", "logins of the REST API: a properties file of NAME=PASSWORD").option("--insecure", "listen on any address without --cert and --users").option("-r, --replication-factor <count>", "of the worker's topics; default: that of the cluster", integer(1)).option("--task-memory <MiB>", "limit of each task; default 512", integer(128)).option("--session-timeout <duration>", "silence after which other workers take over; default 10s").action((options, command) => act(command, async (context) => (await import("./worker.js")).runWorker(context, options)));
	const remote = (usage, description, parent = connect) => parent.command(usage).description(description).option("--url <url>", "REST API of a worker (env MOLDAU_CONNECT_URL); default http://127.0.0.1:8083").option("--user <name>", "login there (env MOLDAU_CONNECT_USER); the password is typed, or in MOLDAU_CONNECT_PASSWORD").option("--ca <file>", "authorities of its certificate (env MOLDAU_CONNECT_CA); default: the public ones");
	remote("plugins [name]", "list the plugins of a worker, or the settings of one").action((name, options, command) => act(command, async (context) => (await show()).showPlugins(context, name, options)));
	for (const [verb, description] of [["validate", "check the connectors in a file; exit code 1 if one is not valid"], ["apply", "create or change the connectors in a file, and show the differences"]]) remote(verb, description).requiredOption("-f, --file <file>", "JSON with one connector or a list, or a properties file; repeatable", collect).action((options, command) => act(command, async (context) => (await apply())[verb](context, options)));
	remote("list", "list all connectors").action((options, command) => act(command, async (context) => (await show()).listConnectors(context, options)));
	remote("status [names...]", "show each task; exit code 3 if one is not in the state of its connector").action((names, options, command) => act(command, async (context) => (await show()).showStatus(context, names, options)));
	for (const [verb, description] of [
		["pause", "move no records; the tasks stay"],
		["resume", "continue paused or stopped connectors"],
		["stop", "end the tasks; the offsets can then be changed"],
		["restart", "start the tasks again"],
		["delete", "delete connectors; their offsets stay"]
	]) {
		const each = remote(`${verb} <names...>`, description).action((names, options, command) => act(command, async (context) => (await control()).control(context, verb, names, options)));
		if (verb === "restart") each.option("--failed", "only the tasks that have failed");
	}
	const group = connect.command("offsets").description("how far a connector has come");
	remote("get <name>", "show the committed offsets", group).action((name, options, command) => act(command, async (context) => (await offsets()).getOffsets(context, name, options)));
	remote("set <name>", "change one offset of a stopped connector", group).argument("<partition>", "JSON as offsets get shows it; for a sink also TOPIC/PARTITION").argument("<offset>", "JSON, or null to delete it; for a sink also a number").action((name, partition, offset, options, command) => act(command, async (context) => (await offsets()).setOffset(context, name, {
		partition,
		offset
	}, options)));
	remote("reset <name>", "delete all offsets of a stopped connector, so that it starts from the beginning", group).action((name, options, command) => act(command, async (context) => (await offsets()).resetOffsets(context, name, options)));
}
// packages/tools/cli/src/http-flags.ts
function addHttpFlags(command, portDefault, { hasCors = true } = {}) {
	if (hasCors) command.option("--cors-origin <origin>", "let the pages of this origin call the server; * for all; repeatable", collect);
	return command.option("--listen <address>", `HOST:PORT; default 127.0.0.1:${portDefault}`).option("--cert <file>", "certificate of this server with its chain, as PEM").option("--key <file>", "key of that certificate, unless it is in the same file").option("--insecure", "listen on any address without --cert, or for a cluster without logins").option("--allow-host <name>", "accept only this Host, as from a proxy, and localhost; repeatable", collect).option("--login-mechanism <name>", "of the callers' passwords at a kafka:// listener: scram-sha-256, scram-sha-512 or plain");
}
// packages/tools/cli/src/console-program.ts
function addConsole(program, act) {
	addHttpFlags(program.command("console").description("serve the web console of the cluster until Ctrl-C"), 8080, { hasCors: false }).option("--title <name>", "name of the cluster on each page; default: the profile").option("--read-only", "refuse all changes").option("--mask <rule>", `hide data of records: ${MASK_HELP}; repeatable`, collect).option("--registry <url>", "schema registry (env MOLDAU_REGISTRY_URL)").option("--registry-user <name>", "login there instead of the viewer's; password in env MOLDAU_REGISTRY_PASSWORD").option("--registry-ca <file>", "authority of the registry's certificate").option("--connect <[name=]url>", "a group of Connect workers (env MOLDAU_CONNECT_URL); repeatable", collect).option("--connect-user <name>", "login at the workers; password in env MOLDAU_CONNECT_PASSWORD").option("--connect-ca <file>", "authority of the workers' certificates").action((flags, own) => act(own, async (context) => (await import("./console2.js")).runConsole(context, flags)));
}
// packages/tools/cli/src/gateway-program.ts
function addGateway(program, act) {
	addHttpFlags(program.command("gateway"), 8082).description("serve records, groups and administration over HTTP until this process is stopped").option("--registry <url>", "schema registry, for records with a schema; it gets the login of each caller").option("--registry-ca <file>", "authorities of its certificate; default: the public ones").option("--consumer-idle <duration>", "time without a request after which a consumer leaves its group; default 60s").action((options, command) => act(command, async (context) => (await import("./gateway2.js")).runGateway(context, options)));
}
// packages/tools/cli/src/mirror-program.ts
const RATE_HELP = "bytes per second, such as 500kB or 20MiB; 0 for no limit";
function addMirror(program, act) {
	const links = () => import("./links.js");
	const status = () => import("./status.js");
	const recovery = () => import("./recovery.js");
	const mirror = program.command("mirror").alias("mirrors").description("copies of the topics of another cluster; connect to the cluster that has the copies");
	const withSource = (verb, description) => mirror.command(`${verb} <name>`).description(description).option("--source <addresses>", "Kafka listeners of the source, kafka://HOST:PORT,...").option("--source-profile <name>", "addresses, TLS and login of the source from this profile").option("--source-config <file>", "TLS and login of the source from a properties file of Kafka's clients");
	withSource("create", "create a mirror and its read-only topics; mirror run fills them").requiredOption("--topics <patterns>", "names, or prefixes with *: 'orders,payments.*'", list).option("--groups <patterns>", "groups whose offsets are copied; '' for none", list, ["*"]).option("--no-acls", "do not copy ACLs").option("--throttle <rate>", RATE_HELP, rate, 0).action((name, options, command) => act(command, async (context) => (await links()).createMirror(context, name, options)));
	withSource("run", "copy until this process is stopped; several may run").option("--admin-listener <address>", "serve /livez, /readyz and /metrics on HOST:PORT").option("--exit-on-renewal", "end when a certificate file changes, for a supervisor that starts the copier again").action((name, options, command) => act(command, async (context) => (await import("./run.js")).runMirror(context, name, options)));
	mirror.command("list").description("list all mirrors").action((_, command) => act(command, async (context) => (await status()).listMirrors(context)));
	mirror.command("status <name>").description("show the lag of each topic in records and seconds; exit code 3 if there is a problem").option("--partitions", "show each partition").action((name, options, command) => act(command, async (context) => (await status()).mirrorStatus(context, name, options)));
	for (const [verb, state, description] of [[
		"pause",
		"paused",
		"stop copying; the topics stay read-only"
	], [
		"resume",
		"active",
		"continue copying, also the topics that stopped with an error"
	]]) mirror.command(`${verb} <name>`).description(description).action((name, _, command) => act(command, async (context) => (await links()).changeMirror(context, name, { state })));
	mirror.command("throttle <name>").description("limit the rate of copying").argument("<rate>", RATE_HELP, rate).action((name, bytesPerSecondMax, _, command) => act(command, async (context) => (await links()).changeMirror(context, name, { bytesPerSecondMax })));
	withSource("drill", "show what a failover would lose now and how long it takes; uses temporary topics").action((name, options, command) => act(command, async (context) => (await recovery()).drillMirror(context, name, options)));
	withSource("failover", "close the source to producers, wait up to --timeout for lag 0, and make the copies writable").option("--force", "do not wait, and leave the source alone: for a source that is gone").action((name, options, command) => act(command, async (context) => (await recovery()).failOverMirror(context, name, options)));
	withSource("failback", "on the old source: mirror the cluster that took over; asks before it drops records").action((name, options, command) => act(command, async (context) => (await recovery()).failBackMirror(context, name, options)));
	mirror.command("delete <name>").description("delete a mirror that has no read-only copies left").action((name, _, command) => act(command, async (context) => (await links()).deleteMirror(context, name)));
}
function list(text) {
	return [...new Set(text.split(",").map((each) => each.trim()))].filter((each) => each !== "");
}
function rate(text) {
	return text === "0" ? 0 : bytesPerSecond(text);
}
// packages/tools/cli/src/quota-program.ts
function addQuota(program, act) {
	const load = () => import("./quota.js");
	const quota = program.command("quota").alias("quotas").description("quotas of users, client ids and IP addresses");
	withEntity(quota.command("list")).description("list all quotas, or those whose entity has the given parts").action((options, command) => act(command, async (context) => (await load()).listQuotas(context, options)));
	withEntity(quota.command("set <name=value...>")).description("set producer_byte_rate, consumer_byte_rate (such as 10MiB), request_percentage, controller_mutation_rate or connection_creation_rate").action((texts, options, command) => act(command, async (context) => (await load()).setQuotas(context, options, texts)));
	withEntity(quota.command("unset <names...>")).description("remove quotas").action((names, options, command) => act(command, async (context) => (await load()).unsetQuotas(context, options, names)));
}
function withEntity(command) {
	for (const [flag, field, what] of [
		[
			"user",
			"user",
			"user"
		],
		[
			"client-id",
			"clientId",
			"client id"
		],
		[
			"ip",
			"ip",
			"IP address"
		]
	]) {
		command.option(`--${flag} <name>`, `this ${what}`);
		command.addOption(new Option(`--default-${flag}`, `each ${what} without a quota of its own`).conflicts(field));
	}
	return command;
}
// packages/tools/cli/src/schema-program.ts
const FILE_HELP = "Avro, JSON Schema or Protobuf; - for standard input";
function addSchemas(program, act) {
	const show = () => import("./show2.js");
	const change = () => import("./change.js");
	const settings = () => import("./settings2.js");
	addHttpFlags(program.command("registry").description("serve a schema registry with Confluent's REST API"), 8081).option("--schemas-topic <name>", "where the schemas are stored; default _schemas").option("-r, --replication-factor <count>", "of that topic; default: that of the cluster", integer(1)).action((options, command) => act(command, async (context) => (await import("./registry.js")).runRegistry(context, options)));
	const schema = program.command("schema").description("the schemas in a registry");
	const remote = (usage, description) => schema.command(usage).description(description).option("--url <url>", "of the registry (env MOLDAU_REGISTRY_URL); default http://127.0.0.1:8081").option("--user <name>", "login there (env MOLDAU_REGISTRY_USER); the password is typed, or in MOLDAU_REGISTRY_PASSWORD").option("--ca <file>", "authorities of its certificate (env MOLDAU_REGISTRY_CA); default: the public ones");
	const withFile = (command) => command.option("--type <type>", "avro, json or protobuf; default: as the name or the text of the file shows").option("--reference <name=subject[@version]>", "a schema that this one uses; repeatable", collect);
	const withSchema = (command) => withFile(command.requiredOption("-f, --file <file>", FILE_HELP)).option("--normalize", "disregard orders and spellings that have no meaning");
	remote("list [subject]", "list the subjects, or the versions of one").option("--prefix <text>", "only subjects that begin with it; :.NAME: is a context, :*: any context").option("--deleted", "include what is soft-deleted").action((subject, options, command) => act(command, async (context) => (await show()).list(context, subject, options)));
	remote("get [subject] [version]", "print a schema; by default the latest version").option("--id <id>", "the schema with this id, as records carry it", integer(0)).option("--deleted", "include what is soft-deleted").action((subject, version, options, command) => act(command, async (context) => (await show()).get(context, {
		subject,
		version
	}, options)));
	withSchema(remote("register <subject>", "add a version, unless the subject has this schema")).option("--id <id>", "its id, in the mode IMPORT", integer(1)).option("--as-version <number>", "its version; except in the mode IMPORT it must be the next one", integer(1)).action((subject, options, command) => act(command, async (context) => (await change()).register(context, subject, options)));
	withSchema(remote("check <subject> [version]", "compare a schema as register does; exit code 3 if it is incompatible")).action((subject, version, options, command) => act(command, async (context) => (await show()).check(context, {
		subject,
		version
	}, options)));
	withFile(remote("diff <subject> [from] [to]", "show the changed lines; by default those of the latest version")).option("-f, --file <file>", `compare a version with this file: ${FILE_HELP}`).action((subject, from, to, options, command) => act(command, async (context) => (await import("./diff.js")).diff(context, {
		subject,
		from,
		to
	}, options)));
	remote("delete <subject> [version]", "soft-delete a subject or one version; the ids still resolve").option("--permanent", "remove the schemas; records that carry their ids may become unreadable").action((subject, version, options, command) => act(command, async (context) => (await change()).remove(context, {
		subject,
		version
	}, options)));
	remote("compatibility [subject]", "show or change the compatibility level of a subject, or of the registry").option("--set <level>", "backward, forward or full, each also with _transitive; or none").option("--reset", "remove the config, so that the default applies").action((subject, options, command) => act(command, async (context) => (await settings()).compatibility(context, subject, options)));
	remote("mode [subject]", "show or change the mode of a subject, or of the registry").option("--set <mode>", "import, readwrite, readonly or readonly_override").option("--force", "allow import where schemas exist").option("--reset", "remove the mode, so that the default applies").action((subject, options, command) => act(command, async (context) => (await settings()).mode(context, subject, options)));
}
// packages/tools/cli/src/streams-program.ts
function addStreams(program, act) {
	const load = () => import("./streams-applications.js");
	const streams = program.command("streams").description("applications of @moldau/streams");
	streams.command("list").description("list all applications").action((_, command) => act(command, async (context) => (await load()).listStreams(context)));
	streams.command("describe <application>").description("show the sources, internal topics, stores and lag of an application").action((id, _, command) => act(command, async (context) => (await load()).describeStreams(context, id)));
	streams.command("reset <application>").description("delete the state and the offsets of a stopped application; shows what it will delete, then asks").action((id, _, command) => act(command, async (context) => (await load()).resetStreams(context, id)));
}
// packages/tools/cli/src/why-program.ts
function addWhy(program, act) {
	program.command("why [subject] [name]").usage("[options] [topic TOPIC[:PARTITION] | group GROUP | broker ID | controller ID]").description("show what is wrong and since when, then elections, ISR changes, rebalances and throttles with their causes").option("--since <time>", "show events of this last duration, or from this time on", "1h").option("--kind <kind>", "only events of this kind, such as leader-elected; repeatable", collect).option("--limit <count>", "show at most this many events, the latest", integer(1), 100).action((subject, name, options, command) => act(command, async (context) => (await import("./why.js")).why(context, {
		subject,
		name
	}, options)));
}
// packages/tools/cli/src/program.ts
function buildProgram(io, act) {
	const program = new Command("moldau").description("Moldau: an event-streaming platform").option("-b, --bootstrap-server <addresses>", "brokers to connect to first, HOST:PORT,... or kafka://HOST:PORT,... (env MOLDAU_BOOTSTRAP_SERVER; default: the current profile, else the local cluster)").option("--profile <name>", "addresses, TLS and login from this profile (env MOLDAU_PROFILE)").option("--command-config <file>", "TLS and login from a properties file of Kafka's clients").addOption(new Option("-o, --output <format>", "output format").choices([
		"table",
		"json",
		"jsonl"
	]).default("table")).option("--no-headers", "omit the header line of tables").option("--timeout <duration>", "time limit of each call", "30s").option("-y, --yes", "skip confirmation").option("--dry-run", "show what would be done without changing anything").option("-q, --quiet", "no notes or progress on stderr").option("-v, --verbose", "log the activity of the client; twice for more detail", (_, count) => count + 1, 0).option("--no-color", "no colored output (also env NO_COLOR)").configureHelp({ showGlobalOptions: true }).configureOutput({
		writeOut: (text) => void io.stdout.write(text),
		writeErr: (text) => void io.stderr.write(text)
	}).version(packageVersion(), "-V, --version", "print the version").helpCommand(false).exitOverride();
	program.command("help [commands...]").description("show help for a command, such as help topic create").action((names) => commandOf(program, names).outputHelp());
	addTopic(program, act);
	addRecords(program, act);
	addGroup(program, act);
	addTransaction(program, act);
	addUser(program, act);
	addProfile(program, act);
	addCluster(program, act);
	addAcl(program, act);
	addQuota(program, act);
	addWhy(program, act);
	addLeader(program, act);
	addReassign(program, act);
	addMirror(program, act);
	addConnect(program, act);
	addSchemas(program, act);
	addStreams(program, act);
	addConsole(program, act);
	addGateway(program, act);
	addDebug(program, act);
	addServer(program, act);
	addSecurity(program, act);
	addDev(program, act);
	addChaos(program, act);
	addKafkaTools(program);
	program.command("version").description("print the version").action((_, command) => act(command, async (context) => (await import("./version.js")).version(context)));
	return program;
}
function addTopic(program, act) {
	const load = () => import("./topic.js");
	const topic = program.command("topic").alias("topics").description("topics and their settings");
	topic.command("create <names...>").description("create topics").option("-p, --partitions <count>", "default: the cluster's num.partitions", integer(1)).option("-r, --replication-factor <count>", "default: the cluster's default.replication.factor", integer(1)).option("-c, --config <name=value>", "topic setting; repeatable", collect).action((names, options, command) => act(command, async (context) => (await load()).createTopics(context, names, options)));
	topic.command("list").description("list all topics").action((_, command) => act(command, async (context) => (await load()).listTopics(context)));
	topic.command("describe <names...>").description("show the leader, replicas and offsets of each partition").action((names, _, command) => act(command, async (context) => (await load()).describeTopics(context, names)));
	topic.command("add-partitions <name>").description("add partitions to a topic; keys may then map to other partitions").requiredOption("--to <count>", "new total number of partitions", integer(1)).action((name, options, command) => act(command, async (context) => (await load()).addPartitions(context, name, options.to)));
	topic.command("delete-records <name>").description("delete the oldest records of a topic").requiredOption("--before <place>", `first record to keep: ${OFFSET_HELP}`).option("-p, --partitions <numbers>", "such as 0,2; default: all", integers).action((name, options, command) => act(command, async (context) => (await import("./delete-records.js")).deleteRecords(context, name, options)));
	topic.command("delete <names...>").description("delete topics and all their records").action((names, _, command) => act(command, async (context) => (await load()).deleteTopics(context, names)));
	addConfig(topic, act, "topic");
}
function addConfig(noun, act, type) {
	const load = () => import("./config.js");
	const config = noun.command("config").description(type === "cluster" ? "default settings of the cluster" : `settings of a ${type}`);
	const target = type === "cluster" ? "" : type === "broker" ? "<id> " : `<${type}> `;
	const action = (work) => function() {
		const [name = "", ...rest] = type === "cluster" ? ["", ...this.args] : this.args;
		return act(this, (context) => work(context, {
			type,
			name
		}, rest));
	};
	config.command(`get ${target}[settings...]`).description("show values and their sources").action(action(async (context, of, wanted) => (await load()).getConfig(context, of, wanted)));
	config.command(`set ${target}<name=value...>`).description("change settings; either all changes apply or none").action(action(async (context, of, texts) => {
		const { settings } = await import("./settings.js");
		return (await load()).changeConfig(context, of, settings(texts));
	}));
	config.command(`unset ${target}<settings...>`).description("reset settings to their defaults").action(action(async (context, of, names) => {
		const changes = names.map((each) => [each, void 0]);
		return (await load()).changeConfig(context, of, changes);
	}));
}
function addRecords(program, act) {
	program.command("produce <topic>").description("send each line of standard input as a record").addOption(new Option("--input <kind>", "format of each line").choices(["lines", "jsonl"]).default("lines")).addOption(new Option("--encoding <name>", "encoding of the input; default: that of its byte order mark, else UTF-8").choices(ENCODINGS)).option("-k, --key <key>", "use this key for all records").option("-K, --key-separator <text>", "text between key and value in each line (\\t is a tab)").option("--header <name=value>", "add a header to all records; repeatable", collect).option("--acks <acks>", "acknowledgements to wait for: 0, 1 or all", "all").addOption(new Option("--compression <codec>", "compression of each batch").choices([
		"none",
		"gzip",
		"snappy",
		"lz4",
		"zstd"
	]).default("none")).option("-p, --partition <number>", "default: chosen by the key; without a key, any", integer(0)).action((topic, options, command) => act(command, async (context) => (await import("./produce.js")).produce(context, topic, options)));
	program.command("consume <topics...>").description("print records as they arrive; produce --input jsonl reads the output of -o jsonl").option("-O, --offset <place>", OFFSET_HELP, "start").option("-n, --count <count>", "stop after this number of records", integer(0)).option("-p, --partitions <numbers>", "such as 0,2; default: all", integers).option("--until-end", "read up to the current end, then stop").option("-f, --format <format>", FORMAT_HELP).option("-g, --group <group>", "join this group: start at its committed offsets, commit printed records").option("--rack <zone>", "read from an in-sync replica in this zone, if the cluster allows it").addOption(new Option("--isolation <level>", "read-committed: skip records of open and aborted transactions").choices(["read-committed", "read-uncommitted"]).default("read-committed")).action((topics, options, command) => act(command, async (context) => (await import("./consume.js")).consume(context, topics, options)));
}
function addGroup(program, act) {
	const load = () => import("./group.js");
	const group = program.command("group").alias("groups").description("consumer groups and their offsets");
	group.command("list").description("list all groups").action((_, command) => act(command, async (context) => (await load()).listGroups(context)));
	group.command("describe <groups...>").description("show committed offsets, lag and assigned members").option("--members", "show the members instead").action((groups, options, command) => act(command, async (context) => (await load()).describeGroups(context, groups, options)));
	group.command("seek <group>").description("change the committed offsets of an empty group; shows the old and new offsets, then asks").option("--to <place>", OFFSET_HELP).option("--shift-by <count>", "move by this number of records; a negative number moves back", signedInteger).option("--to-group <group>", "copy the committed offsets of that group").option("--to-file <file>", "read offsets from lines of TOPIC PARTITION OFFSET, or from CSV").option("--topics <topic[:partitions]>", "such as a or a:0,1; repeatable; default: partitions with committed offsets", collect).action((name, options, command) => act(command, async (context) => (await import("./group-seek.js")).seekGroup(context, name, options)));
	group.command("delete <groups...>").description("delete empty groups and their committed offsets").action((groups, _, command) => act(command, async (context) => (await load()).deleteGroups(context, groups)));
	addConfig(group, act, "group");
}
function addAcl(program, act) {
	const load = () => import("./acl.js");
	const acl = program.command("acl").alias("acls").description("who may do what");
	const withRights = (verb, description, hostDefault) => {
		const rights = [];
		const command = acl.command(verb).description(description).requiredOption("--user <name>", "whose right it is; '*' is every user; repeatable", collect).option("--host <ip>", `address of the client; repeatable; default: ${hostDefault}`, collect).addHelpText("after", `\n${RESOURCE_HELP}`).action((options) => act(command, async (context) => (await load())[`${verb}Acls`](context, {
			...options,
			rights
		})));
		for (const [operation, help] of OPERATION_FLAGS) command.option(`--${operation} <resource>`, help, (resource) => rights.push({
			operation,
			resource
		}));
		return command;
	};
	withRights("create", "allow operations: --user ann --read orders --read group:billing", "any").option("--deny", "deny them instead; a denial outweighs all other ACLs");
	acl.command("list [resource]").description("list all ACLs, or those that apply to a resource").option("--user <name>", "only ACLs that name this user").addHelpText("after", `\n${RESOURCE_HELP}`).action((resource, options, command) => act(command, async (context) => (await load()).listAcls(context, resource, options.user)));
	withRights("delete", "delete ACLs, named as for create; without an operation, all of the user", "all").option("--deny", "delete ACLs that deny");
	withRights("check", "show the rule that decides: --user ann --write orders; exit code 3 if denied", "your own");
}
function addTransaction(program, act) {
	const load = () => import("./transaction.js");
	const transaction = program.command("txn").description("transactions of producers");
	transaction.command("list").description("list all transactional ids").action((_, command) => act(command, async (context) => (await load()).listTransactions(context)));
	transaction.command("describe <id>").description("show the state, start and partitions of a transaction").action((id, _, command) => act(command, async (context) => (await load()).describeTransaction(context, id)));
	transaction.command("abort <id>").description("abort an open transaction, for example of a producer that is gone; its producer is stopped").action((id, _, command) => act(command, async (context) => (await load()).abortTransaction(context, id)));
}
function addUser(program, act) {
	const load = () => import("./user.js");
	const user = program.command("user").alias("users").description("users and their passwords");
	for (const [verb, work, description, usual] of [[
		"create",
		"createUser",
		"create a user",
		["both", "4096"]
	], [
		"passwd",
		"changePassword",
		"change the password of a user",
		["unchanged", "unchanged"]
	]]) user.command(`${verb} <name>`).description(`${description}; asks for the password, or reads it from standard input`).option("--password-env <variable>", "read the password from this variable").addOption(new Option("--mechanism <name>", `only this one; default: ${usual[0]}`).choices(["scram-sha-256", "scram-sha-512"])).option("--iterations <count>", `rounds of the hash, 4096 to 16384; default: ${usual[1]}`, integer(1)).action((name, options, command) => act(command, async (context) => (await load())[work](context, name, options)));
	user.command("list").description("list all users that have a password").action((_, command) => act(command, async (context) => (await load()).listUsers(context)));
	user.command("delete <names...>").description("delete the passwords of users").action((names, _, command) => act(command, async (context) => (await load()).deleteUsers(context, names)));
}
function addProfile(program, act) {
	const load = () => import("./profile.js");
	const profile = program.command("profile").alias("profiles").description("addresses and logins of clusters");
	profile.command("create <name>").description("store the addresses of -b with these options, or with the path of --command-config; stores no secret").option("--tls", "use TLS, and trust the public authorities").option("--ca <file>", "use TLS, and trust these authorities (PEM)").option("--cert <file>", "certificate for mutual TLS: PEM, or PKCS12 with its key").option("--key <file>", "key of the certificate (PEM), if --cert does not contain it").option("--key-password-env <variable>", "variable with the password of the key").option("--key-password-command <command>", "command that prints the password of the key").option("--user <name>", "log in as this user; by default each command asks for the password").option("--mechanism <name>", "scram-sha-256 (default), scram-sha-512 or plain", (text) => text.toLowerCase()).option("--password-env <variable>", "variable with the password").option("--password-command <command>", "command that prints the password").option("--delegation-token", "user and password are the id and the HMAC of a delegation token").option("--token-env <variable>", "variable with an OAuth token").option("--token-command <command>", "command that prints an OAuth token").action((name, options, command) => act(command, async (context) => (await load()).createProfile(context, name, options)));
	profile.command("use [name]").description("make a profile the current one, which commands use by default").option("--none", "use the local cluster again").action((name, options, command) => act(command, async (context) => (await load()).useProfile(context, name, options)));
	profile.command("list").description("list all profiles").action((_, command) => act(command, async (context) => (await load()).listProfiles(context)));
	profile.command("delete <name>").description("delete a profile").action((name, _, command) => act(command, async (context) => (await load()).deleteProfile(context, name)));
}
function addCluster(program, act) {
	const load = () => import("./cluster.js");
	const cluster = program.command("cluster").description("the cluster: state, controllers, default settings");
	cluster.command("info").description("show the cluster id, brokers and topics").action((_, command) => act(command, async (context) => (await load()).clusterInfo(context)));
	cluster.command("health").description("check the cluster; exit code 3 if a check fails").option("--watch", "keep running, and print the checks after each change").action((options, command) => act(command, async (context) => (await load()).clusterHealth(context, options)));
	cluster.command("apply <file>").description("create and change the settings, topics, users and ACLs that a JSON file declares; can be repeated").option("--brokers <count>", "wait for this number of brokers before creating partitions", integer(1)).action((file, options, command) => act(command, async (context) => (await import("./apply.js")).applyFile(context, file, options)));
	const quorum = cluster.command("quorum").description("show the controllers and which of them are voters").action((_, command) => act(command, async (context) => (await load()).describeQuorum(context)));
	quorum.command("add").description("make a running controller a voter").requiredOption("--id <id>", "node id", integer(0)).requiredOption("--directory <id>", "id of its metadata directory; after a disk is wiped, the id is new").requiredOption("--address <host:port>", "address at which other controllers reach it").action((options, command) => act(command, async (context) => (await load()).addVoter(context, options)));
	quorum.command("remove").description("remove a controller from the voters").requiredOption("--id <id>", "node id", integer(0)).requiredOption("--directory <id>", "id of its metadata directory").action((options, command) => act(command, async (context) => (await load()).removeVoter(context, options)));
	quorum.command("replace").description("make a controller that lost its disk a voter again; start it with an empty directory first").requiredOption("--id <id>", "node id", integer(0)).action((options, command) => act(command, async (context) => (await import("./replace-voter.js")).replaceVoter(context, options)));
	cluster.command("balance").description("even out replicas and leaders over all brokers with few moves: shows the plan, asks, and waits").addOption(rateOption()).action((options, command) => act(command, async (context) => (await import("./balance.js")).balanceCluster(context, options)));
	addConfig(cluster, act, "cluster");
	const broker = program.command("broker").alias("brokers").description("brokers");
	broker.command("list").description("list all brokers").action((_, command) => act(command, async (context) => (await load()).listBrokers(context)));
	broker.command("may-stop").argument("<id>", "node id of a broker or a controller", integer(0)).description("ask the controllers whether a node may stop now; a yes reserves the stop; exit code 3: no").option("--wait", "ask until the answer is yes, for as long as --timeout says").action((id, options, command) => act(command, async (context) => (await import("./may-stop.js")).mayStop(context, id, options)));
	broker.command("drain").argument("<id>", "broker id", integer(0)).description("move all replicas off a broker: shows the plan, then asks; new topics may still be placed on it unless it is cordoned").option("--wait", WAIT_HELP).addOption(rateOption()).action((id, options, command) => act(command, async (context) => (await import("./empty-broker.js")).drainBroker(context, id, options)));
	broker.command("remove").argument("<id>", "broker id", integer(0)).description("cordon and empty a broker, and unregister it once it is stopped; exit code 3 if it still runs").addOption(rateOption()).action((id, options, command) => act(command, async (context) => (await import("./empty-broker.js")).removeBroker(context, id, options)));
	broker.command("replace-directory").argument("<id>", "broker id", integer(0)).argument("<directory>", "path or directory id, as shown by cluster health").description("give up an offline data directory for good and recreate its replicas; shows which records are lost, then asks").option("--stopped", "for a broker that cannot start: run on its machine, as its user, with its settings").addOption(new Option("--config <file>", "properties file of the stopped broker").implies({ stopped: true })).addOption(new Option("--set <name=value>", "setting of the stopped broker; repeatable").argParser(collect).implies({ stopped: true })).action((id, directory, options, command) => act(command, async (context) => options.stopped === true ? (await import("./replace-while-stopped.js")).replaceWhileStopped(context, id, directory, options) : (await import("./replace-directory.js")).replaceDirectory(context, id, directory)));
	addConfig(broker, act, "broker");
}
function addLeader(program, act) {
	program.command("leader").description("partition leaders").command("elect [partitions...]").description("elect the preferred leader (the first replica) of TOPIC or TOPIC/PARTITION").option("--all", "all partitions of the cluster").option("--unclean", "if no in-sync replica is left, elect one that lacks records; these are lost, so it asks first").action((names, options, command) => act(command, async (context) => (await import("./leader.js")).electLeaders(context, names, options)));
}
const WAIT_HELP = "wait until all replicas have moved; Ctrl-C ends the wait, not the moves";
function rateOption() {
	return new Option("--rate <bytes>", "bytes per second that each broker sends and fetches for the moves, such as 50MiB").argParser(bytesPerSecond);
}
function addReassign(program, act) {
	const load = () => import("./reassign.js");
	const noun = program.command("reassign").description("move replicas to other brokers");
	noun.command("apply <partitions...>").description("move the replicas of TOPIC or TOPIC/PARTITION, by default evenly over all brokers; shows the plan, then asks").option("--brokers <ids>", "allowed brokers, such as 1,2,4; default: all that are running", integers).option("-r, --replication-factor <count>", "default: unchanged", integer(1)).option("--replicas <ids>", "replicas of each partition, the preferred leader first", integers).option("--wait", WAIT_HELP).addOption(rateOption()).action((names, options, command) => act(command, async (context) => (await load()).reassign(context, names, options)));
	noun.command("status [topics...]").description("show reassignments in progress, of these topics or of all, with the bytes and the time left").option("--wait", WAIT_HELP).action((names, options, command) => act(command, async (context) => (await load()).reassignStatus(context, names, options)));
	noun.command("cancel [partitions...]").description("cancel reassignments of TOPIC or TOPIC/PARTITION; the original replicas stay").option("--all", "cancel all reassignments in progress").action((names, options, command) => act(command, async (context) => (await load()).cancelReassignments(context, names, options)));
}
function addDebug(program, act) {
	const debug = program.command("debug").description("tools for finding faults");
	debug.command("bundle").description("write one archive with what a maintainer needs, without secrets or records").option("--file <path>", "a new file; default: moldau-bundle-TIME.tar.gz").option("--admin <address>", "add metrics and readiness of this admin port, [https://]HOST:PORT; repeatable", collect).option("--node [file]", "add settings and file names of the local node, from this properties file and the environment").option("--log <file>", "add the end of a node's log").action((options, command) => act(command, async (context) => (await import("./bundle.js")).writeBundle(context, options)));
	debug.command("dump-log <file>").description("print the batches of a segment file; needs no broker").option("--records", "print the records instead").action((file, options, command) => act(command, async (context) => (await import("./dump-log.js")).dumpLog(context, file, options)));
}
function addServer(program, act) {
	program.command("server").description("run a node as broker, controller or both").option("--config <file>", "properties file").option("--set <name=value>", "setting that overrides file and environment; repeatable", collect).action((options, command) => act(command, async (context) => (await import("./server.js")).serve(context, options)));
}
function addSecurity(program, act) {
	const security = program.command("security").description("a small authority for the certificates of a cluster");
	for (const [action, description] of [
		["init", "make an authority, and certificates for nodes (default: this machine) and the user admin"],
		["issue", "make certificates for further nodes and users"],
		["renew", "replace the keys and certificates of nodes and users; default: all"]
	]) security.command(action).description(description).option("--dir <directory>", "directory of the authority", "moldau-security").option("--node <hosts>", "names and addresses of one machine, HOST,...; repeatable", collect).option("--user <name>", "user of a client certificate; repeatable", collect).option("--days <count>", "how long the certificates are valid; default 365", integer(1)).action((options, command) => act(command, async (context) => (await import("./security.js")).certify(context, action, options)));
}
function addDev(program, act) {
	const load = () => import("./dev.js");
	const data = () => new Option("--data <directory>", "data directory of the cluster; default .moldau");
	const dev = program.command("dev").description("a local cluster for development");
	dev.command("up").description("start the cluster and run it until Ctrl-C").addOption(data()).option("--brokers <count>", "default 3", integer(1)).option("--controllers <count>", "default 3", integer(1)).option("--port <port>", "first port of the range; 0: any free ports", integer(0)).option("--kafka-ports <ports>", "ports for Kafka clients, one for each broker; default 9092,9093,9094").option("--set <name=value>", "setting of every node; repeatable", collect, []).option("--restart", "restart killed nodes").option("--connect", "add a Connect worker; its REST API is on port 8083, or with --port on a free one").option("--no-console", "do not serve the console, the schema registry and the HTTP gateway (ports 8080 to 8082)").option("--no-example", "do not create the trading example").action((options, command) => act(command, async (context) => (await load()).up(context, options)));
	for (const [action, description] of [["down", "stop the cluster from another shell"], ["status", "show the nodes"]]) dev.command(action).description(description).addOption(data()).action((options, command) => act(command, async (context) => (await load()).control(context, action, options)));
	for (const [action, description] of [
		["kill", "kill a node with SIGKILL"],
		["stop", "stop a node cleanly"],
		["start", "start a node that was killed or stopped"]
	]) dev.command(`${action} <node>`).description(description).addOption(data()).action((node, options, command) => act(command, async (context) => (await load()).control(context, action, {
		...options,
		node
	})));
}
function addChaos(program, act) {
	const load = () => import("./chaos.js");
	const chaos = program.command("chaos").description("inject faults into real processes under load, and check the results");
	chaos.command("list").description("list the built-in scenarios").action((_, command) => act(command, async (context) => (await load()).listScenarios(context)));
	chaos.command("run <scenario>").description("run a scenario from the list or a file on a new cluster (with -b or --profile on that one), then check the history; exit code 1: a guarantee was broken").option("--cycles <count>", "number of times the faults are repeated", integer(1)).option("--out <directory>", "directory for the history and the report; default: a new one in .moldau/chaos").option("--compose <project>", "with -b or --profile: cause the faults in the containers of this Compose project").option("--kubernetes <namespace/release>", "with -b or --profile: cause the faults in the pods of this release").option("--kube-context <name>", "context of kubectl for --kubernetes").action((name, options, command) => act(command, async (context) => (await load()).runScenario(context, name, options)));
	chaos.command("check <file>").description("check the history of an earlier run again").action((file, _, command) => act(command, async (context) => (await load()).checkRun(context, file)));
}
function addKafkaTools(program) {
	for (const [tool, lines] of KAFKA_TOOLS) program.command(`${tool} [words...]`, { hidden: true }).alias(`${tool}.sh`).helpOption(false).allowUnknownOption().action((_words, _options, command) => command.error(`error: ${tool} is a tool of Kafka, not of Moldau\n  try: npx moldau ${lines}`));
}
function commandOf(program, names) {
	let found = program;
	for (const name of names) {
		const next = found.commands.find((each) => each.name() === name);
		if (next === void 0) return found.error(`error: unknown command '${name}'`, { code: "commander.unknownCommand" });
		found = next;
	}
	return found;
}
function signedInteger(text) {
	if (/^[+-]?\d+$/.test(text)) return BigInt(text);
	throw new InvalidArgumentError("It must be a whole number.");
}
function integers(text) {
	return text.split(",").map((each) => integer(0)(each.trim()));
}
// packages/tools/cli/src/run.ts
async function run(argv, io) {
	let code = EXIT.done;
	const program = buildProgram(io, async (command, work) => {
		code = await runCommand(command, work, io);
	});
	if (argv.length === 0) {
		program.outputHelp();
		return EXIT.done;
	}
	try {
		await program.parseAsync(understood(program, argv), { from: "user" });
		return code;
	} catch (error) {
		if (!(error instanceof CommanderError)) throw error;
		if (error.exitCode === 0) return EXIT.done;
		if (program.opts().output === "json") await write(io.stdout, envelope("Error", [], [mistake(error)]));
		return EXIT.usage;
	}
}
function understood(program, argv) {
	try {
		return inOurWords(argv);
	} catch (error) {
		if (!(error instanceof CliError)) throw error;
		return program.error(`error: ${error.message}\n  try: ${error.hint}`);
	}
}
function mistake({ code, message }) {
	return {
		code: "USAGE",
		message: code === "commander.help" ? "a verb is missing" : message.replace(/^error: /, ""),
		hint: "--help"
	};
}
async function runCommand(command, work, io) {
	const context = new Context(io, command.optsWithGlobals());
	try {
		return await work(context);
	} catch (error) {
		return await tell(context, error);
	} finally {
		await context.close();
	}
}
async function tell(context, error) {
	const explained = explain(error);
	if (explained === void 0) throw error;
	await context.fail(explained);
	return explained.exitCode;
}
// packages/tools/cli/src/main.ts
const interrupt = new AbortController();
let interruptedCode = EXIT.interrupted;
function onInterrupt(signal) {
	if (interrupt.signal.aborted) process.exit(interruptedCode);
	if (signal === "SIGTERM") interruptedCode = EXIT.terminated;
	interrupt.abort();
}
let listening = false;
function interrupted() {
	if (!listening) for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, onInterrupt);
	listening = true;
	return interrupt.signal;
}
function onOutputError(stream, error) {
	if (error.code === "EPIPE") process.exit(EXIT.done);
	if (stream === "stdout") process.stderr.write(`error: standard output cannot be written: ${error.message}\n`);
	process.exit(EXIT.someFailed);
}
process.stdout.on("error", (error) => onOutputError("stdout", error));
process.stderr.on("error", (error) => onOutputError("stderr", error));
function inputBytes() {
	const found = fstatSync(0);
	return found.isFile() ? found.size : void 0;
}
const code = await run(process.argv.slice(2), {
	stdin: process.stdin,
	stdout: process.stdout,
	stderr: process.stderr,
	env: process.env,
	directory: process.cwd(),
	inputBytes,
	nowMs: () => performance.now(),
	interrupted,
	createClient: async (options) => (await import("./client-index.js")).createClient(options)
});
process.stdout.write("", (error) => {
	if (error) onOutputError("stdout", process.stdout.errored ?? error);
	process.exit(code === EXIT.interrupted ? interruptedCode : code);
});
export {};
