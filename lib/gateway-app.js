import { ByteReader, ByteWriter, JobQueue, MalformedBytesError, assert, byteOrderMark, counter, crc32c, deferred, gauge, getOrCreate, parseAddress, parseIsoTime, present, unreachable, utf8Encode } from "./base.js";
import { HttpError, JsonText, errorBody, eventStream, httpErrorOf, jsonResponse, mediaType, parseJson, readBytes, readJson, reported, stringifyJson, textStream, tokenAt, valueEnd } from "./http.js";
import { CLUSTER_EVENT_KINDS, MoldauError, PartialFailureError, partitionKey } from "./core.js";
import { PlanError, alterMoves, copyOf, firstRecords, isMoving, offsetRanges, partitionFindings, partitionsByKey, planBalance, planDrain, planMoves, planSeek, setMoveRate, silentVoters, sumOf, targetOf as targetOf$2, unlessRefused, withSizes, zoneFindings } from "./admin-plans.js";
import { RegistryClient, RegistryError, frame } from "./registry-client.js";
import { MisfitError, SchemaCache, SchemaError, parseSchema } from "./schemas.js";
import { FILTER_LENGTH_MAX, FilterFailure, Masking, PATTERN_LENGTH_MAX, PackBuilder, SCAN_PARTITIONS_MAX, SCAN_RECORDS_MAX, SCAN_SECONDS_MAX, SCAN_SILENCE_MS_MAX, SchemaFinder, VERDICT, bufferOf, buffersOf, bytesStartAt, compileFilters, frameOf, headerContent, isDocument, jsonTextOf, offsetAt, partContent, partsAt, plainTextOf, releasePack, textOf, timestampAt } from "./thread-messages.js";
import path from "node:path";
import { promisify } from "node:util";
import { setImmediate, setTimeout as setTimeout$1 } from "node:timers/promises";
import { createHash, randomBytes } from "node:crypto";
import { gunzip, gzip } from "node:zlib";
import { EventEmitter, once } from "node:events";
import { Worker } from "node:worker_threads";
import { Hono } from "hono";
import { isUtf8 } from "node:buffer";
import { OpenAPIHono, z } from "@hono/zod-openapi";
// packages/services/gateway/src/admin/views/gaps.ts
const PART_TIMEOUT_MS = 3e3;
var Gaps = class {
	call;
	#gaps = /* @__PURE__ */ new Map();
	constructor(call) {
		this.call = {
			...call,
			timeoutMs: Math.min(call.timeoutMs, PART_TIMEOUT_MS)
		};
	}
	get all() {
		return [...this.#gaps.values()].sort((left, right) => left.part < right.part ? -1 : 1);
	}
	async optional(part, work) {
		const result = await unlessRefused(this.call, work);
		if (!(result instanceof MoldauError)) return result;
		this.add(part, result);
	}
	add(part, { code, message }) {
		if (!this.#gaps.has(part)) this.#gaps.set(part, {
			part,
			code,
			message
		});
	}
};
// packages/services/gateway/src/decode/format-part.ts
const SCHEMA_TYPES$1 = {
	AVRO: "AVRO",
	PROTOBUF: "PROTOBUF",
	JSON: "JSONSCHEMA"
};
const TEXT_TYPES = [
	"STRING",
	"HEX",
	"BINARY"
];
function formatPart(content, format, { json_as_text: asText, max_length: lengthMax = Infinity }) {
	if (content === null) return null;
	if (content.kind === "hidden") return {
		type: "HIDDEN",
		data: null,
		size: null,
		masked: true,
		...content.error && { error: content.error }
	};
	const { type, text, error } = formatted(content, format);
	const isCut = text.length > lengthMax;
	const isText = asText === "true" || TEXT_TYPES.includes(type);
	return {
		type,
		data: isCut ? startOf$1(text, lengthMax) : isText ? text : new JsonText(text),
		size: content.isMasked ? null : content.bytes.length,
		...content.kind === "schema" && (typeof content.name === "number" ? { schema_id: content.name } : { schema_guid: content.name }),
		...content.isMasked && { masked: true },
		...isCut && { truncated: true },
		...error !== void 0 && { error }
	};
}
function startOf$1(text, lengthMax) {
	return text.slice(0, (text.codePointAt(lengthMax - 1) ?? 0) > 65535 ? lengthMax - 1 : lengthMax);
}
function formatted(content, format) {
	const { bytes } = content;
	switch (format) {
		case "auto": return guessed(content);
		case "schema":
			if (content.kind === "schema") return guessed(content);
			return {
				error: "the bytes do not name a schema",
				...guessed(content)
			};
		case "json": {
			const text = content.kind === "schema" ? content.json : jsonTextOf(bytes);
			return text === void 0 ? {
				error: "the bytes are not JSON",
				...guessed(content)
			} : {
				type: "JSON",
				text
			};
		}
		case "text": return isUtf8(bytes) ? {
			type: "STRING",
			text: textOf(bytes)
		} : {
			...base64(bytes),
			error: "the bytes are not UTF-8"
		};
		case "hex": return {
			type: "HEX",
			text: bufferOf(bytes).toString("hex")
		};
		case "base64": return base64(bytes);
		default: return unreachable(format);
	}
}
function guessed(content) {
	if (content.kind === "schema") return {
		type: SCHEMA_TYPES$1[content.type],
		text: content.json
	};
	const reason = content.error !== void 0 && { error: content.error };
	const text = plainTextOf(content.bytes);
	if (text === void 0) return {
		...base64(content.bytes),
		...reason
	};
	const json = isDocument(text) ? jsonTextOf(content.bytes) : void 0;
	return json === void 0 ? {
		type: "STRING",
		text,
		...reason
	} : {
		type: "JSON",
		text: json,
		...reason
	};
}
function base64(bytes) {
	return {
		type: "BINARY",
		text: bufferOf(bytes).toString("base64")
	};
}
// packages/services/gateway/src/decode/record-decoder.ts
const TURN_MS = 10;
const HEADER_LENGTH = 16;
var RecordDecoder = class {
	masking;
	schemas;
	constructor(options = {}) {
		this.masking = options.masking ?? new Masking();
		this.schemas = new SchemaFinder(options.registry);
	}
	async decode(messages, query) {
		const records = [];
		const schemas = /* @__PURE__ */ new Map();
		const topics = /* @__PURE__ */ new Map();
		let turnEndMs = performance.now() + TURN_MS;
		for (const message of messages) {
			for (const frame of [frameOf(message, "key"), frameOf(message, "value")]) if (frame && !schemas.has(frame.name)) schemas.set(frame.name, await this.schemas.schema(frame.name));
			const masks = topics.get(message.topic) ?? this.masking.of(message.topic);
			topics.set(message.topic, masks);
			records.push(decoded(message, query, {
				masks,
				schemas
			}));
			if (performance.now() > turnEndMs) turnEndMs = await setImmediate().then(() => performance.now() + TURN_MS);
		}
		return records;
	}
};
function decoded(message, query, reading) {
	const headers = decodedHeaders(message, query, reading);
	return {
		topic_name: message.topic,
		partition_id: message.partition,
		offset: Number(message.offset),
		timestamp: message.timestamp,
		key: formatPart(partContent(message, "key", reading), query.key_format, query),
		value: formatPart(partContent(message, "value", reading), query.value_format, query),
		headers,
		...headers.length < message.headers.length && { headers_omitted: message.headers.length - headers.length }
	};
}
function decodedHeaders({ headers }, query, reading) {
	const { max_length: lengthMax = Infinity } = query;
	const shown = [];
	let length = 0;
	for (const header of headers) {
		length += header.name.length;
		if (length > lengthMax) break;
		const value = formatPart(headerContent(header, reading), query.header_format, query);
		shown.push({
			name: header.name,
			value
		});
		length += HEADER_LENGTH + (value?.masked ? 0 : value?.size ?? 0);
	}
	return shown;
}
// packages/services/gateway/src/app/service-definitions.ts
const service = {
	method: "get",
	tag: "Server",
	changes: false
};
const OPENAPI = {
	...service,
	id: "openApi",
	path: "/openapi.json",
	summary: "Returns this document, without a login",
	answer: z.looseObject({ openapi: z.string() })
};
const HEALTH = {
	...service,
	id: "health",
	path: "/health",
	summary: "Answers while the server runs, without a login and also if the cluster is down",
	answer: z.object({ status: z.literal("healthy") })
};
const METRICS = {
	...service,
	id: "metrics",
	path: "/metrics",
	summary: "Returns the metrics of the server for Prometheus",
	answers: { 200: {
		description: "The metrics.",
		content: { "text/plain": { schema: { type: "string" } } }
	} }
};
// packages/services/gateway/src/app/cluster-id.ts
const clusterIds = /* @__PURE__ */ new WeakMap();
async function clusterIdOf(client, named, signal) {
	const clusterId = clusterIds.get(client) ?? (await client.admin().describeCluster({ signal })).clusterId;
	clusterIds.set(client, clusterId);
	if (named === void 0 || named === "-" || named === clusterId) return clusterId;
	throw new MoldauError("RESOURCE_NOT_FOUND", `this is cluster ${clusterId}: write that id in the path, or -`);
}
// packages/services/gateway/src/app/parameters.ts
function wholeNumber(min = 0, max = Number.MAX_SAFE_INTEGER) {
	const message = `must be a whole number from ${min} to ${max}`;
	const number = z.number(message).min(min, message).max(max, message);
	return z.preprocess((text) => /^-?\d+$/.test(String(text)) ? Number(text) : text, number).openapi({
		type: "integer",
		minimum: min,
		maximum: max
	});
}
function flag() {
	return z.stringbool({
		truthy: ["true"],
		falsy: ["false"]
	}).openapi({ type: "boolean" });
}
const partitionParameter = wholeNumber(0, 2 ** 31 - 1);
// packages/services/gateway/src/app/route.ts
function route(definition, handle) {
	return {
		definition,
		async accept(scope) {
			const { c } = scope;
			const input = {
				params: parsed(definition.params, c.req.param(), "the path"),
				query: parsed(definition.query, queryOf(c, definition.query), "the query"),
				body: parsed(definition.body, definition.body && await readJson(c), "the body")
			};
			const run = async () => {
				const answer = await Promise.resolve(handle({
					...scope,
					...input
				}));
				if (answer instanceof Response) return answer;
				return answer === void 0 ? new Response(null, { status: 204 }) : jsonResponse(answer, definition.status);
			};
			return {
				...input,
				run
			};
		}
	};
}
function parsed(shape, given, what) {
	const result = shape?.safeParse(given);
	if (result?.error === void 0) return result?.data;
	const problems = result.error.issues.slice(0, ISSUES_MAX).map(({ path, message }) => `${path.length === 0 ? "" : `${path.join(".")}: `}${message}`.slice(0, ISSUE_LENGTH_MAX));
	throw new HttpError(400, "INVALID_ARGUMENT", `${what} is not valid: ${problems.join("; ")}`);
}
const ISSUES_MAX = 3;
const ISSUE_LENGTH_MAX = 300;
function queryOf(c, shape) {
	const fields = new Map(Object.entries(shape?.shape ?? {}));
	const given = new URL(c.req.url).searchParams;
	const entries = [...new Set(given.keys())].map((name) => {
		const field = fields.get(name);
		const values = given.getAll(name);
		if (field !== void 0 && isList(field)) return [name, values];
		if (field !== void 0 && values.length === 1) return [name, values[0]];
		const known = fields.size === 0 ? "this path has none" : `this path has ${[...fields.keys()].join(", ")}`;
		const problem = field === void 0 ? `is unknown: ${known}` : "is given twice: give it once";
		throw new HttpError(400, "INVALID_ARGUMENT", `the query parameter ${JSON.stringify(name)} ${problem}`);
	});
	return Object.fromEntries(entries);
}
function isList({ def }) {
	return def.type === "array" || "innerType" in def && isList(def.innerType);
}
// packages/services/gateway/src/admin/links.ts
const IN_RESOURCE_NAME = /* @__PURE__ */ new Map([
	["brokers", "broker"],
	["broker-configs", "broker-config"],
	["configs", "config"],
	["topics", "topic"],
	["partitions", "partition"],
	["replicas", "replica"],
	["consumer-groups", "consumer-group"],
	["consumers", "consumer"],
	["assignments", "assignment"],
	["lags", "lag"],
	["users", "user"],
	["transactions", "transaction"]
]);
var Links = class {
	clusterId;
	#clusterUrl;
	#requestUrl;
	constructor(requestUrl, clusterId) {
		this.clusterId = clusterId;
		this.#requestUrl = requestUrl;
		this.#clusterUrl = `${requestUrl.slice(0, requestUrl.indexOf("/v3/clusters"))}/v3/clusters/${clusterId}`;
	}
	url(path) {
		const segments = path.map((segment) => encodeURIComponent(Buffer.from(String(segment)).toString()));
		return [this.#clusterUrl, ...segments].join("/");
	}
	to(...path) {
		return { related: this.url(path) };
	}
	resource(kind, ...path) {
		const parts = path.map((each, at) => at % 2 === 0 ? `/${IN_RESOURCE_NAME.get(each) ?? each}` : `=${each}`);
		const metadata = {
			self: this.url(path),
			resource_name: `crn:///kafka=${this.clusterId}${parts.join("")}`
		};
		return {
			kind: `Kafka${kind}`,
			metadata,
			cluster_id: this.clusterId
		};
	}
	list(kind, data) {
		return {
			kind: `Kafka${kind}List`,
			metadata: {
				self: this.#requestUrl,
				next: null
			},
			data
		};
	}
};
// packages/services/gateway/src/admin/admin-route.ts
const CALL_TIMEOUT_MS = 15e3;
const PATH_VALUES = {
	topic_name: z.string(),
	partition_id: partitionParameter,
	broker_id: partitionParameter,
	consumer_group_id: z.string(),
	consumer_id: z.string(),
	user_name: z.string(),
	transactional_id: z.string(),
	name: z.string()
};
const FREE_NAMES = [
	"consumer_group_id",
	"user_name",
	"transactional_id"
];
const NAME_IN_QUERY = { name: z.string().optional().openapi({ description: "Replaces the name `-` in the path." }) };
const CLUSTER_ID = { cluster_id: z.string().openapi({ description: "The id of the cluster, or `-`." }) };
function adminRoute({ creates, subject, ...definition }, handle) {
	const inPath = Object.entries(PATH_VALUES).filter(([name]) => definition.path.includes(`{${name}}`));
	const freeName = FREE_NAMES.find((name) => definition.path.includes(`{${name}}`));
	const changes = definition.method !== "get";
	return route({
		...definition,
		path: `/v3/clusters/{cluster_id}${definition.path}`,
		tag: "Administration",
		changes,
		params: z.object({
			...CLUSTER_ID,
			...Object.fromEntries(inPath)
		}),
		...freeName !== void 0 && { query: z.object({
			...definition.query?.shape,
			...NAME_IN_QUERY
		}) },
		...creates && { status: 201 },
		...creates && definition.answer === void 0 && { answers: { 201: { description: "Created." } } },
		intent: (input) => {
			const name = freeName && input.query?.["name"];
			const named = subject?.(input);
			return {
				isPreview: isPreview(input.body),
				subject: name === void 0 ? named : {
					name,
					with: named
				}
			};
		}
	}, async (request) => {
		const { params, query, body } = request;
		const scope = await adminScope(request, { changes });
		const named = freeName && params[freeName] === "-" && { [freeName]: query?.["name"] ?? "-" };
		const answer = await handle({
			...scope,
			path: {
				...params,
				...named
			},
			query,
			body
		});
		const status = creates && !isPreview(body) ? 201 : void 0;
		return answer === void 0 ? new Response(null, { status: status ?? 204 }) : jsonResponse(answer, status);
	});
}
async function adminScope({ c, client, signal }, { changes = false } = {}) {
	const call = {
		timeoutMs: CALL_TIMEOUT_MS,
		signal: changes ? void 0 : signal
	};
	const admin = client.admin();
	const clusterId = await clusterIdOf(client, c.req.param("cluster_id"), call.signal);
	const { protocol, host } = new URL(c.req.url);
	return {
		client,
		admin,
		call,
		links: new Links(`${protocol}//${c.req.header("host") ?? host}${c.env.target}`, clusterId)
	};
}
function found(item, message) {
	if (item === void 0) throw new MoldauError("RESOURCE_NOT_FOUND", message);
	return item;
}
function isPreview(body) {
	return typeof body === "object" && body !== null && "validate_only" in body && body.validate_only === true;
}
// packages/services/gateway/src/admin/constant-case.ts
function toConstant(set, name) {
	return set.parse(name.replace(/(?<=[a-z])(?=[A-Z])|-/g, "_").toUpperCase());
}
function fromConstant(name) {
	return name.toLowerCase().replaceAll("_", "-");
}
// packages/services/gateway/src/admin/shapes/resource.ts
const Long = z.int().openapi({ format: "int64" });
const Link = z.object({ related: z.string() }).openapi("Relationship");
const resource = {
	kind: z.string(),
	metadata: z.object({
		self: z.string(),
		resource_name: z.string().optional()
	}),
	cluster_id: z.string()
};
function listOf(item) {
	return z.object({
		kind: z.string(),
		metadata: z.object({
			self: z.string(),
			next: z.null()
		}),
		data: z.array(item)
	});
}
const Gap = z.object({
	part: z.string().openapi({ example: "disk of broker 2" }),
	code: z.string().openapi({ example: "CLUSTER_AUTHORIZATION_FAILED" }),
	message: z.string()
}).openapi("Gap", { description: "A part of an answer that is missing, and the reason. Its fields are null." });
const gaps = { gaps: z.array(Gap) };
const PartitionId = z.int32().min(0);
const BrokerId = z.int32().min(0);
const PartitionRef = z.object({
	topic_name: z.string(),
	partition_id: PartitionId
});
const outcome = { error: z.object({
	code: z.string(),
	message: z.string()
}).nullable() };
const PartitionOutcomes = z.object({ data: z.array(PartitionRef.extend(outcome)) }).openapi("PartitionOutcomes");
const validateOnly = { validate_only: z.boolean().optional().openapi({ description: "Changes nothing, and answers as if it had." }) };
// packages/services/gateway/src/admin/shapes/access.ts
const ResourceType = z.enum([
	"TOPIC",
	"GROUP",
	"CLUSTER",
	"TRANSACTIONAL_ID",
	"DELEGATION_TOKEN",
	"USER"
]);
const PatternType = z.enum(["LITERAL", "PREFIXED"]);
const Permission = z.enum(["ALLOW", "DENY"]);
const Operation = z.enum([
	"ALL",
	"READ",
	"WRITE",
	"CREATE",
	"DELETE",
	"ALTER",
	"DESCRIBE",
	"CLUSTER_ACTION",
	"DESCRIBE_CONFIGS",
	"ALTER_CONFIGS",
	"IDEMPOTENT_WRITE",
	"CREATE_TOKENS",
	"DESCRIBE_TOKENS",
	"TWO_PHASE_COMMIT"
]);
const CreateAclRequest = z.strictObject({
	resource_type: ResourceType,
	resource_name: z.string(),
	pattern_type: PatternType,
	principal: z.string(),
	host: z.string(),
	operation: Operation,
	permission: Permission
}).openapi("CreateAclRequest");
const AclData = z.object({
	...resource,
	...CreateAclRequest.shape
}).openapi("AclData");
const AclFilter = z.strictObject({
	resource_type: z.enum([...ResourceType.options, "ANY"]),
	resource_name: z.string().optional(),
	pattern_type: z.enum([
		...PatternType.options,
		"MATCH",
		"ANY"
	]),
	principal: z.string().optional(),
	host: z.string().optional(),
	operation: z.enum([...Operation.options, "ANY"]),
	permission: z.enum([...Permission.options, "ANY"])
});
const AccessQuery = z.object({
	principal: z.string(),
	operation: Operation,
	resource_type: ResourceType,
	resource_name: z.string(),
	host: z.string().optional()
});
const AccessData = z.object({
	is_allowed: z.boolean(),
	reason: z.string(),
	acl: CreateAclRequest.nullable(),
	host: z.string()
}).openapi("AccessData");
const Mechanism = z.enum(["SCRAM-SHA-256", "SCRAM-SHA-512"]);
const UserData = z.object({
	...resource,
	user_name: z.string(),
	credentials: z.array(z.object({
		mechanism: Mechanism,
		iterations: z.int()
	}))
}).openapi("UserData");
const SetPasswordRequest = z.strictObject({
	password: z.string(),
	mechanisms: z.array(Mechanism).optional(),
	iterations: z.int().optional()
}).openapi("SetPasswordRequest");
const QuotaEntity = z.array(z.strictObject({
	type: z.enum([
		"user",
		"client-id",
		"ip"
	]),
	name: z.string().nullable()
})).min(1).openapi({ description: "A name of null stands for the default." });
const QuotaData = z.object({
	entity: QuotaEntity,
	values: z.record(z.string(), z.number())
}).openapi("QuotaData");
const AlterQuotasRequest = z.strictObject({
	entity: QuotaEntity,
	values: z.record(z.string(), z.number().nullable()),
	...validateOnly
}).openapi("AlterQuotasRequest");
// packages/services/gateway/src/admin/routes/acl-routes.ts
function aclRoutes() {
	return [
		adminRoute({
			method: "get",
			path: "/acls",
			id: "listAcls",
			summary: "List the ACLs that a filter selects",
			query: AclFilter.partial(),
			answer: listOf(AclData)
		}, async ({ admin, call, links, query }) => {
			const acls = await admin.describeAcls(filterOf(query), call);
			return links.list("Acl", acls.map((acl) => aclData(links, acl)));
		}),
		adminRoute({
			method: "post",
			path: "/acls",
			id: "createAcl",
			summary: "Create an ACL",
			body: CreateAclRequest,
			creates: true,
			subject: ({ body }) => body
		}, ({ admin, call, body }) => admin.createAcls([aclOf(body)], call)),
		adminRoute({
			method: "post",
			path: "/acls:batch",
			id: "createAcls",
			summary: "Create several ACLs",
			body: z.strictObject({ data: z.array(CreateAclRequest).min(1) }),
			creates: true,
			subject: ({ body }) => body.data
		}, ({ admin, call, body }) => admin.createAcls(body.data.map(aclOf), call)),
		adminRoute({
			method: "delete",
			path: "/acls",
			id: "deleteAcls",
			summary: "Delete the ACLs that a filter selects",
			query: AclFilter,
			answer: z.object({ data: z.array(AclData) }),
			subject: ({ query }) => query
		}, async ({ admin, call, links, query }) => ({ data: (await admin.deleteAcls([filterOf(query)], call)).map((acl) => aclData(links, acl)) })),
		adminRoute({
			method: "get",
			path: "/access",
			id: "checkAccess",
			summary: "Show whether a principal may do an operation, and why",
			query: AccessQuery,
			answer: AccessData
		}, async ({ admin, call, query }) => {
			const check = {
				resourceType: fromConstant(query.resource_type),
				resourceName: query.resource_name,
				principal: query.principal,
				operation: fromConstant(query.operation),
				host: query.host
			};
			const { allowed, reason, acl, host } = await admin.checkAccess(check, call);
			return {
				is_allowed: allowed,
				reason,
				acl: acl === void 0 ? null : fieldsOf(acl),
				host
			};
		})
	];
}
function aclOf(fields) {
	return {
		resourceType: fromConstant(fields.resource_type),
		resourceName: fields.resource_name,
		patternType: fromConstant(fields.pattern_type),
		principal: fields.principal,
		host: fields.host,
		operation: fromConstant(fields.operation),
		permission: fromConstant(fields.permission)
	};
}
function filterOf(query) {
	const { resource_type = "ANY", pattern_type = "ANY", operation = "ANY", permission = "ANY" } = query;
	return {
		resourceType: resource_type === "ANY" ? void 0 : fromConstant(resource_type),
		resourceName: query.resource_name,
		patternType: pattern_type === "ANY" ? void 0 : fromConstant(pattern_type),
		principal: query.principal,
		host: query.host,
		operation: operation === "ANY" ? void 0 : fromConstant(operation),
		permission: permission === "ANY" ? void 0 : fromConstant(permission)
	};
}
function fieldsOf(acl) {
	const { shape } = CreateAclRequest;
	return {
		resource_type: toConstant(shape.resource_type, acl.resourceType),
		resource_name: acl.resourceName,
		pattern_type: toConstant(shape.pattern_type, acl.patternType),
		principal: acl.principal,
		host: acl.host,
		operation: toConstant(shape.operation, acl.operation),
		permission: toConstant(shape.permission, acl.permission)
	};
}
function aclData(links, acl) {
	const fields = fieldsOf(acl);
	return {
		kind: "KafkaAcl",
		metadata: { self: `${links.url(["acls"])}?${new URLSearchParams(fields)}` },
		cluster_id: links.clusterId,
		...fields
	};
}
// packages/services/gateway/src/admin/lookups.ts
async function findTopic({ admin, call }, name) {
	return present((await admin.describeTopics([name], call))[0], "the described topic");
}
function partitionIn({ name, partitions }, number) {
	const partition = partitions[number];
	if (partition !== void 0) return partition;
	const message = `topic ${name} has partitions 0 to ${partitions.length - 1}, not ${number}`;
	throw new MoldauError("UNKNOWN_TOPIC_OR_PARTITION", message);
}
async function findBroker({ admin, call }, id) {
	const { brokers } = await admin.describeCluster(call);
	const ids = brokers.map(({ brokerId }) => brokerId).join(", ");
	return found(brokers.find(({ brokerId }) => brokerId === id), `there is no broker ${id}: the brokers are ${ids}`);
}
async function findPartitions({ admin, call }, wanted) {
	const numbers = /* @__PURE__ */ new Map();
	for (const { topic_name, partition_ids } of wanted) {
		const known = numbers.get(topic_name) ?? /* @__PURE__ */ new Set();
		if (known !== "all") for (const id of partition_ids ?? []) known.add(id);
		numbers.set(topic_name, partition_ids === void 0 ? "all" : known);
	}
	const topics = numbers.size === 0 ? [] : await admin.describeTopics([...numbers.keys()], call);
	return {
		topics,
		partitions: topics.flatMap((topic) => {
			const ids = numbers.get(topic.name) ?? [];
			return (ids === "all" ? topic.partitions : [...ids].map((id) => partitionIn(topic, id))).map(({ partition }) => ({
				topic: topic.name,
				partition
			}));
		})
	};
}
function wantedPartition(name) {
	return {
		topic_name: name.topic_name,
		partition_ids: [name.partition_id]
	};
}
// packages/services/gateway/src/admin/shapes/cluster.ts
const ClusterData = z.object({
	...resource,
	controller: Link.optional(),
	acls: Link,
	brokers: Link,
	broker_configs: Link,
	consumer_groups: Link,
	topics: Link,
	partition_reassignments: Link
}).openapi("ClusterData");
const BrokerData = z.object({
	...resource,
	broker_id: z.int(),
	host: z.string().nullable(),
	port: z.int().nullable(),
	rack: z.string().nullable(),
	configs: Link,
	partition_replicas: Link
}).openapi("BrokerData");
const Traffic = z.object({
	bytes_in_per_second: z.number(),
	bytes_out_per_second: z.number(),
	records_in_per_second: z.number()
}).openapi("Traffic");
const BrokerSummary = z.object({
	broker_id: z.int(),
	state: z.enum([
		"ACTIVE",
		"CORDONED",
		"STOPPING",
		"FENCED"
	]),
	grpc_address: z.string().nullable(),
	kafka_address: z.string().nullable(),
	rack: z.string().nullable(),
	leaders_count: z.int(),
	replicas_count: z.int(),
	out_of_sync_replicas_count: z.int(),
	size_bytes: Long.nullable(),
	directories: z.array(z.object({
		path: z.string(),
		problem: z.string().nullable(),
		total_bytes: Long.nullable(),
		usable_bytes: Long.nullable()
	})).nullable(),
	traffic: Traffic.nullable()
}).openapi("BrokerSummary");
const Quorum = z.object({
	leader_id: z.int().nullable(),
	epoch: z.int(),
	commit_offset: Long,
	members: z.array(z.object({
		node_id: z.int(),
		role: z.enum([
			"LEADER",
			"VOTER",
			"OBSERVER"
		]),
		address: z.string(),
		log_end_offset: Long.nullable(),
		last_contact_ms: z.number().nullable()
	}))
}).openapi("Quorum");
const subjects = {
	node_ids: z.array(z.int()),
	topics: z.array(z.object({
		topic_name: z.string(),
		partition_ids: z.array(z.int())
	})).openapi({ description: "The first 100 partitions." }),
	partitions_count: z.int()
};
const Problem = z.object({
	kind: z.string().openapi({ example: "under-replicated" }),
	severity: z.enum(["ERROR", "WARNING"]),
	message: z.string().openapi({ example: "broker 2 is not in the ISR" }),
	cause: z.string().openapi({ description: "Empty if it is unknown." }),
	since_ms: Long.nullable(),
	is_since_exact: z.boolean().openapi({ description: "False if the problem may have begun earlier." }),
	...subjects
}).openapi("Problem");
const Overview = z.object({
	...resource,
	time_ms: Long,
	controller_id: z.int().nullable(),
	brokers: z.array(BrokerSummary),
	quorum: Quorum.nullable(),
	topics_count: z.int(),
	partitions_count: z.int(),
	offline_partitions_count: z.int(),
	under_replicated_partitions_count: z.int(),
	moving_partitions_count: z.int(),
	unpreferred_leaders_count: z.int(),
	size_bytes: Long.nullable(),
	traffic: Traffic.nullable(),
	problems: z.array(Problem),
	...gaps
}).openapi("Overview");
const EventData = z.object({
	id: z.string(),
	kind: z.string().openapi({ example: "leader-elected" }),
	time_ms: Long,
	last_time_ms: Long,
	count: z.int().openapi({ description: "How often it happened between the two times." }),
	message: z.string().openapi({ example: "broker 3 became the leader" }),
	cause: z.string().openapi({ description: "Empty if it is unknown." }),
	consumer_group_id: z.string().nullable(),
	...subjects
}).openapi("EventData");
const EventList = z.object({
	data: z.array(EventData).openapi({ description: "The newest first." }),
	next: z.string().nullable().openapi({ description: "The value of `after` for older events." }),
	complete_since_ms: Long.openapi({ description: "Earlier events were dropped or never recorded." }),
	...gaps
}).openapi("EventList");
// packages/services/gateway/src/admin/views/topic-configs.ts
const TOPICS_PER_CALL = 100;
const POLICY_AGE_MS_MAX = 3e4;
const policies = /* @__PURE__ */ new WeakMap();
async function readableConfigs(admin, names, call) {
	const found = [];
	const describe = async (some) => {
		try {
			const targets = some.map((name) => ({
				type: "topic",
				name
			}));
			if (targets.length > 0) found.push(...await admin.describeConfigs(targets, call));
		} catch (failure) {
			if (!(failure instanceof PartialFailureError)) throw failure;
			await describe(some.filter((_, at) => failure.outcomes[at]?.error === void 0));
		}
	};
	for (let at = 0; at < names.length; at += TOPICS_PER_CALL) await describe(names.slice(at, at + TOPICS_PER_CALL));
	return found;
}
async function cleanupPolicies(client, names, { gaps, isAll }) {
	const atMs = performance.now();
	const earlier = isAll ? policies.get(client) : void 0;
	const known = /* @__PURE__ */ new Map();
	for (const name of names) {
		const policy = earlier?.get(name);
		if (policy !== void 0 && atMs - policy.atMs < POLICY_AGE_MS_MAX) known.set(name, policy);
	}
	const asked = names.filter((name) => !known.has(name));
	const described = await gaps.optional("configs", readableConfigs(client.admin(), asked, gaps.call));
	for (const { name, entries } of described ?? []) {
		const value = (setting) => entries.find((entry) => entry.name === setting)?.value;
		const retention = value("retention.ms");
		const cleanup_policy = value("cleanup.policy") ?? null;
		known.set(name, {
			cleanup_policy,
			retention_ms: retention ? Number(retention) : null,
			atMs
		});
	}
	if (isAll) policies.set(client, known);
	return known;
}
function forgetPolicies(client) {
	policies.delete(client);
}
// packages/services/gateway/src/admin/views/traffic-rates.ts
const SAMPLE_AGE_MS_MAX = 6e4;
const SAMPLE_DISTANCE_MS = 2e3;
const FIRST_WINDOW_MS = 200;
const NONE = {
	bytes_in_per_second: 0,
	bytes_out_per_second: 0,
	records_in_per_second: 0
};
const samples = /* @__PURE__ */ new WeakMap();
function trafficRates(client, gaps) {
	return gaps.optional("traffic", measure(client, gaps));
}
async function measure(client, gaps) {
	const take = async () => ({
		traffic: await client.admin().describeTraffic(gaps.call),
		atMs: performance.now()
	});
	let now = await take();
	let [older, newer] = samples.get(client) ?? [];
	if (older === void 0 || newer === void 0 || now.atMs - newer.atMs > SAMPLE_AGE_MS_MAX) {
		older = now;
		await setTimeout$1(FIRST_WINDOW_MS);
		now = await take();
		newer = now;
	} else if (now.atMs - newer.atMs >= SAMPLE_DISTANCE_MS) [older, newer] = [newer, now];
	samples.set(client, [older, newer]);
	for (const { nodeId, reason } of now.traffic.unanswered) gaps.add(`traffic of broker ${nodeId}`, {
		code: "UNREACHABLE",
		message: reason
	});
	return ratesBetween(older.traffic.brokers, now.traffic.brokers);
}
function ratesBetween(earlier, later) {
	const brokers = /* @__PURE__ */ new Map();
	const topics = /* @__PURE__ */ new Map();
	for (const now of later) {
		const before = earlier.find(({ brokerId, startedMs }) => brokerId === now.brokerId && startedMs === now.startedMs);
		const seconds = Math.max(now.timeMs - (before?.timeMs ?? now.startedMs), 1) / 1e3;
		const counts = new Map(before?.topics.map((each) => [each.topic, each]));
		let sum = NONE;
		for (const each of now.topics) {
			const rate = (name) => Math.max(each[name] - (counts.get(each.topic)?.[name] ?? 0), 0) / seconds;
			const rates = {
				bytes_in_per_second: rate("bytesIn"),
				bytes_out_per_second: rate("bytesOut"),
				records_in_per_second: rate("recordsIn")
			};
			topics.set(each.topic, add(topics.get(each.topic) ?? NONE, rates));
			sum = add(sum, rates);
		}
		brokers.set(now.brokerId, sum);
	}
	return {
		total: [...brokers.values()].reduce(add, NONE),
		brokers,
		topics
	};
}
function add(left, right) {
	return {
		bytes_in_per_second: left.bytes_in_per_second + right.bytes_in_per_second,
		bytes_out_per_second: left.bytes_out_per_second + right.bytes_out_per_second,
		records_in_per_second: left.records_in_per_second + right.records_in_per_second
	};
}
// packages/services/gateway/src/admin/views/topic-summaries.ts
function isInternal(topic) {
	return topic.startsWith("__");
}
function replicationFactorOf({ partitions: [first] }) {
	return first === void 0 ? 0 : targetOf$2(first).length;
}
async function summariseTopics(scope, name, gaps) {
	const { client, admin, call } = scope;
	const topics = name === void 0 ? await admin.describeTopics([], call) : [await findTopic(scope, name)];
	const names = topics.map((topic) => topic.name);
	const [usages, policies, rates] = await Promise.all([
		gaps.optional("offsets and sizes", admin.describeTopicUsage(name === void 0 ? [] : names, gaps.call)),
		cleanupPolicies(client, names, {
			gaps,
			isAll: name === void 0
		}),
		trafficRates(client, gaps)
	]);
	const usageOf = new Map(usages?.map((usage) => [usage.name, usage.partitions]));
	const summarise = (topic) => {
		const usage = usageOf.get(topic.name);
		const partitions = topic.partitions.map((each) => partitionSummary(each, usage?.[each.partition]));
		return {
			summary: {
				topic_name: topic.name,
				is_internal: isInternal(topic.name),
				partitions_count: partitions.length,
				replication_factor: replicationFactorOf(topic),
				...partitionCounts(topic.partitions),
				records_count: sumOf(partitions.map(({ earliest_offset: start, latest_offset: end }) => start === null || end === null ? null : end - start)),
				size_bytes: sumOf(partitions.map((each) => each.size_bytes)),
				cleanup_policy: policies.get(topic.name)?.cleanup_policy ?? null,
				retention_ms: policies.get(topic.name)?.retention_ms ?? null,
				traffic: rates?.topics.get(topic.name) ?? null
			},
			partitions
		};
	};
	return topics.toSorted((left, right) => left.name < right.name ? -1 : 1).map(summarise);
}
function partitionCounts(partitions) {
	return {
		offline_partitions_count: partitions.filter(({ leaderId }) => leaderId < 0).length,
		under_replicated_partitions_count: partitions.filter((each) => laggingReplicas(each).length > 0).length,
		moving_partitions_count: partitions.filter(isMoving).length
	};
}
function laggingReplicas({ replicas, isr, addingReplicas }) {
	return replicas.filter((id) => !isr.includes(id) && !addingReplicas.includes(id));
}
function partitionSummary(each, usage) {
	return {
		partition_id: each.partition,
		leader_id: each.leaderId < 0 ? null : each.leaderId,
		leader_epoch: each.leaderEpoch,
		replicas: [...each.replicas],
		isr: [...each.isr],
		elr: [...each.elr],
		offline_replicas: [...each.offlineReplicas],
		adding_replicas: [...each.addingReplicas],
		removing_replicas: [...each.removingReplicas],
		earliest_offset: usage?.startOffset === void 0 ? null : Number(usage.startOffset),
		latest_offset: usage?.endOffset === void 0 ? null : Number(usage.endOffset),
		size_bytes: usage?.sizeBytes ?? null
	};
}
// packages/services/gateway/src/admin/views/problems.ts
const PARTITIONS_NAMED_MAX = 100;
const WARNINGS = /* @__PURE__ */ new Set([
	"under-replicated",
	"voter-silent",
	"in-too-few-zones"
]);
function problemsOf(cluster, { quorum, told }) {
	return [
		...told?.map(toldProblem) ?? metadataProblems(cluster, quorum),
		...(quorum === void 0 ? [] : silentVoters(quorum)).map(({ nodeId, lastContactMs }) => ({
			...problem("voter-silent", `controller ${nodeId} does not answer the active controller`),
			since_ms: Math.round(Date.now() - lastContactMs),
			node_ids: [nodeId]
		})),
		...zoneProblems(cluster)
	].toSorted((left, right) => Number(left.severity !== "ERROR") - Number(right.severity !== "ERROR"));
}
function subjectsOf({ nodeIds, topics, partitionCount }) {
	return {
		node_ids: [...nodeIds],
		topics: topics.map(({ topic, partitions }) => ({
			topic_name: topic,
			partition_ids: [...partitions]
		})),
		partitions_count: partitionCount
	};
}
function toldProblem(told) {
	const since = {
		since_ms: told.sinceMs ?? null,
		is_since_exact: told.isSinceExact
	};
	return {
		...problem(told.kind, told.summary),
		cause: told.cause,
		...since,
		...subjectsOf(told)
	};
}
function metadataProblems({ brokers, topics }, quorum) {
	const { offline, waiting, lacking } = partitionFindings(topics);
	const lagging = lacking.filter((each) => each.leaderId >= 0 && laggingReplicas(each).length > 0);
	return [
		...quorum !== void 0 && quorum.leaderId < 0 ? [problem("no-active-controller", "no controller is active")] : [],
		...brokers.filter(({ fenced }) => fenced).map(({ brokerId }) => ({
			...problem("broker-fenced", `broker ${brokerId} is fenced`),
			node_ids: [brokerId]
		})),
		...partitionProblem("offline", "there is no leader", offline),
		...partitionProblem("disk-offline", "a replica is offline", waiting),
		...partitionProblem("under-replicated", "a replica is not in the ISR", lagging)
	];
}
function zoneProblems({ brokers, topics }) {
	const { underMinimum, narrow } = zoneFindings(brokers, topics);
	return [...partitionProblem("under-min-zones", "the ISR is in fewer zones than min.insync.zones", underMinimum), ...partitionProblem("in-too-few-zones", "the replicas are in too few zones", narrow)];
}
function partitionProblem(kind, message, partitions) {
	const numbers = /* @__PURE__ */ new Map();
	for (const { topic, partition } of partitions.slice(0, PARTITIONS_NAMED_MAX)) getOrCreate(numbers, topic, () => []).push(partition);
	const topics = [...numbers].map(([topic_name, partition_ids]) => ({
		topic_name,
		partition_ids
	}));
	return partitions.length === 0 ? [] : [{
		...problem(kind, message),
		topics,
		partitions_count: partitions.length
	}];
}
function problem(kind, message) {
	return {
		kind,
		severity: WARNINGS.has(kind) ? "WARNING" : "ERROR",
		message,
		cause: "",
		since_ms: null,
		is_since_exact: false,
		node_ids: [],
		topics: [],
		partitions_count: 0
	};
}
// packages/services/gateway/src/admin/views/overview.ts
async function overviewOf({ client, admin, call, links }) {
	const gaps = new Gaps(call);
	const { brokers, controllerId } = await admin.describeCluster(call);
	const directoriesOf = async ({ brokerId, fenced }) => {
		const options = {
			...gaps.call,
			withSpace: true
		};
		return fenced ? void 0 : await gaps.optional(`disk of broker ${brokerId}`, admin.describeLogDirs(brokerId, options));
	};
	const [topics, quorum, told, rates, directories] = await Promise.all([
		admin.describeTopics([], call),
		gaps.optional("controllers", admin.describeQuorum(gaps.call)),
		gaps.optional("causes of problems", admin.describeProblems({}, gaps.call)),
		trafficRates(client, gaps),
		Promise.all(brokers.map(directoriesOf))
	]);
	const partitions = topics.flatMap((topic) => topic.partitions);
	const leaders = countsOf(partitions.map(({ leaderId }) => leaderId));
	const replicas = countsOf(partitions.flatMap((each) => each.replicas));
	const lagging = countsOf(partitions.flatMap(laggingReplicas));
	const summaries = brokers.map((broker, index) => ({
		broker_id: broker.brokerId,
		state: stateOf(broker),
		grpc_address: broker.grpcAddress === broker.kafkaAddress ? null : broker.grpcAddress,
		kafka_address: broker.kafkaAddress || null,
		rack: broker.rack || null,
		leaders_count: leaders.get(broker.brokerId) ?? 0,
		replicas_count: replicas.get(broker.brokerId) ?? 0,
		out_of_sync_replicas_count: lagging.get(broker.brokerId) ?? 0,
		...diskOf(directories[index]),
		traffic: rates?.brokers.get(broker.brokerId) ?? null
	}));
	const sizes = summaries.flatMap(({ size_bytes }) => size_bytes ?? []);
	return {
		...links.resource("Overview", "overview"),
		time_ms: Date.now(),
		controller_id: controllerId < 0 ? null : controllerId,
		brokers: summaries,
		quorum: quorum === void 0 ? null : quorumOf(quorum),
		topics_count: topics.length,
		partitions_count: partitions.length,
		...partitionCounts(partitions),
		unpreferred_leaders_count: partitions.filter((each) => each.leaderId >= 0 && each.leaderId !== each.replicas[0]).length,
		size_bytes: sizes.length === 0 ? null : sumOf(sizes),
		traffic: rates?.total ?? null,
		problems: problemsOf({
			brokers,
			topics
		}, {
			quorum,
			told
		}),
		gaps: gaps.all
	};
}
function countsOf(brokerIds) {
	const counts = /* @__PURE__ */ new Map();
	for (const id of brokerIds) counts.set(id, (counts.get(id) ?? 0) + 1);
	return counts;
}
function stateOf({ fenced, shuttingDown, cordoned }) {
	if (fenced) return "FENCED";
	if (shuttingDown) return "STOPPING";
	return cordoned ? "CORDONED" : "ACTIVE";
}
function diskOf(directories) {
	if (directories === void 0) return {
		size_bytes: null,
		directories: null
	};
	return {
		size_bytes: sumOf(directories.filter(({ problem }) => problem === "").map(({ sizeBytes }) => sizeBytes ?? null)),
		directories: directories.map(({ path, problem, totalBytes, usableBytes }) => ({
			path,
			problem: problem || null,
			total_bytes: totalBytes ?? null,
			usable_bytes: usableBytes ?? null
		}))
	};
}
function quorumOf({ leaderId, epoch, commitOffset, voters, observers }) {
	const member = (each, role) => ({
		node_id: each.nodeId,
		role: each.nodeId === leaderId ? "LEADER" : role,
		address: each.address,
		log_end_offset: each.logEndOffset < 0n ? null : Number(each.logEndOffset),
		last_contact_ms: each.lastContactMs < 0 ? null : each.lastContactMs
	});
	return {
		leader_id: leaderId < 0 ? null : leaderId,
		epoch,
		commit_offset: Number(commitOffset),
		members: [...voters.map((each) => member(each, "VOTER")), ...observers.map((each) => member(each, "OBSERVER"))]
	};
}
// packages/services/gateway/src/admin/routes/cluster-routes.ts
const EventQuery = z.strictObject({
	kind: z.string().transform((list) => list.split(",")).pipe(z.array(z.enum(CLUSTER_EVENT_KINDS))).optional().openapi({ description: `Some of these, with commas: ${CLUSTER_EVENT_KINDS.join(", ")}` }),
	topic_name: z.string().optional(),
	partition_id: partitionParameter.optional(),
	consumer_group_id: z.string().optional(),
	node_id: partitionParameter.optional(),
	since_ms: wholeNumber().optional(),
	until_ms: wholeNumber().optional(),
	limit: wholeNumber(1, 1e3).optional(),
	after: z.string().optional()
});
function clusterRoutes() {
	return [
		route({
			method: "get",
			path: "/v3/clusters",
			id: "listClusters",
			tag: "Administration",
			summary: "List the one cluster",
			changes: false,
			answer: listOf(ClusterData)
		}, async (request) => {
			const scope = await adminScope(request);
			return scope.links.list("Cluster", [await clusterData(scope)]);
		}),
		adminRoute({
			method: "get",
			path: "",
			id: "getCluster",
			summary: "Describe the cluster",
			answer: ClusterData
		}, clusterData),
		adminRoute({
			method: "get",
			path: "/overview",
			id: "getOverview",
			summary: "Show the nodes, their load, and what is wrong",
			answer: Overview
		}, overviewOf),
		adminRoute({
			method: "get",
			path: "/brokers",
			id: "listBrokers",
			summary: "List the brokers",
			answer: listOf(BrokerData)
		}, async ({ admin, call, links }) => {
			const { brokers } = await admin.describeCluster(call);
			return links.list("Broker", brokers.map((broker) => brokerData(links, broker)));
		}),
		adminRoute({
			method: "get",
			path: "/brokers/{broker_id}",
			id: "getBroker",
			summary: "Describe a broker",
			answer: BrokerData
		}, async (request) => brokerData(request.links, await findBroker(request, request.path.broker_id))),
		adminRoute({
			method: "get",
			path: "/events",
			id: "listEvents",
			summary: "Show what has happened, and why",
			query: EventQuery,
			answer: EventList
		}, async ({ admin, call, query }) => {
			const { kind, topic_name, partition_id, consumer_group_id, node_id, since_ms, until_ms, limit, after } = query;
			const filter = {
				topic: topic_name,
				partition: partition_id,
				groupId: consumer_group_id,
				nodeId: node_id,
				kinds: kind,
				sinceMs: since_ms,
				untilMs: until_ms,
				limit,
				after
			};
			const page = await admin.describeEvents(filter, call);
			return {
				data: page.events.map((event) => ({
					id: event.id,
					kind: event.kind,
					time_ms: event.timeMs,
					last_time_ms: event.lastTimeMs,
					count: event.count,
					message: event.summary,
					cause: event.cause,
					consumer_group_id: event.groupId || null,
					...subjectsOf(event)
				})),
				next: page.next ?? null,
				complete_since_ms: page.completeSinceMs,
				gaps: page.unanswered.map(({ nodeId, role, reason }) => ({
					part: nodeId < 0 ? "events of the controllers" : `events of ${role} ${nodeId}`,
					code: "UNREACHABLE",
					message: reason
				}))
			};
		})
	];
}
async function clusterData({ admin, call, links }) {
	const { controllerId, brokers } = await admin.describeCluster(call);
	return {
		...links.resource("Cluster"),
		...brokers.some(({ brokerId }) => brokerId === controllerId) && { controller: links.to("brokers", controllerId) },
		acls: links.to("acls"),
		brokers: links.to("brokers"),
		broker_configs: links.to("broker-configs"),
		consumer_groups: links.to("consumer-groups"),
		topics: links.to("topics"),
		partition_reassignments: links.to("topics", "-", "partitions", "-", "reassignment")
	};
}
function brokerData(links, { brokerId, kafkaAddress, rack }) {
	return {
		...links.resource("Broker", "brokers", brokerId),
		broker_id: brokerId,
		...kafkaAddress === "" ? {
			host: null,
			port: null
		} : parseAddress(kafkaAddress),
		rack: rack || null,
		configs: links.to("brokers", brokerId, "configs"),
		partition_replicas: links.to("brokers", brokerId, "partition-replicas")
	};
}
// packages/services/gateway/src/admin/shapes/config.ts
const ConfigSource = z.enum([
	"DYNAMIC_TOPIC_CONFIG",
	"DYNAMIC_BROKER_CONFIG",
	"DYNAMIC_DEFAULT_BROKER_CONFIG",
	"STATIC_BROKER_CONFIG",
	"DEFAULT_CONFIG",
	"UNKNOWN"
]);
const ConfigData = z.object({
	...resource,
	config_type: z.literal("BROKER").optional(),
	broker_id: z.int().optional(),
	topic_name: z.string().optional(),
	name: z.string(),
	value: z.string().nullable(),
	is_default: z.boolean(),
	is_read_only: z.boolean(),
	is_sensitive: z.boolean(),
	source: ConfigSource,
	synonyms: z.array(z.object({
		name: z.string(),
		value: z.string().nullable(),
		source: ConfigSource
	})),
	type: z.string(),
	documentation: z.string()
}).openapi("ConfigData");
const AlterConfigsRequest = z.strictObject({
	data: z.array(z.strictObject({
		name: z.string(),
		value: z.string().nullish(),
		operation: z.enum(["SET", "DELETE"]).nullish()
	})),
	...validateOnly
}).openapi("AlterConfigsRequest");
const UpdateConfigRequest = z.strictObject({ value: z.string().nullish() }).openapi("UpdateConfigRequest");
// packages/services/gateway/src/admin/routes/config-routes.ts
const SOURCES = {
	topic: "DYNAMIC_TOPIC_CONFIG",
	broker: "DYNAMIC_BROKER_CONFIG",
	cluster: "DYNAMIC_DEFAULT_BROKER_CONFIG",
	static: "STATIC_BROKER_CONFIG",
	default: "DEFAULT_CONFIG"
};
function configRoutes() {
	return [
		adminRoute({
			method: "get",
			path: "/topics/-/configs",
			id: "listAllTopicConfigs",
			summary: "List the configs of all topics",
			answer: listOf(ConfigData)
		}, async ({ admin, call, links }) => {
			const described = await readableConfigs(admin, await admin.listTopics(call), call);
			return links.list("TopicConfig", described.flatMap((each) => configData(links, each)));
		}),
		adminRoute({
			method: "get",
			path: "/brokers/-/configs",
			id: "listAllBrokerConfigs",
			summary: "List the configs of all running brokers",
			answer: listOf(ConfigData)
		}, async ({ admin, call, links }) => {
			const running = (await admin.describeCluster(call)).brokers.filter(({ fenced }) => !fenced);
			const ask = ({ brokerId }) => admin.describeConfigs([{
				type: "broker",
				name: String(brokerId)
			}], {
				...call,
				brokerId
			});
			const described = (await Promise.all(running.map(ask))).flat();
			return links.list("BrokerConfig", described.flatMap((each) => configData(links, each)));
		}),
		...routesOf("Cluster", "/broker-configs"),
		...routesOf("Broker", "/brokers/{broker_id}/configs"),
		...routesOf("Topic", "/topics/{topic_name}/configs")
	];
}
function routesOf(owner, path) {
	const whose = owner === "Cluster" ? "of all brokers" : `of a ${owner.toLowerCase()}`;
	const one = `${path}/{name}`;
	return [
		adminRoute({
			method: "get",
			path,
			id: `list${owner}Configs`,
			summary: `List the configs ${whose}`,
			answer: listOf(ConfigData)
		}, async (request) => request.links.list(`${owner}Config`, await describe(request))),
		adminRoute({
			method: "post",
			path: `${path}:alter`,
			id: `alter${owner}Configs`,
			summary: `Change configs ${whose}: all or none`,
			body: AlterConfigsRequest,
			subject: ({ body }) => body.data.map(({ name }) => name)
		}, (request) => alter(request, request.body)),
		adminRoute({
			method: "get",
			path: one,
			id: `get${owner}Config`,
			summary: `Describe a config ${whose}`,
			answer: ConfigData
		}, async (request) => {
			const { name } = request.path;
			return found((await describe(request)).find((each) => each.name === name), `there is no config ${name} ${whose}: list the configs to see their names`);
		}),
		adminRoute({
			method: "put",
			path: one,
			id: `update${owner}Config`,
			summary: `Set a config ${whose}`,
			body: UpdateConfigRequest
		}, (request) => alter(request, { data: [{
			name: request.path.name,
			value: request.body.value
		}] })),
		adminRoute({
			method: "delete",
			path: one,
			id: `delete${owner}Config`,
			summary: `Give a config ${whose} its default`
		}, (request) => alter(request, { data: [{
			name: request.path.name,
			operation: "DELETE"
		}] }))
	];
}
async function targetOf$1(request) {
	const { topic_name, broker_id } = request.path;
	if (topic_name !== void 0) return { target: {
		type: "topic",
		name: topic_name
	} };
	if (broker_id === void 0) return { target: {
		type: "cluster",
		name: ""
	} };
	const { brokerId, fenced } = await findBroker(request, broker_id);
	return {
		target: {
			type: "broker",
			name: String(brokerId)
		},
		...!fenced && { brokerId }
	};
}
async function describe(request) {
	const { target, brokerId } = await targetOf$1(request);
	return (await request.admin.describeConfigs([target], {
		...request.call,
		brokerId
	})).flatMap((each) => configData(request.links, each));
}
async function alter(request, { data, validate_only }) {
	const { target } = await targetOf$1(request);
	const changes = data.map(({ name, value, operation }) => {
		if (operation === "DELETE") return {
			...target,
			setting: name,
			value: void 0
		};
		if (typeof value === "string") return {
			...target,
			setting: name,
			value
		};
		throw new MoldauError("INVALID_ARGUMENT", `${name} has no value: give one, or delete the config`);
	});
	await request.admin.alterConfigs(changes, {
		...request.call,
		validateOnly: validate_only
	});
	forgetPolicies(request.client);
}
function configData(links, { type, name: owner, entries }) {
	const head = (name) => {
		if (type === "cluster") return {
			...links.resource("ClusterConfig", "broker-configs", name),
			config_type: "BROKER"
		};
		return type === "topic" ? {
			...links.resource("TopicConfig", "topics", owner, "configs", name),
			topic_name: owner
		} : {
			...links.resource("BrokerConfig", "brokers", owner, "configs", name),
			broker_id: Number(owner)
		};
	};
	return entries.map((entry) => {
		const is_sensitive = entry.type === "password";
		const own = {
			name: entry.name,
			value: is_sensitive ? null : entry.value,
			source: SOURCES[entry.source] ?? "UNKNOWN"
		};
		return {
			...head(entry.name),
			...own,
			is_default: own.source === "DEFAULT_CONFIG",
			is_read_only: entry.readOnly,
			is_sensitive,
			synonyms: [own],
			type: entry.type,
			documentation: entry.documentation
		};
	});
}
// packages/services/gateway/src/admin/outcomes.ts
async function refusalsOf(change) {
	try {
		await change;
		return /* @__PURE__ */ new Map();
	} catch (failure) {
		if (!(failure instanceof PartialFailureError)) throw failure;
		return new Map(failure.outcomes.flatMap(({ name, error }) => error === void 0 ? [] : [[name, error]]));
	}
}
function outcomeOf(name, refusals) {
	const error = refusals.get(partitionKey(name));
	return {
		...partitionRef(name),
		error: error === void 0 ? null : {
			code: error.code,
			message: error.message
		}
	};
}
function throwIfAllRefused(refusals, askedCount) {
	const [first] = refusals.values();
	if (first !== void 0 && refusals.size >= askedCount) throw first;
}
function partitionRef({ topic, partition }) {
	return {
		topic_name: topic,
		partition_id: partition
	};
}
function partitionName({ topic_name, partition_id }) {
	return {
		topic: topic_name,
		partition: partition_id
	};
}
// packages/services/gateway/src/admin/shapes/group.ts
const GroupState = z.enum([
	"UNKNOWN",
	"PREPARING_REBALANCE",
	"COMPLETING_REBALANCE",
	"RECONCILING",
	"STABLE",
	"DEAD",
	"EMPTY"
]);
const group = {
	...resource,
	consumer_group_id: z.string()
};
const consumer = {
	consumer_id: z.string(),
	instance_id: z.string().nullable(),
	client_id: z.string()
};
const GroupData = z.object({
	...group,
	is_simple: z.boolean(),
	partition_assignor: z.string(),
	state: GroupState,
	type: z.literal("UNKNOWN"),
	is_mixed_consumer_group: z.boolean(),
	coordinator: Link,
	consumers: Link,
	lag_summary: Link
}).openapi("ConsumerGroupData");
const ConsumerData = z.object({
	...group,
	...consumer,
	assignments: Link
}).openapi("ConsumerData");
const AssignmentData = z.object({
	...group,
	consumer_id: z.string(),
	...PartitionRef.shape,
	partition: Link,
	lag: Link
}).openapi("ConsumerAssignmentData");
const LagData = z.object({
	...group,
	...PartitionRef.shape,
	current_offset: Long,
	log_end_offset: Long,
	lag: Long,
	...consumer
}).openapi("ConsumerLagData");
const LagSummaryData = z.object({
	...group,
	max_lag_consumer_id: z.string(),
	max_lag_instance_id: z.string().nullable(),
	max_lag_client_id: z.string(),
	max_lag_topic_name: z.string(),
	max_lag_partition_id: z.int(),
	max_lag: Long,
	total_lag: Long,
	max_lag_consumer: Link,
	max_lag_partition: Link
}).openapi("ConsumerGroupLagSummaryData");
const LagSeconds = z.number().nullable().openapi({ description: "The age of the oldest record that is not read yet." });
const GroupSummary = z.object({
	consumer_group_id: z.string(),
	state: GroupState,
	protocol_type: z.string(),
	coordinator_id: z.int().nullable(),
	members_count: z.int().nullable(),
	topics: z.array(z.string()),
	lag: Long.nullable(),
	lag_seconds: LagSeconds
}).openapi("ConsumerGroupSummary");
const GroupDetail = GroupSummary.extend({
	...resource,
	partition_assignor: z.string(),
	generation: z.int(),
	members: z.array(z.object({
		...consumer,
		host: z.string(),
		assignments: z.array(PartitionRef)
	})),
	partitions: z.array(PartitionRef.extend({
		current_offset: Long.nullable(),
		log_end_offset: Long.nullable(),
		lag: Long.nullable(),
		lag_seconds: LagSeconds,
		consumer_id: z.string().nullable()
	})),
	...gaps
}).openapi("ConsumerGroupDetail");
const ResetOffsetsRequest = z.strictObject({
	to: z.discriminatedUnion("type", [
		z.strictObject({ type: z.literal("EARLIEST") }),
		z.strictObject({ type: z.literal("LATEST") }),
		z.strictObject({
			type: z.literal("TIME"),
			time_ms: Long.min(0)
		}),
		z.strictObject({
			type: z.literal("OFFSET"),
			offset: Long.min(0)
		}),
		z.strictObject({
			type: z.literal("SHIFT"),
			by: Long
		}),
		z.strictObject({
			type: z.literal("GROUP"),
			consumer_group_id: z.string()
		}),
		z.strictObject({
			type: z.literal("OFFSETS"),
			offsets: z.array(PartitionRef.extend({ offset: Long.min(0) }))
		})
	]),
	topics: z.array(z.strictObject({
		topic_name: z.string(),
		partition_ids: z.array(PartitionId).optional()
	})).min(1).optional().openapi({ description: "Default: all partitions in which the group has committed." }),
	...validateOnly
}).openapi("ResetOffsetsRequest");
const ResetOffsetsResult = z.object({
	obstacle: z.string().nullable().openapi({ description: "Why the reset would be refused now." }),
	data: z.array(PartitionRef.extend({
		current_offset: Long.nullable(),
		new_offset: Long,
		earliest_offset: Long,
		latest_offset: Long,
		is_clamped: z.boolean().openapi({ description: "The target was outside the log." }),
		...outcome
	}))
}).openapi("ResetOffsetsResult");
const DeleteOffsetsRequest = z.strictObject({ partitions: z.array(PartitionRef).min(1) }).openapi("DeleteOffsetsRequest");
// packages/services/gateway/src/admin/views/group-summaries.ts
const RECORD_TIMES_MS_MAX = 2e3;
const RECORD_TIME_AGE_MS_MAX = 6e5;
const recordTimes = /* @__PURE__ */ new WeakMap();
async function lagSeconds(client, groups, gaps) {
	const keyOf = (lag) => `${partitionKey(lag)}/${lag.committedOffset}`;
	const times = recordTimes.get(client) ?? /* @__PURE__ */ new Map();
	recordTimes.set(client, times);
	const readAtMs = performance.now();
	for (const [key, time] of times) if (readAtMs - time.readAtMs > RECORD_TIME_AGE_MS_MAX) times.delete(key);
	const places = /* @__PURE__ */ new Map();
	for (const each of groups.flatMap(({ partitions }) => partitions)) {
		const { topic, partition, committedOffset: offset, lag = 0n } = each;
		if (offset !== void 0 && lag > 0n && each.lagSeconds === void 0 && !times.has(keyOf(each))) places.set(keyOf(each), {
			topic,
			partition,
			offset
		});
	}
	const call = {
		...gaps.call,
		timeoutMs: RECORD_TIMES_MS_MAX
	};
	const records = await firstRecords(client, [...places.values()], call, (error) => gaps.add("lag in seconds", error));
	const found = new Map([...places.keys()].map((key, index) => [key, records[index]]));
	for (const [key, record] of found) if (typeof record === "object") times.set(key, {
		timestamp: record.timestamp,
		readAtMs
	});
	const nowMs = Date.now();
	return (each) => {
		if (each.lagSeconds !== void 0) return each.lagSeconds;
		if (each.lag === 0n || found.get(keyOf(each)) === "none") return 0;
		const timestamp = times.get(keyOf(each))?.timestamp ?? -1;
		return timestamp < 0 ? null : Math.max(nowMs - timestamp, 0) / 1e3;
	};
}
function groupSummary(group, secondsOf) {
	const committed = group.partitions.filter(({ committedOffset }) => committedOffset !== void 0);
	const topics = [...group.partitions.map(({ topic }) => topic), ...group.members.flatMap((member) => member.topics)];
	return {
		consumer_group_id: group.groupId,
		state: toConstant(GroupState, group.state),
		protocol_type: group.protocolType,
		coordinator_id: group.coordinatorId < 0 ? null : group.coordinatorId,
		members_count: group.members.length,
		topics: [...new Set(topics)].sort(),
		lag: committed.length === 0 ? null : sumOf(committed.map(({ lag }) => numberOf(lag))),
		lag_seconds: committed.length === 0 ? null : largestOf(committed.map(secondsOf))
	};
}
function groupPartitions({ partitions }, secondsOf) {
	return partitions.map((each) => ({
		...partitionRef(each),
		current_offset: numberOf(each.committedOffset),
		log_end_offset: numberOf(each.endOffset),
		lag: numberOf(each.lag),
		lag_seconds: secondsOf(each),
		consumer_id: each.memberId || null
	}));
}
function largestOf(amounts) {
	return amounts.reduce((most, each) => most === null || each === null ? null : Math.max(most, each), 0);
}
function numberOf(amount) {
	return amount === void 0 ? null : Number(amount);
}
// packages/services/gateway/src/admin/routes/group-routes.ts
const GROUP = "/consumer-groups/{consumer_group_id}";
const CONSUMER = `${GROUP}/consumers/{consumer_id}`;
const GROUP_GAPS_MAX = 20;
const SummaryQuery = z.strictObject({
	topic_name: z.string().optional().openapi({ description: "Only the groups that read it, with their lag in it." }),
	lag_seconds: flag().optional().openapi({ description: "false saves the reading of records." })
});
function groupRoutes$1() {
	return [
		adminRoute({
			method: "get",
			path: "/consumer-groups",
			id: "listConsumerGroups",
			summary: "List the groups",
			answer: listOf(GroupData)
		}, async ({ admin, call, links }) => {
			const { groups, failures } = await admin.describeGroups("all", call);
			const passing = failures.find(({ error }) => error.retriable);
			if (passing !== void 0) throw passing.error;
			return links.list("ConsumerGroup", groups.map((group) => groupData(links, group)));
		}),
		adminRoute({
			method: "get",
			path: GROUP,
			id: "getConsumerGroup",
			summary: "Describe a group",
			answer: GroupData
		}, async (request) => groupData(request.links, await findGroup(request))),
		adminRoute({
			method: "delete",
			path: GROUP,
			id: "deleteConsumerGroup",
			summary: "Delete a group without members, with its offsets"
		}, ({ admin, call, path }) => admin.deleteGroup(path.consumer_group_id, call)),
		adminRoute({
			method: "get",
			path: `${GROUP}/consumers`,
			id: "listConsumers",
			summary: "List the members of a group",
			answer: listOf(ConsumerData)
		}, async (request) => {
			const { groupId, members } = await findGroup(request);
			return request.links.list("Consumer", members.map((member) => consumerData(request.links, groupId, member)));
		}),
		adminRoute({
			method: "get",
			path: CONSUMER,
			id: "getConsumer",
			summary: "Describe a member",
			answer: ConsumerData
		}, async (request) => consumerData(request.links, request.path.consumer_group_id, await findMember(request))),
		adminRoute({
			method: "get",
			path: `${CONSUMER}/assignments`,
			id: "listAssignments",
			summary: "List the partitions of a member",
			answer: listOf(AssignmentData)
		}, async (request) => request.links.list("ConsumerAssignment", await assignments(request))),
		adminRoute({
			method: "get",
			path: `${CONSUMER}/assignments/{topic_name}/partitions/{partition_id}`,
			id: "getAssignment",
			summary: "Describe a partition of a member",
			answer: AssignmentData
		}, async (request) => found(atPath(await assignments(request), request.path), "the member does not read this partition")),
		adminRoute({
			method: "get",
			path: `${GROUP}/lags`,
			id: "listLags",
			summary: "List the lags of a group",
			answer: listOf(LagData)
		}, async (request) => request.links.list("ConsumerLag", lagsOf(request.links, await findGroup(request)))),
		adminRoute({
			method: "get",
			path: `${GROUP}/lags/{topic_name}/partitions/{partition_id}`,
			id: "getLag",
			summary: "Show the lag in a partition",
			answer: LagData
		}, async (request) => {
			return found(atPath(lagsOf(request.links, await findGroup(request)), request.path), "the group has no committed offset in this partition");
		}),
		adminRoute({
			method: "get",
			path: `${GROUP}/lag-summary`,
			id: "getLagSummary",
			summary: "Show the total and the largest lag",
			answer: LagSummaryData
		}, async (request) => lagSummary(request.links, await findGroup(request))),
		adminRoute({
			method: "get",
			path: "/consumer-group-summaries",
			id: "listConsumerGroupSummaries",
			summary: "List the groups with their topics, and their lag in records and seconds",
			query: SummaryQuery,
			answer: listOf(GroupSummary).extend(gaps)
		}, (request) => groupSummaries(request, request.query)),
		adminRoute({
			method: "get",
			path: `${GROUP}/summary`,
			id: "getConsumerGroupSummary",
			summary: "Show the members and the lags of a group",
			answer: GroupDetail
		}, async ({ client, admin, call, links, path }) => {
			const gaps = new Gaps(call);
			const group = await admin.describeGroup(path.consumer_group_id, {
				...call,
				lagSeconds: true
			});
			const secondsOf = await lagSeconds(client, [group], gaps);
			return {
				...links.resource("ConsumerGroupSummary", "consumer-groups", group.groupId, "summary"),
				...groupSummary(group, secondsOf),
				partition_assignor: group.protocol,
				generation: group.generation,
				members: group.members.map((each) => ({
					...identityOf(each),
					host: each.host,
					assignments: each.assignment.map(partitionRef)
				})),
				partitions: groupPartitions(group, secondsOf),
				gaps: gaps.all
			};
		})
	];
}
async function groupSummaries({ client, admin, call, links }, query) {
	const gaps = new Gaps(call);
	const withSeconds = query.lag_seconds !== false;
	const { groups: all, failures } = await admin.describeGroups("all", {
		...call,
		lagSeconds: withSeconds
	});
	const missing = failures.filter(({ error }) => error.code !== "GROUP_ID_NOT_FOUND");
	for (const [index, { groupId, error }] of missing.slice(0, 21).entries()) gaps.add(index < GROUP_GAPS_MAX ? `group ${groupId}` : `${missing.length - index} more groups`, error);
	const { topic_name: wanted } = query;
	const groups = all.map((group) => ({
		...group,
		partitions: group.partitions.filter(({ topic }) => wanted === void 0 || topic === wanted)
	}));
	const secondsOf = withSeconds ? await lagSeconds(client, groups, gaps) : () => null;
	const summaries = groups.map((group) => groupSummary(group, secondsOf)).filter(({ topics }) => wanted === void 0 || topics.includes(wanted));
	return {
		...links.list("ConsumerGroupSummary", summaries),
		gaps: gaps.all
	};
}
function findGroup({ admin, call, path }) {
	return admin.describeGroup(path.consumer_group_id, call);
}
async function findMember(request) {
	const { consumer_group_id, consumer_id } = request.path;
	return found((await findGroup(request)).members.find(({ memberId }) => memberId === consumer_id), `group ${consumer_group_id} has no member ${consumer_id}: list its consumers`);
}
function atPath(items, path) {
	return items.find((each) => each.topic_name === path.topic_name && each.partition_id === path.partition_id);
}
function groupData(links, { groupId, protocolType, protocol, state, coordinatorId }) {
	return {
		...links.resource("ConsumerGroup", "consumer-groups", groupId),
		consumer_group_id: groupId,
		is_simple: protocolType === "",
		partition_assignor: protocol,
		state: toConstant(GroupState, state),
		type: "UNKNOWN",
		is_mixed_consumer_group: false,
		coordinator: links.to("brokers", coordinatorId),
		consumers: links.to("consumer-groups", groupId, "consumers"),
		lag_summary: links.to("consumer-groups", groupId, "lag-summary")
	};
}
function identityOf(member) {
	return {
		consumer_id: member?.memberId ?? "",
		instance_id: member?.instanceId || null,
		client_id: member?.clientId ?? ""
	};
}
function consumerData(links, groupId, member) {
	const path = [
		"consumer-groups",
		groupId,
		"consumers",
		member.memberId
	];
	return {
		...links.resource("Consumer", ...path),
		consumer_group_id: groupId,
		...identityOf(member),
		assignments: links.to(...path, "assignments")
	};
}
async function assignments(request) {
	const { links, path } = request;
	const { consumer_group_id, consumer_id } = path;
	const group = ["consumer-groups", consumer_group_id];
	return (await findMember(request)).assignment.map((each) => ({
		...links.resource("ConsumerAssignment", ...group, "consumers", consumer_id, "assignments", ...placeOf(each)),
		consumer_group_id,
		consumer_id,
		...partitionRef(each),
		partition: links.to("topics", ...placeOf(each)),
		lag: links.to(...group, "lags", ...placeOf(each))
	}));
}
function placeOf({ topic, partition }) {
	return [
		topic,
		"partitions",
		partition
	];
}
function lagsOf(links, { groupId, members, partitions }) {
	const byId = new Map(members.map((member) => [member.memberId, member]));
	return partitions.filter(({ lag }) => lag !== void 0).map((each) => ({
		...links.resource("ConsumerLag", "consumer-groups", groupId, "lags", ...placeOf(each)),
		consumer_group_id: groupId,
		...partitionRef(each),
		current_offset: Number(each.committedOffset),
		log_end_offset: Number(each.endOffset),
		lag: Number(each.lag),
		...identityOf(byId.get(each.memberId))
	}));
}
function lagSummary(links, group) {
	const { groupId } = group;
	const lags = lagsOf(links, group).sort((left, right) => right.lag - left.lag);
	const most = found(lags[0], `group ${groupId} has no lag yet: it has no committed offset in an existing partition`);
	return {
		...links.resource("ConsumerGroupLagSummary", "consumer-groups", groupId, "lag-summary"),
		consumer_group_id: groupId,
		max_lag_consumer_id: most.consumer_id,
		max_lag_instance_id: most.instance_id,
		max_lag_client_id: most.client_id,
		max_lag_topic_name: most.topic_name,
		max_lag_partition_id: most.partition_id,
		max_lag: most.lag,
		total_lag: lags.reduce((sum, { lag }) => sum + lag, 0),
		max_lag_consumer: links.to("consumer-groups", groupId, "consumers", most.consumer_id),
		max_lag_partition: links.to("topics", most.topic_name, "partitions", most.partition_id)
	};
}
// packages/services/gateway/src/admin/routes/offset-routes.ts
function offsetRoutes() {
	return [adminRoute({
		method: "post",
		path: `${GROUP}/offsets:reset`,
		id: "resetOffsets",
		summary: "Move a group without members, or show where it would go",
		body: ResetOffsetsRequest,
		answer: ResetOffsetsResult,
		subject: ({ body }) => body
	}, (request) => resetOffsets(request, request.path.consumer_group_id, request.body)), adminRoute({
		method: "post",
		path: `${GROUP}/offsets:delete`,
		id: "deleteOffsets",
		summary: "Delete committed offsets of topics that no member reads",
		body: DeleteOffsetsRequest,
		answer: PartitionOutcomes,
		subject: ({ body }) => body
	}, async ({ admin, call, path, body }) => {
		const names = [...new Map(body.partitions.map(partitionName).map((each) => [partitionKey(each), each])).values()];
		const refusals = await refusalsOf(admin.deleteGroupOffsets(path.consumer_group_id, names, call));
		throwIfAllRefused(refusals, names.length);
		return { data: names.map((each) => outcomeOf(each, refusals)) };
	})];
}
async function resetOffsets(scope, groupId, body) {
	const { admin, call } = scope;
	const group = await admin.describeGroup(groupId, call).catch((error) => {
		if (error instanceof MoldauError && error.code === "GROUP_ID_NOT_FOUND") return void 0;
		throw error;
	});
	const wanted = await wantedOf$1(scope, group, body);
	if (wanted.length === 0) throw new MoldauError("INVALID_ARGUMENT", "there is no committed offset to move: name the topics");
	const seeks = await planSeek(admin, group, wanted, call);
	const obstacle = group === void 0 || group.state === "Empty" ? null : `group ${groupId} still has members: stop its consumers first`;
	let refusals = /* @__PURE__ */ new Map();
	if (body.validate_only !== true) {
		if (obstacle !== null) throw new MoldauError("NON_EMPTY_GROUP", obstacle);
		const changes = seeks.filter(({ from, to }) => from !== to).map(({ topic, partition, to }) => ({
			topic,
			partition,
			offset: to
		}));
		refusals = await refusalsOf(admin.alterGroupOffsets(groupId, changes, call));
		throwIfAllRefused(refusals, changes.length);
	}
	return {
		obstacle,
		data: seeks.map((seek) => ({
			...outcomeOf(seek, refusals),
			current_offset: seek.from === null ? null : Number(seek.from),
			new_offset: Number(seek.to),
			earliest_offset: Number(seek.earliest),
			latest_offset: Number(seek.latest),
			is_clamped: seek.to !== seek.target
		}))
	};
}
async function wantedOf$1(scope, group, { to, topics }) {
	const named = topics && (await findPartitions(scope, topics)).partitions;
	if (to.type !== "GROUP" && to.type !== "OFFSETS") {
		const target = targetOf(to);
		return (named ?? committedOf(group)).map(({ topic, partition }) => ({
			topic,
			partition,
			to: target
		}));
	}
	if (to.type === "OFFSETS") await findPartitions(scope, to.offsets.map(wantedPartition));
	const offsets = to.type === "GROUP" ? committedOf(await scope.admin.describeGroup(to.consumer_group_id, scope.call)) : to.offsets.map((each) => ({
		...partitionName(each),
		offset: BigInt(each.offset)
	}));
	if (new Set(offsets.map(partitionKey)).size < offsets.length) throw new MoldauError("INVALID_ARGUMENT", "a partition is given twice: give each one once");
	const keys = named && new Set(named.map(partitionKey));
	return offsets.filter((each) => keys?.has(partitionKey(each)) ?? true).map(({ topic, partition, offset }) => ({
		topic,
		partition,
		to: {
			kind: "offset",
			offset
		}
	}));
}
function committedOf(group) {
	return (group?.partitions ?? []).flatMap(({ topic, partition, committedOffset: offset }) => offset === void 0 ? [] : [{
		topic,
		partition,
		offset
	}]);
}
function targetOf(to) {
	switch (to.type) {
		case "EARLIEST": return {
			kind: "start",
			plus: 0n
		};
		case "LATEST": return {
			kind: "end",
			minus: 0n
		};
		case "TIME": return {
			kind: "time",
			timestamp: to.time_ms
		};
		case "OFFSET": return {
			kind: "offset",
			offset: BigInt(to.offset)
		};
		case "SHIFT": return {
			kind: "shift",
			by: BigInt(to.by)
		};
		default: return unreachable(to);
	}
}
// packages/services/gateway/src/admin/shapes/topic.ts
const TopicData = z.object({
	...resource,
	topic_name: z.string(),
	is_internal: z.boolean(),
	replication_factor: z.int(),
	partitions_count: z.int(),
	partitions: Link,
	configs: Link,
	partition_reassignments: Link
}).openapi("TopicData");
const CreateTopicRequest = z.strictObject({
	topic_name: z.string(),
	partitions_count: z.int32().optional(),
	replication_factor: z.int().min(-1).max(32767).optional(),
	replicas_assignments: z.record(z.string().regex(/^\d{1,9}$/), z.array(BrokerId)).optional(),
	configs: z.array(z.strictObject({
		name: z.string(),
		value: z.string().nullish()
	})).optional(),
	...validateOnly
}).openapi("CreateTopicRequest");
const GrowTopicRequest = z.strictObject({ partitions_count: PartitionId }).openapi("GrowTopicRequest");
const partition = {
	...resource,
	topic_name: z.string(),
	partition_id: z.int()
};
const PartitionData = z.object({
	...partition,
	leader: Link.optional(),
	replicas: Link,
	reassignment: Link
}).openapi("PartitionData");
const PartitionOffsets = z.object({
	...partition,
	earliest_offset: Long,
	latest_offset: Long
}).openapi("PartitionWithOffsetsData");
const ReplicaData = z.object({
	...partition,
	broker_id: z.int(),
	is_leader: z.boolean(),
	is_in_sync: z.boolean(),
	broker: Link
}).openapi("ReplicaData");
const ReassignmentData = z.object({
	...partition,
	adding_replicas: z.array(z.int()),
	removing_replicas: z.array(z.int()),
	replicas: Link
}).openapi("ReassignmentData");
const TopicSummary = z.object({
	topic_name: z.string(),
	is_internal: z.boolean(),
	partitions_count: z.int(),
	replication_factor: z.int(),
	offline_partitions_count: z.int(),
	under_replicated_partitions_count: z.int(),
	moving_partitions_count: z.int(),
	records_count: Long.nullable().openapi({ description: "The ends less the starts. Compaction and transactions leave offsets without a record." }),
	size_bytes: Long.nullable().openapi({ description: "Of one replica of each partition." }),
	cleanup_policy: z.string().nullable(),
	retention_ms: z.number().nullable(),
	traffic: Traffic.nullable()
}).openapi("TopicSummary");
const PartitionSummary = z.object({
	partition_id: z.int(),
	leader_id: z.int().nullable(),
	leader_epoch: z.int(),
	replicas: z.array(z.int()),
	isr: z.array(z.int()),
	elr: z.array(z.int()),
	offline_replicas: z.array(z.int()),
	adding_replicas: z.array(z.int()),
	removing_replicas: z.array(z.int()),
	earliest_offset: Long.nullable(),
	latest_offset: Long.nullable(),
	size_bytes: Long.nullable()
}).openapi("PartitionSummary");
const TopicDetail = TopicSummary.extend({
	...resource,
	partitions: z.array(PartitionSummary),
	...gaps
}).openapi("TopicDetail");
const DeleteRecordsRequest = z.strictObject({
	partitions: z.union([z.literal("all").openapi({ description: "Empties the topic." }), z.array(z.strictObject({
		partition_id: PartitionId,
		before_offset: Long.min(0)
	})).min(1)]),
	...validateOnly
}).openapi("DeleteRecordsRequest");
const DeletedRecords = z.object({ data: z.array(z.object({
	partition_id: z.int(),
	earliest_offset: Long,
	records_count: Long
})) }).openapi("DeletedRecords");
// packages/services/gateway/src/admin/routes/partition-routes.ts
const PARTITIONS = "/topics/{topic_name}/partitions";
const PARTITION = `${PARTITIONS}/{partition_id}`;
function partitionRoutes() {
	return [
		adminRoute({
			method: "get",
			path: "/topics/-/partitions/-/reassignment",
			id: "listAllReassignments",
			summary: "List all reassignments in progress",
			answer: listOf(ReassignmentData)
		}, async (request) => request.links.list("Reassignment", await reassignments(request, []))),
		adminRoute({
			method: "get",
			path: `${PARTITIONS}/-/reassignment`,
			id: "listTopicReassignments",
			summary: "List the reassignments of a topic",
			answer: listOf(ReassignmentData)
		}, async (request) => request.links.list("Reassignment", await reassignments(request, [request.path.topic_name]))),
		adminRoute({
			method: "get",
			path: `${PARTITION}/reassignment`,
			id: "getReassignment",
			summary: "Describe the reassignment of a partition",
			answer: ReassignmentData
		}, async (request) => {
			const { topic_name, partition_id } = request.path;
			return found((await reassignments(request, [topic_name])).find((each) => each.partition_id === partition_id), `partition ${partition_id} of ${topic_name} is not being reassigned`);
		}),
		adminRoute({
			method: "get",
			path: PARTITIONS,
			id: "listPartitions",
			summary: "List the partitions of a topic",
			answer: listOf(PartitionData)
		}, async (request) => {
			const { name: topic, partitions } = await findTopic(request, request.path.topic_name);
			return request.links.list("Partition", partitions.map((each) => partitionData(request.links, {
				topic,
				...each
			})));
		}),
		adminRoute({
			method: "get",
			path: PARTITION,
			id: "getPartition",
			summary: "Describe a partition",
			answer: PartitionData
		}, async (request) => partitionData(request.links, await findPartition(request))),
		adminRoute({
			method: "get",
			path: `${PARTITION}/offset`,
			id: "getPartitionOffsets",
			summary: "Show the start and the end of a partition",
			answer: PartitionOffsets
		}, async (request) => {
			const partition = await findPartition(request);
			const { earliest, latest } = present((await offsetRanges(request.admin, [partition], request.call))[0], "the range");
			return {
				...request.links.resource("PartitionWithOffsets", ...pathOf(partition), "offset"),
				...partitionRef(partition),
				earliest_offset: Number(earliest),
				latest_offset: Number(latest)
			};
		}),
		adminRoute({
			method: "get",
			path: `${PARTITION}/replicas`,
			id: "listReplicas",
			summary: "List the replicas of a partition",
			answer: listOf(ReplicaData)
		}, async (request) => {
			const partition = await findPartition(request);
			return request.links.list("Replica", partition.replicas.map((id) => replicaData(request.links, partition, id)));
		}),
		adminRoute({
			method: "get",
			path: `${PARTITION}/replicas/{broker_id}`,
			id: "getReplica",
			summary: "Describe a replica",
			answer: ReplicaData
		}, async (request) => {
			const partition = await findPartition(request);
			const { broker_id } = request.path;
			const message = `the partition has replicas on ${partition.replicas.join(", ")}, not on broker ${broker_id}`;
			return replicaData(request.links, partition, found(partition.replicas.find((id) => id === broker_id), message));
		}),
		adminRoute({
			method: "get",
			path: "/brokers/{broker_id}/partition-replicas",
			id: "listBrokerReplicas",
			summary: "List the replicas of a broker",
			answer: listOf(ReplicaData)
		}, async (request) => {
			const { admin, call, links, path } = request;
			const { brokerId } = await findBroker(request, path.broker_id);
			const held = (await admin.describeTopics([], call)).flatMap(({ name: topic, partitions }) => partitions.filter(({ replicas }) => replicas.includes(brokerId)).map((each) => ({
				topic,
				...each
			})));
			return links.list("Replica", held.map((each) => replicaData(links, each, brokerId)));
		})
	];
}
async function findPartition(request) {
	const topic = await findTopic(request, request.path.topic_name);
	return {
		topic: topic.name,
		...partitionIn(topic, request.path.partition_id)
	};
}
function pathOf({ topic, partition }) {
	return [
		"topics",
		topic,
		"partitions",
		partition
	];
}
function partitionData(links, partition) {
	const path = pathOf(partition);
	return {
		...links.resource("Partition", ...path),
		...partitionRef(partition),
		...partition.leaderId >= 0 && { leader: links.to(...path, "replicas", partition.leaderId) },
		replicas: links.to(...path, "replicas"),
		reassignment: links.to(...path, "reassignment")
	};
}
function replicaData(links, partition, brokerId) {
	return {
		...links.resource("Replica", ...pathOf(partition), "replicas", brokerId),
		...partitionRef(partition),
		broker_id: brokerId,
		is_leader: partition.leaderId === brokerId,
		is_in_sync: partition.isr.includes(brokerId),
		broker: links.to("brokers", brokerId)
	};
}
async function reassignments({ admin, call, links }, topics) {
	return (await admin.listPartitionReassignments(topics, call)).map((each) => ({
		...links.resource("Reassignment", ...pathOf(each), "reassignment"),
		...partitionRef(each),
		adding_replicas: [...each.addingReplicas],
		removing_replicas: [...each.removingReplicas],
		replicas: links.to(...pathOf(each), "replicas")
	}));
}
// packages/services/gateway/src/admin/shapes/placement.ts
const Partitions = z.union([z.literal("all"), z.array(PartitionRef).min(1)]);
const ElectionRequest = z.strictObject({
	type: z.enum(["PREFERRED", "UNCLEAN"]).openapi({ description: "UNCLEAN can lose records." }),
	partitions: Partitions
}).openapi("ElectionRequest");
const ReassignmentProgress = PartitionRef.extend({
	leader_id: z.int().nullable(),
	target_replicas: z.array(z.int()),
	adding_replicas: z.array(z.int()),
	removing_replicas: z.array(z.int()),
	caught_up_replicas: z.array(z.int()),
	size_bytes: Long.nullable().openapi({ description: "Of the leader. Each added replica copies as much." }),
	left_bytes: Long.nullable().openapi({ description: "What the added replicas together still lack." })
}).openapi("ReassignmentProgress");
const ReassignRequest = z.strictObject({
	plan: z.discriminatedUnion("type", [
		z.strictObject({
			type: z.literal("MOVES"),
			moves: z.array(PartitionRef.extend({ replicas: z.array(BrokerId).min(1) })).min(1)
		}),
		z.strictObject({
			type: z.literal("SPREAD"),
			topics: z.array(z.strictObject({
				topic_name: z.string(),
				partition_ids: z.array(PartitionId).optional()
			})).min(1),
			broker_ids: z.array(BrokerId).min(1).optional(),
			replication_factor: z.int().min(1).optional()
		}),
		z.strictObject({
			type: z.literal("DRAIN"),
			broker_id: BrokerId
		}),
		z.strictObject({ type: z.literal("BALANCE") })
	]),
	bytes_per_second: Long.min(1).optional().openapi({ description: "Limits all moves of the cluster until they end." }),
	...validateOnly
}).openapi("ReassignRequest");
const ReassignResult = z.object({ data: z.array(PartitionRef.extend({
	current_replicas: z.array(z.int()),
	target_replicas: z.array(z.int()),
	adding_replicas: z.array(z.int()),
	removing_replicas: z.array(z.int()),
	size_bytes: Long.nullable(),
	...outcome
})) }).openapi("ReassignResult");
const CancelRequest = z.strictObject({ partitions: Partitions }).openapi("CancelReassignmentsRequest");
// packages/services/gateway/src/admin/routes/placement-routes.ts
function placementRoutes() {
	return [
		adminRoute({
			method: "post",
			path: "/elections",
			id: "electLeaders",
			summary: "Elect leaders",
			body: ElectionRequest,
			answer: PartitionOutcomes,
			subject: ({ body }) => body
		}, (request) => elect(request, request.body)),
		adminRoute({
			method: "get",
			path: "/reassignments",
			id: "listReassignmentProgress",
			summary: "Show how far the reassignments are",
			answer: listOf(ReassignmentProgress).extend(gaps)
		}, progress),
		adminRoute({
			method: "post",
			path: "/reassignments",
			id: "reassign",
			summary: "Start to move replicas, or show the plan",
			body: ReassignRequest,
			answer: ReassignResult,
			subject: ({ body }) => body
		}, (request) => reassign(request, request.body)),
		adminRoute({
			method: "post",
			path: "/reassignments:cancel",
			id: "cancelReassignments",
			summary: "Return moving partitions to their replicas",
			body: CancelRequest,
			answer: PartitionOutcomes,
			subject: ({ body }) => body
		}, async (request) => {
			const { admin, call, body } = request;
			const names = (body.partitions === "all" ? await admin.listPartitionReassignments([], call) : body.partitions.map(partitionName)).map(({ topic, partition }) => ({
				topic,
				partition
			}));
			const refusals = await move(request, names);
			return { data: names.map((each) => outcomeOf(each, refusals)) };
		})
	];
}
async function elect({ admin, call }, { type, partitions }) {
	const unclean = type === "UNCLEAN";
	if (partitions === "all" && unclean) throw new MoldauError("INVALID_ARGUMENT", "an unclean election can lose records, so it needs a list of partitions");
	const names = partitions === "all" ? partitionFindings(await admin.describeTopics([], call)).all.filter((each) => each.leaderId !== each.replicas[0]) : partitions.map(partitionName);
	if (names.length === 0) return { data: [] };
	const asked = names.map(({ topic, partition }) => ({
		topic,
		partition
	}));
	const all = await refusalsOf(admin.electLeaders(asked, {
		...call,
		unclean
	}));
	const refusals = new Map([...all].filter(([, { code }]) => code !== "ELECTION_NOT_NEEDED"));
	throwIfAllRefused(refusals, names.length);
	return { data: names.map((each) => outcomeOf(each, refusals)) };
}
async function progress({ admin, call, links }) {
	const ongoing = await admin.listPartitionReassignments([], call);
	const names = [...new Set(ongoing.map(({ topic }) => topic))];
	const partitions = partitionsByKey(names.length === 0 ? [] : await admin.describeTopics(names, call));
	const copies = ongoing.flatMap((each) => {
		const described = partitions.get(partitionKey(each));
		return described === void 0 ? [] : [{
			...each,
			...copyOf(each.topic, {
				...described,
				...each
			})
		}];
	});
	const rows = (await withSizes(admin, copies, call)).map((each) => ({
		...partitionRef(each),
		leader_id: each.leaderId < 0 ? null : each.leaderId,
		target_replicas: each.replicas.filter((id) => !each.removingReplicas.includes(id)),
		adding_replicas: [...each.addingReplicas],
		removing_replicas: [...each.removingReplicas],
		caught_up_replicas: each.addingReplicas.filter((id) => !each.copying.includes(id)),
		size_bytes: each.bytes,
		left_bytes: each.bytesLeft
	}));
	const gap = {
		part: "sizes",
		code: "UNREACHABLE",
		message: "a broker has not told the sizes of its replicas"
	};
	return {
		...links.list("ReassignmentProgress", rows),
		gaps: rows.some((row) => row.left_bytes === null) ? [gap] : []
	};
}
async function reassign(scope, body) {
	const { admin, call } = scope;
	const { cluster, moves } = await planOf(scope, body.plan).catch((error) => {
		if (!(error instanceof PlanError)) throw error;
		throw new MoldauError("INVALID_ARGUMENT", `${error.message}: ${error.hint || "choose other brokers"}`);
	});
	const partitions = partitionsByKey(cluster.topics);
	const copies = moves.map((each) => ({
		...each,
		leaderId: partitions.get(partitionKey(each))?.leaderId ?? -1,
		copying: []
	}));
	const sized = await withSizes(admin, copies, call);
	let refusals = /* @__PURE__ */ new Map();
	if (body.validate_only !== true && moves.length > 0) {
		if (body.bytes_per_second !== void 0) await setMoveRate(admin, body.bytes_per_second, call);
		refusals = await move(scope, moves.map(({ topic, partition, to }) => ({
			topic,
			partition,
			replicas: to
		})));
	}
	return { data: sized.map((each) => ({
		...outcomeOf(each, refusals),
		current_replicas: [...each.from],
		target_replicas: [...each.to],
		adding_replicas: [...each.adding],
		removing_replicas: [...each.removing],
		size_bytes: each.bytes
	})) };
}
async function planOf(scope, plan) {
	const { admin, call } = scope;
	const { brokers } = await admin.describeCluster(call);
	switch (plan.type) {
		case "MOVES": {
			const { topics, partitions } = await findPartitions(scope, plan.moves.map(wantedPartition));
			if (partitions.length < plan.moves.length) throw new MoldauError("INVALID_ARGUMENT", "a partition is given twice: give each one once");
			const byName = new Map(topics.map((topic) => [topic.name, topic]));
			const moves = plan.moves.flatMap((each) => {
				const topic = byName.get(each.topic_name);
				const partitions = topic?.partitions.slice(each.partition_id, each.partition_id + 1) ?? [];
				const alone = {
					brokers,
					topics: topic === void 0 ? [] : [{
						...topic,
						partitions
					}]
				};
				return planMoves(alone, [partitionName(each)], { replicas: each.replicas });
			});
			return {
				cluster: {
					brokers,
					topics
				},
				moves
			};
		}
		case "SPREAD": {
			const { topics, partitions } = await findPartitions(scope, plan.topics);
			const wish = {
				brokers: plan.broker_ids,
				replicationFactor: plan.replication_factor
			};
			return {
				cluster: {
					brokers,
					topics
				},
				moves: planMoves({
					brokers,
					topics
				}, partitions, wish)
			};
		}
		case "DRAIN":
		case "BALANCE": {
			const cluster = {
				brokers,
				topics: await admin.describeTopics([], call)
			};
			return {
				cluster,
				moves: plan.type === "DRAIN" ? planDrain(cluster, plan.broker_id) : planBalance(cluster)
			};
		}
		default: return unreachable(plan);
	}
}
async function move({ admin, call }, moves) {
	const refusals = /* @__PURE__ */ new Map();
	await alterMoves(admin, moves, call, (key, error) => refusals.set(key, error));
	throwIfAllRefused(refusals, moves.length);
	return refusals;
}
// packages/services/gateway/src/admin/routes/topic-routes.ts
const TOPIC = "/topics/{topic_name}";
function topicRoutes() {
	return [
		adminRoute({
			method: "get",
			path: "/topics",
			id: "listTopics",
			summary: "List the topics",
			answer: listOf(TopicData)
		}, async ({ admin, call, links }) => {
			const topics = (await admin.describeTopics([], call)).toSorted((left, right) => left.name < right.name ? -1 : 1);
			return links.list("Topic", topics.map((topic) => topicData(links, topic.name, topic.partitions.length, replicationFactorOf(topic))));
		}),
		adminRoute({
			method: "post",
			path: "/topics",
			id: "createTopic",
			summary: "Create a topic",
			body: CreateTopicRequest,
			answer: TopicData,
			creates: true,
			subject: ({ body }) => body.topic_name
		}, async ({ client, admin, call, links, body }) => {
			const [created] = await admin.createTopics([specOf(body)], {
				...call,
				validateOnly: body.validate_only
			});
			const { name, partitions, replicationFactor } = present(created, "the created topic");
			forgetPolicies(client);
			return topicData(links, name, partitions, replicationFactor);
		}),
		adminRoute({
			method: "get",
			path: TOPIC,
			id: "getTopic",
			summary: "Describe a topic",
			answer: TopicData
		}, async (request) => {
			const topic = await findTopic(request, request.path.topic_name);
			return topicData(request.links, topic.name, topic.partitions.length, replicationFactorOf(topic));
		}),
		adminRoute({
			method: "patch",
			path: TOPIC,
			id: "addPartitions",
			summary: "Add partitions to a topic",
			body: GrowTopicRequest,
			answer: TopicData,
			subject: ({ body }) => body
		}, async (request) => {
			const { admin, call, links, path, body } = request;
			const topic = await findTopic(request, path.topic_name);
			await admin.createPartitions([{
				name: topic.name,
				partitions: body.partitions_count
			}], call);
			return topicData(links, topic.name, body.partitions_count, replicationFactorOf(topic));
		}),
		adminRoute({
			method: "delete",
			path: TOPIC,
			id: "deleteTopic",
			summary: "Delete a topic with its records"
		}, ({ admin, call, path }) => admin.deleteTopics([path.topic_name], call)),
		adminRoute({
			method: "get",
			path: "/topic-summaries",
			id: "listTopicSummaries",
			summary: "List the topics with their records, sizes, health and traffic",
			answer: listOf(TopicSummary).extend(gaps)
		}, async (request) => {
			const gaps = new Gaps(request.call);
			const summaries = (await summariseTopics(request, void 0, gaps)).map(({ summary }) => summary);
			return {
				...request.links.list("TopicSummary", summaries),
				gaps: gaps.all
			};
		}),
		adminRoute({
			method: "get",
			path: `${TOPIC}/summary`,
			id: "getTopicSummary",
			summary: "Summarise a topic and its partitions",
			answer: TopicDetail
		}, async (request) => {
			const { topic_name } = request.path;
			const gaps = new Gaps(request.call);
			const { summary, partitions } = present((await summariseTopics(request, topic_name, gaps))[0], "the summary");
			return {
				...request.links.resource("TopicSummary", "topics", topic_name, "summary"),
				...summary,
				partitions,
				gaps: gaps.all
			};
		}),
		adminRoute({
			method: "post",
			path: `${TOPIC}/records:delete`,
			id: "deleteRecords",
			summary: "Delete the oldest records of partitions",
			body: DeleteRecordsRequest,
			answer: DeletedRecords,
			subject: ({ body }) => body.partitions
		}, (request) => deleteRecords(request, request.path.topic_name, request.body))
	];
}
function specOf(body) {
	const { topic_name, partitions_count, replication_factor, replicas_assignments = {}, configs = [] } = body;
	const assignments = Object.entries(replicas_assignments).map(([id, brokerIds]) => ({
		partition: Number(id),
		brokerIds
	}));
	if (assignments.length > 0 && (partitions_count ?? replication_factor) !== void 0) throw new MoldauError("INVALID_ARGUMENT", "replicas_assignments replaces partitions_count and replication_factor: leave these out");
	return {
		name: topic_name,
		partitions: partitions_count,
		replicationFactor: replication_factor,
		assignments: assignments.length > 0 ? assignments : void 0,
		configs: Object.fromEntries(configs.flatMap(({ name, value }) => typeof value === "string" ? [[name, value]] : []))
	};
}
function topicData(links, name, partitionCount, replicationFactor) {
	return {
		...links.resource("Topic", "topics", name),
		topic_name: name,
		is_internal: isInternal(name),
		replication_factor: replicationFactor,
		partitions_count: partitionCount,
		partitions: links.to("topics", name, "partitions"),
		configs: links.to("topics", name, "configs"),
		partition_reassignments: links.to("topics", name, "partitions", "-", "reassignment")
	};
}
async function deleteRecords(scope, name, body) {
	const { admin, call } = scope;
	const topic = await findTopic(scope, name);
	const wanted = body.partitions === "all" ? topic.partitions.map(({ partition }) => ({
		topic: name,
		partition,
		before: void 0
	})) : body.partitions.map(({ partition_id, before_offset }) => {
		return {
			topic: name,
			partition: partitionIn(topic, partition_id).partition,
			before: BigInt(before_offset)
		};
	});
	if (new Set(wanted.map(({ partition }) => partition)).size < wanted.length) throw new MoldauError("INVALID_ARGUMENT", "a partition is given twice: give each one once");
	const ranges = await offsetRanges(admin, wanted, call);
	const deletions = wanted.map((each, index) => {
		const { earliest, latest } = present(ranges[index], "the range");
		const { before = latest, partition } = each;
		if (before > latest) throw new MoldauError("INVALID_ARGUMENT", `partition ${partition} ends at offset ${latest}: give at most that, not ${before}`);
		return {
			topic: name,
			partition,
			earliest,
			before: before < earliest ? earliest : before
		};
	});
	if (body.validate_only !== true) await admin.deleteRecords(deletions, call);
	return { data: deletions.map(({ partition, earliest, before }) => ({
		partition_id: partition,
		earliest_offset: Number(before),
		records_count: Number(before - earliest)
	})) };
}
// packages/services/gateway/src/admin/shapes/transaction.ts
const TransactionData = z.object({
	...resource,
	transactional_id: z.string(),
	state: z.enum([
		"EMPTY",
		"ONGOING",
		"PREPARE_COMMIT",
		"PREPARE_ABORT",
		"COMPLETE_COMMIT",
		"COMPLETE_ABORT",
		"UNKNOWN"
	]),
	producer_id: Long
}).openapi("TransactionData");
const TransactionDetail = TransactionData.extend({
	producer_epoch: z.int(),
	coordinator_id: z.int(),
	timeout_ms: z.int(),
	started_ms: Long.nullable(),
	partitions: z.array(PartitionRef)
}).openapi("TransactionDetail");
// packages/services/gateway/src/admin/routes/transaction-routes.ts
const TRANSACTION = "/transactions/{transactional_id}";
function transactionRoutes() {
	return [
		adminRoute({
			method: "get",
			path: "/transactions",
			id: "listTransactions",
			summary: "List the transactional ids",
			answer: listOf(TransactionData)
		}, async ({ admin, call, links }) => links.list("Transaction", (await admin.listTransactions(call)).map((each) => transactionData(links, each)))),
		adminRoute({
			method: "get",
			path: TRANSACTION,
			id: "getTransaction",
			summary: "Describe the current or last transaction of an id",
			answer: TransactionDetail
		}, async ({ admin, call, links, path }) => {
			const described = await admin.describeTransaction(path.transactional_id, call);
			return {
				...transactionData(links, described),
				producer_epoch: described.producerEpoch,
				coordinator_id: described.coordinatorId,
				timeout_ms: described.timeoutMs,
				started_ms: described.startedMs ?? null,
				partitions: described.partitions.map(partitionRef)
			};
		}),
		adminRoute({
			method: "post",
			path: `${TRANSACTION}/abort`,
			id: "abortTransaction",
			summary: "Abort the open transaction, and fence its producer"
		}, ({ admin, call, path }) => admin.abortTransaction(path.transactional_id, call))
	];
}
function transactionData(links, { transactionalId, state, producerId }) {
	return {
		...links.resource("Transaction", "transactions", transactionalId),
		transactional_id: transactionalId,
		state: toConstant(TransactionData.shape.state, state),
		producer_id: producerId
	};
}
// packages/services/gateway/src/admin/routes/user-routes.ts
const USER = "/users/{user_name}";
const ENTITY_FIELDS = [
	["user", "user"],
	["client-id", "clientId"],
	["ip", "ip"]
];
function userRoutes() {
	return [
		adminRoute({
			method: "get",
			path: "/users",
			id: "listUsers",
			summary: "List the users that have a password",
			answer: listOf(UserData)
		}, async ({ admin, call, links }) => links.list("User", (await admin.describeUsers([], call)).map((user) => userData(links, user)))),
		adminRoute({
			method: "get",
			path: USER,
			id: "getUser",
			summary: "Describe a user",
			answer: UserData
		}, async ({ admin, call, links, path }) => userData(links, present((await admin.describeUsers([path.user_name], call))[0], "the described user"))),
		adminRoute({
			method: "put",
			path: USER,
			id: "setPassword",
			summary: "Create a user, or replace the password",
			body: SetPasswordRequest,
			answer: UserData
		}, async ({ admin, call, links, path, body }) => {
			const user = {
				...body,
				name: path.user_name,
				mechanisms: body.mechanisms?.map(fromConstant)
			};
			return userData(links, await admin.setPassword(user, call));
		}),
		adminRoute({
			method: "delete",
			path: USER,
			id: "deleteUser",
			summary: "Delete a user; the ACLs stay"
		}, ({ admin, call, path }) => admin.deleteUsers([path.user_name], call)),
		adminRoute({
			method: "get",
			path: "/quotas",
			id: "listQuotas",
			summary: "List the quotas",
			answer: listOf(QuotaData)
		}, async ({ admin, call, links }) => {
			const quotas = await admin.describeQuotas({}, call);
			return links.list("Quota", quotas.map(({ entity, values }) => ({
				entity: partsOf(entity),
				values
			})));
		}),
		adminRoute({
			method: "post",
			path: "/quotas:alter",
			id: "alterQuotas",
			summary: "Set and remove the quotas of an entity",
			body: AlterQuotasRequest,
			subject: ({ body }) => body
		}, ({ admin, call, body }) => admin.alterQuotas([{
			entity: entityOf(body.entity),
			values: body.values
		}], {
			...call,
			validateOnly: body.validate_only
		}))
	];
}
function userData(links, { name, credentials }) {
	return {
		...links.resource("User", "users", name),
		user_name: name,
		credentials: credentials.map(({ mechanism, iterations }) => ({
			mechanism: mechanism === "scram-sha-256" ? "SCRAM-SHA-256" : "SCRAM-SHA-512",
			iterations
		}))
	};
}
function partsOf(entity) {
	return ENTITY_FIELDS.flatMap(([type, field]) => {
		const name = entity[field];
		return name === void 0 ? [] : [{
			type,
			name
		}];
	});
}
function entityOf(parts) {
	const names = new Map(parts.map(({ type, name }) => [type, name]));
	if (names.size < parts.length) throw new MoldauError("INVALID_ARGUMENT", "the entity has a type twice: give each once");
	return Object.fromEntries(ENTITY_FIELDS.map(([type, field]) => [field, names.get(type)]));
}
// packages/services/gateway/src/admin/admin-routes.ts
function adminRoutes() {
	return [
		clusterRoutes,
		configRoutes,
		partitionRoutes,
		topicRoutes,
		groupRoutes$1,
		offsetRoutes,
		placementRoutes,
		aclRoutes,
		userRoutes,
		transactionRoutes
	].flatMap((routes) => routes());
}
// packages/services/gateway/src/app/openapi.ts
const ErrorShape = z.object({
	error_code: z.int().openapi({ description: "The HTTP status." }),
	code: z.string().openapi({ example: "UNKNOWN_TOPIC_OR_PARTITION" }),
	message: z.string().openapi({ description: "What failed, and what to do." })
}).openapi("Error");
function openApiDocument(definitions, version) {
	const { openAPIRegistry: registry, getOpenAPI31Document } = new OpenAPIHono();
	registry.registerComponent("securitySchemes", "basic", {
		type: "http",
		scheme: "basic"
	});
	registry.registerComponent("securitySchemes", "bearer", {
		type: "http",
		scheme: "bearer"
	});
	for (const definition of definitions) registry.registerPath(operationOf(definition));
	return getOpenAPI31Document({
		openapi: "3.1.0",
		info: {
			title: "Moldau HTTP gateway",
			version,
			description: "Records, groups and administration. A login is needed if the cluster has logins."
		},
		servers: [{ url: "." }],
		security: [
			{},
			{ basic: [] },
			{ bearer: [] }
		]
	});
}
function jsonContent(schema) {
	return { "application/json": { schema } };
}
function operationOf(definition) {
	const { id, method, path, tag, summary, description, params, query, headers, body, bodies, answer, answers } = definition;
	const content = {
		...body && jsonContent(body),
		...bodies
	};
	const success = answer ? { [definition.status ?? 200]: {
		description: "Done.",
		content: jsonContent(answer)
	} } : answers === void 0 && { 204: { description: "Done." } };
	return {
		operationId: id,
		method,
		path,
		tags: [tag],
		summary,
		...description !== void 0 && { description },
		request: {
			params,
			query,
			headers,
			...(body ?? bodies) && { body: {
				content,
				required: body?.safeParse(void 0).success !== true
			} }
		},
		responses: {
			...success,
			...answers,
			default: {
				description: "A refusal.",
				content: jsonContent(ErrorShape)
			}
		}
	};
}
// packages/services/gateway/src/app/refusal.ts
function refusalOf(error) {
	if (!(error instanceof RegistryError)) return httpErrorOf(error);
	const { failure, status, message } = error;
	if (status === 404) return new HttpError(422, "SCHEMA_NOT_FOUND", message, { cause: error });
	if (status === 403) return new HttpError(403, "REGISTRY_AUTHORIZATION_FAILED", message, { cause: error });
	if (failure === "invalid-argument" || status === 409 || status === 422) return new HttpError(422, "SCHEMA_REFUSED", message, { cause: error });
	return new HttpError(502, "REGISTRY_FAILED", message, { cause: error });
}
// packages/services/gateway/src/app/registries.ts
var Registries = class {
	#options;
	#masking;
	#shared;
	#own = /* @__PURE__ */ new WeakMap();
	constructor(options, masking) {
		this.#options = options;
		this.#masking = masking;
		this.#shared = this.#access(options);
	}
	of(caller) {
		const [options, given] = [this.#options, caller.login];
		if (options === void 0 || given === void 0) return this.#shared;
		if (options.login !== void 0 || /\/\/[^/]*@/.test(String(options.url))) return {
			...this.#shared,
			mayRegister: false
		};
		const login = "token" in given ? given : {
			username: given.user,
			password: given.password
		};
		const access = this.#own.get(caller) ?? this.#access({
			...options,
			login
		});
		this.#own.set(caller, access);
		return access;
	}
	#access(options) {
		const registry = options && new RegistryClient(options);
		const decoder = new RecordDecoder({
			registry,
			masking: this.#masking
		});
		return {
			registry,
			schemas: registry && new SchemaCache(registry),
			mayRegister: true,
			decoder
		};
	}
};
// packages/services/gateway/src/app/slots.ts
var Slots = class {
	used = 0;
	#max;
	#what;
	constructor(max, what) {
		this.#max = max;
		this.#what = what;
	}
	take(until) {
		if (until.aborted) return;
		if (this.used >= this.#max) {
			const message = `the server has ${this.#max} ${this.#what} already: try again later, or at another server`;
			throw new HttpError(503, "SERVER_BUSY", message, { headers: { "retry-after": "1" } });
		}
		this.used++;
		until.addEventListener("abort", () => this.used--, { once: true });
	}
};
// packages/services/gateway/src/decode/shapes.ts
const Format = z.enum([
	"auto",
	"json",
	"text",
	"hex",
	"base64",
	"schema"
]).openapi("Format", { description: "`auto` is the first that fits: the schema that the bytes name, a JSON object or array, text, base64. Bytes that do not fit the chosen format come in one that they fit, with `error`." });
const FormatQuery = z.object({
	key_format: Format.default("auto"),
	value_format: Format.default("auto"),
	header_format: z.enum([
		"auto",
		"json",
		"text",
		"hex",
		"base64"
	]).default("auto"),
	json_as_text: z.enum(["true", "false"]).default("false").openapi({ description: "Sends JSON data as a string, for clients whose parser rounds 64-bit numbers." }),
	max_length: z.coerce.number().int().min(1).optional().openapi({ description: "Cuts data after so many characters, and the headers of a record after so many in all." })
});
const DecodedPart = z.object({
	type: z.enum([
		"JSON",
		"STRING",
		"HEX",
		"BINARY",
		"AVRO",
		"PROTOBUF",
		"JSONSCHEMA",
		"HIDDEN"
	]),
	data: z.unknown().openapi({ description: "A string for STRING, HEX and BINARY (base64), null for HIDDEN, otherwise JSON with exact numbers." }),
	size: z.int().nullable().openapi({ description: "In bytes; null if something is masked." }),
	schema_id: z.int().optional(),
	schema_guid: z.string().optional(),
	masked: z.literal(true).optional().openapi({ description: "The data is not that of the record, in any format." }),
	truncated: z.literal(true).optional().openapi({ description: "The data is a string: the start of its text." }),
	error: z.string().optional().openapi({ description: "Why the data has another type than it should have." })
}).openapi("DecodedPart");
const DecodedRecord = z.object({
	topic_name: z.string(),
	partition_id: z.int(),
	offset: z.int().openapi({ format: "int64" }),
	timestamp: z.int().openapi({
		format: "int64",
		description: "Unix time in ms; -1 if the record has none."
	}),
	key: z.union([DecodedPart, z.null()]),
	value: z.union([DecodedPart, z.null()]).openapi({ description: "null for a tombstone." }),
	headers: z.array(z.object({
		name: z.string(),
		value: z.union([DecodedPart, z.null()])
	})),
	headers_omitted: z.int().optional().openapi({ description: "The number of headers beyond `max_length`." })
}).openapi("Record");
// packages/services/gateway/src/consume/page.ts
const PAGE_RECORDS_MAX = 1e4;
const PAGE_BYTES_MAX = 8388608;
const WAIT_MS_MAX = 6e4;
function pageParameters(waitMs) {
	return {
		max_records: wholeNumber(1, PAGE_RECORDS_MAX).default(500),
		max_bytes: wholeNumber(1, PAGE_BYTES_MAX).default(1048576).openapi({ description: "Of keys, values and headers. The first record is returned whatever its size." }),
		wait_ms: wholeNumber(0, WAIT_MS_MAX).default(waitMs).openapi({ description: "How long to wait for a first record." })
	};
}
const Isolation = z.enum(["read_committed", "read_uncommitted"]).default("read_committed");
function isolationOf(given) {
	return given === "read_committed" ? "read-committed" : "read-uncommitted";
}
var Page = class {
	messages = [];
	isFull = false;
	#recordsMax;
	#bytesLeft;
	constructor({ max_records, max_bytes }) {
		this.#recordsMax = max_records;
		this.#bytesLeft = max_bytes;
	}
	add(messages) {
		const before = this.messages.length;
		for (const message of messages) {
			this.#bytesLeft -= bytesOf(message);
			this.isFull ||= this.#bytesLeft < 0 && this.messages.length > 0;
			if (this.isFull) break;
			this.isFull = this.messages.push(message) === this.#recordsMax;
		}
		return this.messages.length - before;
	}
};
function bytesOf({ key, value, headers }) {
	const ofHeaders = headers.reduce((sum, header) => sum + 16 + header.name.length + (header.value?.length ?? 0), 0);
	return (key?.length ?? 0) + (value?.length ?? 0) + ofHeaders;
}
// packages/services/gateway/src/consume/read-partition.ts
const PREFETCH_BYTES$1 = 262144;
const LOOK_MS = 20;
const READ_MS_MAX = 2e4;
async function rangeOf({ client, topic, partition, isolation, signal }, from) {
	const offsetAt = async (at, seen = isolation) => {
		const [found] = await client.admin().listOffsets([{
			topic,
			partition,
			at
		}], {
			isolation: seen,
			signal
		});
		return Number(present(found, "the offset").offset);
	};
	const first = await offsetAt(typeof from === "number" ? "earliest" : from).catch((cause) => {
		throw cause instanceof MoldauError && cause.code === "INVALID_ARGUMENT" && cause.partition === partition ? new MoldauError("UNKNOWN_TOPIC_OR_PARTITION", cause.message, { cause }) : cause;
	});
	const end = from === "latest" ? first : await offsetAt("latest");
	if (typeof from !== "number") return {
		start: first < 0 ? end : first,
		end
	};
	const last = from <= end ? end : await offsetAt("latest", "read-uncommitted");
	if (from >= first && from <= last) return {
		start: from,
		end
	};
	const message = `partition ${partition} of topic ${topic} can be read from the offsets ${first} to ${last}, not ${from}: use one of them, earliest or latest`;
	throw new MoldauError("OFFSET_OUT_OF_RANGE", message);
}
async function* batchesFrom(reading, offset) {
	const consumer = consumerAt(reading, offset);
	try {
		for await (const { messages } of consumer.batches()) yield messages;
	} finally {
		await consumer.close();
	}
}
async function fill(page, reading, { start, end, waitMs }) {
	const { topic, partition, signal } = reading;
	if (start >= end && waitMs === 0) return start;
	const consumer = consumerAt(reading, start);
	const startMs = performance.now();
	let next = start;
	let isLate = false;
	let closing;
	const look = () => {
		if (consumer.assignments().length > 0) next = Math.max(next, Number(consumer.position(topic, partition) ?? 0));
		const passedMs = performance.now() - startMs;
		isLate = next < end && passedMs >= Math.max(waitMs, READ_MS_MAX);
		if (isLate || next >= end && (page.messages.length > 0 || passedMs >= waitMs)) closing = consumer.close();
		else timer = setTimeout(look, next >= end ? waitMs - passedMs : LOOK_MS);
	};
	let timer = setTimeout(look, LOOK_MS);
	try {
		for await (const { messages } of consumer.batches()) {
			page.add(messages);
			next = Number(present(page.messages.at(-1), "the last record").offset) + 1;
			if (page.isFull || next >= end) break;
		}
	} catch (error) {
		if (!signal.aborted && page.messages.length === 0) throw error;
	} finally {
		clearTimeout(timer);
		await (closing ?? consumer.close());
	}
	if (isLate && next === start) throw new MoldauError("TIMED_OUT", "the leader of the partition sent no records in time: try again");
	return next;
}
function consumerAt({ client, topic, partition, isolation, signal }, offset) {
	const assignments = [{
		topic,
		partition,
		from: BigInt(offset)
	}];
	return client.consumer({
		assignments,
		isolation,
		signal,
		prefetchBytes: PREFETCH_BYTES$1
	});
}
// packages/services/gateway/src/consume/consume-routes.ts
const ReadQuery = FormatQuery.extend({
	offset: z.union([z.enum(["earliest", "latest"]), wholeNumber()], "must be earliest, latest or a whole number from 0").optional().openapi({ description: "Of the first record. Default earliest." }),
	timestamp: wholeNumber().optional().openapi({ description: "Begins at this Unix time in ms instead." }),
	isolation: Isolation,
	...pageParameters(0)
});
const RecordPage = z.object({
	records: z.array(DecodedRecord),
	next_offset: z.int().openapi({
		format: "int64",
		description: "The offset for the next request."
	}),
	end_offset: z.int().openapi({
		format: "int64",
		description: "Equal to next_offset if no more records were there."
	})
}).openapi("RecordPage");
const EVENTS_PER_WRITE = {
	max_records: 500,
	max_bytes: 262144
};
function consumeRoutes(readers) {
	return [route({
		id: "readPartition",
		method: "get",
		path: "/topics/{topic}/partitions/{partition}/records",
		tag: "Records",
		summary: "Reads a partition from an offset",
		description: "With `Accept: text/event-stream` the answer is an event for each record, without end.",
		changes: false,
		params: z.object({
			topic: z.string(),
			partition: partitionParameter
		}),
		query: ReadQuery,
		headers: z.object({ "Last-Event-ID": z.string().optional().openapi({ description: "A stream continues after this offset." }) }),
		answer: RecordPage,
		answers: { 200: {
			description: "The records. The data of an event is a Record, and its id is the offset.",
			content: {
				...jsonContent(RecordPage),
				"text/event-stream": { schema: { type: "string" } }
			}
		} }
	}, async (request) => {
		const { c, caller, params, query, signal, decoder } = request;
		readers.take(signal);
		const client = caller.clientWithRoom(signal);
		const isStream = c.req.header("accept")?.includes("text/event-stream") === true;
		const reading = {
			client,
			...params,
			isolation: isolationOf(query.isolation),
			signal: c.env.interrupted
		};
		const from = startOf(query, isStream ? c.req.header("last-event-id") : void 0);
		const range = await rangeOf({
			...reading,
			signal
		}, from);
		if (isStream) return eventStream(c, () => events(request, reading, {
			query,
			start: range.start
		}));
		const page = new Page(query);
		const next = await fill(page, reading, {
			...range,
			waitMs: query.wait_ms
		});
		return {
			records: await decoder.decode(page.messages, query),
			next_offset: next,
			end_offset: Math.max(next, range.end)
		};
	})];
}
async function* events({ decoder }, reading, { query, start }) {
	yield [{ id: String(start - 1) }];
	for await (const messages of batchesFrom(reading, start)) for (let at = 0; at < messages.length;) {
		const page = new Page(EVENTS_PER_WRITE);
		at += page.add(messages.slice(at, at + EVENTS_PER_WRITE.max_records));
		yield (await decoder.decode(page.messages, query)).map((data) => ({
			id: String(data.offset),
			data
		}));
	}
}
function startOf({ offset, timestamp }, lastEventId) {
	if (offset !== void 0 && timestamp !== void 0) throw new HttpError(400, "INVALID_ARGUMENT", "offset and timestamp exclude each other: give one");
	if (!lastEventId) return timestamp === void 0 ? offset ?? "earliest" : { timestamp };
	if (/^(-1|\d+)$/.test(lastEventId) && Number.isSafeInteger(Number(lastEventId) + 1)) return Number(lastEventId) + 1;
	throw new HttpError(400, "INVALID_ARGUMENT", "Last-Event-ID must be the id of an event of this stream: an offset");
}
// packages/services/gateway/src/groups/group-routes.ts
const PATH = "/groups/{group}/consumers/{consumer}";
const TOPICS_MAX = 100;
const Names = z.object({
	group: z.string().max(255),
	consumer: z.string().regex(/^[\w.-]{1,200}$/, "must be 1 to 200 letters, digits, dots, hyphens and underscores").openapi({ description: "A name that no other consumer of the group has." })
});
const subscription = {
	topics: z.array(z.string()).min(1).max(TOPICS_MAX),
	from: z.enum(["earliest", "latest"]).default("earliest").openapi({ description: "Where a partition without a committed offset begins." }),
	isolation: Isolation
};
const Subscribe = z.strictObject(subscription).openapi("Subscription");
const Ack = z.strictObject({
	...subscription,
	offsets: z.array(z.strictObject({
		topic_name: z.string(),
		partition_id: z.int().min(0).max(2 ** 31 - 1),
		offset: z.int().min(0).openapi({
			format: "int64",
			description: "That of the last handled record, plus one."
		})
	})).max(1e4)
}).openapi("Ack");
const Polled = z.object({
	records: z.array(DecodedRecord),
	ack: Ack
}).openapi("Polled");
function groupRoutes(members) {
	const common = {
		tag: "Groups",
		changes: true,
		params: Names
	};
	return [
		route({
			...common,
			id: "pollGroup",
			method: "post",
			path: `${PATH}/poll`,
			summary: "Returns the records that the group has not acknowledged",
			description: "The first request joins the group. Each poll returns the same records until they are acknowledged.",
			query: FormatQuery.extend(pageParameters(5e3)),
			body: Subscribe,
			answer: Polled
		}, async (request) => {
			const { c, params, query, body, decoder } = request;
			const { messages } = await members.use(request, subscriptionOf(params, body), async (member) => {
				const page = new Page(query);
				await member.poll(page, {
					waitMs: query.wait_ms,
					signal: c.env.interrupted
				});
				return page;
			});
			const offsets = [...new Map(messages.map((message) => [partitionKey(message), message])).values()].map(({ topic, partition, offset }) => ({
				topic_name: topic,
				partition_id: partition,
				offset: Number(offset) + 1
			}));
			return {
				records: await decoder.decode(messages, query),
				ack: {
					...body,
					offsets
				}
			};
		}),
		route({
			...common,
			id: "acknowledge",
			method: "post",
			path: `${PATH}/ack`,
			summary: "Commits the offsets of handled records",
			description: "The body is the `ack` of a poll. An offset never moves back, so the request can be repeated.",
			body: Ack
		}, async (request) => {
			const { params, body, signal } = request;
			const offsets = body.offsets.map(({ topic_name, partition_id, offset }) => ({
				topic: topic_name,
				partition: partition_id,
				offset: BigInt(offset)
			}));
			await members.use(request, subscriptionOf(params, body), (member) => member.acknowledge(offsets, signal));
		}),
		route({
			...common,
			id: "leaveGroup",
			method: "delete",
			path: PATH,
			summary: "Gives the partitions of a consumer to the others",
			description: "It acts on this gateway. A consumer at another one leaves when it has been idle."
		}, ({ caller, params }) => members.remove(caller, {
			group: params.group,
			name: params.consumer
		}))
	];
}
function subscriptionOf(names, { topics, from, isolation }) {
	const sorted = [...new Set(topics)].sort();
	return {
		group: names.group,
		name: names.consumer,
		topics: sorted,
		from,
		isolation: isolationOf(isolation)
	};
}
// packages/services/gateway/src/groups/unacknowledged.ts
const HELD_BYTES_MAX = 4194304;
const RECORD_OVERHEAD_BYTES = 200;
var Unacknowledged = class {
	#partitions = /* @__PURE__ */ new Map();
	#bytes = 0;
	get isEmpty() {
		return this.#bytes === 0;
	}
	isFull(partition, partitionCount) {
		const bytes = this.#partitions.get(partitionKey(partition))?.bytes ?? 0;
		return this.#bytes >= HELD_BYTES_MAX || bytes >= HELD_BYTES_MAX / partitionCount;
	}
	firstOffset(partition) {
		return this.#partitions.get(partitionKey(partition))?.messages[0]?.offset;
	}
	add(partition, messages) {
		const held = this.#held(partition);
		for (const message of messages) {
			if (message.offset < held.floor) continue;
			held.messages.push(message);
			this.#count(held, costOf(message));
		}
	}
	committed(partition, offset) {
		const held = this.#held(partition);
		if (offset <= held.floor) return;
		held.floor = offset;
		const kept = held.messages.findIndex((message) => message.offset >= offset);
		for (const message of held.messages.splice(0, kept < 0 ? Infinity : kept)) this.#count(held, -costOf(message));
		this.#partitions.delete(partitionKey(partition));
		this.#partitions.set(partitionKey(partition), held);
	}
	forget(partitions) {
		for (const partition of partitions) {
			this.#bytes -= this.#partitions.get(partitionKey(partition))?.bytes ?? 0;
			this.#partitions.delete(partitionKey(partition));
		}
	}
	fill(page) {
		for (const { messages } of this.#partitions.values()) if (!page.isFull) page.add(messages);
	}
	#held(partition) {
		return getOrCreate(this.#partitions, partitionKey(partition), () => ({
			messages: [],
			floor: 0n,
			bytes: 0
		}));
	}
	#count(held, bytes) {
		held.bytes += bytes;
		this.#bytes += bytes;
	}
};
function costOf(message) {
	return RECORD_OVERHEAD_BYTES + bytesOf(message);
}
// packages/services/gateway/src/groups/member.ts
const SESSION_MS = 1e4;
const HEARTBEAT_MS = 1e3;
const PREFETCH_BYTES = 1048576;
const JOIN_MS_MAX = 3e4;
var Member = class {
	subscription;
	#consumer;
	#held = new Unacknowledged();
	#events = new EventEmitter().setMaxListeners(0);
	#commits = new JobQueue(1);
	#reading;
	#isJoined = false;
	#end;
	constructor(client, subscription) {
		const { group, name, topics, from, isolation } = subscription;
		const forget = (partitions) => {
			this.#held.forget(partitions);
			this.#regulate();
		};
		const giveUp = () => {
			throw new MoldauError("UNKNOWN_MEMBER_ID", `the group ${group} has removed the consumer ${name}: poll again`);
		};
		this.subscription = subscription;
		this.#consumer = client.consumer({
			group,
			topics,
			isolation,
			instanceId: `http-${name}`,
			leavesOnClose: true,
			autoOffsetReset: from,
			autoCommit: false,
			sessionTimeoutMs: SESSION_MS,
			heartbeatIntervalMs: HEARTBEAT_MS,
			prefetchBytes: PREFETCH_BYTES,
			listener: {
				onAssigned: forget,
				onRevoked: forget,
				onLost: giveUp
			}
		});
		this.#reading = this.#read(client).then(() => new MoldauError("CLOSED", "the consumer was closed: poll again"), (error) => error).then((error) => {
			this.#end = { error };
			this.#events.emit("change");
		});
	}
	get isOver() {
		return this.#end !== void 0;
	}
	async poll(page, { waitMs, signal }) {
		await this.#joined(signal);
		const deadlineMs = performance.now() + waitMs;
		do {
			await this.#until(() => !this.#held.isEmpty, deadlineMs - performance.now(), signal);
			await this.#commits.run(() => this.#commit([]));
		} while (this.#held.isEmpty && performance.now() < deadlineMs && !signal.aborted);
		if (this.subscription.from === "latest") await this.#commits.run(() => this.#commitStarts(page));
		else this.#held.fill(page);
	}
	async acknowledge(offsets, signal) {
		await this.#joined(signal);
		await this.#commits.run(() => this.#commit(offsets));
	}
	async close() {
		await this.#consumer.close();
		await this.#reading;
	}
	async #read(client) {
		await client.admin().describeTopics(this.subscription.topics);
		await this.#consumer.start();
		this.#isJoined = true;
		this.#events.emit("change");
		for await (const batch of this.#consumer.batches()) {
			this.#held.add(batch, batch.messages);
			this.#regulate();
			this.#events.emit("change");
		}
	}
	#regulate() {
		const assigned = this.#consumer.assignments();
		const isFull = (partition) => this.#held.isFull(partition, assigned.length);
		this.#consumer.pause(assigned.filter(isFull));
		this.#consumer.resume(assigned.filter((partition) => !isFull(partition)));
	}
	async #commit(offsets) {
		const known = await this.#committed(offsets);
		const news = offsets.filter((each) => each.offset > (known.get(partitionKey(each)) ?? -1n));
		const assigned = new Set(this.#consumer.assignments().map(partitionKey));
		const own = news.filter((each) => assigned.has(partitionKey(each)));
		await this.#checkEnds(own);
		if (own.length > 0) await this.#consumer.commit(own);
		for (const each of own) this.#held.committed(each, each.offset);
		this.#regulate();
		const moved = news.find((each) => !assigned.has(partitionKey(each)));
		if (moved === void 0) return;
		const message = `this consumer does not have partition ${moved.partition} of topic ${moved.topic} now, so another one gets these records again: go on polling`;
		throw new HttpError(409, "PARTITION_NOT_ASSIGNED", message);
	}
	async #committed(further) {
		const wanted = new Map([...further, ...this.#consumer.assignments()].map((each) => [partitionKey(each), each]));
		const found = await this.#consumer.committed([...wanted.values()]);
		const assigned = new Set(this.#consumer.assignments().map(partitionKey));
		const known = /* @__PURE__ */ new Map();
		for (const { offset, ...partition } of found) {
			if (offset === void 0) continue;
			known.set(partitionKey(partition), offset);
			if (assigned.has(partitionKey(partition))) this.#held.committed(partition, offset);
		}
		return known;
	}
	async #commitStarts(page) {
		this.#held.fill(page);
		const starts = this.#consumer.assignments().flatMap(({ topic, partition }) => {
			const offset = this.#held.firstOffset({
				topic,
				partition
			}) ?? this.#consumer.position(topic, partition);
			return offset === void 0 ? [] : [{
				topic,
				partition,
				offset
			}];
		});
		const known = await this.#committed([]);
		const assigned = new Set(this.#consumer.assignments().map(partitionKey));
		const news = starts.filter((each) => assigned.has(partitionKey(each)) && !known.has(partitionKey(each)));
		if (news.length > 0) await this.#consumer.commit(news);
	}
	async #checkEnds(offsets) {
		const ahead = offsets.filter(({ topic, partition, offset }) => offset > (this.#consumer.position(topic, partition) ?? -1n));
		if (ahead.length === 0) return;
		const ends = new Map((await this.#consumer.endOffsets()).map((end) => [partitionKey(end), end.offset]));
		const wrong = ahead.find((each) => each.offset > (ends.get(partitionKey(each)) ?? each.offset));
		if (wrong === void 0) return;
		const message = `partition ${wrong.partition} of topic ${wrong.topic} ends before offset ${wrong.offset}: send the ack of a poll`;
		throw new MoldauError("OFFSET_OUT_OF_RANGE", message);
	}
	async #joined(signal) {
		await this.#until(() => this.#isJoined, JOIN_MS_MAX, signal);
		if (!this.#isJoined) throw new HttpError(503, "REBALANCE_IN_PROGRESS", "the consumer has not joined its group yet: try again");
	}
	async #until(isReached, waitMs, signal) {
		let isOver = waitMs <= 0 || signal.aborted;
		const stop = () => {
			isOver = true;
			this.#events.emit("change");
		};
		const timer = setTimeout(stop, Math.max(waitMs, 0));
		signal.addEventListener("abort", stop);
		while (!isOver && this.#end === void 0 && !isReached()) await once(this.#events, "change");
		clearTimeout(timer);
		signal.removeEventListener("abort", stop);
		if (this.#end !== void 0) throw this.#end.error;
	}
};
// packages/services/gateway/src/groups/members.ts
const MEMBERS_MAX = 256;
const IDLE_MS_MAX$1 = 6e4;
var Members = class {
	slots = new Slots(MEMBERS_MAX, "consumers");
	#entries = /* @__PURE__ */ new Map();
	#leaving = /* @__PURE__ */ new Map();
	#idleMsMax;
	constructor(idleMsMax = IDLE_MS_MAX$1) {
		this.#idleMsMax = idleMsMax;
	}
	async use(scope, subscription, work) {
		try {
			return await this.#use(scope, subscription, work);
		} catch (error) {
			if (!isFenced(error)) throw error;
			return await this.#use(scope, subscription, work);
		}
	}
	async remove(caller, names) {
		const key = keyOf(caller, names);
		this.#drop(key, this.#entries.get(key));
		await this.#leaving.get(key);
	}
	async close() {
		for (const [key, entry] of this.#entries) this.#drop(key, entry);
		await Promise.all(this.#leaving.values());
	}
	async #use(scope, subscription, work) {
		const key = keyOf(scope.caller, subscription);
		const known = this.#entries.get(key);
		if (!(known?.caller === scope.caller && JSON.stringify(known.member.subscription) === JSON.stringify(subscription))) this.#drop(key, known);
		await this.#leaving.get(key);
		const entry = this.#entries.get(key) ?? this.#create(key, scope, subscription);
		if (entry.caller !== scope.caller || JSON.stringify(entry.member.subscription) !== JSON.stringify(subscription)) throw new MoldauError("FENCED_INSTANCE_ID", "another request uses this consumer: give each consumer its own name");
		clearTimeout(entry.idle);
		entry.requests++;
		try {
			return await work(entry.member);
		} catch (error) {
			if (entry.member.isOver || isFenced(error)) this.#drop(key, entry);
			throw error;
		} finally {
			if (--entry.requests === 0 && this.#entries.get(key) === entry) entry.idle = setTimeout(() => this.#drop(key, entry), this.#idleMsMax);
		}
	}
	#create(key, { caller, c }, subscription) {
		const life = new AbortController();
		this.slots.take(life.signal);
		try {
			const entry = {
				member: new Member(caller.clientWithRoom(life.signal), subscription),
				caller,
				life,
				logger: c.env.logger,
				requests: 0,
				idle: void 0
			};
			caller.hold(life.signal);
			this.#entries.set(key, entry);
			return entry;
		} catch (error) {
			life.abort();
			throw error;
		}
	}
	#drop(key, entry) {
		if (entry === void 0 || this.#entries.get(key) !== entry) return;
		this.#entries.delete(key);
		clearTimeout(entry.idle);
		const leaving = entry.member.close().catch((err) => entry.logger.error("gateway.consumer_close_failed", { err })).finally(() => {
			entry.life.abort();
			if (this.#leaving.get(key) === leaving) this.#leaving.delete(key);
		});
		this.#leaving.set(key, leaving);
	}
};
function keyOf(caller, { group, name }) {
	return JSON.stringify([
		caller.name,
		group,
		name
	]);
}
function isFenced(error) {
	return error instanceof MoldauError && (error.code === "FENCED_INSTANCE_ID" || error.code === "UNKNOWN_MEMBER_ID");
}
const KEYS_MAX = 5e5;
var KeyTable = class {
	#states = /* @__PURE__ */ new Map();
	#keysMax;
	#order;
	constructor(keysMax = KEYS_MAX) {
		this.#keysMax = keysMax;
	}
	get(key, nowMs) {
		const state = this.#states.get(key);
		return state !== void 0 && nowMs - state.timeMs < 864e5 ? state : void 0;
	}
	apply({ kind, key, owner, digest }, { offset, timeMs }) {
		const state = this.get(key, timeMs);
		if (kind === "release") {
			if (state?.owner === owner && state.receiptOffset === void 0) this.#states.delete(key);
			return;
		}
		if (kind === "claim" && state !== void 0) return;
		if (state === void 0) this.#states.delete(key);
		const receiptOffset = kind === "receipt" ? offset : void 0;
		this.#states.set(key, {
			owner,
			digest,
			timeMs: state?.timeMs ?? timeMs,
			receiptOffset
		});
		if (this.#states.size <= this.#keysMax) return;
		this.#order ??= this.#states.entries();
		this.#states.delete(this.#order.next().value?.[0] ?? key);
	}
};
// packages/services/gateway/src/idempotency/key-log.ts
const KEY_TOPIC = "_moldau-idempotency";
const CALL_MS_MAX = 2e4;
const SKEW_MS_MAX = 36e5;
var KeyLog = class KeyLog {
	table = new KeyTable();
	#client;
	#producer;
	#consumer;
	#following;
	#events = new EventEmitter().setMaxListeners(0);
	#endOffset = 0n;
	#isOver = false;
	static async open(client, logger) {
		const admin = client.admin();
		const configs = {
			"cleanup.policy": "delete",
			"retention.ms": String(9e7),
			"retention.bytes": "-1",
			"segment.ms": String(SKEW_MS_MAX)
		};
		const unless = (code) => (error) => {
			if (!(error instanceof MoldauError && error.code === code)) throw error;
		};
		if (!await admin.describeTopics(["_moldau-idempotency"]).catch(unless("UNKNOWN_TOPIC_OR_PARTITION"))) await admin.createTopics([{
			name: KEY_TOPIC,
			partitions: 1,
			configs
		}]).catch(unless("TOPIC_ALREADY_EXISTS"));
		return new KeyLog(client, logger);
	}
	constructor(client, logger) {
		this.#client = client;
		this.#producer = client.producer({ deliveryTimeoutMs: CALL_MS_MAX });
		this.#consumer = client.consumer({ assignments: [{
			topic: KEY_TOPIC,
			partition: 0,
			from: "earliest"
		}] });
		this.#following = this.#follow().catch((err) => logger.warn("gateway.idempotency_log_failed", { err })).finally(() => {
			this.#isOver = true;
			this.#events.emit("change");
		});
	}
	get isOver() {
		return this.#isOver;
	}
	async append({ kind, key, owner, digest }, answer = null) {
		const record = {
			partition: 0,
			key: Buffer.from([
				kind,
				key,
				owner,
				digest
			].join(" ")),
			value: answer
		};
		const { offset } = await this.#producer.send(KEY_TOPIC, record);
		if (offset < 0n) throw new MoldauError("OUTCOME_UNKNOWN", `the brokers did not name an offset in ${KEY_TOPIC}`);
		return offset;
	}
	async reach(offset) {
		if (!await this.until(() => this.#endOffset > offset, CALL_MS_MAX)) throw new MoldauError("TIMED_OUT", `${KEY_TOPIC} was not read in time`);
	}
	async until(isReached, waitMs) {
		const deadlineMs = performance.now() + waitMs;
		const timer = setTimeout(() => this.#events.emit("change"), waitMs + 10);
		try {
			while (!isReached()) {
				if (this.#isOver) throw new MoldauError("CLOSED", `${KEY_TOPIC} cannot be read: the log of the server has the reason`);
				if (performance.now() >= deadlineMs) return false;
				await once(this.#events, "change");
			}
			return true;
		} finally {
			clearTimeout(timer);
		}
	}
	async answerAt(offset) {
		const assignments = [{
			topic: KEY_TOPIC,
			partition: 0,
			from: BigInt(offset)
		}];
		const consumer = this.#client.consumer({
			assignments,
			prefetchBytes: 65536
		});
		const timer = setTimeout(() => void consumer.close(), CALL_MS_MAX);
		try {
			for await (const { value } of consumer) if (value !== null) return value;
			throw new MoldauError("TIMED_OUT", `${KEY_TOPIC} was not read in time`);
		} finally {
			clearTimeout(timer);
			await consumer.close();
		}
	}
	async close() {
		await Promise.all([
			this.#producer.close(),
			this.#consumer.close(),
			this.#following
		]);
	}
	async #follow() {
		for await (const { messages } of this.#consumer.batches()) {
			for (const message of messages) {
				const event = eventOf(message);
				if (event !== void 0) this.table.apply(event, {
					offset: Number(message.offset),
					timeMs: message.timestamp
				});
				this.#endOffset = message.offset + 1n;
			}
			this.#events.emit("change");
		}
	}
};
function eventOf(message) {
	const [kind, key, owner, digest] = Buffer.from(message.key ?? []).toString().split(" ");
	if (key === void 0 || owner === void 0 || digest === void 0) return void 0;
	return kind === "claim" || kind === "release" || kind === "receipt" ? {
		kind,
		key,
		owner,
		digest
	} : void 0;
}
// packages/services/gateway/src/idempotency/idempotency.ts
const KEY_LENGTH_MAX = 255;
const OWNER_WAIT_MS = 1e4;
const CLAIM_MS_MAX = 3e5;
var Idempotency = class {
	counts = {
		first: 0,
		replayed: 0
	};
	#client;
	#log;
	constructor(client) {
		this.#client = client;
	}
	async once({ caller, c }, { key, topic, request }, write) {
		if (key === "" || key.length > KEY_LENGTH_MAX) throw new HttpError(400, "INVALID_ARGUMENT", `an Idempotency-Key has 1 to ${KEY_LENGTH_MAX} characters: use a UUID`);
		const { logger } = c.env;
		const claim = {
			kind: "claim",
			key: hashOf(JSON.stringify([
				caller.name,
				topic,
				key
			])),
			owner: randomBytes(12).toString("base64url"),
			digest: hashOf(...request)
		};
		const log = await this.#opened(logger).catch(unavailable);
		const earlier = await this.#claim(log, claim, logger).catch(unavailable);
		this.counts[earlier === void 0 ? "first" : "replayed"]++;
		if (earlier !== void 0) return {
			outcomes: earlier,
			isReplayed: true
		};
		const outcomes = await write().catch(async (error) => {
			await settle(log, {
				...claim,
				kind: "release"
			}, null, logger);
			throw error;
		});
		if (outcomes.every(isUnwritten)) await settle(log, {
			...claim,
			kind: "release"
		}, null, logger);
		else await settle(log, {
			...claim,
			kind: "receipt"
		}, await promisify(gzip)(JSON.stringify(outcomes)), logger);
		return {
			outcomes,
			isReplayed: false
		};
	}
	async close() {
		const [opened] = await Promise.allSettled([this.#log]);
		if (opened.status === "fulfilled") await opened.value?.close();
	}
	async #claim(log, claim, logger) {
		const stateOf = () => log.table.get(claim.key, Date.now());
		const deadlineMs = performance.now() + OWNER_WAIT_MS;
		for (;;) {
			if (stateOf()?.receiptOffset === void 0) try {
				await log.reach(await log.append(claim));
			} catch (error) {
				await settle(log, {
					...claim,
					kind: "release"
				}, null, logger);
				throw error;
			}
			const state = stateOf();
			if (state?.owner === claim.owner) return void 0;
			if (state !== void 0 && state.digest !== claim.digest) throw new HttpError(422, "IDEMPOTENCY_KEY_REUSED", "this Idempotency-Key belongs to another body or query: use a new key");
			if (state?.receiptOffset !== void 0) return JSON.parse((await promisify(gunzip)(await log.answerAt(state.receiptOffset))).toString());
			if (state !== void 0 && Date.now() - state.timeMs > CLAIM_MS_MAX) throw new HttpError(409, "OUTCOME_UNKNOWN", "the first request with this Idempotency-Key did not end, and may have written records: check the topic, then use a new key");
			const leftMs = deadlineMs - performance.now();
			if (leftMs <= 0 || !await log.until(() => state === void 0 || stateOf() !== state, leftMs)) throw new HttpError(409, "IDEMPOTENCY_KEY_IN_USE", "the first request with this Idempotency-Key has no answer yet: send this one again later", { headers: { "retry-after": "1" } });
		}
	}
	async #opened(logger) {
		if (this.#client === void 0) throw new HttpError(501, "IDEMPOTENCY_UNAVAILABLE", `this server keeps no Idempotency-Key: start the gateway with a login that may read and write ${KEY_TOPIC}`);
		const opening = this.#log ?? KeyLog.open(this.#client, logger);
		this.#log = opening;
		const forget = () => {
			if (this.#log === opening) this.#log = void 0;
		};
		const log = await opening.catch((error) => {
			forget();
			throw error;
		});
		if (!log.isOver) return log;
		forget();
		await log.close();
		return await this.#opened(logger);
	}
};
async function settle(log, event, answer, logger) {
	await log.append(event, answer).catch((err) => logger.warn("gateway.idempotency_key_unsettled", { err }));
}
function isUnwritten(outcome) {
	return "code" in outcome && outcome.code !== "OUTCOME_UNKNOWN" && outcome.error_code !== 500;
}
function unavailable(cause) {
	if (!(cause instanceof MoldauError)) throw cause;
	const isDenied = /AUTHENTICATION_FAILED|AUTHORIZATION_FAILED/.test(cause.code);
	const advice = isDenied ? `start the gateway with a login that may read and write ${KEY_TOPIC}` : "try again";
	const message = `no record was written, because the Idempotency-Key cannot be kept (${cause.message}): ${advice}`;
	throw new HttpError(isDenied ? 501 : 503, "IDEMPOTENCY_UNAVAILABLE", message, { cause });
}
function hashOf(...parts) {
	const hash = createHash("sha256");
	for (const part of parts) hash.update(part);
	return hash.digest().subarray(0, 16).toString("base64url");
}
// packages/services/gateway/src/produce/outcome-line.ts
const FLIGHT_BYTES_MAX = 2097152;
const UNREAD_MAX = 1e5;
var OutcomeLine = class {
	isAbandoned = false;
	#unread = [];
	#last = Promise.resolve();
	#flightBytes = 0;
	#isOver = false;
	#change = deferred();
	add(outcome, bytes) {
		this.#flightBytes += bytes;
		this.#last = this.#last.then(async () => {
			const settled = await outcome;
			this.#unread.push(settled);
			this.#flightBytes -= bytes;
			this.#changed();
		});
	}
	async room() {
		while (!this.isAbandoned && (this.#flightBytes > FLIGHT_BYTES_MAX || this.#unread.length >= UNREAD_MAX)) await this.#change.promise;
	}
	async take() {
		while (this.#unread.length === 0 && !this.#isOver) await this.#change.promise;
		await setImmediate();
		const taken = this.#unread;
		this.#unread = [];
		this.#changed();
		return taken;
	}
	async end() {
		await this.#last;
		this.#isOver = true;
		this.#changed();
	}
	abandon() {
		this.isAbandoned = true;
		this.#changed();
	}
	#changed() {
		this.#change.resolve();
		this.#change = deferred();
	}
};
// packages/services/gateway/src/produce/deliveries.ts
const DELIVERY_MS_MAX = 25e3;
const RECORD_BYTES_MIN = 512;
const MESSAGE_LENGTH_MAX = 500;
const producers = /* @__PURE__ */ new WeakMap();
async function* deliveries({ client, signal, c }, topic, source) {
	const producer = producers.get(client) ?? client.producer({ deliveryTimeoutMs: DELIVERY_MS_MAX });
	producers.set(client, producer);
	const failure = (error) => {
		const body = errorBody(reported(error, c.env.logger));
		return {
			...body,
			message: body.message.slice(0, MESSAGE_LENGTH_MAX)
		};
	};
	const line = new OutcomeLine();
	const feed = async () => {
		for await (const draft of source) {
			if (line.isAbandoned) return;
			try {
				const { record, report } = await draft();
				line.add(producer.send(topic, record).then(report, failure), sizeOf(record));
			} catch (error) {
				line.add(Promise.resolve(failure(error)), RECORD_BYTES_MIN);
			}
			await line.room();
		}
	};
	const feeding = feed().catch((error) => {
		if (!signal.aborted) line.add(Promise.resolve(failure(error)), 0);
	}).then(() => line.end());
	try {
		for (let outcomes = await line.take(); outcomes.length > 0; outcomes = await line.take()) yield outcomes;
		await feeding;
	} finally {
		line.abandon();
	}
}
async function* untilInterrupted(chunks, interrupted) {
	const iterator = chunks[Symbol.asyncIterator]();
	for (;;) {
		const next = deferred();
		const stop = () => next.reject(new HttpError(503, "SERVER_STOPPING", "the server stops: send the records without an answer again"));
		if (interrupted.aborted) stop();
		else iterator.next().then(next.resolve, next.reject);
		interrupted.addEventListener("abort", stop);
		const chunk = await next.promise.finally(() => interrupted.removeEventListener("abort", stop));
		if (chunk.done) return;
		yield chunk.value;
	}
}
function sizeOf({ key, value, headers }) {
	const headerBytes = Array.isArray(headers) ? headers.reduce((sum, header) => sum + header.name.length + (header.value?.length ?? 0), 0) : 0;
	return RECORD_BYTES_MIN + (key?.length ?? 0) + (value?.length ?? 0) + headerBytes;
}
// packages/services/gateway/src/produce/json-texts.ts
const RECORD_LENGTH_MAX = 8388608;
function* childTexts(text) {
	for (let at = tokenAt(text, tokenAt(text, 0) + 1); !"]}".includes(text.charAt(at));) {
		const end = valueEnd(text, at);
		yield text.slice(at, end);
		at = tokenAt(text, end);
	}
}
function memberTexts(text) {
	const members = /* @__PURE__ */ new Map();
	const children = childTexts(text);
	for (const name of children) members.set(JSON.parse(name), children.next().value);
	return members;
}
async function* textChunks(chunks) {
	let decoder;
	let start = /* @__PURE__ */ new Uint8Array();
	const decode = (bytes, stream) => {
		decoder ??= new TextDecoder(byteOrderMark(bytes)?.encoding ?? "utf-8", { fatal: true });
		try {
			return decoder.decode(bytes, { stream });
		} catch (cause) {
			throw new HttpError(400, "INVALID_REQUEST", "the body is not text: send it in UTF-8", { cause });
		}
	};
	for await (const chunk of chunks) {
		const bytes = start.length === 0 ? chunk : Buffer.concat([start, chunk]);
		const isTooShort = decoder === void 0 && bytes.length < 2;
		start = isTooShort ? bytes : /* @__PURE__ */ new Uint8Array();
		if (!isTooShort) yield decode(bytes, true);
	}
	yield decode(start, false);
}
async function* lines(chunks) {
	let line = "";
	for await (const chunk of chunks) for (const [index, piece] of chunk.split("\n").entries()) {
		if (index > 0 && line.trim() !== "") yield line;
		line = bounded(index > 0 ? piece : line + piece);
	}
	if (line.trim() !== "") yield line;
}
async function* concatenatedObjects(chunks) {
	let begun = "";
	let depth = 0;
	let place = "outside";
	for await (const chunk of chunks) {
		let start = 0;
		for (let at = 0; at < chunk.length; at++) {
			const character = chunk.charAt(at);
			if (place === "escape") place = "string";
			else if (place === "string") place = character === "\\" ? "escape" : character === "\"" ? "outside" : "string";
			else if (character === "{") depth++;
			else if (depth === 0 && " 	\r\n".includes(character)) start = at + 1;
			else if (depth === 0) throw new HttpError(400, "INVALID_JSON", "the body must be JSON objects, one after the other, without commas");
			else if (character === "\"") place = "string";
			else if (character === "}" && --depth === 0) {
				yield bounded(begun + chunk.slice(start, at + 1));
				begun = "";
				start = at + 1;
			}
		}
		begun = bounded(begun + chunk.slice(start));
	}
	if (depth > 0) throw new HttpError(400, "INVALID_JSON", "the body ends within a record: check its quotes and brackets");
}
function bounded(text) {
	if (text.length <= RECORD_LENGTH_MAX) return text;
	throw new HttpError(413, "BODY_TOO_LARGE", `a record has more than ${RECORD_LENGTH_MAX} characters: send smaller records`);
}
// packages/services/gateway/src/produce/part-bytes.ts
function bytesOfString(given, format, what) {
	if (typeof given !== "string") throw badRecord(`${what} must be a string, because its format is ${format}`);
	if (format === "text") {
		if (/\p{Cs}/u.test(given)) throw badRecord(`${what} has half of a surrogate pair: send such bytes as base64`);
		return Buffer.from(given);
	}
	const plain = format === "hex" ? given.toLowerCase() : given.replace(/={1,2}$/, "").replaceAll("+", "-").replaceAll("/", "_");
	const encoding = format === "hex" ? "hex" : "base64url";
	const bytes = Buffer.from(plain, encoding);
	if (bytes.toString(encoding) !== plain) throw badRecord(`${what} is not ${format}: check it, or choose another format`);
	return bytes;
}
function badRecord(message, cause) {
	return new HttpError(422, "BAD_RECORD", message, { cause });
}
// packages/services/gateway/src/produce/schema-encoder.ts
const CHOICE_KEPT_MS = 1e4;
const CHOICES_MAX = 16;
var SchemaEncoder = class {
	#scope;
	#topic;
	#choices = /* @__PURE__ */ new Map();
	#untilMs = 0;
	constructor(scope, topic) {
		this.#scope = scope;
		this.#topic = topic;
	}
	choose(choice) {
		if (performance.now() > this.#untilMs || this.#choices.size > CHOICES_MAX) this.#choices.clear();
		const key = JSON.stringify(choice);
		const known = this.#choices.get(key);
		if (known !== void 0) return known;
		this.#untilMs = Infinity;
		const chosen = this.#find(choice).catch((error) => {
			if (!(error instanceof SchemaError)) throw refusalOf(error);
			throw new HttpError(422, "SCHEMA_REFUSED", `the schema of the ${choice.part}: ${error.message}`, { cause: error });
		}).finally(() => {
			this.#untilMs = performance.now() + CHOICE_KEPT_MS;
		});
		this.#choices.set(key, chosen);
		return chosen;
	}
	async #find(choice) {
		const { registry, schemas } = this.#scope;
		if (registry === void 0 || schemas === void 0) throw new HttpError(501, "NO_REGISTRY", `the ${choice.part} needs a schema: start this server with --registry URL`);
		const { id, subject, version } = await this.#place(choice, {
			registry,
			schemas
		});
		const schema = await schemas.get(id);
		if (choice.type !== void 0 && choice.type !== schema.type) throw badRecord(`schema ${id} has the type ${schema.type}, not ${choice.type}: leave the type out`);
		return {
			schema,
			id,
			subject,
			version,
			messageIndexes: indexesOf(schema, choice.message)
		};
	}
	async #place(choice, { registry, schemas }) {
		const { id, version, text, type } = choice;
		const { signal, mayRegister } = this.#scope;
		if ([
			id,
			version,
			text
		].filter((each) => each !== void 0).length > 1) throw badRecord(`the ${choice.part} may have only one of schema, schema_id and schema_version`);
		if (id !== void 0) {
			const versions = await registry.versionsOfId(id, { signal });
			const subject = this.#subject(choice, await schemas.get(id));
			const found = versions.find((each) => each.subject === subject);
			if (found === void 0 && choice.subject !== void 0) throw badRecord(`schema ${id} is no version of the subject ${subject}: check both`);
			return {
				id,
				subject: found?.subject,
				version: found?.version
			};
		}
		if (text === void 0) return await registry.version(this.#subject(choice), version ?? "latest", { signal });
		if (type === void 0) throw badRecord("a schema needs its type: AVRO, JSONSCHEMA or PROTOBUF");
		const subject = this.#subject(choice, parseSchema({
			type,
			text
		}));
		const definition = {
			schema: text,
			schemaType: type
		};
		if (mayRegister) await registry.schemaId(subject, definition, { signal });
		return await registry.lookup(subject, definition, { signal });
	}
	#subject({ part, subject, strategy = "TOPIC_NAME", message }, schema) {
		if (subject !== void 0) return subject;
		if (strategy === "TOPIC_NAME") return `${this.#topic}-${part}`;
		const name = schema?.recordName(indexesOf(schema, message));
		if (name === void 0) throw badRecord(`${strategy} needs a schema or a schema_id, whose type has a name`);
		return strategy === "RECORD_NAME" ? name : `${this.#topic}-${name}`;
	}
};
function encodeBy({ schema, id, messageIndexes }, value, part) {
	try {
		return frame(id, schema.encode(value, messageIndexes), messageIndexes);
	} catch (error) {
		if (!(error instanceof MisfitError)) throw error;
		throw badRecord(`the ${part} does not fit schema ${id}: ${error.message}`, error);
	}
}
function indexesOf({ type, messages }, wanted) {
	if (wanted === void 0) return type === "PROTOBUF" ? [0] : void 0;
	const found = messages.find(({ name }) => name === wanted) ?? messages.find(({ name }) => name.endsWith(`.${wanted}`));
	if (found !== void 0) return found.indexes;
	const names = messages.slice(0, 10).map(({ name }) => name);
	throw badRecord(`the schema has no message ${JSON.stringify(wanted)}: it has ${names.join(", ") || "none"}`);
}
// packages/services/gateway/src/produce/shapes.ts
const INT32_MAX = 2 ** 31 - 1;
const PartFormat = z.enum([
	"auto",
	"json",
	"text",
	"hex",
	"base64",
	"schema"
]).openapi("ProduceFormat", { description: "`auto` writes a string as text, and other JSON as it was sent. `json` keeps the quotes of a string. `schema` encodes with a schema of the registry; it is the default if a subject, a schema id or a message is given." });
const subject = z.string().min(1).optional().openapi({ description: "Default TOPIC-key or TOPIC-value." });
const schemaId = wholeNumber(1, INT32_MAX).optional().openapi({ description: "Default: the subject's latest." });
const message = z.string().optional().openapi({ description: "The Protobuf message. Default: the first." });
const ProduceQuery = z.object({
	key: z.string().optional().openapi({ description: "For records without their own." }),
	partition_id: partitionParameter.optional().openapi({ description: "For records without their own." }),
	timestamp: wholeNumber().optional().openapi({ description: "Unix time in ms, for records without their own." }),
	header: z.array(z.string().regex(/=/, "must be NAME=VALUE")).optional().openapi({ description: "NAME=VALUE, added to each record." }),
	key_format: PartFormat.optional(),
	key_subject: subject,
	key_schema_id: schemaId,
	key_message: message,
	value_format: PartFormat.optional(),
	value_subject: subject,
	value_schema_id: schemaId,
	value_message: message,
	header_format: z.enum([
		"text",
		"hex",
		"base64"
	]).default("text")
});
const HeaderValue = z.string().nullable();
const NewRecord = z.strictObject({
	key: z.unknown().optional().openapi({ description: "Any JSON. Missing or null: no key." }),
	value: z.unknown().optional().openapi({ description: "Any JSON; it must be given. null is a tombstone." }),
	headers: z.union([z.array(z.strictObject({
		name: z.string(),
		value: HeaderValue
	})), z.record(z.string(), HeaderValue)], { error: "must be an object of strings, or a list of {\"name\", \"value\"}" }).optional(),
	partition_id: z.int().min(0).max(INT32_MAX).optional().openapi({ description: "Default: by the key." }),
	timestamp: z.int().min(0).optional().openapi({ description: "Unix time in ms. Default: now." })
}, { error: "a record is an object with \"value\", and may have \"key\", \"headers\", \"partition_id\" and \"timestamp\"" }).openapi("NewRecord", { required: ["value"] });
const Written = z.object({
	partition_id: z.int(),
	offset: z.int().openapi({ format: "int64" }),
	timestamp: z.int()
}).openapi("Written");
const Outcome = z.union([Written, ErrorShape]).openapi("Outcome");
const Outcomes = z.object({ records: z.array(Outcome) }).openapi("Outcomes");
const TypedData = z.object({
	type: z.enum([
		"BINARY",
		"JSON",
		"STRING",
		"AVRO",
		"JSONSCHEMA",
		"PROTOBUF",
		"HEX"
	]).nullish(),
	subject: z.string().min(1).nullish(),
	subject_name_strategy: z.enum([
		"TOPIC_NAME",
		"RECORD_NAME",
		"TOPIC_RECORD_NAME"
	]).nullish(),
	schema_id: z.int().min(1).max(INT32_MAX).nullish(),
	schema_version: z.int().min(1).max(INT32_MAX).nullish(),
	schema: z.string().nullish().openapi({ description: "It is registered if it is new." }),
	message: z.string().nullish().openapi({ description: "The Protobuf message. Default: the first." }),
	data: z.unknown().optional()
}).openapi("ProduceRequestData");
const TypedRecord = z.strictObject({
	partition_id: z.int().min(0).max(INT32_MAX).nullish(),
	headers: z.array(z.object({
		name: z.string(),
		value: z.string().nullish().openapi({ description: "In base64." })
	})).nullish(),
	key: z.union([TypedData, z.null()]).optional(),
	value: z.union([TypedData, z.null()]).optional(),
	timestamp: z.string().nullish().openapi({ format: "date-time" })
}).openapi("ProduceRequest");
const TypedSize = z.object({
	type: z.string().optional(),
	size: z.int(),
	subject: z.string().optional(),
	schema_id: z.int().optional(),
	schema_version: z.int().optional()
});
const DeliveryReport = z.object({
	error_code: z.literal(200),
	cluster_id: z.string(),
	topic_name: z.string(),
	partition_id: z.int(),
	offset: z.int().openapi({ format: "int64" }),
	timestamp: z.string().openapi({ format: "date-time" }),
	key: TypedSize.optional(),
	value: TypedSize.optional()
}).openapi("ProduceResponse");
// packages/services/gateway/src/produce/plain-records.ts
var PlainRecords = class {
	#query;
	#encoder;
	#headers;
	constructor(query, encoder) {
		this.#query = query;
		this.#encoder = encoder;
		this.#headers = (query.header ?? []).map((pair) => {
			const at = pair.indexOf("=");
			return this.#header(pair.slice(0, at), pair.slice(at + 1));
		});
	}
	async prepare() {
		await Promise.all([this.#schema("key"), this.#schema("value")]);
	}
	async ofJson(text) {
		const given = parseJson(text);
		const record = parsed(NewRecord, given, "the record");
		const texts = memberTexts(text);
		if (!texts.has("value")) throw new HttpError(400, "INVALID_ARGUMENT", "the record has no \"value\": to delete a key, write null");
		const { partition_id: partition = this.#query.partition_id, timestamp = this.#query.timestamp } = record;
		const headers = Array.isArray(record.headers) ? record.headers.map(({ name, value }) => this.#header(name, value)) : Object.entries(Reflect.get(Object(given), "headers") ?? {}).map(([name, value]) => this.#header(name, value));
		return {
			key: texts.has("key") ? await this.#bytes("key", record.key, texts.get("key")) : await this.#keyOfQuery(),
			value: await this.#bytes("value", record.value, texts.get("value")),
			headers: [...this.#headers, ...headers],
			partition,
			timestamp
		};
	}
	async ofBytes(value) {
		const { partition_id: partition, timestamp } = this.#query;
		if (Object.keys(this.#query).some((name) => name.startsWith("value_"))) throw new HttpError(400, "INVALID_ARGUMENT", "a body of bytes is stored as it is: leave out the value_ parameters");
		return {
			key: await this.#keyOfQuery(),
			value,
			headers: this.#headers,
			partition,
			timestamp
		};
	}
	#keyOfQuery() {
		return this.#bytes("key", this.#query.key ?? null, void 0);
	}
	async #bytes(part, value, text) {
		if (value === null) return null;
		const schema = await this.#schema(part);
		if (schema !== void 0) return encodeBy(schema, value, part);
		const format = this.#query[`${part}_format`];
		if (format === "text" || format === "hex" || format === "base64") return bytesOfString(value, format, `the ${part}`);
		if (format !== "json" && typeof value === "string") return bytesOfString(value, "text", `the ${part}`);
		return Buffer.from(text ?? JSON.stringify(value));
	}
	async #schema(part) {
		const query = this.#query;
		const choice = {
			subject: query[`${part}_subject`],
			id: query[`${part}_schema_id`],
			message: query[`${part}_message`]
		};
		const isChosen = Object.values(choice).some((each) => each !== void 0);
		const format = query[`${part}_format`] ?? (isChosen ? "schema" : "auto");
		if (format === "schema") return await this.#encoder.choose({
			part,
			...choice
		});
		if (!isChosen) return void 0;
		throw new HttpError(400, "INVALID_ARGUMENT", `${part}_format=${format} uses no schema: leave it out`);
	}
	#header(name, value) {
		const what = `the header ${JSON.stringify(name.slice(0, 100))}`;
		return {
			name,
			value: value === null ? null : bytesOfString(value, this.#query.header_format, what)
		};
	}
};
// packages/services/gateway/src/produce/typed-records.ts
const STRING_FORMATS = {
	STRING: "text",
	HEX: "hex",
	BINARY: "base64"
};
const SCHEMA_TYPES = {
	AVRO: "AVRO",
	JSONSCHEMA: "JSON",
	PROTOBUF: "PROTOBUF"
};
async function typedRecord(text, encoder) {
	const given = parsed(TypedRecord, parseJson(text), "the record");
	const texts = memberTexts(text);
	const part = (name) => encoded(name, given[name], {
		encoder,
		dataText: () => memberTexts(texts.get(name) ?? "{}").get("data") ?? ""
	});
	const [key, value] = [await part("key"), await part("value")];
	const headers = (given.headers ?? []).map(({ name, value: data }, index) => ({
		name,
		value: data === null || data === void 0 ? null : bytesOfString(data, "base64", `header ${index + 1}`)
	}));
	const timestamp = typeof given.timestamp === "string" ? timeOf(given.timestamp) : void 0;
	return {
		record: {
			key: key.bytes,
			value: value.bytes,
			headers,
			partition: given.partition_id ?? void 0,
			timestamp
		},
		sizes: {
			key: key.report,
			value: value.report
		}
	};
}
async function encoded(part, given, { encoder, dataText }) {
	if (given?.data === null || given?.data === void 0) return {
		bytes: null,
		report: void 0
	};
	const { type, data } = given;
	const choice = {
		subject: given.subject ?? void 0,
		strategy: given.subject_name_strategy ?? void 0,
		id: given.schema_id ?? void 0,
		version: given.schema_version ?? void 0,
		text: given.schema ?? void 0,
		message: given.message ?? void 0
	};
	if (type === "JSON" || type === "STRING" || type === "HEX" || type === "BINARY") {
		if (Object.values(choice).some((each) => each !== void 0)) throw badRecord(`the type ${type} has no schema: leave out the type of the ${part}, or its schema`);
		const bytes = type === "JSON" ? Buffer.from(dataText()) : bytesOfString(data, STRING_FORMATS[type], `the ${part}`);
		return {
			bytes,
			report: {
				type,
				size: bytes.length
			}
		};
	}
	const chosen = await encoder.choose({
		part,
		...choice,
		type: type ? SCHEMA_TYPES[type] : void 0
	});
	const bytes = encodeBy(chosen, data, part);
	const { schema, subject, id: schema_id, version: schema_version } = chosen;
	return {
		bytes,
		report: {
			type: schema.type === "JSON" ? "JSONSCHEMA" : schema.type,
			size: bytes.length,
			subject,
			schema_id,
			schema_version
		}
	};
}
function timeOf(text) {
	const unixMs = parseIsoTime(text)?.unixMs ?? -1;
	if (unixMs < 0) throw badRecord("the timestamp must be a time since 1970, such as 2026-05-12T14:30:00Z");
	return unixMs;
}
// packages/services/gateway/src/produce/produce-routes.ts
const RECORDS_MAX = 1e4;
const STREAM_BYTES_MAX = 2 ** 40;
const LINES = "application/x-ndjson";
const KINDS = /* @__PURE__ */ new Map([
	["application/json", "json"],
	[LINES, "lines"],
	["application/jsonl", "lines"],
	["application/octet-stream", "bytes"],
	["text/plain", "bytes"]
]);
function produceRoutes(parts) {
	const answers = {
		...jsonContent(z.union([Written, Outcomes])),
		[LINES]: { schema: Outcome }
	};
	return [route({
		id: "produce",
		method: "post",
		path: "/topics/{topic}/records",
		tag: "Records",
		summary: "Writes records",
		description: "The body is one record, a list, one record on each line, or the bytes of one value. The answer has the same form, with the offset or the error of each record.",
		changes: true,
		params: z.object({ topic: z.string() }),
		query: ProduceQuery,
		headers: z.object({ "Idempotency-Key": z.string().optional().openapi({ description: "A repetition with the same key writes nothing, and gets the first answer." }) }),
		bodies: {
			...jsonContent(z.union([NewRecord, z.array(NewRecord)])),
			[LINES]: { schema: NewRecord },
			"application/octet-stream": {},
			"text/plain": {}
		},
		answers: {
			200: {
				description: "All records are written. With JSON lines, check each line.",
				content: answers
			},
			207: {
				description: "Some records of a list are written.",
				content: jsonContent(Outcomes)
			}
		}
	}, (request) => produce(request, request.params.topic, request.query, parts)), route({
		id: "produceV3",
		method: "post",
		path: "/v3/clusters/{cluster_id}/topics/{topic_name}/records",
		tag: "Records",
		summary: "Writes records in the form of Confluent's REST API v3",
		description: "The body is one or more objects, one after the other. Each gets a report, in the same order.",
		changes: true,
		params: z.object({
			cluster_id: z.string(),
			topic_name: z.string()
		}),
		bodies: jsonContent(TypedRecord),
		answers: { 200: {
			description: "One line for each record. Its error_code is 200 if the record is written.",
			content: jsonContent(z.union([DeliveryReport, ErrorShape]))
		} }
	}, (request) => produceTyped(request, request.params, parts))];
}
async function produce(scope, topic, query, parts) {
	const { c, signal } = scope;
	const kind = KINDS.get(mediaType(c));
	if (kind === void 0) throw new HttpError(415, "UNSUPPORTED_MEDIA_TYPE", `the Content-Type must be one of ${[...KINDS.keys()].join(", ")}`);
	const records = new PlainRecords(query, new SchemaEncoder(scope, topic));
	const key = c.req.header("idempotency-key");
	if (kind === "lines" && key === void 0) {
		parts.uploads.take(signal);
		await records.prepare();
		return await streamedAnswer(deliveries(scope, topic, mapped(lines(streamedText(scope)), (text) => plain(() => records.ofJson(text)))));
	}
	const body = await readBytes(c);
	const { texts, isList } = kind === "bytes" ? {
		texts: void 0,
		isList: false
	} : await recordTexts(body, kind);
	const write = async () => {
		await records.prepare();
		const drafts = texts?.map((text) => plain(() => records.ofJson(text))) ?? [plain(() => records.ofBytes(body))];
		const lists = [];
		for await (const list of deliveries(scope, topic, drafts)) lists.push(list);
		return lists.flat();
	};
	const { outcomes, isReplayed } = key === void 0 ? {
		outcomes: await write(),
		isReplayed: false
	} : await parts.idempotency.once(scope, {
		key,
		topic,
		request: [JSON.stringify([kind, query]), body]
	}, write);
	const response = kind === "lines" ? await streamedAnswer(mapped([outcomes], (all) => all)) : wholeAnswer(outcomes, isList);
	if (isReplayed) response.headers.set("idempotent-replayed", "true");
	return response;
}
async function produceTyped(scope, { cluster_id: wanted, topic_name }, { uploads }) {
	const { c, client, signal } = scope;
	if (KINDS.get(mediaType(c)) !== "json" && KINDS.get(mediaType(c)) !== "lines") throw new HttpError(415, "UNSUPPORTED_MEDIA_TYPE", "the Content-Type must be application/json");
	if (c.req.header("idempotency-key") !== void 0) throw new HttpError(400, "INVALID_ARGUMENT", "this path has no Idempotency-Key: use POST /topics/TOPIC/records");
	const cluster_id = await clusterIdOf(client, wanted, signal);
	if (c.req.header("content-length") === void 0 || Number(c.req.header("content-length")) > 65536) uploads.take(signal);
	const encoder = new SchemaEncoder(scope, topic_name);
	const drafts = mapped(concatenatedObjects(streamedText(scope)), (text) => async () => {
		const { record, sizes } = await typedRecord(text, encoder);
		return {
			record,
			report: ({ partition, offset, timestamp }) => ({
				error_code: 200,
				cluster_id,
				topic_name,
				partition_id: partition,
				offset: Number(offset),
				timestamp: new Date(timestamp).toISOString(),
				...sizes
			})
		};
	});
	return textStream(mapped(deliveries(scope, topic_name, drafts), linesOf), { type: "application/json" });
}
function plain(make) {
	return async () => ({
		record: await make(),
		report: ({ partition, offset, timestamp }) => ({
			partition_id: partition,
			offset: Number(offset),
			timestamp
		})
	});
}
function streamedText({ c }) {
	return textChunks(untilInterrupted(c.env.chunks(STREAM_BYTES_MAX), c.env.interrupted));
}
async function recordTexts(body, kind) {
	let text = "";
	for await (const chunk of textChunks([body])) text += chunk;
	if (kind === "json" && !Array.isArray(parseJson(text))) return {
		texts: [text],
		isList: false
	};
	const texts = [];
	for await (const each of kind === "json" ? childTexts(text) : lines(textChunks([body]))) {
		if (texts.push(each) <= RECORDS_MAX) continue;
		throw new HttpError(413, "TOO_MANY_RECORDS", `the body has more than ${RECORDS_MAX} records: send fewer, or JSON lines without Idempotency-Key`);
	}
	return {
		texts,
		isList: true
	};
}
function wholeAnswer(records, isList) {
	const failures = records.filter((outcome) => "code" in outcome);
	const [first] = failures;
	if (first !== void 0 && failures.length === records.length) return jsonResponse({
		...first,
		...isList && { records }
	}, first.error_code);
	return jsonResponse(isList ? { records } : records[0], first === void 0 ? 200 : 207);
}
async function streamedAnswer(lists) {
	const first = await lists.next();
	const [outcome] = first.done ? [] : first.value;
	if (outcome !== void 0 && "code" in outcome && [
		401,
		403,
		404
	].includes(outcome.error_code)) {
		await lists.return(void 0);
		throw new HttpError(outcome.error_code, outcome.code, outcome.message);
	}
	async function* all() {
		if (!first.done) yield linesOf(first.value);
		yield* mapped(lists, linesOf);
	}
	return textStream(all(), { type: LINES });
}
function linesOf(outcomes) {
	return outcomes.map((outcome) => `${stringifyJson(outcome)}\n`).join("");
}
async function* mapped(items, map) {
	for await (const item of items) yield map(item);
}
// packages/services/gateway/src/produce/sample-route.ts
const SchemaSample = z.object({
	schema_id: z.int(),
	messages: z.array(z.string()).openapi({ description: "Those of a Protobuf schema." }),
	sample: z.string().openapi({ description: "JSON. It may not fit the patterns of a JSON Schema." })
}).openapi("SchemaSample");
function sampleRoute() {
	return route({
		id: "sampleOfSubject",
		method: "get",
		path: "/subjects/{subject}/sample",
		tag: "Records",
		summary: "Get an example of a value that fits a subject's latest schema",
		changes: false,
		params: z.object({ subject: z.string() }),
		query: z.object({ message: z.string().optional().openapi({ description: "Default: the first." }) }),
		answer: SchemaSample
	}, async (request) => {
		const choice = {
			part: "value",
			subject: request.params.subject,
			message: request.query.message
		};
		const { id, schema, messageIndexes } = await new SchemaEncoder(request, "").choose(choice);
		return {
			schema_id: id,
			messages: schema.messages.map(({ name }) => name),
			sample: stringifyJson(schema.sample(messageIndexes))
		};
	});
}
// packages/services/gateway/src/scan/shapes.ts
const ORDERS = [
	"oldest",
	"newest",
	"live"
];
const PARTITION_LIST = /^\d{1,9}(-\d{1,9})?(,\d{1,9}(-\d{1,9})?)*$/;
function time(description) {
	const message = "must be Unix time in ms, or a time from 1970 on such as 2026-05-12T14:30:00Z";
	return z.string().transform((text) => /^\d{1,15}$/.test(text) ? Number(text) : parseIsoTime(text)?.unixMs).pipe(z.number(message).min(0, message)).optional().openapi({
		type: "string",
		description: `${description} Unix time in ms, or ISO 8601.`
	});
}
function filter(lengthMax, description) {
	return z.string().min(1).max(lengthMax, `must have at most ${lengthMax} characters`).optional().openapi({ description });
}
const ScanQuery = FormatQuery.extend({
	order: z.enum(ORDERS).default("oldest").openapi({ description: "`oldest` and `newest` end with the records that exist at the start. `live` waits for new ones." }),
	partitions: z.string().regex(PARTITION_LIST, "must be numbers and ranges such as 0,2,5-9").optional().openapi({
		description: "Default all.",
		example: "0,2,5-9"
	}),
	offset: wholeNumber().optional().openapi({ description: "The first offset in the order, in each partition." }),
	since: time("Leaves out what lies before the first record of this time or a later one."),
	until: time("Leaves out what lies from the first record of a later time on."),
	cursor: z.string().optional().openapi({ description: "Continues a scan. It replaces order, partitions, offset, since and until. Last-Event-ID replaces it." }),
	isolation: z.enum(["read-committed", "read-uncommitted"]).default("read-committed"),
	text: filter(FILTER_LENGTH_MAX, "Finds records that contain this text."),
	pattern: filter(PATTERN_LENGTH_MAX, "Finds records with a match of this regular expression of RE2."),
	cel: filter(FILTER_LENGTH_MAX, "Finds records for which this CEL expression is true."),
	in: z.array(z.enum([
		"key",
		"value",
		"headers"
	])).default([
		"key",
		"value",
		"headers"
	]).openapi({ description: "Where `text` and `pattern` look." }),
	match_case: flag().default(false),
	limit: wholeNumber(1, SCAN_RECORDS_MAX).default(100).openapi({ description: "The most records to send; with `live`, in each second." }),
	count: flag().default(false).openapi({ description: "Goes on after `limit`, and only counts the other matches." }),
	max_seconds: wholeNumber(1, SCAN_SECONDS_MAX).default(300),
	max_bytes: wholeNumber(1).optional().openapi({ description: "Ends the scan when it has read about so many bytes." })
});
const Offsets = z.object({
	partition_id: z.int(),
	start_offset: z.int(),
	end_offset: z.int()
});
const ScanProgress = z.object({
	cursor: z.string().openapi({ description: "Continues after all that was sent or counted. It is also the event id." }),
	scanned_records: z.int(),
	scanned_bytes: z.int().openapi({ description: "Of keys, values and the values of headers, not compressed." }),
	matched_records: z.int(),
	dropped_records: z.int().openapi({ description: "Matches beyond `limit`, which were counted and not sent." }),
	filter_errors: z.int().openapi({ description: "Records that the filter could not judge. They are no matches." }),
	share_done: z.number().nullable().openapi({ description: "From 0 to 1, across continuations; null for `live`." }),
	elapsed_ms: z.int()
}).openapi("ScanProgress", { description: "The event `progress`. The counts begin at 0 in each request." });
const ScanStart = ScanProgress.extend({
	partitions: z.array(Offsets).openapi({ description: "What the chosen partitions have." }),
	notices: z.array(z.string()).openapi({ description: "Records that the scan cannot show, and why." }),
	limits: z.object({
		records: z.int(),
		seconds: z.int(),
		bytes: z.int().nullable()
	})
}).openapi("ScanStart", { description: "The event `start`, which is the first." });
const FilterError = z.object({
	partition_id: z.int(),
	offset: z.int(),
	message: z.string()
});
const ScanRecords = ScanProgress.extend({
	records: z.array(DecodedRecord),
	errors: z.array(FilterError).openapi({ description: "The first failures of the filter." })
}).openapi("ScanRecords", { description: "The event `records`." });
const ScanEnd = ScanProgress.extend({
	reason: z.enum([
		"done",
		"records",
		"seconds",
		"bytes",
		"stopped",
		"failed"
	]).openapi({ description: "All was read; a limit was reached; the server stops; or a failure. Only `done` leaves nothing." }),
	message: z.string()
}).openapi("ScanEnd", { description: "The event `end`, which is the last." });
// packages/services/gateway/src/scan/scan-route.ts
function scanRoute(scans) {
	return route({
		id: "scanTopic",
		method: "get",
		path: "/topics/{topic}/scan",
		tag: "Records",
		summary: "Search a topic",
		description: "Sends the events `start`, then `records` and `progress`, and last `end`. The id of each event is the cursor that continues after it. Closing the connection stops the scan. A record must pass all filters that are given.",
		changes: false,
		params: z.object({ topic: z.string() }),
		query: ScanQuery,
		headers: z.object({ "last-event-id": z.string().optional() }),
		answers: { 200: {
			description: "Server-sent events.",
			content: { "text/event-stream": { schema: z.union([
				ScanStart,
				ScanRecords,
				ScanProgress,
				ScanEnd
			]) } }
		} }
	}, async ({ c, client, decoder, params, query, signal }) => {
		if (query.order === "live" && query.until !== void 0) throw new HttpError(400, "INVALID_ARGUMENT", "a live scan has no end: leave out until, or choose another order");
		const cursor = c.req.header("last-event-id") || query.cursor;
		const parts = {
			client,
			decoder,
			signal: c.env.interrupted,
			exchange: signal
		};
		const events = await scans.prepare(params.topic, {
			...query,
			cursor
		}, parts);
		return eventStream(c, async function* () {
			for await (const event of events) yield {
				...event,
				id: event.data.cursor
			};
		});
	});
}
// packages/services/gateway/src/filter-entry-file.ts
const FILTER_ENTRY_FILE = path.join(import.meta.dirname, "filter-thread", `main${path.extname(import.meta.filename)}`);
// packages/services/gateway/src/scan/filter-thread.ts
const CHECK_MS = 250;
const YOUNG_HEAP_MB_MAX = 16;
var FilterThread = class {
	#place = new Int32Array(new SharedArrayBuffer(4)).fill(-1);
	#worker;
	#recordMsMax;
	#schemas;
	#job;
	#ending;
	constructor(recordMsMax) {
		this.#recordMsMax = recordMsMax;
		this.#worker = new Worker(FILTER_ENTRY_FILE, {
			workerData: this.#place,
			resourceLimits: {
				maxOldGenerationSizeMb: 256,
				maxYoungGenerationSizeMb: YOUNG_HEAP_MB_MAX
			}
		});
		this.#worker.on("message", (message) => this.#receive(message));
		this.#worker.on("error", (error) => {
			const isMemory = error.code === "ERR_WORKER_OUT_OF_MEMORY";
			this.#end(isMemory ? this.#tooCostly(`256 MB of memory`) : error);
		});
	}
	get isIdle() {
		return this.#job === void 0 && this.#ending === void 0;
	}
	begin(settings, schemas) {
		this.#schemas = schemas;
		this.#send({
			kind: "begin",
			settings
		});
	}
	async judge(chunk) {
		if (this.#ending !== void 0) throw this.#ending.reason;
		assert(this.#job === void 0, "a thread judges one chunk at a time");
		const job = {
			chunk,
			done: deferred()
		};
		this.#job = job;
		this.#send({
			kind: "judge",
			pack: chunk.pack,
			partition: chunk.partition
		}, buffersOf(chunk.pack));
		let seen = {
			index: -1,
			checks: 0
		};
		const watch = setInterval(() => {
			const index = Atomics.load(this.#place, 0);
			seen = {
				index,
				checks: index === seen.index && index !== -1 ? seen.checks + 1 : 0
			};
			if (seen.checks * CHECK_MS >= this.#recordMsMax) this.#end(this.#tooCostly(`${this.#recordMsMax / 1e3} s`));
		}, CHECK_MS);
		return await job.done.promise.finally(() => clearInterval(watch));
	}
	async close() {
		this.#end(new HttpError(503, "CLOSED", "the scan has ended"));
		await this.#worker.terminate();
	}
	#receive(message) {
		if (message.kind === "needs-schema") {
			this.#schemas?.source(message.name).then((source) => this.#send({
				kind: "schema",
				source
			}), (error) => this.#end(error));
			return;
		}
		const { pack, verdicts, errors } = message;
		this.#job?.done.resolve({
			...this.#job.chunk,
			pack,
			verdicts,
			errors
		});
		this.#job = void 0;
	}
	#send(message, moved = []) {
		this.#worker.postMessage(message, moved);
	}
	#end(reason) {
		this.#ending ??= { reason };
		this.#job?.done.reject(reason);
	}
	#tooCostly(what) {
		const chunk = this.#job?.chunk;
		const where = chunk ? ` of partition ${chunk.partition}, offsets ${chunk.start} to ${chunk.end - 1}` : "";
		return new HttpError(422, "FILTER_TOO_COSTLY", `the filter needs more than ${what} for one record${where}: simplify it`);
	}
};
const IDLE_MS_MAX = 6e4;
var FilterThreads = class {
	#idle;
	#isClosed = false;
	take() {
		return this.#takeIdle() ?? new FilterThread(5e3);
	}
	async giveBack(thread) {
		if (!thread.isIdle || this.#idle !== void 0 || this.#isClosed) await thread.close();
		else this.#idle = {
			thread,
			timer: setTimeout(() => void this.#takeIdle()?.close(), IDLE_MS_MAX)
		};
	}
	async close() {
		this.#isClosed = true;
		await this.#takeIdle()?.close();
	}
	#takeIdle() {
		const idle = this.#idle;
		this.#idle = void 0;
		clearTimeout(idle?.timer);
		return idle?.thread;
	}
};
// packages/services/gateway/src/scan/cursor.ts
const OFFSET_END = 2 ** 53;
function cursorText({ order, topicChecksum, total, ranges }) {
	const writer = new ByteWriter().uint8(ORDERS.indexOf(order)).uint32(topicChecksum).varlong(total);
	let previous = -1;
	for (const { partition, start, end } of ranges) {
		writer.varlong(partition - previous).varlong(start < OFFSET_END / 2 ? start : start - OFFSET_END);
		writer.varlong(order === "live" ? -1 : end - start);
		previous = partition;
	}
	const body = writer.finish();
	return Buffer.from(new ByteWriter().bytes(body).uint32(crc32c(body)).finish()).toString("base64url");
}
function parseCursor(text) {
	const bytes = Buffer.from(text, "base64url");
	const body = bytes.subarray(0, -4);
	if (body.length === 0 || bytes.readUInt32BE(body.length) !== crc32c(body)) return void 0;
	try {
		return read(new ByteReader(body));
	} catch (error) {
		if (error instanceof MalformedBytesError) return void 0;
		throw error;
	}
}
function read(reader) {
	const order = ORDERS[reader.uint8()];
	const topicChecksum = reader.uint32();
	const total = reader.varlong();
	const ranges = [];
	for (let partition = -1; reader.remaining > 0;) {
		const [step, written, length] = [
			reader.varlong(),
			reader.varlong(),
			reader.varlong()
		];
		const start = written < 0 ? written + OFFSET_END : written;
		if (step < 1 || order !== "live" && length < 1) return void 0;
		partition += step;
		ranges.push({
			partition,
			start,
			end: order === "live" ? Infinity : start + length
		});
	}
	return order === void 0 ? void 0 : {
		order,
		topicChecksum,
		total,
		ranges
	};
}
function offsetCount(ranges) {
	return ranges.reduce((sum, { start, end }) => end === Infinity ? sum : sum + end - start, 0);
}
// packages/services/gateway/src/scan/plan.ts
async function planScan(admin, topic, query, signal) {
	const [described] = await admin.describeTopics([topic], { signal });
	const { topicId, partitions: all } = present(described, "the description of a topic");
	const topicChecksum = crc32c(utf8Encode(topicId));
	const resumed = query.cursor === void 0 ? void 0 : checkedCursor(query.cursor, topicChecksum);
	const partitions = chosen(resumed?.ranges.map(({ partition }) => [partition]) ?? spans(query.partitions), all.length);
	const find = async (at, isolation = query.isolation) => {
		if (at === void 0 || partitions.length === 0) return [];
		const specs = partitions.map((partition) => ({
			topic,
			partition,
			at
		}));
		return (await admin.listOffsets(specs, {
			signal,
			isolation
		})).map(({ offset }) => Number(offset));
	};
	const written = await find(query.isolation === "read-committed" ? "latest" : void 0, "read-uncommitted");
	const [starts, ends, since, after] = await Promise.all([
		find("earliest"),
		find("latest"),
		find(resumed || query.since === void 0 ? void 0 : { timestamp: query.since }),
		find(resumed || query.until === void 0 ? void 0 : { timestamp: query.until + 1 })
	]);
	const logs = partitions.map((partition, index) => ({
		partition,
		start: starts[index] ?? 0,
		end: ends[index] ?? 0
	}));
	const wanted = resumed?.ranges ?? logs.map((log, index) => wantedOf(log, query, {
		since: since[index],
		after: after[index]
	}));
	const order = resumed?.order ?? query.order;
	const ranges = wanted.map((range, index) => within(range, present(logs[index], "the log of a range"))).filter(({ start, end }) => start < end);
	const notices = [
		...noticeOf("The records from an open transaction on are left out", logs, ({ end }, index) => order !== "live" && end < (written[index] ?? 0)),
		...noticeOf("Records were deleted before the scan reached them", wanted, (range, index) => range.start < (starts[index] ?? 0) && range.start < range.end),
		...noticeOf("The log has become shorter", wanted, (range, index) => order !== "live" && range.end > (ends[index] ?? 0))
	];
	return {
		topic,
		cursor: {
			order,
			topicChecksum,
			total: resumed?.total ?? offsetCount(ranges),
			ranges
		},
		logs,
		notices
	};
}
function wantedOf(log, { order, offset }, { since, after = -1 }) {
	const sinceOffset = since === -1 ? log.end : since;
	const first = order === "newest" ? void 0 : offset;
	if (order === "live") {
		const start = first === void 0 && sinceOffset === void 0 ? log.end : Math.max(first ?? 0, sinceOffset ?? 0);
		return {
			...log,
			start: Math.min(start, log.end),
			end: Infinity
		};
	}
	const last = order === "newest" ? offset : void 0;
	const start = Math.max(first ?? log.start, sinceOffset ?? 0);
	return {
		...log,
		start,
		end: Math.min(after === -1 ? log.end : after, (last ?? Infinity) + 1, log.end)
	};
}
function within({ partition, start, end }, log) {
	return {
		partition,
		start: Math.max(start, log.start),
		end: end === Infinity ? end : Math.min(end, log.end)
	};
}
function noticeOf(what, ranges, applies) {
	const partitions = ranges.filter(applies).map(({ partition }) => partition);
	if (partitions.length === 0) return [];
	const more = partitions.length > 10 ? ` and ${partitions.length - 10} more` : "";
	return [`${what}, in partition ${partitions.slice(0, 10).join(", ")}${more}.`];
}
function checkedCursor(text, topicChecksum) {
	const cursor = parseCursor(text);
	if (cursor === void 0) throw invalid("the cursor is not valid: pass the whole cursor of the last event");
	if (cursor.topicChecksum === topicChecksum) return cursor;
	throw invalid("the cursor is of another topic, or the topic was created again: start without a cursor");
}
function spans(list) {
	return list?.split(",").map((span) => span.split("-").map(Number));
}
function chosen(given, count) {
	const partitions = /* @__PURE__ */ new Set();
	for (const [first = 0, last = first] of given ?? [[0, count - 1]]) {
		if (first > last) throw invalid(`the partitions ${first}-${last} are no range: write the lower number first`);
		if (last >= count) throw invalid(`the topic has the partitions 0 to ${count - 1}, not ${last}`);
		for (let partition = first; partition <= last; partition++) {
			if (partitions.add(partition).size <= 1e3) continue;
			throw invalid(`a scan reads at most ${SCAN_PARTITIONS_MAX} partitions: choose some, such as 0-${SCAN_PARTITIONS_MAX - 1}`);
		}
	}
	return [...partitions].sort((left, right) => left - right);
}
function invalid(message) {
	return new HttpError(400, "INVALID_ARGUMENT", message);
}
// packages/services/gateway/src/scan/merge.ts
var Merge = class {
	counts = {
		records: 0,
		bytes: 0,
		matches: 0,
		dropped: 0,
		errors: 0
	};
	#cursor;
	#step;
	#lanes = /* @__PURE__ */ new Map();
	#errors = [];
	constructor(cursor) {
		this.#cursor = cursor;
		this.#step = cursor.order === "newest" ? -1 : 1;
		for (const range of cursor.ranges) this.#lanes.set(range.partition, {
			...range,
			chunk: void 0,
			index: 0,
			rank: -Infinity
		});
	}
	get cursor() {
		const ranges = [...this.#lanes.values()].map(({ partition, start, end }) => ({
			partition,
			start,
			end
		}));
		return {
			...this.#cursor,
			ranges
		};
	}
	get isDone() {
		return this.#lanes.size === 0;
	}
	get needed() {
		const first = this.#first();
		if (first !== void 0) return first.chunk === void 0 ? [first.partition] : [];
		return [...this.#lanes.keys()];
	}
	add(chunk) {
		const lane = this.#lanes.get(chunk.partition);
		if (lane === void 0) return;
		lane.index = this.#step > 0 ? 0 : chunk.pack.count - 1;
		this.#advance(lane, chunk, 0);
	}
	take() {
		const lane = this.#first();
		if (lane?.chunk === void 0) return void 0;
		const { partition, chunk, index } = lane;
		const { pack } = chunk;
		const match = {
			partition,
			offset: offsetAt(pack, index),
			timestamp: timestampAt(pack, index),
			...partsAt(pack, index, true)
		};
		this.#advance(lane, chunk, 1);
		return match;
	}
	drop() {
		const before = this.counts.matches;
		for (const lane of this.#lanes.values()) if (lane.chunk !== void 0) this.#advance(lane, lane.chunk, Infinity);
		this.counts.dropped += this.counts.matches - before;
	}
	takeErrors() {
		const errors = this.#errors;
		this.#errors = [];
		return errors;
	}
	#first() {
		let first;
		for (const lane of this.#lanes.values()) {
			if (lane.chunk === void 0 && this.#cursor.order === "live") continue;
			if (first === void 0 || lane.rank < first.rank) first = lane;
		}
		return first;
	}
	#advance(lane, chunk, matches) {
		const { pack, verdicts } = chunk;
		const step = this.#step;
		let passed = 0;
		let index = lane.index;
		for (; index >= 0 && index < pack.count; index += step) {
			const verdict = verdicts[index];
			if (verdict === VERDICT.failed) this.#noteError(chunk, index);
			else if (verdict === VERDICT.match) {
				if (passed === matches) break;
				passed++;
			}
		}
		const edge = step > 0 ? 0 : 1;
		this.counts.matches += passed;
		this.counts.records += Math.abs(index - lane.index);
		this.counts.bytes += Math.abs(bytesStartAt(pack, index + edge) - bytesStartAt(pack, lane.index + edge));
		const isAtMatch = index >= 0 && index < pack.count;
		lane.index = index;
		lane.chunk = isAtMatch ? chunk : void 0;
		if (pack.count > 0) lane.rank = step * timestampAt(pack, isAtMatch ? index : index - step);
		if (step > 0) lane.start = isAtMatch ? offsetAt(pack, index) : chunk.end;
		else lane.end = isAtMatch ? offsetAt(pack, index) + 1 : chunk.start;
		if (!isAtMatch) releasePack(pack);
		if (lane.start >= lane.end) this.#lanes.delete(lane.partition);
	}
	#noteError({ partition, pack, errors }, index) {
		const message = this.counts.errors++ < 20 ? errors.get(index) : void 0;
		if (message !== void 0) this.#errors.push({
			partition_id: partition,
			offset: offsetAt(pack, index),
			message
		});
	}
};
// packages/services/gateway/src/scan/range-reader.ts
const WINDOW_OFFSETS_FIRST = 256;
const WINDOW_GROWTH_MAX = 8;
const WINDOW_EXCESS_MAX = 4;
const BATCH_BYTES = 1048576;
var RangeReader = class {
	#range;
	#isBackward;
	#chunkBytes;
	#start = 0;
	#end = 0;
	#position = 0;
	#builder = new PackBuilder();
	#batchRecordsMax = 0;
	#seek;
	constructor(range, options) {
		this.#range = range;
		this.#isBackward = options.isBackward;
		this.#chunkBytes = options.chunkBytes;
		this.#open(range.end, options.isBackward ? WINDOW_OFFSETS_FIRST : void 0);
	}
	get position() {
		return this.#position;
	}
	get wantsRecords() {
		return this.#position < this.#end && (this.#isBackward || this.#builder.sizeBytes < this.#chunkBytes);
	}
	get hasChunk() {
		return this.#position > this.#start && (!this.#isBackward || this.#position >= this.#end);
	}
	takeSeek() {
		const seek = this.#seek;
		this.#seek = void 0;
		return seek;
	}
	receive(messages) {
		if (this.#isBackward && this.#builder.sizeBytes > WINDOW_EXCESS_MAX * Math.max(this.#chunkBytes, BATCH_BYTES)) {
			const offsets = Math.min(this.#position - this.#start, this.#end - this.#start - 1);
			this.#builder = new PackBuilder();
			this.#batchRecordsMax = 0;
			this.#open(this.#end, Math.ceil(offsets / WINDOW_EXCESS_MAX));
			return;
		}
		this.#batchRecordsMax = Math.max(this.#batchRecordsMax, messages.length);
		for (const message of messages) {
			const offset = Number(message.offset);
			if (offset >= this.#position && offset < this.#end) this.#builder.add(message, offset);
			this.reach(offset + 1);
		}
	}
	reach(offset) {
		this.#position = Math.min(Math.max(this.#position, offset), this.#end);
	}
	take() {
		const { sizeBytes } = this.#builder;
		const pack = this.#builder.finish();
		const chunk = {
			partition: this.#range.partition,
			start: this.#start,
			end: this.#position,
			pack
		};
		if (this.#isBackward) {
			const growth = Math.min(this.#chunkBytes / sizeBytes, WINDOW_GROWTH_MAX);
			this.#open(chunk.start, Math.max(Math.ceil((chunk.end - chunk.start) * growth), this.#batchRecordsMax));
		} else this.#start = this.#position;
		this.#builder = new PackBuilder(this.#start < this.#end ? pack : void 0);
		return chunk;
	}
	#open(end, offsets = Infinity) {
		this.#end = end;
		this.#start = offsets === Infinity ? this.#range.start : Math.max(end - offsets, this.#range.start);
		this.#position = this.#start;
		this.#seek = this.#start < end ? this.#start : void 0;
	}
};
// packages/services/gateway/src/scan/topic-reader.ts
const KIB = 1024;
const CHUNKS_BYTES = 16 * KIB * KIB;
const CHUNK_BYTES_MIN = 64 * KIB;
const CHUNK_BYTES_MAX = KIB * KIB;
const WINDOW_BYTES_MAX = 4 * KIB * KIB;
const WINDOW_PREFETCH_SHARE = 1 / 4;
const POSITION_CHECK_MS = 10;
var TopicReader = class {
	#topic;
	#readers = /* @__PURE__ */ new Map();
	#consumer;
	#onNews;
	#reading;
	#failure;
	#watch;
	constructor(client, { topic, cursor }, isolation, onNews) {
		const isBackward = cursor.order === "newest";
		const shareBytes = Math.max(CHUNKS_BYTES / cursor.ranges.length, CHUNK_BYTES_MIN);
		const chunkBytes = Math.min(shareBytes, isBackward ? WINDOW_BYTES_MAX : CHUNK_BYTES_MAX);
		const assignments = cursor.ranges.map((range) => {
			const reader = new RangeReader(range, {
				isBackward,
				chunkBytes
			});
			this.#readers.set(range.partition, reader);
			return {
				topic,
				partition: range.partition,
				from: BigInt(reader.takeSeek() ?? range.start)
			};
		});
		const prefetchBytes = Math.ceil(assignments.length * chunkBytes * (isBackward ? WINDOW_PREFETCH_SHARE : 2));
		this.#topic = topic;
		this.#onNews = onNews;
		this.#consumer = client.consumer({
			assignments,
			isolation,
			prefetchBytes,
			onOffsetOutOfRange: "earliest"
		});
		this.#reading = this.#read().catch((error) => this.#fail(error));
	}
	take(partition) {
		const reader = this.#reader(partition);
		if (!reader.hasChunk) {
			if (this.#failure !== void 0) throw this.#failure.error;
			return;
		}
		if (this.#watch?.partition === partition) this.#unwatch();
		const chunk = reader.take();
		this.#steer(partition);
		return chunk;
	}
	expect(partition) {
		if (this.#watch?.partition === partition) return;
		this.#unwatch();
		const reader = this.#reader(partition);
		let heard = {
			position: reader.position,
			checks: 0
		};
		const timer = setInterval(() => {
			if (reader.wantsRecords && this.#consumer.assignments().length > 0) {
				reader.reach(Number(this.#consumer.position(this.#topic, partition) ?? 0));
				this.#steer(partition);
			}
			if (reader.position !== heard.position) heard = {
				position: reader.position,
				checks: 0
			};
			if (++heard.checks * POSITION_CHECK_MS < 3e4 || reader.hasChunk) return;
			const message = `partition ${partition} has sent nothing from offset ${reader.position} on for ${SCAN_SILENCE_MS_MAX / 1e3} s: check that it has a leader, then continue`;
			this.#fail(new HttpError(504, "TIMED_OUT", message));
		}, POSITION_CHECK_MS);
		this.#watch = {
			partition,
			timer
		};
	}
	async close() {
		this.#unwatch();
		await this.#consumer.close();
		await this.#reading;
	}
	async #read() {
		for await (const { partition, messages } of this.#consumer.batches()) {
			this.#reader(partition).receive(messages);
			this.#steer(partition);
		}
		throw new HttpError(503, "CLOSED", "the connection to the cluster was closed: sign in again, then continue");
	}
	#steer(partition) {
		const reader = this.#reader(partition);
		const seek = reader.takeSeek();
		if (seek !== void 0) this.#consumer.seek(this.#topic, partition, BigInt(seek));
		if (reader.wantsRecords) this.#consumer.resume([{
			topic: this.#topic,
			partition
		}]);
		else this.#consumer.pause([{
			topic: this.#topic,
			partition
		}]);
		if (reader.hasChunk) this.#onNews();
	}
	#fail(error) {
		this.#failure ??= { error };
		this.#onNews();
	}
	#unwatch() {
		clearInterval(this.#watch?.timer);
		this.#watch = void 0;
	}
	#reader(partition) {
		return present(this.#readers.get(partition), "the reader of a partition");
	}
};
// packages/services/gateway/src/scan/scan.ts
const EVENT_MS = {
	records: 50,
	progress: 200,
	live: 1e3
};
const EVENT_RECORDS_MAX = 250;
const EVENT_BYTES_MAX = 1048576;
const SECOND_MS = 1e3;
var Scan = class {
	#plan;
	#query;
	#parts;
	#merge;
	#isLive;
	#startMs = performance.now();
	#found = [];
	#foundBytes = 0;
	#room;
	#loading = "no";
	#wake = () => void 0;
	constructor(plan, query, parts) {
		this.#plan = plan;
		this.#query = query;
		this.#parts = parts;
		this.#merge = new Merge(plan.cursor);
		this.#isLive = plan.cursor.order === "live";
		this.#room = {
			records: query.limit,
			untilMs: this.#isLive ? 0 : Infinity
		};
	}
	get counts() {
		return this.#merge.counts;
	}
	async *events() {
		const { logs, notices } = this.#plan;
		const { limit, max_seconds: seconds, max_bytes: bytes = null } = this.#query;
		const partitions = logs.map(({ partition, start, end }) => ({
			partition_id: partition,
			start_offset: start,
			end_offset: end
		}));
		const limits = {
			records: limit,
			seconds,
			bytes
		};
		yield {
			event: "start",
			data: {
				...this.#progress(),
				partitions,
				notices: [...notices],
				limits
			}
		};
		let ending;
		try {
			ending = this.#ending() ?? (yield* this.#read());
		} catch (error) {
			if (!(error instanceof HttpError || error instanceof MoldauError)) throw error;
			ending = {
				reason: "failed",
				message: error.message
			};
		}
		const last = await this.#report();
		if (last.event === "records") yield last;
		yield {
			event: "end",
			data: {
				...this.#progress(),
				...ending
			}
		};
	}
	async *#read() {
		const { client, signal } = this.#parts;
		const wake = () => this.#wake();
		const reader = new TopicReader(client, this.#plan, this.#query.isolation, wake);
		signal.addEventListener("abort", wake);
		try {
			for (let reportedMs = performance.now();;) {
				const isFull = this.#collect();
				const ending = this.#ending();
				if (ending !== void 0) return ending;
				const pauseMs = EVENT_MS[this.#found.length > 0 ? "records" : this.#isLive ? "live" : "progress"];
				const waitMs = reportedMs + pauseMs - performance.now();
				if (isFull || waitMs <= 0) {
					yield await this.#report();
					reportedMs = performance.now();
					await setImmediate();
				} else {
					if (this.#loading === "no") this.#load(reader);
					await this.#news(waitMs);
				}
			}
		} finally {
			signal.removeEventListener("abort", wake);
			await reader.close();
		}
	}
	#collect() {
		const loading = this.#loading;
		if (typeof loading === "object") {
			if ("error" in loading) throw loading.error;
			for (const chunk of loading.chunks) this.#merge.add(chunk);
			this.#loading = "no";
		}
		const nowMs = performance.now();
		if (nowMs >= this.#room.untilMs) this.#room = {
			records: this.#query.limit,
			untilMs: nowMs + SECOND_MS
		};
		for (; this.#room.records > 0; this.#room.records--) {
			if (this.#found.length >= EVENT_RECORDS_MAX || this.#foundBytes >= EVENT_BYTES_MAX) return true;
			const match = this.#merge.take();
			if (match === void 0) return false;
			this.#keep(match);
		}
		if (this.#isLive || this.#query.count) this.#merge.drop();
		return false;
	}
	#keep(match) {
		this.#found.push({
			...match,
			topic: this.#plan.topic,
			offset: BigInt(match.offset)
		});
		const parts = [
			match.key,
			match.value,
			...match.headers.map(({ value }) => value)
		];
		this.#foundBytes += parts.reduce((sum, part) => sum + 1 + (part?.length ?? 0), 0);
	}
	#load(reader) {
		const needed = this.#merge.needed;
		const chunks = needed.flatMap((partition) => reader.take(partition) ?? []);
		if (chunks.length === 0) {
			if (!this.#isLive) for (const partition of needed) reader.expect(partition);
			return;
		}
		this.#loading = "yes";
		const settle = (outcome) => {
			this.#loading = outcome;
			this.#wake();
		};
		this.#judged(chunks).then((judged) => settle({ chunks: judged }), (error) => settle({ error }));
	}
	async #judged(chunks) {
		const { thread } = this.#parts;
		const judged = [];
		for (const chunk of chunks) if (thread !== void 0) judged.push(await thread.judge(chunk));
		else judged.push({
			...chunk,
			verdicts: new Uint8Array(chunk.pack.count).fill(VERDICT.match),
			errors: /* @__PURE__ */ new Map()
		});
		return judged;
	}
	#news(waitMs) {
		return new Promise((resolve) => {
			const timer = setTimeout(resolve, waitMs);
			this.#wake = () => {
				clearTimeout(timer);
				resolve();
			};
		});
	}
	#ending() {
		const { limit, count, max_seconds: seconds, max_bytes: bytes = Infinity } = this.#query;
		const more = "continue with the cursor";
		if (this.#merge.isDone) return {
			reason: "done",
			message: "the scan has read all that was chosen"
		};
		if (this.#parts.signal.aborted) return {
			reason: "stopped",
			message: `the server is stopping: ${more} later`
		};
		if (this.#room.records === 0 && !this.#isLive && !count) return {
			reason: "records",
			message: `the scan has sent the most records that it may (${limit}): ${more}`
		};
		if (this.counts.bytes >= bytes) return {
			reason: "bytes",
			message: `the scan has reached its limit of ${bytes} bytes: ${more}`
		};
		if (performance.now() - this.#startMs >= seconds * SECOND_MS) return {
			reason: "seconds",
			message: `the scan has reached its limit of ${seconds} s: ${more}`
		};
	}
	async #report() {
		const [found, errors, progress] = [
			this.#found,
			this.#merge.takeErrors(),
			this.#progress()
		];
		if (found.length === 0 && errors.length === 0) return {
			event: "progress",
			data: progress
		};
		this.#found = [];
		this.#foundBytes = 0;
		return {
			event: "records",
			data: {
				...progress,
				records: await this.#parts.decoder.decode(found, this.#query),
				errors
			}
		};
	}
	#progress() {
		const { cursor, counts } = this.#merge;
		return {
			cursor: cursorText(cursor),
			scanned_records: counts.records,
			scanned_bytes: counts.bytes,
			matched_records: counts.matches,
			dropped_records: counts.dropped,
			filter_errors: counts.errors,
			share_done: this.#isLive ? null : 1 - offsetCount(cursor.ranges) / Math.max(cursor.total, 1),
			elapsed_ms: Math.round(performance.now() - this.#startMs)
		};
	}
};
// packages/services/gateway/src/scan/scans.ts
var Scans = class {
	#threads = new FilterThreads();
	#running = /* @__PURE__ */ new Set();
	#ended = {
		scans: 0,
		records: 0,
		bytes: 0
	};
	#slots = new Slots(16, "scans");
	async prepare(topic, query, { exchange, ...parts }) {
		const hasFilter = checkFilters(query);
		this.#slots.take(exchange);
		const plan = await planScan(parts.client.admin(), topic, query, exchange);
		return this.#run(hasFilter && plan.cursor.ranges.length > 0, (thread) => {
			const { rules } = parts.decoder.masking.of(topic);
			thread?.begin({
				filters: query,
				topic,
				rules,
				isBackward: plan.cursor.order === "newest"
			}, parts.decoder.schemas);
			return new Scan(plan, query, {
				...parts,
				thread
			});
		});
	}
	*samples() {
		const total = (name) => [...this.#running].reduce((sum, { counts }) => sum + counts[name], this.#ended[name]);
		yield gauge("moldau_gateway_scans", "Scans that read a topic now.", this.#running.size);
		yield counter("moldau_gateway_ended_scans_total", "Scans that have ended.", this.#ended.scans);
		yield counter("moldau_gateway_scan_records_total", "Records that scans have read.", total("records"));
		yield counter("moldau_gateway_scan_bytes_total", "Bytes of the records that scans have read.", total("bytes"));
	}
	close() {
		return this.#threads.close();
	}
	async *#run(needsThread, begin) {
		const thread = needsThread ? this.#threads.take() : void 0;
		const scan = begin(thread);
		this.#running.add(scan);
		try {
			yield* scan.events();
		} finally {
			this.#running.delete(scan);
			this.#ended.scans++;
			this.#ended.records += scan.counts.records;
			this.#ended.bytes += scan.counts.bytes;
			if (thread !== void 0) await this.#threads.giveBack(thread);
		}
	}
};
function checkFilters(query) {
	try {
		return compileFilters(query).length > 0;
	} catch (error) {
		throw error instanceof FilterFailure ? new HttpError(400, "INVALID_FILTER", error.message) : error;
	}
}
// packages/services/gateway/src/gateway-app.ts
const READERS_MAX = 2e3;
const UPLOADS_MAX = 256;
function gatewayApp(options) {
	const { callerOf, around = (_call, run) => run(), version = "unknown" } = options;
	const registries = new Registries(options.registry, new Masking(options.masks));
	const readers = new Slots(READERS_MAX, "open reads");
	const uploads = new Slots(UPLOADS_MAX, "open streams of records");
	const members = new Members(options.consumerIdleMs);
	const idempotency = new Idempotency(options.ownClient);
	const scans = new Scans();
	const routes = [
		...produceRoutes({
			idempotency,
			uploads
		}),
		...consumeRoutes(readers),
		scanRoute(scans),
		sampleRoute(),
		...groupRoutes(members),
		...adminRoutes()
	];
	const app = new Hono();
	for (const { definition, accept } of routes) app.on(definition.method, patternOf(definition.path), async (c) => {
		const caller = await callerOf(c);
		const scope = {
			...registries.of(caller),
			c,
			caller,
			client: caller.client,
			signal: c.req.raw.signal
		};
		const { run, ...input } = await accept(scope);
		return await around({
			c,
			caller,
			route: definition,
			...input
		}, () => served(run, caller));
	});
	let document;
	app.get(OPENAPI.path, () => {
		document ??= openApiDocument([
			...routes.map(({ definition }) => definition),
			OPENAPI,
			...options.alsoServed ?? []
		], version);
		return jsonResponse(document);
	});
	return {
		app,
		*samples() {
			yield* scans.samples();
			yield gauge("moldau_gateway_reads", "Open reads of partitions: long polls and streams.", readers.used);
			yield gauge("moldau_gateway_uploads", "Open streams of records to write.", uploads.used);
			yield gauge("moldau_gateway_consumers", "Members of groups.", members.slots.used);
			for (const [outcome, count] of Object.entries(idempotency.counts)) yield counter("moldau_gateway_keyed_requests_total", "Requests with an Idempotency-Key.", count, { outcome });
		},
		close: async () => void await Promise.all([
			members.close(),
			idempotency.close(),
			scans.close()
		])
	};
}
async function served(run, caller) {
	try {
		const response = await run();
		if (response.status === 401) caller.doubt();
		return response;
	} catch (error) {
		const refusal = refusalOf(error);
		if (refusal.status === 401) caller.doubt();
		throw refusal;
	}
}
function patternOf(path) {
	return path.split("/").map((segment) => segment.includes(":") ? `:${segment.replaceAll(/\W/g, "_")}{${segment}}` : segment.replace(/^\{(.+)\}$/, ":$1")).join("/");
}
export { Gaps, HEALTH, METRICS, gatewayApp };
