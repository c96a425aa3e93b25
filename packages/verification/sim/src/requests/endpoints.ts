/** Everything that a client can ask, from the definitions of the Kafka protocol and from proto/. */
import { anonymousCaller, present, type StreamMethod, type UnaryMethod } from '@moldau/base';
import { APIS, type Api, parseVersions } from '@moldau/kafka-protocol';
import * as proto from '@moldau/proto';
import { GRPC_SHAPES } from './gen/grpc-shapes.ts';
import { kafkaShape, type Shape, withWideIntegers } from './shape.ts';

export type GrpcMethod = UnaryMethod<unknown, unknown> | StreamMethod<unknown, unknown>;

/** One version of a Kafka API, or one gRPC method. */
export type Endpoint = {
  /** `JoinGroup` for Kafka, `Api/JoinGroup` for gRPC. */
  readonly name: string;
  /** The name without the service. */
  readonly verb: string;
  readonly shape: Shape;
} & (
  | { readonly protocol: 'kafka'; readonly api: Api; readonly version: number }
  | { readonly protocol: 'grpc'; readonly method: GrpcMethod }
);

/**
 * Methods by which a node takes part in replication or in the quorum. They believe what the caller says about itself:
 * a false claim does rightly what a failed node does. With TLS, only nodes can call them.
 */
const TRUSTING_METHODS = [
  'Controller/RegisterBroker',
  'Controller/Heartbeat',
  'Controller/AlterPartition',
  'Controller/ReportReplicas',
  'Quorum/Deliver',
  'Replication/Replicate',
] as const;

export type TrustingMethod = (typeof TRUSTING_METHODS)[number];

/** Whether the endpoint gets claims (`claims.ts`), and has no place in stories. */
export function isTrusting({ name }: Endpoint): boolean {
  return TRUSTING_METHODS.some((each) => each === name);
}

/** The endpoints by name, a Kafka API with its versions in ascending order. */
export const ENDPOINTS: ReadonlyMap<string, readonly Endpoint[]> = new Map<string, readonly Endpoint[]>([
  ...APIS.map((api) => [api.name, kafkaEndpoints(api)] as const),
  ...grpcEndpoints().map((endpoint) => [endpoint.name, [endpoint]] as const),
]);

export function isForNodes(endpoint: Endpoint): boolean {
  return endpoint.protocol === 'grpc' && anonymousCaller(endpoint.method.path).isNode;
}

/** Returns the name with the version. */
export function labelOf(endpoint: Endpoint): string {
  return endpoint.protocol === 'kafka' ? `${endpoint.name} v${endpoint.version}` : endpoint.name;
}

function kafkaEndpoints(defined: Api): Endpoint[] {
  const { name, versions, request } = defined;
  const { min, max } = parseVersions(versions);
  const api = { ...defined, request: withWideIntegers(request) };
  return Array.from({ length: max - min + 1 }, (_, index) => {
    const version = min + index;
    return { protocol: 'kafka', name, verb: name, api, version, shape: kafkaShape(request, version) };
  });
}

function grpcEndpoints(): Endpoint[] {
  const services = Object.entries(proto).filter(([name]) => name.endsWith('Service'));
  const methods = services.flatMap(([, service]): GrpcMethod[] => Object.values(service));
  return methods.map((method): Endpoint => {
    const { path } = method;
    const shape = present(GRPC_SHAPES[path], `the shape of ${path}; run npm run gen`);
    const [name, verb] = [path.slice(path.lastIndexOf('.') + 1), path.slice(path.lastIndexOf('/') + 1)];
    return { protocol: 'grpc', name, verb, method, shape };
  });
}
