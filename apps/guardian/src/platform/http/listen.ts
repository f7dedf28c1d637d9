import type { Server } from 'node:net';
import { StartError } from '../start-error.js';
import { codeOf, toStartError } from '../system-fault.js';

/**
 * Binds a server, and returns its TCP port, or 0 for a Unix socket.
 *
 * @param name - Names the listener in errors.
 * @throws StartError `PORT_IN_USE`, `ADDRESS_UNAVAILABLE`, `ACCESS_DENIED`.
 */
export async function listen(
  server: Server,
  name: string,
  where: { readonly host: string; readonly port: number } | { readonly path: string },
): Promise<number> {
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause) => reject(toListenError(name, cause)));
    server.listen(where, resolve);
  });
  const address = server.address();
  return typeof address === 'object' ? (address?.port ?? 0) : 0;
}

/** Converts a listen failure into an error with advice for the operator. */
function toListenError(name: string, cause: Error): Error {
  switch (codeOf(cause)) {
    case 'EADDRINUSE':
      return new StartError('PORT_IN_USE', `port of the ${name} listener is used by another program`, { cause });
    case 'EADDRNOTAVAIL':
    case 'EAFNOSUPPORT':
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return new StartError('ADDRESS_UNAVAILABLE', `host of the ${name} listener is not an address of this machine`, {
        cause,
      });
    case 'EACCES': {
      const what = 'ports below 1024 need root or CAP_NET_BIND_SERVICE, and a socket needs a writable folder';
      return new StartError('ACCESS_DENIED', `${name} listener cannot open: ${what}`, { cause });
    }
    default:
      return toStartError(cause, `${name} listener cannot open`);
  }
}
