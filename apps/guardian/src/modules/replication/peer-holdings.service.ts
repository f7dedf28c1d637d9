import { Injectable } from '@nestjs/common';
import { type LruCache, lruCache } from '@wardkeep/crypto/internal';

/** Ids kept for each peer. A forgotten one only costs an offer. */
const MAX_IDS = 128;

/**
 * Remembers which statements each peer has lately said that it holds, so that they are not offered to it. A peer speaks only
 * for itself, as in its response to an offer, so a lie withholds nothing from anyone else.
 */
@Injectable()
export class PeerHoldingsService {
  readonly #ids = new Map<number, LruCache<string, true>>();

  /** @param ids - From a request that the peer has signed. */
  note(peer: number, ids: readonly string[]): void {
    const held = this.#ids.get(peer) ?? lruCache<string, true>(MAX_IDS);
    this.#ids.set(peer, held);
    for (const id of ids.slice(-MAX_IDS)) held.set(id, true);
  }

  holds(peer: number, id: string): boolean {
    return this.#ids.get(peer)?.has(id) === true;
  }
}
