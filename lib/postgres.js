export { PostgresDatabase } from "./postgres2.js";
