/** Keeps the SMTP servers of tests running when a client disappears. */

interface Server {
  on(event: 'error', listener: (error: Error & { readonly code?: string }) => void): unknown;
}

/**
 * Lets a test's SMTP server outlive a node that stops in the middle of a mail. The `smtp-server` package reports the lost connection as
 * an error of the whole server, which ends the process if nobody listens. Every other error still does.
 */
export function tolerateResets(server: Server): void {
  server.on('error', (error) => {
    if (error.code !== 'ECONNRESET' && error.code !== 'EPIPE') throw error;
  });
}
