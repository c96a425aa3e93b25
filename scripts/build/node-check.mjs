/**
 * The first import of each built library. It refuses a Node that is too old. Bun and Deno report a version of Node that
 * says little about their features. It imports nothing, so that it is also valid as CommonJS.
 */
const { node, bun, deno } = process.versions;
if (bun === undefined && deno === undefined && Number.parseInt(node, 10) < 26) {
  throw new Error(`Node ${node} is too old for the libraries of Moldau: install Node 26 or newer`);
}
