import { Injectable } from '@nestjs/common';
import { equalBytes } from '@wardkeep/crypto/internal';
import type { KeyAct, KeyHistory } from '@wardkeep/operator';
import {
  correctedApproval,
  type Body,
  copiesOf,
  currentSignatures,
  earliest,
  EARLIEST_ZONE_MS,
  findAgreedLoss,
  isDatedSignature,
  isReached,
  type OwnerAct,
  policiesInEffect,
  type SeenItem,
  signedDate,
  voidFrom,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import { PlanService } from '../backups/policies/plan.service.js';
import { BackupRepository } from '../backups/storage/backup.repository.js';
import { commitFactsOf } from '../backups/storage/commit-facts.js';
import { isUnreadable, ownerActOf } from '../backups/storage/item-records.js';
import { findBody, findHeader } from '../backups/storage/stored-backup.js';
import { type ClaimSnapshot, findApproval } from '../claims/status/claim-snapshot.js';
import { ClaimStatusService } from '../claims/status/claim-status.service.js';
import { FederationService } from '../membership/federation.service.js';
import { StatementRepository, type StatementRow } from '../statements/statement.repository.js';
import { contactOf, identityView, isContactAGround } from './identity-view.js';

const TYPES = ['commit', 'policy', 'deletion', 'veto', 'check-in'] as const;
/** Each plan costs a decryption, and a thief can sign many. Older acts are listed without their conditions. */
const MAX_PLANS = 64;

type Act = Omit<KeyAct, 'conditions'> & { readonly policy?: StatementRow | undefined };

/** Lists what an owner key has done, so that a guardian sees what a date voids before signing it (promise 10). */
@Injectable()
export class KeyHistoryService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly federation: FederationService,
    private readonly claimStatus: ClaimStatusService,
    private readonly statements: StatementRepository,
    private readonly versions: BackupRepository,
    private readonly plans: PlanService,
  ) {}

  /** @throws ProblemError CLAIM_NOT_FOUND */
  async get(claimId: string, ownerKey: string): Promise<KeyHistory> {
    const snapshot = await this.claimStatus.get(this.db, claimId);
    const self = this.federation.findSelf(snapshot.membership.current);
    const approval = self === null ? undefined : findApproval(snapshot, self.index);
    const death = approval && correctedApproval(approval, snapshot.ballots).body.death;
    const isApproved = snapshot.state.approvedAt !== null;
    const losses = snapshot.backups.map(({ record }) => findAgreedLoss(record, ownerKey, snapshot.membership.size));
    return {
      acts: await this.describeActs(snapshot, ownerKey),
      otherKeys: isApproved ? await this.listOtherKeys(snapshot, ownerKey) : [],
      hasOtherNames: isApproved && (await this.hasOtherNames(snapshot, ownerKey)),
      earliestSince: death === undefined ? null : earliest(Date.parse(death.date) - EARLIEST_ZONE_MS, ...losses),
      diedOn: death?.date ?? null,
      now: this.clock.now(),
    };
  }

  /** Oldest first. */
  async listActs(snapshot: ClaimSnapshot, ownerKey: string): Promise<Act[]> {
    const { claim, facts, backups, wills } = snapshot;
    if (facts.votes.every(({ vote }) => vote.decision !== 'approve')) return [];
    const ids = new Set<string | null>([...backups, ...wills, ...facts.overrides].map(({ backupId }) => backupId));
    const rows = (await this.statements.list(this.db, { signer_key: ownerKey }, TYPES)).filter(
      (row) => (ids.has(row.backup_id) || row.claim_id === claim.claim_id) && !isUnreadable(row),
    );
    const byId = new Map(rows.map((row) => [row.id, row]));
    return rows
      .flatMap((row) => findAct(row, claim.claim_id, byId) ?? [])
      .map((act): Act =>
        act.kind === 'renewal' && act.at === renamedAt(snapshot, act) ? { ...act, kind: 'renaming' } : act,
      )
      .sort((a, b) => a.at - b.at);
  }

  private async describeActs(snapshot: ClaimSnapshot, ownerKey: string): Promise<KeyAct[]> {
    const acts = await this.listActs(snapshot, ownerKey);
    // A copy of a thief's conditions names no heir, whatever the date, so it must not seem to bring him back.
    const copies = new Set(
      [...snapshot.backups, ...snapshot.wills].flatMap(({ record }) => [...copiesOf(record).keys()]),
    );
    const policies = acts.flatMap(({ policy }) => policy ?? []).filter(({ id }) => !copies.has(id));
    // Anyone can open a claim, and a plan names other people.
    const shown = snapshot.state.approvedAt === null ? [] : policies.slice(-MAX_PLANS);
    const self = this.federation.findSelf(snapshot.membership.current)?.index;
    const hasGround = snapshot.backups.some(
      (each) =>
        each.isClaimable &&
        isContactAGround(snapshot, each, self) &&
        each.record.commits.some(({ by }) => by === ownerKey),
    );
    return Promise.all(
      acts.map(async ({ policy, ...act }) => ({
        ...act,
        conditions:
          policy !== undefined && shown.includes(policy)
            ? await this.findConditions(policy, isRenamed(snapshot, act) || hasGround)
            : null,
      })),
    );
  }

  private async listOtherKeys(snapshot: ClaimSnapshot, ownerKey: string): Promise<KeyHistory['otherKeys']> {
    const { backups, wills, facts, membership } = snapshot;
    const records = new Map([...backups, ...wills].map(({ backupId, record }) => [backupId, record]));
    const self = this.federation.findSelf(membership.current)?.index;
    // Any two quorums share a guardian, so somebody sees what two dates do together before both are complete.
    const signed = currentSignatures(facts, membership).filter(({ guardian }) => guardian === self);
    const isVoid = (record: SeenItem, { backupId, by, notBefore }: OwnerAct): boolean =>
      voidFrom(record, by, notBefore) !== null ||
      signed
        .filter(isDatedSignature)
        .filter((each) => each.backupId === backupId && each.ownerKey === by)
        .some((each) => notBefore > (signedDate(each, facts, membership) ?? Infinity));
    const policies = [...records.values()].flatMap((record) => {
      // A copy falls with its original, so it must not hide whom the date brings back.
      const copies = copiesOf(record);
      return policiesInEffect(record)
        .filter(({ id, by }) => by !== ownerKey && !copies.has(id))
        .map((act) => ({ ...act, isVoid: isVoid(record, act) }));
    });
    return Promise.all(
      policies.slice(-MAX_PLANS).map(async ({ id, body, backupId, receivedAt: at, ...act }) => ({
        backupId,
        at,
        isVoid: act.isVoid,
        conditions: await this.conditionsOf(id, body, isRenamed(snapshot, { backupId, at })),
      })),
    );
  }

  /** Says only that there is such an item. It may be a spouse's, and anyone can hand a backup to a public key. */
  private async hasOtherNames({ backups, wills }: ClaimSnapshot, ownerKey: string): Promise<boolean> {
    const items = [...backups, ...wills];
    if (!items.some(({ record }) => record.ownerKey === ownerKey || record.policies.some(({ by }) => by === ownerKey)))
      return false;
    return (await this.versions.listOwned(this.db, ownerKey)).some(
      (row) =>
        findHeader(row)?.ownerKey === ownerKey &&
        items.every((item) => item.backupId !== row.backup_id && !equalBytes(item.row.lookup_tag, row.lookup_tag)),
    );
  }

  private async findConditions({ id, text }: StatementRow, hidesContact: boolean): Promise<KeyAct['conditions']> {
    const body = findBody(text);
    return body?.type === 'policy' ? this.conditionsOf(id, body, hidesContact) : null;
  }

  private async conditionsOf(id: string, body: Body<'policy'>, hidesContact: boolean): Promise<KeyAct['conditions']> {
    const plan = await this.plans.find(id);
    const named = (body.paths.inheritance?.executors ?? []).map(({ digest }) => {
      const person = plan?.executors.find((each) => each.digest === digest);
      return person === undefined ? null : identityView(person, this.clock.now()).display;
    });
    const contact = plan === null || hidesContact ? '' : contactOf(plan.owner);
    return { named, contact: contact === '' ? null : contact, delaySeconds: body.paths.recovery?.delaySeconds ?? null };
  }
}

