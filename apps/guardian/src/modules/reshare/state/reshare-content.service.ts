import { Injectable } from '@nestjs/common';
import { encodeBase64url, sha256, utf8 } from '@wardkeep/crypto/internal';
import { reshareContentResponse } from '@wardkeep/protocol/internal';
import { Database } from '../../../platform/database/index.js';
import { DOWNLOAD } from '../../peers/node.client.js';
import { PeerClient } from '../../peers/peer.client.js';
import { isPeerFailure } from '../../peers/transport.js';
import { ReshareContentRepository } from './reshare-content.repository.js';

/** The content address of a text: SHA-256, base64url. */
export const nameOf = (text: string): string => encodeBase64url(sha256(utf8(text)));

/** Obtains the dealings, parcels and freeze lists that statements refer to. */
@Injectable()
export class ReshareContentService {
  constructor(
    private readonly db: Database,
    private readonly contents: ReshareContentRepository,
    private readonly peers: PeerClient,
  ) {}

  /**
   * Finds a text locally, or fetches it from peers and stores it.
   *
   * @param from - Guardians that may have it, the most likely first.
   * @param isRight - Verifies a text against its name. A peer that sends another text is skipped.
   * @returns Null if no guardian supplies it now.
   */
  async obtain(
    reshareId: string,
    name: string,
    from: readonly number[],
    isRight: (text: string) => boolean = (text) => nameOf(text) === name,
  ): Promise<string | null> {
    const own = await this.contents.find(name, reshareId);
    if (own !== null) return own;
    // A local copy under another reshare is stored again, because it will be deleted with that reshare.
    for (const index of [null, ...from]) {
      const text = index === null ? await this.contents.find(name) : await this.#request(index, name);
      if (text === null || !isRight(text)) continue;
      await this.db.write((tx) => this.contents.save(tx, reshareId, name, text));
      return text;
    }
    return null;
  }

  async #request(index: number, name: string): Promise<string | null> {
    try {
      const response = await this.peers.post(index, '/peer/v1/reshare/content', { name }, DOWNLOAD);
      return reshareContentResponse.safeParse(response).data?.text ?? null;
    } catch (error) {
      if (isPeerFailure(error)) return null;
      throw error;
    }
  }
}
