export { type Input, readJsonShape, readShape } from './read-shape.ts';
export { list, record, wholeNumber } from './field-schemas.ts';
