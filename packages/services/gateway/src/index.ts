export type * from './admin/admin-types.ts';
export { Gaps } from './admin/views/gaps.ts';
export { Masking, type MaskRule, MaskRuleError } from './decode/masking.ts';
export { RecordDecoder } from './decode/record-decoder.ts';
export type { DecodedPart, DecodedRecord, Format } from './decode/shapes.ts';
export { type Gateway, type GatewayOptions, startGateway } from './gateway.ts';
export { type GatewayApp, type GatewayAppOptions, gatewayApp, type RouteCall } from './gateway-app.ts';
export type { SchemaSample } from './produce/sample-route.ts';
export type { FilterError, ScanEnd, ScanEvent, ScanProgress, ScanStart } from './scan/shapes.ts';
