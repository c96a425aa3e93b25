import { assert, unreachable, unscaledFromBytes, unscaledToBytes } from "./base.js";
import { AvroSchema } from "./schemas.js";
import { AVRO_LOGICAL, DataError, Extent, LOGICAL, arrayMapping, attributesOf, checkDepth, checkUnits, conformed, decimalBytes, decimalFromBytes, decimalSchema, defined, entriesMapping, entriesOf, factsOf, floatOf, ifMappable, inField, isList, isLogicalName, isMap, isStruct, mismatch, primitiveMapping, problemOf, read, schemaKey, stringifyJson, structMapping, textAttribute, timeKindOf, timeSchema, validName, withFacts, write } from "./connect-shared.js";
// packages/services/connect/src/converters/registry/avro-mapping.ts
const UNION = "io.confluent.connect.avro.Union";
const UNNAMED = /^io\.confluent\.connect\.avro\.ConnectDefault\d*$/;
const MAP_ENTRY = /^io\.confluent\.connect\.avro\.MapEntry\d*$/;
function avroMapping(type, extent = new Extent()) {
	const mapping = extent.within(() => shapeOf(type, extent));
	const { properties } = type;
	const { schema } = mapping;
	const name = textAttribute(properties, "connect.name");
	const keepsName = isLogicalName(schema.name) || isLogicalName(name);
	return withFacts(mapping, {
		name: keepsName ? void 0 : name,
		doc: textAttribute(properties, "connect.doc") ?? ("doc" in type ? type.doc : void 0),
		...factsOf(properties, schema.parameters)
	});
}
function shapeOf(type, extent) {
	switch (type.kind) {
		case "null": return withFacts(primitiveMapping("string"), { optional: true });
		case "boolean":
		case "string": return withLogicalName(primitiveMapping(type.kind), type);
		case "enum": return primitiveMapping("string");
		case "int":
		case "long": return integerMapping(type);
		case "float": return {
			...primitiveMapping("float32"),
			read: (raw) => floatOf(raw, "float32")
		};
		case "double": return primitiveMapping("float64");
		case "bytes":
		case "fixed": return decimalMapping(type) ?? primitiveMapping("bytes");
		case "array": {
			const { items } = type;
			const [key, value] = items.kind === "record" && isMapEntry(items) ? items.fields : [];
			if (key === void 0 || value === void 0) return arrayMapping(avroMapping(items, extent));
			return entriesMapping(avroMapping(key.type, extent), avroMapping(value.type, extent));
		}
		case "map": return mapMapping(avroMapping(type.items, extent));
		case "record": return recordMapping(type, extent);
		case "union": return unionMapping(type, extent);
		default: return unreachable(type);
	}
}
function integerMapping(type) {
	const { logicalType, "connect.type": narrow, "connect.name": name } = type.properties;
	const is = (avro, connect) => logicalType === avro || logicalType === void 0 && name === connect;
	const time = (kind) => ({
		...primitiveMapping("int64"),
		schema: timeSchema(kind)
	});
	if (type.kind === "long") return is("timestamp-millis", LOGICAL.timestamp) ? time("timestamp") : withLogicalName(primitiveMapping("int64"), type);
	if (is("date", LOGICAL.date)) return time("date");
	if (is("time-millis", LOGICAL.time)) return time("time");
	return primitiveMapping(narrow === "int8" || narrow === "int16" ? narrow : "int32");
}
function withLogicalName(mapping, { properties }) {
	const name = textAttribute(properties, "logicalType");
	return name === void 0 ? mapping : withFacts(mapping, { parameters: { [AVRO_LOGICAL]: name } });
}
function decimalMapping(type) {
	const { logical, properties } = type;
	const declared = logical?.kind === "decimal" ? logical : void 0;
	const noted = properties["connect.name"] === LOGICAL.decimal ? factsOf(properties, {}).parameters?.["scale"] : void 0;
	const scale = declared?.scale ?? Number(noted);
	if (!(Math.abs(scale) <= 1e3)) return void 0;
	const plain = decimalSchema(scale);
	const precision = declared?.precision ?? Number.POSITIVE_INFINITY;
	const schema = declared !== void 0 && noted === void 0 ? {
		...plain,
		parameters: {
			...plain.parameters,
			"connect.decimal.precision": String(precision)
		}
	} : plain;
	return {
		schema,
		read: (raw) => decimalFromBytes(raw, schema),
		write(value) {
			const unscaled = unscaledFromBytes(decimalBytes(value, schema));
			if (String(unscaled).replace("-", "").length > precision) throw new DataError(`The decimal has more than the ${precision} digits of its Avro type.`);
			return unscaledToBytes(unscaled, type.kind === "fixed" ? type.size : 1);
		}
	};
}
function isMapEntry({ name, properties, fields }) {
	return (MAP_ENTRY.test(name) || properties["connect.internal.type"] === "MapEntry") && fields.map((field) => field.name).join() === "key,value";
}
function mapMapping(values) {
	return {
		schema: {
			type: "map",
			keys: { type: "string" },
			values: values.schema
		},
		read: (raw) => new Map(Object.entries(raw).map(([key, item]) => [key, read(values, item)])),
		write: (map) => Object.fromEntries(entriesOf(map).map(([key, item]) => {
			if (typeof key !== "string") throw mismatch("a string as the key of a map", key);
			return [key, write(values, item)];
		}))
	};
}
function recordMapping(record, extent) {
	const fields = record.fields.map((field) => {
		const mapping = avroMapping(field.type, extent);
		const fallback = problemOf(() => read(mapping, field.default)) === void 0 ? read(mapping, field.default) : null;
		return [field.name, withFacts(mapping, {
			doc: field.doc,
			default: fallback ?? void 0
		})];
	});
	return structMapping(UNNAMED.test(record.name) ? void 0 : record.name, new Map(fields));
}
function unionMapping(union, extent) {
	const optional = union.indexes.has("null") || void 0;
	const branches = [...union.indexes].flatMap(([name, index]) => {
		const type = union.branches[index];
		return type === void 0 || type.kind === "null" ? [] : {
			name,
			mapping: avroMapping(type, extent)
		};
	});
	const [first, second] = branches;
	if (second === void 0) return withFacts(first?.mapping ?? primitiveMapping("string"), { optional });
	const shortName = (name) => name.slice(name.lastIndexOf(".") + 1);
	const areShort = new Set(branches.map(({ name }) => shortName(name))).size === branches.length;
	const members = branches.map((branch) => ({
		...branch,
		field: areShort ? shortName(branch.name) : branch.name
	}));
	const fields = members.map(({ field, mapping }) => ({
		name: field,
		schema: {
			...mapping.schema,
			optional: true
		}
	}));
	return {
		schema: {
			type: "struct",
			name: UNION,
			fields,
			...optional && { optional }
		},
		read(raw) {
			const wrapper = raw;
			return Object.fromEntries(members.map(({ name, field, mapping }) => [field, Object.hasOwn(wrapper, name) ? read(mapping, wrapper[name]) : null]));
		},
		write(value) {
			if (!isStruct(value)) return primitiveMapping("string").write(value);
			const [[field, inner] = ["", null], other] = Object.entries(value).filter(([, part]) => part !== null);
			const member = members.find((one) => one.field === field);
			if (member === void 0 || other !== void 0) throw new DataError("The value of a union must be a struct in which just the field of one branch is set.");
			return { [member.name]: write(member.mapping, inner) };
		}
	};
}
// packages/services/connect/src/converters/registry/avro-text.ts
const NAMESPACE = "io.confluent.connect.avro";
const PRECISION = 64;
const TYPES = {
	int8: "int",
	int16: "int",
	int32: "int",
	int64: "long",
	float32: "float",
	float64: "double",
	boolean: "boolean",
	string: "string",
	bytes: "bytes"
};
const TIMES = {
	date: "date",
	time: "time-millis",
	timestamp: "timestamp-millis"
};
function avroText(schema, style) {
	return stringifyJson(new Writer(style).type(schema, 0));
}
var Writer = class {
	#style;
	#names = /* @__PURE__ */ new Map();
	#taken = /* @__PURE__ */ new Set();
	constructor(style) {
		this.#style = style;
	}
	type(schema, depth) {
		checkDepth(depth);
		const type = this.#required(schema, depth + 1);
		if (schema.optional !== true) return type;
		return (schema.default ?? null) === null ? ["null", type] : [type, "null"];
	}
	#required(schema, depth) {
		const facts = this.#facts(schema);
		if (schema.type === "struct") return this.#record(schema.name ?? `${NAMESPACE}.ConnectDefault`, schema.fields, facts, depth);
		if (schema.type === "array") return {
			type: "array",
			items: this.type(schema.items, depth),
			...facts
		};
		if (schema.type !== "map") {
			const isNarrow = this.#style.keepsFacts && (schema.type === "int8" || schema.type === "int16");
			return {
				type: TYPES[schema.type],
				...decimalAttributes(schema),
				...facts,
				...isNarrow && { "connect.type": schema.type },
				...defined({ logicalType: logicalType(schema) })
			};
		}
		if (hasTextKeys(schema)) return {
			type: "map",
			values: this.type(schema.values, depth),
			...facts
		};
		const fields = [{
			name: "key",
			schema: schema.keys
		}, {
			name: "value",
			schema: schema.values
		}];
		return {
			type: "array",
			items: this.#record(`${NAMESPACE}.MapEntry`, fields, {}, depth),
			...facts
		};
	}
	#facts(schema) {
		if (!this.#style.keepsFacts) return {};
		const parameters = Object.fromEntries(Object.entries(schema.parameters ?? {}).filter(([name]) => name !== AVRO_LOGICAL));
		return defined({
			"connect.doc": schema.doc,
			...attributesOf({
				...schema,
				parameters
			}),
			"connect.default": Object.hasOwn(TYPES, schema.type) ? this.#defaultOf(schema) : void 0,
			"connect.name": schema.name
		});
	}
	#record(wanted, fields, facts, depth) {
		const content = schemaKey({
			type: "struct",
			name: wanted,
			fields
		}) + stringifyJson(facts);
		const known = this.#names.get(content);
		if (known !== void 0) return known;
		const parts = wanted.split(".");
		const base = parts.map((part, index) => this.#style.scrubs || index === parts.length - 1 ? validName(part, this.#style.scrubs) : part).join(".");
		let name = base;
		for (let number = 2; this.#taken.has(name); number++) name = `${base}${number}`;
		this.#taken.add(name);
		this.#names.set(content, name.includes(".") ? name : `.${name}`);
		const dot = name.lastIndexOf(".");
		return {
			type: "record",
			name: name.slice(dot + 1),
			namespace: name.slice(0, Math.max(dot, 0)),
			fields: fields.map((field) => inField(field.name, () => this.#field(field, depth))),
			...facts
		};
	}
	#field({ name, schema }, depth) {
		return defined({
			name: validName(name, this.#style.scrubs),
			type: this.type(schema, depth),
			doc: schema.doc,
			default: this.#defaultOf(schema) ?? (schema.optional ? null : void 0)
		});
	}
	#defaultOf(schema) {
		const given = schema.default ?? null;
		const rules = {
			scrubs: this.#style.scrubs,
			usesDefaults: true
		};
		return given === null ? void 0 : this.#default(conformed(given, schema, rules), schema);
	}
	#default(value, schema) {
		if (value === null || value === void 0) return null;
		if (schema.type === "array" && isList(value)) return value.map((item) => this.#default(item, schema.items));
		if (schema.type === "map" && isMap(value)) {
			const entries = Array.from(value, ([key, item]) => [this.#default(key, schema.keys), this.#default(item, schema.values)]);
			return hasTextKeys(schema) ? new Map(entries) : entries.map(([key, item]) => ({
				key,
				value: item
			}));
		}
		if (schema.type === "struct" && isStruct(value)) {
			const fields = schema.fields.map(({ name, schema: own }) => [validName(name, this.#style.scrubs), own]);
			return Object.fromEntries(fields.map(([name, own]) => [name, this.#default(value[name], own)]));
		}
		const raw = schema.name === LOGICAL.decimal ? decimalBytes(value, schema) : value;
		return raw instanceof Uint8Array ? Buffer.from(raw).toString("latin1") : raw;
	}
};
function hasTextKeys({ keys }) {
	return keys.type === "string" && keys.optional !== true;
}
function decimalAttributes({ name, parameters = {} }) {
	if (name !== LOGICAL.decimal) return {};
	const scale = Number(parameters["scale"]);
	return {
		scale,
		precision: Number(parameters["connect.decimal.precision"] ?? Math.max(PRECISION, scale))
	};
}
function logicalType(schema) {
	if (schema.name === LOGICAL.decimal) return "decimal";
	const kind = timeKindOf(schema);
	return kind === void 0 ? schema.parameters?.[AVRO_LOGICAL] : TIMES[kind];
}
// packages/services/connect/src/converters/registry/avro.ts
function avroFormat(config) {
	const style = {
		scrubs: config["scrub.invalid.names"],
		keepsFacts: config["connect.meta.data"]
	};
	return {
		type: "AVRO",
		scrubs: style.scrubs,
		textOf: (schema) => avroText(schema, style),
		writer(target, source) {
			const avro = asAvro(target);
			if (source === void 0) return { write: (value) => avro.encode(value) };
			const mapping = avroMapping(avro.root);
			checkUnits(source, mapping.schema);
			return { write: (value) => avro.encodeRaw(write(mapping, value)) };
		},
		reader(schema) {
			const avro = asAvro(schema);
			const mapping = ifMappable(() => avroMapping(avro.root));
			if (mapping === void 0) return (payload) => ({ value: avro.decode(payload) });
			return (payload) => ({
				value: read(mapping, avro.decodeRaw(payload)),
				schema: mapping.schema
			});
		}
	};
}
function asAvro(schema) {
	assert(schema instanceof AvroSchema, "the schema has the type of the converter");
	return schema;
}
export { avroFormat };
