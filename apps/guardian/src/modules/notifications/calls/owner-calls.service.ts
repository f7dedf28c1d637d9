import { Inject, Injectable } from '@nestjs/common';
import { decodeBase64url, encodeBase64url, utf8 } from '@wardkeep/crypto/internal';
import { CALLED_CHANGES, type OwnerCall } from '@wardkeep/operator';
import { type Membership, parseGuardianIndex } from '@wardkeep/protocol/internal';
import { AuditRepository } from '../../../platform/audit/audit.repository.js';
import { Clock } from '../../../platform/clock/clock.js';
import { Database } from '../../../platform/database/index.js';
import type { OperatorCaller } from '../../../platform/http/index.js';
import { Keystore } from '../../../platform/keystore/keystore.js';
import { LOG, type Log } from '../../../platform/logging/logger.js';
import { NonceRepository } from '../../../platform/nonces/nonce.repository.js';
import { CaseTasksService, type ClaimReader } from '../../cases/case-tasks.service.js';
import { identityView } from '../../cases/identity-view.js';
import type { ClaimRow } from '../../claims/claim.repository.js';
import { ClaimIdentityService } from '../../claims/identity/claim-identity.service.js';
import { findClaimStop } from '../../claims/pause/claim-stop.js';
import { PauseLinkService } from '../../claims/pause/pause-link.service.js';
import { admittingGuardians, type ClaimSnapshot, itemsOf } from '../../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../../claims/status/claim-status.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { ClaimTopicService } from '../queue/claim-topic.service.js';
import { type OwnerNumber, RecipientsService } from '../queue/recipients.service.js';
import { NodeTaskRegistry } from '../tasks/node-task-registry.js';
import { renderCall } from './call-texts.js';
import { type ChangeCall, ChangeCallsService } from './change-calls.service.js';

const TOLD = 'told-owner';
/** Longer than any claim lives. */
const TOLD_MS = 100 * 366 * 86_400_000;

interface Waiting extends Omit<OwnerCall, 'messages'> {
  readonly numbers: readonly OwnerNumber[];
  readonly name: string | null;
  readonly isOpened: boolean;
  /** Empty for a claim. */
  readonly changes: readonly ChangeCall[];
}

/**
 * Lists the owners whom this guardian should warn from her own phone (promises 2 and 6). No wait depends on it, because the
 * claimant may share the owner's phone.
 */
@Injectable()
export class OwnerCallsService {
  constructor(
    private readonly database: Database,
    private readonly clock: Clock,
    private readonly keystore: Keystore,
    private readonly nonces: NonceRepository,
    private readonly audit: AuditRepository,
    private readonly federation: FederationService,
    private readonly cases: CaseTasksService,
    private readonly claims: ClaimStatusService,
    private readonly identities: ClaimIdentityService,
    private readonly topics: ClaimTopicService,
    private readonly people: RecipientsService,
    private readonly pauseLinks: PauseLinkService,
    private readonly changeCalls: ChangeCallsService,
    tasks: NodeTaskRegistry,
    @Inject(LOG) log: Log,
  ) {
    tasks.register(async (read) => (await this.#listIds(read)).map((key) => ({ kind: 'tell-owner', key })));
    cases.registerCalls((read) =>
      this.#listIds(read).catch((error: unknown) => {
        // The inbox must still open. Without ids, the page asks for the calls itself and shows the error.
        log.error({ err: error }, 'cannot list the calls to owners');
        return undefined;
      }),
    );
  }

  async list(): Promise<OwnerCall[]> {
    const waiting = await this.#listWaiting();
    if (waiting.length === 0) return [];
    const membership = await this.federation.current();
    const from = { guardian: this.federation.self(membership).name, federation: membership.name };
    return waiting.map(({ id, claimId, reasons, at, numbers, name, isOpened }) => ({
      ...{ id, claimId, reasons, at },
      messages: numbers.map(({ number, language }) => {
        const pauseUrl = claimId === null ? null : this.pauseLinks.urlOf(claimId, `phone/${number}`, language);
        return { number, text: renderCall({ ...from, language, reasons, name, isOpened, pauseUrl }) };
      }),
    }));
  }

