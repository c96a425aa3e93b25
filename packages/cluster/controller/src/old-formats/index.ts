export { Conversion } from './conversion.ts';
export { withConvertedPoint } from './converted-records.ts';
