/**
 * The first import of each built library. It warns on a Node that is too old. It does not throw, because programs with
 * the client can run on Node 20. It imports nothing, so that it is also valid as CommonJS.
 */
const [major, minor] = process.versions.node.split('.').map(Number);
if (major < 22 || (major === 22 && minor < 12)) {
  process.emitWarning(`the libraries of Moldau need Node 22.12 or newer, and this is ${process.versions.node}`);
}
