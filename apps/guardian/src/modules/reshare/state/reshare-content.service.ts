import { Inject, Injectable } from '@nestjs/common';
import {
  decodeBase64url,
  encodeBase64url,
  generateKemKeyPair,
  type Rng,
  sha256,
  utf8,
} from '@wardkeep/crypto/internal';
import {
  openAnswer,
  type PeerBody,
  type PeerResult,
  type PeerRoute,
  type ReshareRecord,
  sealedAnswerBody,
} from '@wardkeep/protocol/internal';
import { Database, type Tx } from '../../../platform/database/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { RNG } from '../../../platform/clock/rng.js';
import { DOWNLOAD } from '../../peers/node.client.js';
import { PeerClient } from '../../peers/peer.client.js';
import { isPeerFailure } from '../../peers/transport.js';
import { ReshareContentRepository } from './reshare-content.repository.js';

/** The content address of a text: SHA-256, base64url. */
export const nameOf = (text: string): string => encodeBase64url(sha256(utf8(text)));

/** Not a digest, so that no request for other content reaches an answer's row. */
const answerName = (digest: string): string => `answer/${digest}`;
const answerContext = (reshareId: string, digest: string): string => `reshare_contents/text/${reshareId}/${digest}`;

/** Obtains the dealings, parcels, answers and freeze lists that statements refer to. */
@Injectable()
export class ReshareContentService {
  constructor(
    private readonly db: Database,
    private readonly contents: ReshareContentRepository,
    private readonly peers: PeerClient,
    private readonly keystore: Keystore,
    @Inject(RNG) private readonly rng: Rng,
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

  /** Like {@link obtain}, for the answer to a complaint, which is secret. */
  async obtainAnswer(record: ReshareRecord, digest: string, from: readonly number[]): Promise<string | null> {
    const own = await this.findAnswer(record, digest);
    if (own !== null) return own;
    for await (const text of this.#requestAnswers(record, digest, [...new Set(from)])) {
      if (text === null || nameOf(text) !== digest) continue;
      await this.db.write((tx) => this.saveAnswer(tx, record, text));
      return text;
    }
    return null;
  }

  /** Encrypts under the old epoch's key, which is erased first. A newcomer has only the successor's. */
  async saveAnswer(tx: Tx, { id, membership: { current }, proposal }: ReshareRecord, text: string): Promise<void> {
    const { epoch } = this.keystore.opensEpoch(current.epoch) ? current : proposal.successor;
    const digest = nameOf(text);
    const sealed = this.keystore.encryptAtRest(epoch, answerContext(id, digest), utf8(text));
    await this.contents.save(tx, id, answerName(digest), `${String(epoch)}.${encodeBase64url(sealed)}`);
  }

  async findAnswer({ id }: ReshareRecord, digest: string): Promise<string | null> {
    const stored = await this.contents.find(answerName(digest), id);
    // An open reshare can hold answers in plaintext, under their digest.
    if (stored === null) return this.contents.find(digest, id);
    const [epoch, sealed = ''] = stored.split('.');
    if (!this.keystore.opensEpoch(Number(epoch))) return null;
    return this.keystore.decryptTextAtRest(Number(epoch), answerContext(id, digest), decodeBase64url(sealed));
  }

  async *#requestAnswers(
    { id: reshareId, proposal }: ReshareRecord,
    digest: string,
    from: readonly number[],
  ): AsyncGenerator<string | null> {
    const keyPair = generateKemKeyPair(this.rng);
    const request = sealedAnswerBody.parse({ reshareId, digest, key: encodeBase64url(keyPair.publicKey) });
    for (const index of from) {
      const data = await this.#post(index, 'sealedAnswer', request);
      if (data !== undefined) yield await openAnswer(proposal.successor, request, keyPair, data.sealed);
    }
  }

  async #request(index: number, name: string): Promise<string | null> {
    return (await this.#post(index, 'reshareContent', { name }))?.text ?? null;
  }

  async #post<Name extends PeerRoute>(
    index: number,
    route: Name,
    body: PeerBody<Name>,
  ): Promise<PeerResult<Name> | undefined> {
    try {
      return (await this.peers.safeCall(index, route, body, DOWNLOAD)).data;
    } catch (error) {
      if (isPeerFailure(error)) return undefined;
      throw error;
    }
  }
}
