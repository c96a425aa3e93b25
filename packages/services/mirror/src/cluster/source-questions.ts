import { NO_ERROR, RequestError, type RpcChannel } from '@moldau/base';
import { errorFromWire, SHARE_OFFSETS } from '@moldau/client/parts';
import { MirrorSourceRequest, MirrorSourceResponse } from '@moldau/proto';

/** Asks a Moldau source what Kafka's protocol has no request for. Any other source fails with UNSUPPORTED_VERSION. */
export async function askSource(
  channel: RpcChannel,
  request: MirrorSourceRequest,
  limits: Parameters<RpcChannel['call']>[2],
): Promise<MirrorSourceResponse> {
  const { failover } = await channel.call(
    SHARE_OFFSETS,
    { groups: [], failover: MirrorSourceRequest.encode(request) },
    limits,
  );
  if (failover === null) throw new RequestError('UNSUPPORTED_VERSION', 'the source has no records of mirrors');
  const response = MirrorSourceResponse.decode(failover);
  if (response.errorCode === NO_ERROR) return response;
  throw errorFromWire(response.errorCode, response.message);
}
