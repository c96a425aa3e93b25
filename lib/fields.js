import { DevUsageError } from "./supervisor.js";
// packages/verification/chaos/src/fields.ts
function parseJson(text, where) {
	try {
		return JSON.parse(text);
	} catch (error) {
		if (error instanceof SyntaxError) throw new DevUsageError(`${where} is not valid JSON: ${error.message}`);
		throw error;
	}
}
var Fields = class Fields {
	#values;
	#where;
	#known = [];
	constructor(value, where) {
		if (typeof value !== "object" || value === null || Array.isArray(value)) throw new DevUsageError(`${where} must be an object, not ${shown(value)}`);
		this.#values = value;
		this.#where = where;
	}
	has(name) {
		return this.#values[name] !== void 0;
	}
	text(name, fallback) {
		const value = this.#take(name, fallback);
		if (typeof value === "string") return value;
		throw this.#wrong(name, "a string", value);
	}
	integer(name, { min, max }, fallback) {
		const value = this.#take(name, fallback);
		if (typeof value === "number" && Number.isSafeInteger(value) && value >= min && value <= max) return value;
		throw this.#wrong(name, `a whole number from ${min} to ${max}`, value);
	}
	number(name) {
		const value = this.#take(name);
		if (typeof value === "number") return value;
		throw this.#wrong(name, "a number", value);
	}
	flag(name) {
		const value = this.#take(name, false);
		if (typeof value === "boolean") return value;
		throw this.#wrong(name, "true or false", value);
	}
	choice(name, choices, fallback) {
		const value = this.#take(name, fallback);
		const found = choices.find((each) => each === value);
		if (found !== void 0) return found;
		throw this.#wrong(name, `one of ${choices.join(", ")}`, value);
	}
	list(name, max) {
		return this.#items(name, max).map((each, index) => new Fields(each, `${this.#place(name)}[${index}]`));
	}
	integers(name, max) {
		const items = this.#items(name, max);
		if (items.every((each) => Number.isSafeInteger(each))) return items;
		throw this.#wrong(name, "a list of whole numbers", items);
	}
	texts(name, max) {
		const items = this.#items(name, max);
		if (items.every((each) => typeof each === "string")) return items;
		throw this.#wrong(name, "a list of strings", items);
	}
	settings(name) {
		const value = this.#take(name, {});
		const entries = typeof value === "object" && value !== null && !Array.isArray(value) ? Object.entries(value) : void 0;
		if (entries?.every((entry) => typeof entry[1] === "string")) return Object.fromEntries(entries);
		throw this.#wrong(name, "an object whose values are strings", value);
	}
	object(name) {
		return new Fields(this.#take(name, {}), this.#place(name));
	}
	end() {
		const stranger = Object.keys(this.#values).find((name) => !this.#known.includes(name));
		if (stranger === void 0) return;
		const known = this.#known.join(", ");
		throw new DevUsageError(`${this.#where} has an unknown field ${JSON.stringify(stranger)}; known fields: ${known}`);
	}
	#take(name, fallback) {
		this.#known.push(name);
		return Object.hasOwn(this.#values, name) ? this.#values[name] : fallback;
	}
	#items(name, max) {
		const value = this.#take(name, []);
		if (Array.isArray(value) && value.length <= max) return value;
		throw this.#wrong(name, `a list of at most ${max}`, value);
	}
	#place(name) {
		return `${this.#where}: ${name}`;
	}
	#wrong(name, wanted, value) {
		if (value === void 0) return new DevUsageError(`${this.#place(name)} is missing: it must be ${wanted}`);
		return new DevUsageError(`${this.#place(name)} must be ${wanted}, not ${shown(value)}`);
	}
};
const SHOWN_MAX = 80;
function shown(value) {
	const text = JSON.stringify(value) ?? "nothing";
	return text.length <= SHOWN_MAX ? text : `${text.slice(0, SHOWN_MAX)}...`;
}
export { Fields, parseJson };
