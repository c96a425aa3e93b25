import { NUMBER_LENGTH_MAX, assert, formatDecimal, unscaledFromBytes, unscaledToBytes } from "./base.js";
import { ProtobufSchema } from "./schemas.js";
import { DAY_MS, DataError, Extent, LOGICAL, arrayMapping, checkDepth, checkUnits, dateOf, decimalBytes, decimalSchema, decimalText, entriesMapping, floatOf, ifMappable, inField, isLogicalName, parseNode, primitiveMapping, read, readValue, schemaKey, structMapping, timeSchema, timeToMs, validName, withFacts, write, writeJson } from "./connect-shared.js";
// packages/services/connect/src/converters/registry/protobuf-mapping.ts
const WRAPPER = /^google\.protobuf\.(Double|Float|U?Int(32|64)|Bool|String|Bytes)Value$/;
const UNNAMED = /(^|\.)ConnectDefault\d+$/;
const ZEROS = {
	string: "",
	boolean: false,
	bytes: /* @__PURE__ */ new Uint8Array(0)
};
const TIMES = /* @__PURE__ */ new Map([
	["google.protobuf.Timestamp", {
		schema: timeSchema("timestamp"),
		read: (raw) => dateOf(part(raw, "seconds") * 1e3 + Math.floor(part(raw, "nanos") / 1e6)).getTime(),
		write(value) {
			const ms = timeToMs(value, "timestamp");
			const seconds = Math.floor(ms / 1e3);
			return {
				seconds,
				nanos: (ms - seconds * 1e3) * 1e6
			};
		}
	}],
	["google.type.Date", {
		schema: timeSchema("date"),
		read(raw) {
			const date = dateOf((/* @__PURE__ */ new Date(0)).setUTCFullYear(part(raw, "year"), part(raw, "month") - 1, part(raw, "day")));
			if (date.getUTCMonth() + 1 !== part(raw, "month")) throw new DataError("The date is not a day of the calendar.");
			return date.getTime() / DAY_MS;
		},
		write(value) {
			const date = dateOf(timeToMs(value, "date"));
			return {
				year: date.getUTCFullYear(),
				month: date.getUTCMonth() + 1,
				day: date.getUTCDate()
			};
		}
	}],
	["google.type.TimeOfDay", {
		schema: timeSchema("time"),
		read: (raw) => ((part(raw, "hours") * 60 + part(raw, "minutes")) * 60 + part(raw, "seconds")) * 1e3 + Math.floor(part(raw, "nanos") / 1e6),
		write(value) {
			const ms = timeToMs(value, "time");
			const seconds = Math.floor(ms / 1e3);
			return {
				hours: Math.floor(seconds / 3600),
				minutes: Math.floor(seconds / 60) % 60,
				seconds: seconds % 60,
				nanos: ms % 1e3 * 1e6
			};
		}
	}]
]);
function protobufMapping(message) {
	return typeMapping(message, /* @__PURE__ */ new Map(), new Extent());
}
function typeMapping(type, meta, extent) {
	return extent.within(() => {
		if (type.kind !== "message") return described(scalarMapping(type.kind, meta), meta);
		const time = type.isBuiltIn ? TIMES.get(type.name) : void 0;
		if (time !== void 0) return time;
		if (type.isBuiltIn && type.name === "confluent.type.Decimal") return decimalMapping(meta);
		const own = ProtobufSchema.metaOf(type);
		const [first] = type.fields;
		if (first !== void 0 && type.isBuiltIn && WRAPPER.test(type.name)) return unwrapped(first.name, typeMapping(first.type, meta, extent));
		if (first !== void 0 && type.fields.length === 1 && own.has("connect.wrapper")) return unwrapped(first.name, fieldMapping(first, extent));
		const fields = new Map(type.fields.map((field) => [field.name, withDefault(fieldMapping(field, extent), field)]));
		return described(structMapping(UNNAMED.test(type.name) ? void 0 : type.name, fields), own);
	});
}
function fieldMapping(field, extent) {
	const meta = ProtobufSchema.metaOf(field);
	const { type, label } = field;
	const [key, value] = label === "map" && type.kind === "message" ? type.fields : [];
	if (key !== void 0 && value !== void 0) return entriesMapping(typeMapping(key.type, /* @__PURE__ */ new Map(), extent), typeMapping(value.type, meta, extent));
	const mapping = typeMapping(type, meta, extent);
	return label === "repeated" ? arrayMapping(mapping) : withFacts(mapping, { optional: label === "optional" || void 0 });
}
function withDefault(mapping, field) {
	const text = ProtobufSchema.metaOf(field).get("connect.default");
	if (text !== void 0) return withFacts(mapping, { default: readValue(parseNode(text), mapping.schema, true) });
	if (field.label !== "implicit") return mapping;
	return withFacts(mapping, { default: field.type.kind === "enum" ? field.type.first : ZEROS[mapping.schema.type] ?? 0 });
}
function scalarMapping(kind, meta) {
	if (kind === "enum") return {
		...primitiveMapping("string"),
		read: String
	};
	if (kind === "float") return {
		...primitiveMapping("float32"),
		read: (raw) => floatOf(raw, "float32")
	};
	if (kind === "string" || kind === "bytes") return primitiveMapping(kind);
	if (kind === "double" || kind === "bool") return primitiveMapping(kind === "bool" ? "boolean" : "float64");
	const narrow = meta.get("connect.type");
	return primitiveMapping(kind === "int32" || kind === "sint32" || kind === "sfixed32" ? narrow === "int8" || narrow === "int16" ? narrow : "int32" : "int64");
}
function described(mapping, meta) {
	const name = meta.get("connect.name");
	const version = Number(meta.get("connect.version"));
	const parameters = [...meta].filter(([key]) => !/^connect\.(name|version|type|default|wrapper)$/.test(key));
	return withFacts(mapping, {
		name: isLogicalName(name) ? void 0 : name,
		version: Number.isInteger(version) ? version : void 0,
		parameters: parameters.length === 0 ? void 0 : Object.fromEntries(parameters)
	});
}
function unwrapped(name, inner) {
	return {
		schema: inner.schema,
		read: (raw) => read(inner, raw[name]),
		write: (value) => ({ [name]: write(inner, value) })
	};
}
function decimalMapping(meta) {
	const stated = Number(meta.get("scale"));
	const precision = meta.get("precision");
	const hasScale = Math.abs(stated) <= NUMBER_LENGTH_MAX;
	const plain = decimalSchema(hasScale ? stated : 0);
	const parameters = {
		...plain.parameters,
		...precision !== void 0 && { "connect.decimal.precision": precision }
	};
	return {
		schema: hasScale ? {
			...plain,
			parameters
		} : { type: "string" },
		read(raw) {
			const [bytes, scale] = [raw["value"], part(raw, "scale")];
			if (Math.max(bytes.length, Math.abs(scale)) > 1e3) throw new DataError(`A decimal has more than ${NUMBER_LENGTH_MAX} bytes or places.`);
			return decimalText(formatDecimal({
				unscaled: unscaledFromBytes(bytes),
				scale
			}), plain);
		},
		write(value) {
			const scale = hasScale ? stated : decimalText(value, plain).split(".")[1]?.length ?? 0;
			const unscaled = unscaledFromBytes(decimalBytes(value, decimalSchema(scale)));
			return {
				value: unscaledToBytes(unscaled),
				precision: String(unscaled).replace("-", "").length,
				scale
			};
		}
	};
}
function part(message, name) {
	return Number(message[name]);
}
// packages/services/connect/src/converters/registry/protobuf-text.ts
const SCALARS = {
	int8: ["int32", "Int32"],
	int16: ["int32", "Int32"],
	int32: ["int32", "Int32"],
	int64: ["int64", "Int64"],
	float32: ["float", "Float"],
	float64: ["double", "Double"],
	boolean: ["bool", "Bool"],
	string: ["string", "String"],
	bytes: ["bytes", "Bytes"]
};
const LOGICAL_TYPES = /* @__PURE__ */ new Map([
	[LOGICAL.decimal, ["confluent.type.Decimal", "confluent/type/decimal"]],
	[LOGICAL.date, ["google.type.Date", "google/type/date"]],
	[LOGICAL.time, ["google.type.TimeOfDay", "google/type/timeofday"]],
	[LOGICAL.timestamp, ["google.protobuf.Timestamp", "google/protobuf/timestamp"]]
]);
function protobufText(schema, style) {
	return new Writer(style, schema).text;
}
var Writer = class {
	text;
	#style;
	#imports = /* @__PURE__ */ new Set();
	#nested = [];
	#names = /* @__PURE__ */ new Map();
	#taken = /* @__PURE__ */ new Set();
	#root;
	#unnamed = 0;
	constructor(style, schema) {
		this.#style = style;
		const parts = schema.type === "struct" ? schema.name?.split(".").slice(0, -1) ?? [] : [];
		const name = this.#freeName(schema);
		const namespace = parts.map((part) => validName(part, true)).join(".");
		this.#root = namespace === "" ? name : `${namespace}.${name}`;
		if (schema.type === "struct") for (const field of schema.fields) this.#taken.add(validName(field.name, true));
		const body = this.#body(schema, this.#root, 0);
		const imports = [...this.#imports].sort().map((path) => `import "${path}.proto";`);
		const head = [
			"syntax = \"proto3\";",
			...namespace === "" ? [] : [`package ${namespace};`],
			...imports
		];
		this.text = [
			...head,
			`message ${name} {`,
			body,
			...this.#nested,
			"}"
		].join("\n");
	}
	#freeName(schema) {
		const given = schema.type === "struct" ? schema.name?.split(".").at(-1) : void 0;
		const base = given === void 0 ? `ConnectDefault${++this.#unnamed}` : validName(given, true);
		let name = base;
		for (let number = 2; this.#taken.has(name); number++) name = `${base}${number}`;
		this.#taken.add(name);
		return name;
	}
	#body(schema, fullName, depth) {
		checkDepth(depth);
		const isStruct = schema.type === "struct";
		const fields = isStruct ? schema.fields : [{
			name: "value",
			schema
		}];
		const facts = isStruct ? factsOf({
			...schema,
			name: schema.name === fullName ? void 0 : schema.name
		}) : { "connect.wrapper": "true" };
		const meta = this.#meta("message", facts);
		const lines = fields.map((field, index) => inField(field.name, () => this.#field(field, index + 1, depth)));
		return [...meta === "" ? [] : [`option ${meta};`], ...lines].join("\n");
	}
	#field({ name, schema }, number, depth) {
		const item = schema.type === "array" ? schema.items : schema.type === "map" ? schema.values : schema;
		const given = schema.default ?? null;
		const isMessage = item.type === "struct" || item !== schema && isCollection(item);
		const meta = this.#meta("field", {
			...!isMessage && factsOf(item),
			"connect.default": given === null ? void 0 : writeJson({
				value: given,
				schema
			}, {
				decimals: "NUMERIC",
				usesDefaults: true
			})
		});
		return `${this.#labelled(schema, depth + 1)} ${validName(name, this.#style.scrubs)} = ${number}${meta && ` [${meta}]`};`;
	}
	#labelled(schema, depth) {
		if (schema.type === "array") return `repeated ${this.#type(schema.items, depth)}`;
		if (schema.type === "map") {
			const key = this.#type(schema.keys, depth);
			if (![
				"int32",
				"int64",
				"bool",
				"string"
			].includes(key)) throw new DataError("In Protobuf the key of a map must be an integer, a boolean or a string.");
			return `map<${key}, ${this.#type(schema.values, depth)}>`;
		}
		const type = this.#type(schema, depth);
		if (schema.optional !== true || schema.type === "struct" || LOGICAL_TYPES.has(schema.name)) return type;
		if (this.#style.nulls !== "wrapper") return this.#style.nulls === "optional" ? `optional ${type}` : type;
		this.#imports.add("google/protobuf/wrappers");
		return `.google.protobuf.${SCALARS[schema.type][1]}Value`;
	}
	#type(schema, depth) {
		if (schema.type !== "struct" && schema.type !== "array" && schema.type !== "map") {
			const [message, path] = LOGICAL_TYPES.get(schema.name) ?? [];
			if (path === void 0) return SCALARS[schema.type][0];
			this.#imports.add(path);
			return `.${message}`;
		}
		const key = schemaKey({
			...schema,
			optional: void 0,
			default: void 0
		});
		const known = this.#names.get(key);
		if (known !== void 0) return known;
		const name = this.#freeName(schema);
		const fullName = `${this.#root}.${name}`;
		this.#names.set(key, `.${fullName}`);
		this.#nested.push(`message ${name} {\n${this.#body(schema, fullName, depth)}\n}`);
		return `.${fullName}`;
	}
	#meta(kind, parameters) {
		const entries = Object.entries(parameters).flatMap(([key, value]) => value === void 0 ? [] : `{key: ${JSON.stringify(key)}, value: ${JSON.stringify(value)}}`);
		if (entries.length === 0) return "";
		this.#imports.add("confluent/meta");
		return `(confluent.${kind}_meta) = {params: [${entries.join(", ")}]}`;
	}
};
function isCollection({ type }) {
	return type === "array" || type === "map";
}
function factsOf({ type, name, version, parameters = {} }) {
	const { "connect.decimal.precision": precision, ...others } = parameters;
	const isLogical = LOGICAL_TYPES.has(name);
	return {
		...precision !== void 0 && { precision },
		...others,
		"connect.type": type === "int8" || type === "int16" ? type : void 0,
		"connect.name": isLogical ? void 0 : name,
		"connect.version": isLogical ? void 0 : version?.toString()
	};
}
// packages/services/connect/src/converters/registry/protobuf.ts
function protobufFormat(config) {
	const scrubs = config["scrub.invalid.names"];
	const nulls = config["wrapper.for.nullables"] ? "wrapper" : config["optional.for.nullables"] ? "optional" : "zero";
	return {
		type: "PROTOBUF",
		scrubs,
		textOf: (schema) => protobufText(schema, {
			scrubs,
			nulls
		}),
		writer(target, source) {
			const file = asProtobuf(target);
			const messageIndexes = file.messages.find(({ name }) => name === source?.name)?.indexes ?? [0];
			if (source === void 0) return {
				messageIndexes,
				write: (value) => file.encode(value, messageIndexes)
			};
			const mapping = protobufMapping(file.message(messageIndexes));
			checkUnits(source, mapping.schema);
			return {
				messageIndexes,
				write: (value) => file.encodeRaw(write(mapping, value), messageIndexes)
			};
		},
		reader(schema, messageIndexes) {
			const file = asProtobuf(schema);
			const mapping = ifMappable(() => protobufMapping(file.message(messageIndexes)));
			if (mapping === void 0) return (payload) => ({ value: file.decode(payload, messageIndexes) });
			return (payload) => ({
				value: read(mapping, file.decodeRaw(payload, messageIndexes)),
				schema: mapping.schema
			});
		}
	};
}
function asProtobuf(schema) {
	assert(schema instanceof ProtobufSchema, "the schema has the type of the converter");
	return schema;
}
export { protobufFormat };
