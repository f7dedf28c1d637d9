import { type ClientContext, TransportError } from '@wardkeep/client/internal';
import type { Federation } from './federation.js';
import { sleep } from './virtual-time.js';

/** How much later than at its nearest guardian a phone's requests arrive at each further one. */
const STAGGER_MS = 40;

/** A device on a line of its own. */
export class Phone {
  readonly context: ClientContext;
  /** Requests that the line loses, by their path and the position of their guardian. */
  loses: (path: string, guardian: number) => boolean = () => false;

  /** @param nearest - the position of the guardian whom its requests reach first; they then go round */
  constructor(federation: Federation, nearest = 0) {
    const device = federation.site.network.device();
    const send: ClientContext['transport']['send'] = async (request) => {
      const { origin, pathname } = new URL(request.url);
      const { guardians } = federation;
      const at = guardians.findIndex(({ url }) => url === origin);
      if (this.loses(pathname, at)) throw new TransportError('failed');
      await sleep(STAGGER_MS * ((at + nearest * (guardians.length - 1)) % guardians.length));
      return device.transport.send(request);
    };
    this.context = { ...device, transport: { send } };
  }
}
