import { Injectable, type OnModuleInit } from '@nestjs/common';
import { decodeBase64url } from '@wardkeep/crypto/internal';
import {
  type Guardian,
  hasGuardian,
  LIMITS,
  type Membership,
  PEER_API,
  PEER_HEADER,
  PROTOCOL_VERSION,
  type SealedConfig,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { type Admitted, type AuthenticationRequest, AuthenticationService } from '../../platform/http/index.js';
import { Keystore } from '../../platform/keystore/keystore.js';
import { NonceRepository } from '../../platform/nonces/nonce.repository.js';
import { defineProblems } from '../../platform/problem/index.js';
import { FederationService } from '../membership/federation.service.js';
import { federationProblem } from '../membership/membership-problems.js';
import { isSignedPeerRequest, parsePeerHeader, type PeerHeader, versionOfPeerHeader } from './peer-header.js';
import { PeerStatusService } from './peer-status.service.js';

const peerProblem = defineProblems({
  /** The two guardians' clocks differ by more than the tolerated skew. */
  PEER_CLOCK_SKEW: 401,
  /** The peer request is a replay. */
  PEER_NONCE_USED: 401,
  /** The request is not signed by a guardian of this federation. */
  PEER_UNAUTHENTICATED: 401,
  /** The peer uses another protocol version. */
  PROTOCOL_VERSION_DIFFERS: 409,
});

/** An authenticated guardian of this federation. */
export interface PeerCaller {
  readonly kind: 'peer';
  readonly index: number;
  readonly guardian: Guardian;
  /** Whether it is in none of the configs in use. It then receives only statements about the federation itself. */
  readonly isGone: boolean;
}

type PeerSender = {
  readonly config: SealedConfig;
  readonly guardian: Guardian;
  /** Whether it signed with the key of a superseded instance. */
  readonly isSuperseded: boolean;
  /** This node's key that the request was addressed to. */
  readonly recipientKey: string;
};

const PULL = PEER_API.pull.path;
/** Requests without side effects, whose nonces need not be stored on disk. */
const READ_ONLY_PATHS: ReadonlySet<string> = new Set([PULL, PEER_API.offer.path, PEER_API.quorumRead.path]);
const SKEW_MS = LIMITS.clockSkewSeconds * 1000;
/** How many configs back a guardian may still pull. Each one adds signature checks. */
const MAX_FORMER_CONFIGS = 8;

/**
 * Authenticates peer requests before their body is read. The signature must be a guardian's and cover this recipient,
 * the path and the body digest. The timestamp must be within 60 s of this node's clock, and the nonce unused.
 */
@Injectable()
export class PeerAuthService implements OnModuleInit {
  #wasCalled = false;

  constructor(
    private readonly authentication: AuthenticationService,
    private readonly federation: FederationService,
    private readonly keystore: Keystore,
    private readonly nonces: NonceRepository,
    private readonly status: PeerStatusService,
    private readonly clock: Clock,
  ) {}

  /** Whether a peer request has arrived since the start. Only a hint: a node without a federation cannot verify one. */
  get wasCalled(): boolean {
    return this.#wasCalled;
  }

  onModuleInit(): void {
    this.authentication.register('peer', (request) => this.authenticate(request));
  }

  /**
   * @returns The guardian, and the digest that the body must have.
   * @throws ProblemError PROTOCOL_VERSION_DIFFERS, PEER_UNAUTHENTICATED, PEER_CLOCK_SKEW with this node's `time`,
   *   PEER_NONCE_USED, FEDERATION_MOVED for a key of an earlier epoch, INSTANCE_SUPERSEDED for a key of a former
   *   instance, NOT_SEALED.
   */
  async authenticate(request: AuthenticationRequest): Promise<Admitted & { readonly caller: PeerCaller }> {
    const value = request.headers[PEER_HEADER];
    requireSameVersion(value);
    const header = parsePeerHeader(value);
    this.#wasCalled ||= header !== null;
    const membership = await this.federation.current();
    const [path = ''] = request.url.split('?');
    const sender = header === null ? null : this.#findSender(membership, header, { method: request.method, path });
    if (header === null || sender === null) throw unauthenticated();
    const now = this.clock.now();
    if (Math.abs(now - header.timestamp) > SKEW_MS) {
      throw peerProblem('PEER_CLOCK_SKEW', 'clocks of two guardians must be within 60 seconds', { time: now });
    }
    const { index } = sender.guardian;
    const nonce = [`peer/${index}`, decodeBase64url(header.nonce), header.timestamp + 2 * SKEW_MS] as const;
    if (!(await (READ_ONLY_PATHS.has(path) ? this.nonces.useInMemory(...nonce) : this.nonces.use(...nonce)))) {
      throw peerProblem('PEER_NONCE_USED', 'request nonce was already used');
    }
    this.status.noteKeys(index, this.#lacksCurrentKeys(membership, sender));
    // A key of a past epoch may only pull, so that a departed or lagging guardian learns what happened.
    if (sender.config.epoch < membership.current.epoch && path !== PULL) {
      const epoch = String(membership.current.epoch);
      throw federationProblem('FEDERATION_MOVED', `epoch ${epoch} is in force: pull, or fetch the federation again`);
    }
    if (sender.isSuperseded && path !== PULL) {
      throw federationProblem(
        'INSTANCE_SUPERSEDED',
        'another machine has replaced this one as guardian: pull for details',
      );
    }
    this.status.noteRequest(index);
    const isGone = !membership.configsInUse.includes(sender.config);
    const signing = { request: { path, peerHeader: String(value) }, key: sender.recipientKey };
    return {
      caller: { kind: 'peer', index, guardian: sender.guardian, isGone },
      bodyDigest: header.bodyDigest,
      signing,
    };
  }

  /**
   * Detects a sender that knows the current config but has no key in it. A guardian that merely lags would also address
   * this node by an old key.
   */
  #lacksCurrentKeys(membership: Membership, { config, guardian, recipientKey }: PeerSender): boolean {
    const { current } = membership;
    if (config.epoch >= current.epoch || !hasGuardian(current, guardian.index)) return false;
    const self = this.federation.findSelf(current);
    return self !== null && membership.keysOf(current, self).includes(recipientKey);
  }

  /**
   * Guardians enter an epoch at different times, so the sender may sign with its key of any config in use, and address
   * any key of this node. An offline or departed guardian may know only an older config. It may pull with that key, or
   * it would never learn of the later ones.
   */
  #findSender(
    membership: Membership,
    header: PeerHeader,
    { method, path }: { readonly method: string; readonly path: string },
  ): PeerSender | null {
    const former = path === PULL ? membership.chain.slice(-MAX_FORMER_CONFIGS).map(({ config }) => config) : [];
    const configs = [...new Set([...membership.configsInUse, ...former.toReversed()])];
    const { index: own } = this.federation.ownPosition(membership);
    if (header.index === own) return null;
    const recipientKeys = configs.flatMap((config) => {
      const self = config.guardians.find(({ index }) => index === own);
      if (self === undefined) return [];
      // Peers may know a generation of this node before the node itself does, and their requests are how it finds out.
      const held = this.keystore.epochs.includes(config.epoch) ? this.keystore.signingKeyTexts(config.epoch) : [];
      return [...new Set([...membership.keysOf(config, self), ...held])];
    });
    for (const config of configs) {
      const guardian = config.guardians.find(({ index }) => index === header.index);
      if (guardian === undefined) continue;
      const [newest = guardian.signingKey, ...replaced] = membership.keysOf(config, guardian);
      for (const signerKey of [newest, ...replaced]) {
        const recipientKey = recipientKeys.find((key) =>
          isSignedPeerRequest({ method, path, recipientKey: key }, header, signerKey),
        );
        if (recipientKey !== undefined) return { config, guardian, isSuperseded: signerKey !== newest, recipientKey };
      }
    }
    return null;
  }
}

/** Rejects another protocol version explicitly, before anything else in the request is parsed. */
function requireSameVersion(header: unknown): void {
  const version = versionOfPeerHeader(header);
  if (version === null || version === PROTOCOL_VERSION) return;
  const detail = `this node speaks version ${PROTOCOL_VERSION} of the protocol, got ${version}`;
  throw peerProblem('PROTOCOL_VERSION_DIFFERS', detail, { protocolVersion: PROTOCOL_VERSION });
}

const unauthenticated = () =>
  peerProblem('PEER_UNAUTHENTICATED', 'request must be signed by a guardian of this federation');
