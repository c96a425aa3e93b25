export { list, record, wholeNumber } from './field-schemas.ts';
export { type Input, readJsonShape, readShape } from './read-shape.ts';
