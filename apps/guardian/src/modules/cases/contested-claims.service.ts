import { Injectable } from '@nestjs/common';
import type { ContestedClaim } from '@wardkeep/operator';
import type { ClaimantDetails, Membership, SignedBy } from '@wardkeep/protocol/internal';
import { lruCache } from '@wardkeep/crypto/internal';
import { Database } from '../../platform/database/index.js';
import { ClaimNameRepository } from '../claims/claim-name.repository.js';
import type { ClaimRow } from '../claims/claim.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import { IdentityCheckWorker } from '../claims/identity/identity-check.worker.js';
import { objectionsOf } from '../claims/pause/objections.js';
import { ClaimFactsService } from '../claims/status/claim-facts.service.js';
import type { ClaimSnapshot, KnownFacts } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { inheritanceFactsOf } from '../inheritance/inheritance-facts.js';
import { otherClaimOf } from './case-records.service.js';
import { ContestedClaimRepository } from './contested-claim.repository.js';
import { signerOf } from '../claims/signer-of.js';

type Act = ContestedClaim['acts'][number];

const CACHED_CLAIMS = 100;

const namesIn = (details: ClaimantDetails | null) =>
  details === null ? [] : [details.identity, ...(details.otherNames ?? [])];

/** Lists the first veto, and each guardian's first act of each kind, oldest first. */
function actsAgainst(facts: KnownFacts, membership: Membership): Act[] {
  const actOf = (kind: Act['kind'], by: SignedBy, knownAt: number, id: string): Act => {
    const reason = facts.votes.find(({ vote }) => vote.statement.id === id)?.vote.statement.body.reason;
    return { kind, knownAt, ...signerOf(by, membership), ...(reason !== undefined && { reason }) };
  };
  const acts = [
    ...facts.vetoes.map((veto): Act => ({ kind: 'veto', knownAt: veto.received_at })),
    ...objectionsOf(facts).map(({ kind, by, knownAt, id }) => actOf(kind, by, knownAt, id)),
    ...inheritanceFactsOf(facts).holds.map(({ hold, knownAt }) => actOf('hold', hold.by, knownAt, hold.id)),
  ].sort((a, b) => a.knownAt - b.knownAt);
  return acts.filter(
    (act) => act === acts.find(({ kind, guardian }) => kind === act.kind && guardian === act.guardian),
  );
}

/** Tells guardians, before they vote, of the other claims on a person that someone has acted against (promise 10). */
@Injectable()
export class ContestedClaimsService {
  /** Each name costs an Argon2id run, and an open case is fetched again after every event. */
  readonly #uncheckedTags = lruCache<string, Uint8Array[]>(CACHED_CLAIMS);

  constructor(
    private readonly db: Database,
    private readonly contested: ContestedClaimRepository,
    private readonly names: ClaimNameRepository,
    private readonly claimStatus: ClaimStatusService,
    private readonly facts: ClaimFactsService,
    private readonly identities: ClaimIdentityService,
    private readonly identityCheck: IdentityCheckWorker,
  ) {}

  /** Lists them oldest first. Later claims count too: an impostor could open two claims, and try the second one first. */
  async list({ claim, membership }: ClaimSnapshot, details: ClaimantDetails | null): Promise<ContestedClaim[]> {
    if (claim.practice === 1) return [];
    const claimIds = new Set([
      ...(await this.contested.listOnPerson(this.db, await this.#tagsOf(claim, details))),
      ...(await this.#listUnindexed(details)),
    ]);
    claimIds.delete(claim.claim_id);
    const found: ContestedClaim[] = [];
    for (const claimId of claimIds) {
      const acts = actsAgainst(await this.facts.of(this.db, claimId), membership);
      found.push({ ...otherClaimOf(await this.claimStatus.getClaim(claimId)), acts });
    }
    return found.sort((a, b) => a.openedAt - b.openedAt);
  }

  /** A guardian can vote before the identity check has stored any tag. For heirs, that vote is what starts the check. */
  async #tagsOf(claim: ClaimRow, details: ClaimantDetails | null): Promise<Uint8Array[]> {
    if (claim.identity_status !== 'pending' || details === null)
      return [claim, ...(await this.names.list(this.db, claim.claim_id))].flatMap((name) => name.lookup_tag ?? []);
    const cached = this.#uncheckedTags.get(claim.claim_id);
    if (cached !== undefined) return cached;
    const tags = (await this.identityCheck.findNames(details, claim))?.map((name) => name.lookup_tag) ?? [];
    this.#uncheckedTags.set(claim.claim_id, tags);
    return tags;
  }

  async #listUnindexed(details: ClaimantDetails | null): Promise<string[]> {
    const own = namesIn(details);
    const found: string[] = [];
    for (const claimId of await this.contested.listUnindexed(this.db)) {
      const names = namesIn(await this.identities.findDetails(await this.claimStatus.getClaim(claimId)));
      if (names.some((name) => own.some((each) => this.identities.isSame(name, each)))) found.push(claimId);
    }
    return found;
  }
}
