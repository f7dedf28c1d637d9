import { Injectable } from '@nestjs/common';
import { type CaseBackup, type CaseView, findNamingPolicy } from '@wardkeep/operator';
import {
  type ClaimantDetails,
  claimRules,
  countsIn,
  effectiveMatches,
  findPendingChange,
  identityInputOf,
  LIMITS,
  mayShareMeeting,
  namedSince,
  parseEnvelopeOf,
  type Plan,
  policiesForHeirs,
  verificationWords,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { OwnerRepository } from '../backups/storage/owner.repository.js';
import { ClaimRepository } from '../claims/claim.repository.js';
import { ClaimIdentityService } from '../claims/identity/claim-identity.service.js';
import type { ClaimSnapshot, BackupSnapshot } from '../claims/status/claim-snapshot.js';
import { InvitesRepository } from '../federation/invites/invites.repository.js';
import { BounceService } from '../inheritance/bounce.service.js';
import { inheritanceFactsOf, laterChecksOf } from '../inheritance/inheritance-facts.js';
import { InheritanceIdentityService } from '../inheritance/inheritance-identity.service.js';
import { otherClaimOf } from './case-records.service.js';
import { signerOf } from '../claims/signer-of.js';
import { ExecutorNameService } from './executor-name.service.js';
import { contactOf, identityView } from './identity-view.js';

type HeirsView = NonNullable<CaseView['heirs']>;
type Identity = ClaimantDetails['identity'];
/** The claimant and the heirs who joined, keyed by the person id that a match uses. */
export type People = ReadonlyMap<string, Pick<ClaimantDetails, 'identity' | 'contact'>>;

function namingOf({ markedPolicies }: BackupSnapshot, digest: string) {
  const policy = findNamingPolicy(markedPolicies, digest);
  return policy && { namedAt: policy.receivedAt, ...(policy.isSuspect === true && { isSuspect: true }) };
}

/** Builds a case's inheritance sections (the deceased, the heirs, the owner's conditions); null for other claims. */
@Injectable()
export class InheritanceCaseService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly identities: ClaimIdentityService,
    private readonly claims: ClaimRepository,
    private readonly owners: OwnerRepository,
    private readonly invites: InvitesRepository,
    private readonly plans: PlanService,
    private readonly people: InheritanceIdentityService,
    private readonly executors: ExecutorNameService,
    private readonly bounces: BounceService,
  ) {}

  /** Decrypts the heirs' details once for the whole view. Unreadable ones are omitted. */
  async openPeople({ claim, facts }: ClaimSnapshot): Promise<People> {
    const people = new Map<string, Pick<ClaimantDetails, 'identity' | 'contact'>>();
    const details = await this.identities.findDetails(claim);
    if (details?.claimant !== undefined)
      people.set(claim.claim_id, { identity: details.claimant, contact: details.contact });
    for (const join of inheritanceFactsOf(facts).joins) {
      const joined = await this.people.openJoin(join);
      if (joined !== null) people.set(join.id, joined);
    }
    return people;
  }

  async describe(snapshot: ClaimSnapshot, people: People): Promise<HeirsView | null> {
    const { claim, facts, membership, state, ballot } = snapshot;
    if (!claimRules(claim.kind).isForHeirs) return null;
    const details = await this.identities.findDetails(claim);
    const names = details === null ? [] : [details.identity, ...(details.otherNames ?? [])];
    const { joins, matches, holds } = inheritanceFactsOf(facts);
    const matchesInForce = new Set(
      [...effectiveMatches(matches).values()].flatMap((each) => (countsIn(ballot, each) ? [each.id] : [])),
    );
    const rivals = await this.claims.listRivals(this.db, claim.claim_id);
    return {
      names: (await this.people.listNames(snapshot)).map(({ searchedSince, hasLapsed: _hasLapsed, ...name }, at) => ({
        ...name,
        identity: this.viewOf(names[at]),
        isSearched: searchedSince !== null,
      })),
      claimant: this.personView(people, claim.claim_id),
      joins: joins.map(({ text, received_at: joinedAt }) => {
        const { id } = parseEnvelopeOf(text, 'join');
        return { joinId: id, words: verificationWords(id), identity: this.personView(people, id), joinedAt };
      }),
      matches: matches.map(({ id, by, body }) => {
        const { issuedAt, seen, backups } = body;
        return { id, ...signerOf(by, membership), issuedAt, seen, backups, counts: matchesInForce.has(id) };
      }),
      laterChecks: laterChecksOf(snapshot).map(({ confirmation: { id, by, body } }) => ({
        id,
        ...signerOf(by, membership),
        issuedAt: body.issuedAt,
        check: body.check,
      })),
      holds: holds.map(({ hold: { id, by, body }, knownAt }) => {
        const until = knownAt + LIMITS.holdSeconds * 1000;
        return { id, ...signerOf(by, membership), issuedAt: body.issuedAt, reason: body.reason, until };
      }),
      mayMatch: state.approvedAt !== null,
      rivals: rivals.map(otherClaimOf),
      recoveries: (await this.claims.listApprovedRecoveries(this.db, claim.claim_id)).map(otherClaimOf),
      ...(claim.continues_id === null ? {} : { continues: claim.continues_id }),
    };
  }

  /** Describes the owner's conditions for heirs and instructions to guardians. */
  async describeBackup(backup: BackupSnapshot, snapshot: ClaimSnapshot, people: People): Promise<CaseBackup['heirs']> {
    const { row, on, state, markedPolicies: policies, terms } = backup;
    if (state.heirs === undefined || terms === null) return null;
    const { refusal, waiting } = state.heirs;
    const { claim } = snapshot;
    const applying = policiesForHeirs(policies, claim.opened_at).toReversed();
    const plans = new Map(await Promise.all(applying.map(async ({ id }) => [id, await this.plans.find(id)] as const)));
    const [plan] = plans.values();
    const named = await Promise.all(
      namedSince(backup, claim.opened_at).map(async (each) => ({
        ...each,
        ...namingOf(backup, each.digest),
        ...this.named(await this.executors.find(each.digest, plans, backup, snapshot), people),
      })),
    );
    const { origin } = parseEnvelopeOf(row.manifest, 'manifest').body.header;
    const change = on === 'inheritance' ? findPendingChange(policies, claim.opened_at) : null;
    return {
      missing: refusal?.code ?? null,
      waitsUntil: waiting?.until ?? null,
      isDoubled: waiting?.isDoubled ?? false,
      doubledBy: [...(waiting?.doubledBy ?? [])],
      ...(await this.bounces.describe(this.db, claim, backup)),
      together: terms.together,
      standIn: terms.standIn,
      ...(terms.asksNamed && named.length === 0 && { namesNobody: true }),
      papers: [...terms.papers],
      named,
      ...(change === null ? {} : { change }),
      facts: plan?.facts ?? null,
      instruction: plan?.instruction ?? null,
      informed: plan?.informed.map((person) => ({ name: person.name, contact: contactOf(person) })) ?? [],
      invite: (await this.inviteOf(origin.ownerKey)) ?? (await this.inviteOf(row.owner_key)),
    };
  }

  /** Suggests which heir is the named executor, for the page to preselect, even in another spelling. A changed name yields no suggestion. */
  private named(known: Plan['executors'][number] | null, people: People) {
    if (known === null) return { identity: null, sameAs: null };
    const same =
      [...people].find(([, who]) => this.identities.isSame(who.identity, known.identity)) ??
      [...people].find(([, who]) =>
        mayShareMeeting(identityInputOf(who.identity), identityInputOf(known.identity), this.clock.now()),
      );
    return { identity: this.viewOf(known.identity, contactOf(known)), sameAs: same?.[0] ?? null };
  }

  private personView(people: People, id: string) {
    const who = people.get(id);
    return this.viewOf(who?.identity, who?.contact);
  }

  /** Returns the invite's label if this guardian issued it, and otherwise its id: labels are not replicated. */
  private async inviteOf(ownerKey: string): Promise<string | null> {
    const inviteId = (await this.owners.find(this.db, ownerKey))?.invite_id ?? null;
    return inviteId === null ? null : ((await this.invites.find(inviteId))?.label ?? inviteId);
  }

  private viewOf(identity: Identity | undefined, contact = '') {
    return identity === undefined ? null : identityView({ identity, contact }, this.clock.now());
  }
}
