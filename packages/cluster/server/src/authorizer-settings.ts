import { isIpAddress, isSubnet } from '@moldau/base';
import type { AuthorizerSettings } from '@moldau/broker';
import { isPrincipal } from '@moldau/metadata';
import { allOf, demand, eachOf, type Settings, splitPrincipals } from '@moldau/settings';

const STANDARD = 'org.apache.kafka.metadata.authorizer.StandardAuthorizer';
/** The last one is Kafka's authorizer for ZooKeeper, which has the same rules. */
const NAMES: readonly string[] = [STANDARD, 'StandardAuthorizer', 'kafka.security.authorizer.AclAuthorizer'];

/** Returns undefined if the broker checks no ACLs. @throws ConfigError */
export function authorizerSettings(settings: Settings): AuthorizerSettings | undefined {
  const name = settings.text('authorizer.class.name');
  if (name === undefined) return undefined;
  const [superUsers, trustedProxies] = allOf(
    () => superUsersOf(settings),
    () => trustedProxiesOf(settings),
    () =>
      demand(
        NAMES.includes(name),
        `authorizer.class.name: ${JSON.stringify(name)} is not built in, and Moldau loads no classes. Use ${STANDARD}`,
      ),
  );
  return { superUsers, allowsIfNoAclFound: settings.flag('allow.everyone.if.no.acl.found'), trustedProxies };
}

function superUsersOf(settings: Settings): Set<string> {
  const users = splitPrincipals(settings.text('super.users')).filter((each) => each !== '');
  // The names of certificates contain commas, so only a comma before another principal is a mistake.
  eachOf(users, (each) =>
    demand(
      isPrincipal(each) && !/,\s*(User|Group):/.test(each),
      `super.users: ${JSON.stringify(each)} is not a principal. Write them as User:admin;Group:ops`,
    ),
  );
  return new Set(users);
}

function trustedProxiesOf(settings: Settings): string[] | undefined {
  const proxies = settings
    .text('trusted.proxies')
    ?.split(',')
    .map((each) => each.trim())
    .filter((each) => each !== '');
  eachOf(proxies ?? [], (each) =>
    demand(
      isIpAddress(each) || isSubnet(each),
      `trusted.proxies: ${JSON.stringify(each)} is neither an IP address nor a subnet. Write them as 10.0.0.5,10.1.0.0/24`,
    ),
  );
  return proxies;
}

/** Returns the settings that suggest a protected broker, but have no effect without an authorizer. */
export function idleAuthorizerSettings(settings: Settings): string[] {
  if (settings.text('authorizer.class.name') !== undefined) return [];
  return ['super.users', 'allow.everyone.if.no.acl.found', 'trusted.proxies'].filter(
    (name) => settings.given(name) !== undefined,
  );
}
