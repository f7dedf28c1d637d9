import { Inject, Injectable } from '@nestjs/common';
import { encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import { reshareRequest } from '@wardkeep/operator';
import {
  type CardBundle,
  CEREMONY_API,
  checkResponse,
  cosignConfig,
  indexNewcomers,
  Membership,
  namesWithoutSuite2,
  parseCardBundle,
  type PeerResult,
  type ProposedSuccessor,
  proposeSuccessor,
  successorSize,
  suiteOf,
  verifyCard,
  verifyUrlAnnouncement,
  withSignatureRequest,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { defineProblems, fromInput } from '../../../platform/problem/index.js';
import { SOFTWARE_VERSION } from '../../membership/software-version.js';
import { FederationService } from '../../membership/federation.service.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { KemKeyService } from '../../peers/kem-key.service.js';
import { NodeClient } from '../../peers/node.client.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { findAdvice, isPeerFailure, PeerUnverifiedError } from '../../peers/transport.js';
import { floorProblem, requireCardsAtFloor } from '../../peers/version-floor.service.js';

/** Explanations for the error codes of a node that cannot join. */
const UNFIT = {
  ALREADY_SEALED: 'is already in a federation: a joining guardian needs a new node',
  EPOCH_REFUSED: 'was invited too often: a joining guardian needs a new node',
} as const;

const successorProblem = defineProblems<
  keyof typeof UNFIT | 'CARD_NOT_INCLUDED' | 'GUARDIAN_ABSENT' | 'GUARDIAN_UNKNOWN' | 'QUORUM_ABSENT'
>({
  ALREADY_SEALED: 409,
  CARD_NOT_INCLUDED: 422,
  /** The node will not create keys for this epoch: it is out of range, or the node has keys for too many. */
  EPOCH_REFUSED: 409,
  /** A guardian of the next epoch is unreachable. */
  GUARDIAN_ABSENT: 409,
  /** The federation has no guardian with this index. */
  GUARDIAN_UNKNOWN: 404,
  /** Too few guardians are available to agree to a reshare. */
  QUORUM_ABSENT: 409,
});

const TIMEOUT_MS = 10_000;

/** Builds the next epoch's config. Every guardian that stays or joins must be online to generate new keys. */
@Injectable()
export class SuccessorService {
  constructor(
    private readonly federation: FederationService,
    private readonly own: OwnCardService,
    private readonly peers: PeerClient,
    private readonly nodes: NodeClient,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly peerStatus: PeerStatusService,
    @Inject(RNG) private readonly rng: Rng,
    private readonly kemKeys: KemKeyService,
  ) {}

  /**
   * Collects the next-epoch keys and signs a first version of the successor config.
   *
   * @returns The config, its guardians' cards, and the time of signing.
   * @throws ProblemError GUARDIAN_UNKNOWN, QUORUM_ABSENT, GUARDIAN_ABSENT, GUARDIAN_OUTDATED, ALREADY_SEALED, EPOCH_REFUSED, and as
   *   `proposeSuccessor`.
   */
  async propose(request: z.output<typeof reshareRequest>, membership: Membership, epoch: number) {
    const { current } = membership;
    const unknown = request.leaving.find((index) => !current.guardians.some((guardian) => guardian.index === index));
    if (unknown !== undefined)
      throw successorProblem(
        'GUARDIAN_UNKNOWN',
        `cannot remove guardian ${String(unknown)}: the federation has no such guardian`,
      );
    const { index } = this.federation.self(membership);
    const staying = current.guardians.filter((guardian) => !request.leaving.includes(guardian.index));
    const available =
      staying.length + request.leaving.filter((leaving) => !this.peerStatus.isUnreachable(leaving)).length;
    if (available < membership.size.approvalThreshold)
      throw successorProblem(
        'QUORUM_ABSENT',
        `${String(membership.size.approvalThreshold)} guardians must agree, but only ${String(available)} are available: restore others first`,
      );
    const members = await Promise.all(
      staying.map(async (each) => ({ index: each.index, ...(await this.cardOfMember(each.index, epoch)) })),
    );
    const cards = await fromInput(() => request.joining.map(parseCardBundle));
    const newcomers = await Promise.all(cards.map((bundle) => this.#cardOfNewcomer(bundle, epoch)));
    const guardians = [...members, ...(await fromInput(() => indexNewcomers(newcomers, membership)))];
    requireCardsAtFloor(guardians);
    if (request.requireSuite2 === true || suiteOf(current) === 'wardkeep-2') requireSuite2(guardians);
    const key = this.keystore.signingKey(current.epoch);
    const generation = this.keystore.generationOf(current.epoch);
    const now = this.clock.now();
    const successor = await fromInput(() => {
      const { recoverThreshold, approvalThreshold } = successorSize(membership.size, guardians.length, request);
      const afterTheft = request.reason === 'theft' ? ({ afterTheft: true } as const) : {};
      const proposal = { epoch, guardians, recoverThreshold, approvalThreshold, issuedAt: now, ...afterTheft };
      return proposeSuccessor(proposal, membership, { index, generation, key });
    });
    return { successor, guardians, now };
  }

  /**
   * Signs the successor config with this guardian's current key and, if it stays, with its next-epoch key.
   *
   * @throws ProblemError CARD_NOT_INCLUDED.
   */
  async cosign(successor: ProposedSuccessor) {
    const membership = await this.federation.current();
    const { epoch } = membership.current;
    const { index } = this.federation.self(membership);
    const isNext = this.federation.findSelf(successor)?.index === index;
    if (!isNext && successor.guardians.some((guardian) => guardian.index === index))
      throw successorProblem(
        'CARD_NOT_INCLUDED',
        'the proposal lists this guardian with keys that this node does not have',
      );
    const keys = [epoch, ...(isNext ? [successor.epoch] : [])].map((each) => this.keystore.signingKey(each));
    const own = new Set(keys.map(({ publicKey }) => encodeBase64url(publicKey)));
    const { signatures } = keys.reduce(cosignConfig, successor).statement;
    return signatures.filter((each) => own.has(each.key));
  }

  /** Fetches the X-Wing keys that this node must hold before it signs. `cards` supply addresses that are not stored yet. */
  async requireKeys(successor: ProposedSuccessor, cards: readonly CardBundle[] = []): Promise<void> {
    const announced = cards.map(({ announcement }) => announcement);
    await this.kemKeys.get(successor, announced);
  }

  async cardOfMember(index: number, epoch: number): Promise<CardBundle> {
    if (index === this.federation.self(await this.federation.current()).index) return this.own.prepareNextEpoch(epoch);
    const todo = 'must generate new keys to stay: wait for it, or remove it';
    return fetchCard(
      () => this.peers.call(index, 'nextEpochKeys', { epoch }, { timeoutMs: TIMEOUT_MS }),
      `guardian ${String(index)} is not responding and ${todo}`,
      { index },
    );
  }

  /** The key in the card that the newcomer's operator handed over must sign the response with the new card. */
  #cardOfNewcomer({ card, announcement }: CardBundle, epoch: number): Promise<CardBundle> {
    const { path } = CEREMONY_API.newcomerKeys;
    const { name, signer } = card.body;
    return fetchCard(async () => {
      const body = withSignatureRequest({ epoch }, signer.key, this.rng);
      try {
        return await this.nodes.request(announcement.body.urls, CEREMONY_API.newcomerKeys, body, {
          timeoutMs: TIMEOUT_MS,
          isAuthentic: (received) => checkResponse({ path, body }, received, [signer.key]) === 'valid',
        });
      } catch (cause) {
        const code = findAdvice(cause) ?? '';
        if (isUnfit(code)) throw successorProblem(code, `${name} ${UNFIT[code]}`);
        // Without a new card, the one that was handed over is all that tells the release.
        requireCardsAtFloor([{ card }]);
        if (cause instanceof PeerUnverifiedError && code === '')
          throw successorProblem(
            'GUARDIAN_ABSENT',
            `the node at the address of ${name} does not match the card: ask for its current card`,
          );
        throw cause;
      }
    }, `${name} is not responding as a node that can join: start it and check its address`);
  }
}

/** A guardian at the floor can be set to offer only suite 1. */
function requireSuite2(guardians: readonly CardBundle[]): void {
  const names = namesWithoutSuite2(guardians);
  if (names.length > 0)
    throw floorProblem(
      'GUARDIAN_OUTDATED',
      `${names.join(', ')} must upgrade to Wardkeep ${SOFTWARE_VERSION} or later to offer suite 2`,
    );
}

const isUnfit = (code: string): code is keyof typeof UNFIT => Object.hasOwn(UNFIT, code);

async function fetchCard(
  request: () => Promise<PeerResult<'nextEpochKeys'>>,
  detail: string,
  extras = {},
): Promise<CardBundle> {
  try {
    const { card: text, announcement } = await request();
    const card = verifyCard(text);
    return { card, announcement: verifyUrlAnnouncement(announcement, card.body.signer.key) };
  } catch (cause) {
    if (!isPeerFailure(cause)) throw cause;
    throw successorProblem('GUARDIAN_ABSENT', detail, extras);
  }
}
