/** Prefix of IPv4 addresses on sockets that accept IPv6 as well. */
const MAPPED = '0:0:0:0:0:ffff:';

/**
 * Returns the same text for all spellings of an IP address: `::1` and `0:0:0:0:0:0:0:1` are equal, and so are
 * `::ffff:10.0.0.1` and `10.0.0.1`. The address must be valid.
 */
export function canonicalIp(address: string): string {
  if (!address.includes(':')) return address;
  const [head = '', tail] = address.toLowerCase().split('::');
  const first = groupsOf(head);
  const last = groupsOf(tail ?? '');
  const zeros = Array.from({ length: tail === undefined ? 0 : 8 - first.length - last.length }, () => 0);
  const groups = [...first, ...zeros, ...last];
  const text = groups.map((group) => group.toString(16)).join(':');
  if (!text.startsWith(MAPPED)) return text;
  return groups
    .slice(-2)
    .flatMap((group) => [Math.floor(group / 256), group % 256])
    .join('.');
}

function groupsOf(text: string): number[] {
  if (text === '') return [];
  return text.split(':').flatMap((group) => {
    if (!group.includes('.')) return [Number.parseInt(group, 16)];
    const [a = 0, b = 0, c = 0, d = 0] = group.split('.').map(Number);
    return [a * 256 + b, c * 256 + d];
  });
}

/** Returns the canonical host of a peer. An IPv6 address may come with or without brackets, and with a zone. */
export function peerHost(peer: string): string {
  return canonicalIp(peer.slice(0, peer.lastIndexOf(':')).replace(/^\[|%.*$|\]$/g, ''));
}
