import { checkCount, errorNumber, RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import type { ConfigResource, ResolvedConfig } from '@moldau/metadata';
import { ApiService, ConfigEntry, DescribedResource } from '@moldau/proto';
import { isSecret } from '@moldau/settings';
import type { Access } from '../access/authorization/access.ts';
import { describeResource, RESOURCES_MAX } from '../requests/admin/describe-configs.ts';
import { checkCurrent } from '../requests/leadership.ts';
import { Repeats } from '../requests/limits/repeats.ts';
import type { RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';

/**
 * Handles DescribeConfigs. All brokers answer, but only the described broker knows its static settings, so other
 * brokers omit them.
 */
export function describeConfigsHandler({ requests, authorizer }: Services): RpcHandler {
  return unaryHandler(ApiService.describeConfigs, ({ resources }, call) => {
    const access = authorizer.admit(call);
    checkCount(resources.length, RESOURCES_MAX, 'resources');
    // Its own settings may show why a broker finds no controller. Clients retry only if the whole call fails.
    if (!resources.every((each) => each.resourceType === 'broker' && each.resourceName === String(requests.nodeId)))
      checkCurrent(requests.isCurrent);
    const repeats = new Repeats();
    return Promise.resolve({
      resources: resources.map(({ resourceType: type, resourceName: name }) =>
        repeats.answer(`${type} ${name}`, describeIfAllowed(requests, access, { type, name })),
      ),
    });
  });
}

function describeIfAllowed(context: RequestContext, access: Access, resource: ConfigResource): DescribedResource {
  try {
    const entries = describeResource(context, access, resource).map(entryOf);
    return DescribedResource.create({ outcome: { errorCode: 0, message: '' }, entries });
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    return DescribedResource.create({ outcome: { errorCode: errorNumber(error.code), message: error.message } });
  }
}

function entryOf({ definition, name, value = '', source, isReadOnly }: ResolvedConfig): ConfigEntry {
  const { doc: documentation } = definition;
  const type = isSecret(definition.type) ? 'password' : definition.type.kind;
  return ConfigEntry.create({ name, value, source, type, documentation, readOnly: isReadOnly });
}
