import { present } from "./base.js";
function fieldAt({ bytes, fields }, at) {
	return {
		index: present(fields[at], "a field"),
		part: fields[at + 1] === 1 ? "key" : "value",
		bytes: bytes.subarray(fields[at + 2], fields[at + 3])
	};
}
function copyOfFields({ bytes, fields }, { start, end }) {
	const first = present(fields[start + 2], "a field");
	return {
		bytes: new Uint8Array(bytes.subarray(first, fields[end - 1])),
		fields: fields.slice(start, end).map((number, at) => at % 4 >= 2 ? number - first : number)
	};
}
// packages/cluster/server/src/validation/turn.ts
const PROGRESS = {
	field: 0,
	isCompiling: 1
};
export { PROGRESS, copyOfFields, fieldAt };
