import { BlockList, isIP } from 'node:net';
import type { NodeFile } from '../config/node-config.js';
import type { Log } from '../logging/logger.js';

type ProxySettings = Pick<NodeFile, 'behindProxy' | 'trustedProxies'>;

/** Loopback, and the networks of a LAN, of containers and of VPNs. No stranger on the internet connects from these. */
const NEARBY = ['127.0.0.0/8', '::1', '10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10', 'fc00::/7'];

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 4 ? 'ipv4' : 'ipv6');

/** @returns A test of whether a connection's remote address is a trusted proxy. A closed connection has no address. */
export function matchProxies({ behindProxy, trustedProxies }: ProxySettings): (address: string | undefined) => boolean {
  const entries = trustedProxies ?? (behindProxy ? NEARBY : []);
  const list = new BlockList();
  for (const entry of entries) {
    const [address = '', prefix] = entry.split('/');
    if (prefix === undefined) list.addAddress(address, familyOf(address));
    else list.addSubnet(address, Number(prefix), familyOf(address));
  }
  return (address) => entries.length > 0 && address !== undefined && list.check(address, familyOf(address));
}

/** @returns Express's `trust proxy` setting. It trusts one hop, because a client can write every earlier one. */
export function trustProxy(settings: ProxySettings, log: Log): (address: string | undefined, hop: number) => boolean {
  const isProxy = matchProxies(settings);
  let mayWarn = settings.behindProxy;
  return (address, hop) => {
    if (hop > 0) return false;
    if (isProxy(address)) return true;
    if (mayWarn && address !== undefined) {
      mayWarn = false;
      log.warn('a request did not come from a trusted proxy: if it came from yours, list it in trustedProxies');
    }
    return false;
  };
}
