import { assert, utf8Encode } from "./base.js";
import { JsonSchema, KINDS, MisfitError } from "./schemas.js";
import { Extent, LOGICAL, UnmappableError, attributesOf, checkDepth, defined, factsOf, ifMappable, isLogicalName, parseJson, parseNode, problemOf, readValue, stringifyJson, textAttribute, timeKindOf, timeSchema, utf8Text, writeJson } from "./connect-shared.js";
// packages/services/connect/src/converters/registry/json-schema-mapping.ts
const INTEGERS = [
	"int8",
	"int16",
	"int32",
	"int64"
];
function connectSchema(node, extent = new Extent()) {
	return extent.within(() => {
		const shape = shapeOf$1(node, extent);
		const { json } = node;
		const title = textAttribute(json, "title");
		const doc = textAttribute(json, "description");
		const described = {
			...shape,
			...doc !== void 0 && { doc },
			...factsOf(json, shape.parameters)
		};
		const schema = title !== void 0 && suits(title, described) ? {
			...described,
			name: title
		} : described;
		const given = json["default"] ?? null;
		const fallback = () => readValue(parseNode(stringifyJson(given)), schema, true);
		return given === null || problemOf(fallback) !== void 0 ? schema : {
			...schema,
			default: fallback()
		};
	});
}
function suits(name, schema) {
	if (!isLogicalName(name)) return !isLogicalName(schema.name);
	if (name === LOGICAL.decimal) return schema.type === "bytes" && schema.parameters?.["scale"] !== void 0;
	return timeSchema(timeKindOf({
		...schema,
		name
	}) ?? "date").type === schema.type;
}
function shapeOf$1(node, extent) {
	const choices = [...node.anyOf, ...node.oneOf];
	const [only, other] = [...node.allOf, ...choices.filter(({ kinds }) => kinds !== KINDS.null)];
	if (only !== void 0 && other === void 0 && node.properties.size === 0) {
		const schema = connectSchema(only, extent);
		return choices.some(({ kinds }) => kinds === KINDS.null) ? {
			...schema,
			optional: true
		} : schema;
	}
	if (only !== void 0) throw unmappable();
	const kinds = node.values === void 0 ? node.kinds : node.kinds & kindsOfValues(node);
	const shape = shapeOfKinds(node, kinds & ~KINDS.null, extent);
	return kinds & KINDS.null ? {
		...shape,
		optional: true
	} : shape;
}
function kindsOfValues({ values }) {
	let kinds = 0;
	for (const value of values?.values() ?? []) {
		if (typeof value === "object" && value !== null) throw unmappable();
		const number = typeof value === "bigint" || Number.isInteger(value) ? KINDS.integer : KINDS.fraction;
		kinds |= value === null ? KINDS.null : typeof value === "string" ? KINDS.string : typeof value === "boolean" ? KINDS.boolean : number;
	}
	return kinds;
}
function shapeOfKinds(node, kinds, extent) {
	const marked = textAttribute(node.json, "connect.type");
	const isNumber = kinds !== 0 && (kinds & ~(KINDS.integer | KINDS.fraction)) === 0;
	if (marked === "bytes" && (isNumber || kinds === KINDS.string)) return { type: "bytes" };
	if (isNumber) return { type: INTEGERS.find((type) => type === marked) ?? (kinds === KINDS.integer ? "int64" : void 0) ?? (marked === "float32" ? marked : "float64") };
	if (kinds === KINDS.string || kinds === KINDS.boolean) return { type: kinds === KINDS.string ? "string" : "boolean" };
	if (kinds === KINDS.array && node.items !== void 0 && node.prefixItems.length === 0) {
		const [keys, values] = ["key", "value"].map((name) => marked === "map" ? node.items?.properties.get(name) : void 0);
		if (keys === void 0 || values === void 0) return {
			type: "array",
			items: connectSchema(node.items, extent)
		};
		return {
			type: "map",
			keys: connectSchema(keys, extent),
			values: connectSchema(values, extent)
		};
	}
	if (kinds !== KINDS.object || node.patternProperties.length > 0) throw unmappable();
	if (Object.hasOwn(node.json, "properties")) return {
		type: "struct",
		fields: fieldsOf(node, extent)
	};
	if (node.additionalProperties === void 0) throw unmappable();
	return {
		type: "map",
		keys: { type: "string" },
		values: connectSchema(node.additionalProperties, extent)
	};
}
function fieldsOf(node, extent) {
	const required = new Set(node.required);
	return Array.from(node.properties, ([name, part], place) => {
		const index = part.json["connect.index"];
		const schema = connectSchema(part, extent);
		return {
			name,
			schema: required.has(name) || typeof index === "number" ? schema : {
				...schema,
				optional: true
			},
			index: typeof index === "number" ? index : place
		};
	}).sort((one, other) => one.index - other.index).map(({ name, schema }) => ({
		name,
		schema
	}));
}
function unmappable() {
	return new UnmappableError("The schema allows several types for one value.");
}
// packages/services/connect/src/converters/registry/json-schema-text.ts
function jsonSchemaText(schema, style) {
	return stringifyJson(described(schema, style, 0));
}
function described(schema, style, depth) {
	checkDepth(depth);
	const value = schema.default ?? null;
	const required = defined({
		...shapeOf(schema, style, depth + 1),
		title: schema.name,
		description: schema.doc,
		default: value === null ? void 0 : parseJson(writeJson({
			value,
			schema
		}, {
			...style,
			usesDefaults: true
		})),
		...attributesOf(schema)
	});
	return schema.optional === true ? { oneOf: [{ type: "null" }, required] } : required;
}
function shapeOf(schema, style, depth) {
	const inner = (part) => described(part, style, depth);
	const object = (fields) => ({
		type: "object",
		properties: Object.fromEntries(fields.map(([name, part], index) => [name, {
			...inner(part),
			"connect.index": index
		}])),
		...!style.isOpen && { additionalProperties: false }
	});
	if (schema.type === "struct") return object(schema.fields.map(({ name, schema: own }) => [name, own]));
	if (schema.type === "array") return {
		type: "array",
		items: inner(schema.items)
	};
	if (schema.type === "string" || schema.type === "boolean") return { type: schema.type };
	const marked = { "connect.type": schema.type };
	if (schema.type === "map") {
		if (schema.keys.type === "string") return {
			type: "object",
			...marked,
			additionalProperties: inner(schema.values)
		};
		const pair = object([["key", schema.keys], ["value", schema.values]]);
		return {
			type: "array",
			...marked,
			items: pair
		};
	}
	if (schema.type !== "bytes") return {
		type: schema.type.startsWith("int") ? "integer" : "number",
		...marked
	};
	return {
		type: schema.name === LOGICAL.decimal && style.decimals === "NUMERIC" ? "number" : "string",
		...marked
	};
}
// packages/services/connect/src/converters/registry/json-schema.ts
function jsonFormat(config) {
	const usesDefaults = !config["ignore.default.for.nullables"];
	const style = {
		decimals: config["decimal.format"],
		usesDefaults: false,
		namesPairs: true
	};
	return {
		type: "JSON",
		scrubs: false,
		textOf: (schema) => jsonSchemaText(schema, {
			...style,
			isOpen: config["object.additional.properties"]
		}),
		writer: (target, schema) => ({ write: (value) => checked(target, utf8Encode(writeJson({
			value,
			schema
		}, style))) }),
		reader(source) {
			assert(source instanceof JsonSchema, "the schema has the type of the converter");
			const schema = ifMappable(() => connectSchema(source.root));
			return (payload) => {
				if (config["json.fail.invalid.schema"]) checked(source, payload);
				if (schema === void 0) return { value: source.decode(payload) };
				return {
					value: readValue(parseNode(utf8Text(payload)), schema, usesDefaults),
					schema
				};
			};
		}
	};
}
function checked(schema, payload) {
	const misfit = schema.validate(payload);
	if (misfit !== void 0) throw new MisfitError(misfit);
	return payload;
}
export { jsonFormat };