  /** A call that has gained a number or a change since the operator saw it has another id, and so stays. */
  async finish(id: string, operator: OperatorCaller): Promise<void> {
    const call = (await this.#listWaiting()).find((each) => each.id === id);
    if (call === undefined) return;
    await this.database.write(async (tx) => {
      if (call.claimId === null) await this.changeCalls.finish(tx, call.changes);
      else await this.nonces.useWithin(tx, TOLD, decodeBase64url(id), this.clock.now() + TOLD_MS);
      await this.audit.record(tx, operator, 'owner.told', call.claimId ?? id);
    });
  }

  async #listIds(read: ClaimReader): Promise<string[]> {
    return (await this.#listWaiting(read)).map(({ id }) => id);
  }

  async #listWaiting(read = this.cases.newReader()): Promise<Waiting[]> {
    const membership = await this.federation.find();
    if (membership === null || this.federation.findSelf(membership.current) === null) return [];
    const calls: Waiting[] = [];
    for (const claimId of await this.cases.listAdmitted())
      calls.push(...(await this.#aboutClaim(await read(claimId), membership)));
    const changes = await this.changeCalls.list();
    for (const key of new Set(changes.map(({ ownerKey }) => ownerKey)))
      calls.push(await this.#aboutChanges(changes.filter(({ ownerKey }) => ownerKey === key)));
    return calls.filter(({ numbers }) => numbers.length > 0);
  }

  /** An override undoes the veto that the first message asked for, so she is told again. */
  async #aboutClaim(snapshot: ClaimSnapshot, membership: Membership): Promise<Waiting[]> {
    const { claim, facts, backups, wills } = snapshot;
    const claimId = claim.claim_id;
    const isOwn = admittingGuardians(facts).has(parseGuardianIndex(this.federation.self(membership).index));
    if (!isOwn || (await findClaimStop(this.claims, snapshot, this.clock.now())) !== null) return [];
    const warned = await this.topics.listWarned(snapshot);
    const plans = await this.people.listPlans(claim, warned, [...backups, ...wills]);
    const numbers = await this.people.findOwnerNumbers(plans.map(({ policyId }) => policyId));
    const reason = itemsOf(snapshot).some(({ overriddenAt }) => overriddenAt !== null) ? 'overridden' : claim.kind;
    const id = this.#idOf([claimId, reason, ...numbers.map(({ number }) => number).sort()]);
    if (await this.nonces.isUsed(TOLD, decodeBase64url(id))) return [];
    const name = await this.#findName(claim);
    const isOpened = backups.some(({ state }) => state.status === 'released');
    return [{ id, claimId, reasons: [reason], at: claim.opened_at, numbers, name, isOpened, changes: [] }];
  }

  /** Normalised, so that the claimant cannot write into the message, and without the date of birth. */
  async #findName(claim: ClaimRow): Promise<string | null> {
    const details = await this.identities.findDetails(claim);
    return details && (identityView(details, this.clock.now()).display?.replace(/, [^,]*$/, '') ?? null);
  }

  async #aboutChanges(changes: readonly ChangeCall[]): Promise<Waiting> {
    return {
      id: this.#idOf(changes.map(({ statementId }) => statementId)),
      claimId: null,
      name: null,
      isOpened: false,
      reasons: CALLED_CHANGES.filter((change) => changes.some((each) => each.changes.includes(change))),
      at: Math.min(...changes.map(({ at }) => at)),
      numbers: await this.people.findOwnerNumbers(changes.toReversed().flatMap(({ policyIds }) => policyIds)),
      changes,
    };
  }

  /** Keyed, so that an id confirms no guessed number. */
  #idOf(parts: readonly string[]): string {
    return encodeBase64url(this.keystore.lookupHmac(utf8(`owner-call/${parts.join('/')}`)));
  }
}
