import { setImmediate } from 'node:timers/promises';
import { Inject, Injectable } from '@nestjs/common';
import { encodeBase64url, type Rng } from '@wardkeep/crypto/internal';
import { reshareRequest } from '@wardkeep/operator';
import {
  type CardBundle,
  CEREMONY_API,
  checkResponse,
  cosignConfig,
  findKemDigest,
  hasGuardian,
  indexNewcomers,
  isCommitWithoutSpare,
  Membership,
  namesWithoutSuite2,
  parseCardBundle,
  type PeerResult,
  type ProposedSuccessor,
  proposeSuccessor,
  successorSize,
  suiteOf,
  supportsFeature,
  verifyCard,
  verifyUrlAnnouncement,
  withSignatureRequest,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { defineProblems, fromInput } from '../../../platform/problem/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { OwnCardService } from '../../membership/own-card.service.js';
import { KemKeyService } from '../../peers/kem-key.service.js';
import { NodeClient } from '../../peers/node.client.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { PeerClient } from '../../peers/peer.client.js';
import { findAdvice, isPeerFailure, PeerUnverifiedError } from '../../peers/transport.js';
import { Database } from '../../../platform/database/index.js';
import { findBody, isIntact } from '../../backups/storage/stored-backup.js';
import { StatementRepository } from '../../statements/statement.repository.js';

/** Explanations for the error codes of a node that cannot join. */
const UNFIT = {
  ALREADY_SEALED: 'is already in a federation: a joining guardian needs a new node',
  EPOCH_REFUSED: 'was invited too often: a joining guardian needs a new node',
} as const;

const successorProblem = defineProblems<
  | keyof typeof UNFIT
  | 'CARD_NOT_INCLUDED'
  | 'GUARDIAN_ABSENT'
  | 'GUARDIAN_OUTDATED'
  | 'GUARDIAN_UNKNOWN'
  | 'NEWCOMER_OUTDATED'
  | 'QUORUM_ABSENT'
>({
  ALREADY_SEALED: 409,
  CARD_NOT_INCLUDED: 422,
  /** The node will not create keys for this epoch: it is out of range, or the node has keys for too many. */
  EPOCH_REFUSED: 409,
  /** A guardian of the next epoch is unreachable. */
  GUARDIAN_ABSENT: 409,
  /** The next epoch must have suite 2, and one of its guardians does not offer it. */
  GUARDIAN_OUTDATED: 409,
  /** The federation has no guardian with this index. */
  GUARDIAN_UNKNOWN: 404,
  /** A joining guardian's release would reject backups that were made without a spare. It must upgrade to 0.13 or later. */
  NEWCOMER_OUTDATED: 409,
  /** Too few guardians are available to agree to a reshare. */
  QUORUM_ABSENT: 409,
});

const TIMEOUT_MS = 10_000;
const COMMITS_PER_PAGE = 200;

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
    private readonly db: Database,
    private readonly statements: StatementRepository,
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

  /** @throws ProblemError NEWCOMER_OUTDATED if a newcomer could not verify a stored commit, which would stall the reshare. */
  async requireFitNewcomers({ guardians }: ProposedSuccessor): Promise<void> {
    const membership = await this.federation.current();
    const outdated = guardians
      .filter(({ index }) => !hasGuardian(membership.current, index))
      .filter(({ card }) => !supportsFeature(card.body.softwareVersion, 'noSpare'));
    if (outdated.length === 0 || !(await this.#hasCommitWithoutSpare(membership))) return;
    const names = outdated.map(({ name }) => name).join(', ');
    throw successorProblem(
      'NEWCOMER_OUTDATED',
      `${names} must upgrade to Wardkeep 0.13 or later to hold these backups`,
    );
  }

  /** Replaced versions count too, because their commits stay in the backup's record. */
  async #hasCommitWithoutSpare(membership: Membership): Promise<boolean> {
    for (let after: number | undefined = 0; after !== undefined;) {
      const page = await this.statements.listAfter(this.db, ['commit'], after, COMMITS_PER_PAGE);
      const bodies = page.filter(isIntact).map(({ text }) => findBody(text));
      if (bodies.some((body) => body?.type === 'commit' && isCommitWithoutSpare(body, membership))) return true;
      after = page.at(-1)?.seq;
      await setImmediate();
    }
    return false;
  }

  async cardOfMember(index: number, epoch: number): Promise<CardBundle> {
    if (index === this.federation.self(await this.federation.current()).index) return this.own.prepareNextEpoch(epoch);
    const todo = 'must generate new keys to stay: wait for it, or remove it';
    return fetchCard(
      (mustSign) => this.peers.call(index, 'nextEpochKeys', { epoch }, { timeoutMs: TIMEOUT_MS, mustSign }),
      `guardian ${String(index)} is not responding and ${todo}`,
      { index },
    );
  }

  /** The key in the card that the newcomer's operator handed over must sign the response with the new card. */
  #cardOfNewcomer({ card, announcement }: CardBundle, epoch: number): Promise<CardBundle> {
    const { path } = CEREMONY_API.newcomerKeys;
    const { name, signer } = card.body;
    return fetchCard(async (mustSign) => {
      const signs = mustSign || findKemDigest(card) !== null;
      const body = signs ? withSignatureRequest({ epoch }, signer.key, this.rng) : { epoch };
      try {
        return await this.nodes.request(announcement.body.urls, CEREMONY_API.newcomerKeys, body, {
          timeoutMs: TIMEOUT_MS,
          isAuthentic: (received) => !signs || checkResponse({ path, body }, received, [signer.key]) === 'valid',
        });
      } catch (cause) {
        const code = findAdvice(cause) ?? '';
        if (cause instanceof PeerUnverifiedError && code === '')
          throw successorProblem(
            'GUARDIAN_ABSENT',
            `the node at the address of ${name} does not match the card: ask for its current card`,
          );
        throw isUnfit(code) ? successorProblem(code, `${name} ${UNFIT[code]}`) : cause;
      }
    }, `${name} is not responding as a node that can join: start it and check its address`);
  }
}

/** Judges the new cards, because a reported version can be stale and a node can be set to offer suite 1. */
function requireSuite2(guardians: readonly CardBundle[]): void {
  const names = namesWithoutSuite2(guardians);
  if (names.length > 0) throw successorProblem('GUARDIAN_OUTDATED', `suite 2 is not offered by ${names.join(', ')}`);
}

const isUnfit = (code: string): code is keyof typeof UNFIT => Object.hasOwn(UNFIT, code);

/** A node that offers suite 2 can sign, so such a card is taken only from a signed response, also before the switch. */
async function fetchCard(
  request: (mustSign: boolean) => Promise<PeerResult<'nextEpochKeys'>>,
  detail: string,
  extras = {},
): Promise<CardBundle> {
  const ask = async (mustSign: boolean): Promise<CardBundle> => {
    const { card: text, announcement } = await request(mustSign);
    const card = verifyCard(text);
    return { card, announcement: verifyUrlAnnouncement(announcement, card.body.signer.key) };
  };
  try {
    const offered = await ask(false);
    return findKemDigest(offered.card) === null ? offered : await ask(true);
  } catch (cause) {
    if (!isPeerFailure(cause)) throw cause;
    throw successorProblem('GUARDIAN_ABSENT', detail, extras);
  }
}
