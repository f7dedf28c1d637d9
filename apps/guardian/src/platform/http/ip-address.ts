import { isIP } from 'node:net';
import ipaddr, { type IPv4, type IPv6 } from 'ipaddr.js';

/** Parses an IP address without its zone. An IPv4-mapped address becomes IPv4. Returns null for any other text. */
export function findAddress(text: string): IPv4 | IPv6 | null {
  const [address = ''] = text.split('%');
  // The library would also read `0x7f.1`, and would take `::127.0.0.1` for the IPv4 address, which it is not.
  return isIP(address) === 0 ? null : ipaddr.process(address.replace(/^::(?=\d+\.)/, '0::'));
}

export const isIPv6 = (address: IPv4 | IPv6): address is IPv6 => address.kind() === 'ipv6';

/** IANA assigns public IPv6 addresses only from this block. */
const GLOBAL_UNICAST = ipaddr.IPv6.parseCIDR('2000::/3');

/** Whether a text is an address outside all ranges of the IANA special-purpose registries. */
export function isPublicAddress(text: string): boolean {
  const address = findAddress(text);
  return address?.range() === 'unicast' && (!isIPv6(address) || address.match(GLOBAL_UNICAST));
}
