/** The worker's side of the browser client. */
import { discardBytes, type SecretBytes } from '@wardkeep/crypto/internal';
import { expose, wrap } from 'comlink';
import type { ClientContext } from '../core/index.js';
import { decodeValue } from './channel/codec.js';
import { type ChannelEnd, type PageApi, toEndpoint, toMessage, type WorkerApi } from './channel/rpc.js';
import { BrowserError } from './errors.js';
import { type CallContext, perform } from './perform.js';
import type { BrowserStore } from './store/browser-store.js';

/** The functions are first called within an operation, so that the page gets their errors. */
interface ServeOptions {
  readonly openStore: () => BrowserStore;
  readonly isModern: () => Promise<boolean>;
  /** Overrides the default `fetch` transport. */
  readonly transport?: ClientContext['transport'];
}

/** Runs the operations that the page requests, and wipes the secrets in their arguments afterwards. */
export function serveClient(end: ChannelEnd, { openStore, isModern, transport }: ServeOptions): void {
  const page = wrap<PageApi>(toEndpoint(end));
  const running = new Map<number, AbortController>();
  let store: BrowserStore | undefined;
  let modern: Promise<boolean> | undefined;
  const api: WorkerApi = {
    async run(id, operation, { value }) {
      const controller = new AbortController();
      running.set(id, controller);
      const secrets: SecretBytes[] = [];
      try {
        const args = decodeValue(value, (secret) => secrets.push(secret)) as readonly unknown[];
        store ??= openStore();
        modern ??= isModern();
        if (!(await modern)) throw new BrowserError('BROWSER_OUTDATED', 'this browser is too old: update it');
        const context: CallContext = {
          store,
          ...(transport && { transport }),
          signal: controller.signal,
          onProgress: (event) => void page.progress(id, event),
          onSecrets: (opened, doubt) => void page.secrets(id, toMessage(opened), doubt),
        };
        return toMessage(await perform(context, operation, args));
      } catch (error) {
        return toMessage(error, true);
      } finally {
        for (const secret of secrets) discardBytes(secret.reveal());
        running.delete(id);
      }
    },
    abort: (id) => running.get(id)?.abort(),
  };
  expose(api, toEndpoint(end));
}
