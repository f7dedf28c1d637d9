import { isIP } from 'node:net';
import { isLoopback, type NodeFile } from '../../platform/config/node-config.js';

type Addresses = Pick<NodeFile, 'admin' | 'adminUrl' | 'internetAdmin' | 'publicUrl' | 'tls'>;

/** @param page - A route of the admin app, such as `/conditions`. */
export function adminLink(file: Addresses, page: string): string {
  return new URL(`#${page}`, file.internetAdmin?.url ?? file.adminUrl ?? listenerUrl(file)).href;
}

/** An SSH tunnel or a container's published port keeps the port's number, because the listener checks it in `Host`. */
function listenerUrl({ admin: { host, port }, publicUrl, tls }: Addresses): string {
  if (tls !== undefined && !isLoopback(host)) return `https://${new URL(publicUrl).hostname}:${String(port)}`;
  // Browsers offer passkeys on `localhost`, but not on an IP address.
  if (isLoopback(host) || host === '0.0.0.0' || host === '::') return `http://localhost:${String(port)}`;
  return `http://${isIP(host) === 6 ? `[${host}]` : host}:${String(port)}`;
}
