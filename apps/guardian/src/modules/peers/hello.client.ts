import { Injectable } from '@nestjs/common';
import { GUARDIAN_STATES, type ReleaseReport } from '@wardkeep/operator';
import {
  hasGuardian,
  type Membership,
  NODE_API,
  parseEnvelopeOf,
  PROTOCOL_VERSION,
  type UrlAnnouncement,
  verifyUrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { isEarlyCard } from '@wardkeep/protocol/internal/early-format';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { ignoreStorageFault, STORAGE_FAULTS, type StorageFault } from '../../platform/database/storage-fault.js';
import { AnnouncementRepository } from '../membership/announcement.repository.js';
import { verifyCardCached } from '../membership/memoized-verifiers.js';
import { NodeClient } from './node.client.js';
import { PeerRejectedError, PeerUnreachableError, type UnreachableCode } from './transport.js';

const helloVersion = NODE_API.hello.response.pick({ protocolVersion: true });
type Hello = { readonly card: string; readonly configId: string | null };

interface HelloResult {
  readonly latencyMs: number;
  /** The peer's clock minus this node's. */
  readonly clockDifferenceMs: number;
  readonly softwareVersion: string;
  readonly configId: string | null;
  /** Why the peer says that it cannot serve. */
  readonly unready?: StorageFault | 'NOT_ACTING';
  /** Null from a node without a federation. */
  readonly releases: ReleaseReport | null;
}

/** Why a probe failed. Safe to show to other guardians' operators. */
type HelloErrorCode =
  | UnreachableCode
  /** The peer's response is invalid. */
  | 'ANSWER_INVALID'
  /** The node at the peer's URL has another card than expected. */
  | 'CARD_DIFFERS'
  /** The peer runs with keys from before a reshare. */
  | 'KEYS_OUTDATED'
  /** The peer uses the early format. */
  | 'NODE_EARLY_FORMAT'
  /** The peer is sealed. */
  | 'SEALED'
  | 'VERSION_DIFFERS';

/** The node is unreachable, incompatible, or not the expected guardian. */
export class HelloError extends Error {
  override readonly name = 'HelloError';

  constructor(readonly code: HelloErrorCode) {
    super(`hello request failed with ${code}`);
  }
}

/** Probes a node's identity, version and clock through `/peer/v1/hello`. */
@Injectable()
export class HelloClient {
  constructor(
    private readonly nodes: NodeClient,
    private readonly announcements: AnnouncementRepository,
    private readonly db: Database,
    private readonly clock: Clock,
  ) {}

  /**
   * Probes a member of the federation, and checks that it has its keys of the current config.
   *
   * @throws HelloError; KEYS_OUTDATED if it knows that config but presents the card of an earlier one.
   */
  probeMember(membership: Membership, index: number, timeoutMs: number): Promise<HelloResult> {
    const { current, chain } = membership;
    const formerKeys = chain
      .slice(0, -1)
      .flatMap(({ config }) => config.guardians.filter((each) => each.index === index).map((each) => each.signingKey));
    const isOutdated = ({ card, configId }: Hello): boolean =>
      configId === current.id && hasGuardian(current, index) && isCardOf(card, formerKeys);
    return this.probe(membership.keysOfMember(index), timeoutMs, isOutdated);
  }

  /**
   * @param keys - Signing keys of the expected guardian, base64url, the current one first.
   * @param timeoutMs - Applies to each of its URLs.
   * @throws HelloError.
   */
  async probe(
    keys: readonly string[],
    timeoutMs: number,
    isOutdated?: (hello: Hello) => boolean,
  ): Promise<HelloResult> {
    const announcement = await this.announcements.findFirst(keys);
    const response = await this.nodes
      .call(announcement?.body.urls ?? [], NODE_API.hello.path, { method: 'GET', timeoutMs })
      .catch((error: unknown) => {
        if (error instanceof PeerUnreachableError) throw new HelloError(error.code);
        if (error instanceof PeerRejectedError) throw new HelloError('ANSWER_INVALID');
        throw error;
      });
    const middle = this.clock.now() - response.elapsedMs / 2;
    // The version is checked first, because other protocol versions may respond in another format.
    const version = helloVersion.safeParse(response.body);
    if (version.data !== undefined && version.data.protocolVersion !== PROTOCOL_VERSION)
      throw new HelloError('VERSION_DIFFERS');
    const hello = NODE_API.hello.response.safeParse(response.body);
    if (!hello.success) throw new HelloError('ANSWER_INVALID');
    const { card, softwareVersion, configId, time, unready, releases } = hello.data;
    if (isOutdated?.(hello.data) === true) throw new HelloError('KEYS_OUTDATED');
    if (!isCardOf(card, keys)) throw new HelloError(isEarlyCard(card) ? 'NODE_EARLY_FORMAT' : 'CARD_DIFFERS');
    if (hello.data.announcement !== announcement?.text) await this.#learn(hello.data.announcement, keys);
    // A sealed node responds to this probe, but serves nothing else.
    if (hello.data.sealed === true) throw new HelloError('SEALED');
    return {
      latencyMs: response.elapsedMs,
      clockDifferenceMs: Math.round(time - middle),
      softwareVersion,
      configId,
      releases:
        releases === undefined
          ? null
          : { ...releases, state: GUARDIAN_STATES.find((state) => state === releases.state) ?? 'unready' },
      // Only known codes pass, because a peer's reason ends up in mail.
      ...(unready !== undefined && { unready: STORAGE_FAULTS.find((code) => code === unready) ?? 'NOT_ACTING' }),
    };
  }

  /** Stores a newer announcement. An invalid one is ignored. */
  async #learn(text: string, keys: readonly string[]): Promise<void> {
    let announcement: UrlAnnouncement;
    try {
      const { signer } = parseEnvelopeOf(text, 'url-announcement').body;
      if (!keys.includes(signer.key)) return;
      announcement = verifyUrlAnnouncement(text, signer.key);
    } catch {
      return;
    }
    await this.db.write((tx) => this.announcements.save(tx, announcement)).catch(ignoreStorageFault);
  }
}

function isCardOf(text: string, keys: readonly string[]): boolean {
  try {
    return keys.includes(verifyCardCached(text).body.signer.key);
  } catch {
    return false;
  }
}