const renamedAt = ({ backups, wills }: ClaimSnapshot, { backupId }: Pick<Act, 'backupId'>): number | null =>
  earliest(...[...backups, ...wills].filter((each) => each.backupId === backupId).map((each) => each.renamedAt));

/**
 * Contact details from a renaming on could reveal the new name. The heirs and deletions must be shown all the same: she may
 * have made such a change herself, and a date that voids it would bring a former heir back (promise 1).
 */
const isRenamed = (snapshot: ClaimSnapshot, act: Pick<Act, 'backupId' | 'at'>): boolean =>
  isReached(renamedAt(snapshot, act), act.at);

/** Dates each statement as the rules do. A policy that came with a version is part of that version's commit. */
function findAct(row: StatementRow, claimId: string, byId: ReadonlyMap<string, StatementRow>): Act | null {
  const { backupId, issuedAt, notBefore, receivedAt: notAfter } = ownerActOf(row);
  const act = { id: row.id, backupId, notBefore, notAfter, at: Math.min(Math.max(issuedAt, notBefore), notAfter) };
  if (row.type === 'deletion' || row.type === 'check-in') return { ...act, kind: row.type };
  if (row.type === 'veto') return { ...act, kind: row.claim_id === claimId ? 'veto' : 'other-veto' };
  if (row.type === 'policy') return row.shared === 1 ? { ...act, kind: 'policy', policy: row } : null;
  const body = findBody(row.text);
  if (body?.type !== 'commit') return null;
  const { policyId, committedAt } = commitFactsOf(row.text);
  const at = Math.min(committedAt, notAfter);
  return {
    ...act,
    kind: body.backupVersion === 1 ? 'enrolment' : 'renewal',
    policy: byId.get(policyId),
    at,
    notBefore: at,
    notAfter: at,
  };
}
