import { type RpcHandler, type UnaryMethod, unaryHandler } from '@moldau/base';
import { MirrorGroupsApiService } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import type { Authorizer } from '../access/authorization/authorizer.ts';
import {
  claimPositions,
  describePositions,
  mirrorOffsets,
  mirrorQueue,
  type PositionsContext,
} from '../requests/mirrors/mirrored-positions.ts';

/** The requests with which a mirror copies groups and queues. */
export function mirrorGroupHandlers(context: PositionsContext, authorizer: Authorizer): RpcHandler[] {
  const handler = <Request, Response>(
    method: UnaryMethod<Request, Response>,
    serve: (context: PositionsContext, access: Access, request: Request) => Response | Promise<Response>,
  ): RpcHandler => unaryHandler(method, async (request, call) => await serve(context, authorizer.admit(call), request));
  return [
    handler(MirrorGroupsApiService.describePositions, describePositions),
    handler(MirrorGroupsApiService.mirrorOffsets, mirrorOffsets),
    handler(MirrorGroupsApiService.mirrorQueue, mirrorQueue),
    handler(MirrorGroupsApiService.claimPositions, claimPositions),
  ];
}
