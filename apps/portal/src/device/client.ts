import { type BrowserClient, startClient, type Operations } from '@wardkeep/client/browser';
import { errorCode, loadWithNotice } from '@wardkeep/ui';

type Operation = (...args: unknown[]) => Promise<unknown>;

let started: BrowserClient | null = null;

const current = (): BrowserClient => (started ??= startClient());

/** A worker whose script did not arrive reports a plain event, and one that crashed an `ErrorEvent`. */
function isNotLoaded(error: unknown): boolean {
  const { cause } = error as Error;
  return cause instanceof Event && cause.type === 'error' && !(cause instanceof ErrorEvent);
}

/** Repeats a call only if no worker can have begun it. After a crash, the next call gets a new worker. */
async function call(name: keyof Operations, args: unknown[]): Promise<unknown> {
  const { outcome } = await loadWithNotice(async () => {
    const client = current();
    const running = (client[name] as Operation)(...args);
    await running.catch((error: unknown) => {
      if (errorCode(error) !== 'WORKER_FAILED') return;
      if (started === client && (error as Error).cause instanceof Event) started = null;
      if (isNotLoaded(error)) throw error;
    });
    return { outcome: running };
  });
  return outcome;
}

let facade: BrowserClient | null = null;

/** The page's single client, started in a worker on first use. Its calls wait until the worker has loaded. */
export function portalClient(): BrowserClient {
  if (facade !== null) return facade;
  const names = Object.keys(current()) as (keyof Operations)[];
  const operations = Object.fromEntries(names.map((name) => [name, (...args: unknown[]) => call(name, args)]));
  facade = {
    ...(operations as unknown as BrowserClient),
    onStateChange: (listener) => current().onStateChange(listener),
    close: () => current().close(),
  };
  return facade;
}

/** Argon2id runs in the worker, which has a content security policy of its own. */
export const checkWorker = (): Promise<void> => portalClient().checkWebAssembly();
