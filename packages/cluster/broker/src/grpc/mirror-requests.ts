import { errorNumber, RequestError, type RpcHandler, type UnaryMethod, unaryHandler } from '@moldau/base';
import { MirrorApiService, type MirroredPartition, MirroredResult } from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import { leaderInstead } from '../requests/leadership.ts';
import { alterMirrorPoint } from '../requests/mirrors/mirror-points.ts';
import { alterMirror, describeMirror } from '../requests/mirrors/mirror-records.ts';
import { appendMirrored, describeMirrored, promoteMirrored } from '../requests/mirrors/mirrored-partitions.ts';
import { describeTakeovers } from '../requests/mirrors/takeovers.ts';
import { truncateMirrored } from '../requests/mirrors/truncate-mirrored.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/** The requests of copiers and of failovers. */
export function mirrorHandlers(services: Services): RpcHandler[] {
  const { requests: context, authorizer } = services;
  const handler = <Request extends MirroredPartition>(
    method: UnaryMethod<Request, MirroredResult>,
    serve: (context: RequestContext, access: Access, request: Request) => Promise<Partial<MirroredResult>>,
  ): RpcHandler =>
    unaryHandler(method, async (request, call) => {
      const access = authorizer.admit(call);
      try {
        return MirroredResult.create(await serve(context, access, request));
      } catch (error) {
        if (!(error instanceof RequestError)) throw error;
        const { code, message } = error;
        const currentLeader = leaderInstead(context, code, request);
        return MirroredResult.create({ errorCode: errorNumber(code), message, currentLeader });
      }
    });
  return [
    unaryHandler(MirrorApiService.describeTakeovers, (request, call) => {
      const access = authorizer.admit(call);
      return Promise.resolve(describeTakeovers(context.image(), access, request));
    }),
    unaryHandler(MirrorApiService.describeMirror, (request, call) =>
      Promise.resolve(describeMirror(context, authorizer.admit(call), request)),
    ),
    unaryHandler(MirrorApiService.alterMirror, (request, call) =>
      alterMirror(services, authorizer.admit(call), request),
    ),
    unaryHandler(MirrorApiService.alterMirrorPoint, (request, call) =>
      alterMirrorPoint(services, authorizer.admit(call), request),
    ),
    handler(MirrorApiService.describeMirrored, describeMirrored),
    handler(MirrorApiService.truncateMirrored, (_, access, request) => truncateMirrored(services, access, request)),
    handler(MirrorApiService.appendMirrored, appendMirrored),
    handler(MirrorApiService.promoteMirrored, promoteMirrored),
  ];
}
