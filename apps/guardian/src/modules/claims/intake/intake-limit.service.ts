import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, memoize, type Rng } from '@wardkeep/crypto/internal';
import { admissionDigestOf, admissionKeyOf, publicKeyText, type StatementId } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { RNG } from '../../../platform/clock/rng.js';
import { Database } from '../../../platform/database/index.js';
import { networkOf, type OperatorCaller, RateLimitService, type Sender } from '../../../platform/http/index.js';
import { FederationService } from '../../membership/federation.service.js';
import { ClaimRepository } from '../claim.repository.js';
import { AdmissionCodeRepository } from './admission-code.repository.js';
import { ClaimAdmissionService } from './claim-admission.service.js';
import { ClaimQuotaService, claimsFull } from './claim-quota.service.js';

/** New claims per minute from all unauthenticated clients together. */
const PER_MINUTE = 60;
const RETRY_SOON = 60;
const CODE_BYTES = 12;
/** More than operators create in a code's lifetime. */
const MAX_CODE_KEYS = 4096;
const CODE_LIFETIME_MS = 7 * 24 * 3_600_000;

/** Rate-limits new claims, whatever identity they name. This guardian's one-time admission codes bypass the limits. */
@Injectable()
export class IntakeLimitService {
  #minuteBegunAt = Number.NEGATIVE_INFINITY;
  #inMinute = 0;

  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    @Inject(RNG) private readonly rng: Rng,
    private readonly audit: AuditRepository,
    private readonly claims: ClaimRepository,
    private readonly quotas: ClaimQuotaService,
    private readonly codes: AdmissionCodeRepository,
    private readonly rates: RateLimitService,
    private readonly admissions: ClaimAdmissionService,
    private readonly federation: FederationService,
  ) {}

  /**
   * Checks that a new claim would be let in, without using up a code or a rate limit.
   *
   * @param code - An admission code. Other guardians' codes are ignored.
   * @throws ProblemError CLAIMS_FULL, DISK_FULL
   */
  async precheck(claimId: StatementId, code: string | undefined): Promise<void> {
    const isGood = code !== undefined && (await this.codes.isGood(this.db, admissionDigestOf(code), this.clock.now()));
    if (!isGood && this.countInWindow() >= PER_MINUTE) throw claimsFull(RETRY_SOON);
    await this.quotas.find(this.db, claimId, isGood ? 'admitted' : 'client');
  }

  /**
   * Uses up the admission code, or else charges the rate limits.
   *
   * @param address - The client's address, if known. It and its network each have a limit.
   * @param sender - An invite has a limit too, which serves once strangers have used up either of those.
   * @returns The origin to record for the claim.
   * @throws ProblemError CLAIMS_FULL, RATE_LIMITED
   */
  async admit(code: string | undefined, address?: string, sender?: Sender): Promise<'client' | 'admitted'> {
    if (code !== undefined && (await this.use(code))) return 'admitted';
    if (this.countInWindow() >= PER_MINUTE) throw claimsFull(RETRY_SOON);
    if (address !== undefined) this.charge(address, sender);
    this.#inMinute += 1;
    return 'client';
  }

  /** Applies an admission code to a claim that is already stored. */
  async admitKnown(claimId: StatementId, code: string): Promise<void> {
    await this.db.write(async (tx) => {
      if (!(await this.codes.use(tx, admissionDigestOf(code), this.clock.now()))) return;
      await this.claims.setAdmitted(tx, claimId);
      await this.admissions.sign(tx, claimId, 'self');
    });
  }

  /**
   * Creates a code that admits one claim within 7 days.
   *
   * @throws ProblemError FEDERATION_MOVED
   */
  async createCode(operator: OperatorCaller): Promise<{ readonly code: string; readonly expiresAt: number }> {
    await this.federation.requireNotDeparted();
    const code = encodeBase64url(this.rng.bytes(CODE_BYTES));
    const now = this.clock.now();
    const expiresAt = now + CODE_LIFETIME_MS;
    await this.db.write(async (tx) => {
      await this.codes.insert(tx, admissionDigestOf(code), now, expiresAt);
      await this.audit.record(tx, operator, 'admission-code.create', '');
    });
    return { code, expiresAt };
  }

  /** Whether an unused admission code has this key for sender proofs. */
  async hasCodeWithKey(key: string): Promise<boolean> {
    const digests = await this.codes.listGood(this.db, this.clock.now());
    return digests.some((digest) => keyOfDigest(encodeBase64url(digest)) === key);
  }

  /** The claimed name plays no part, because a limit that did would show who is enrolled. */
  private charge(address: string, sender: Sender | undefined): void {
    const ofAddress = [
      { bucket: 'claim-place', payer: address },
      { bucket: 'claim-network', payer: networkOf(address) },
    ];
    // Separate in each network, so that a stranger with an open invite's link cannot use it up from elsewhere.
    const ofInvite =
      sender?.kind === 'invite' ? [[{ bucket: 'claim-invite', payer: `${sender.id} at ${networkOf(address)}` }]] : [];
    const charges = [ofAddress, ...ofInvite].find((each) => this.rates.canTakeAll(each)) ?? ofAddress;
    this.rates.takeAll(charges, { challenge: this.clock.now() });
  }

  /** Returns the count in the current one-minute window, which starts with its first request. */
  private countInWindow(): number {
    const now = performance.now();
    if (now - this.#minuteBegunAt >= 60_000) [this.#minuteBegunAt, this.#inMinute] = [now, 0];
    return this.#inMinute;
  }

  private use(code: string): Promise<boolean> {
    return this.db.write((tx) => this.codes.use(tx, admissionDigestOf(code), this.clock.now()));
  }
}

const keyOfDigest = memoize((digest) => publicKeyText(admissionKeyOf(decodeBase64url(digest))), MAX_CODE_KEYS);
