import { Injectable } from '@nestjs/common';
import {
  actsOnItems,
  type CaseKey,
  type CaseTask,
  type CaseView,
  findDateTask,
  findRevocationTask,
  type KeyFacts,
  keyFactsOf,
  type OtherOverride,
  taskOfQuestion,
} from '@wardkeep/operator';
import {
  adoptableOverrides,
  compareTimes,
  currentSignatures,
  isDatedSignature,
  isReached,
} from '@wardkeep/protocol/internal';
import { Clock } from '../../platform/clock/clock.js';
import { Database } from '../../platform/database/index.js';
import type { ClaimSnapshot, ItemSnapshot } from '../claims/status/claim-snapshot.js';
import { OverrideRecordService } from '../claims/status/override-record.service.js';
import { mayOverrideKey, planOverride } from '../claims/voting/own-overrides.js';
import { decisionOf, hasEnded } from './decision-views.js';
import { KeyHistoryService } from './key-history.service.js';
import { type AskedQuestion, KeyQuestionsService } from './key-questions.service.js';

type Key = KeyFacts & { readonly actTimes: readonly number[] };

/** Builds the operators' view of the overrides that bear on a claim, and their tasks. `self` is undefined for a former guardian. */
@Injectable()
export class CaseOverridesService {
  constructor(
    private readonly db: Database,
    private readonly clock: Clock,
    private readonly histories: KeyHistoryService,
    private readonly questions: KeyQuestionsService,
    private readonly records: OverrideRecordService,
  ) {}

  async listTasks(snapshot: ClaimSnapshot, self: number | undefined): Promise<CaseTask[]> {
    const ofKeys = (await this.listKeys(snapshot)).flatMap((key) => this.tasksOf(key, snapshot, self));
    if (self === undefined) return ofKeys;
    const asked = await this.questions.list(snapshot);
    return [...ofKeys, ...asked.filter((each) => isOpenFor(each, snapshot, self)).map(taskOfQuestion)];
  }

  async describe(
    snapshot: ClaimSnapshot,
    self: number | undefined,
  ): Promise<Pick<CaseView, 'overriddenKeys' | 'otherOverrides' | 'formerKeys' | 'keyQuestions'>> {
    const keys = await this.listKeys(snapshot);
    const named = ({ guardian, since }: Omit<CaseKey['signatures'][number], 'name'>) => {
      const name = snapshot.membership.current.guardians.find(({ index }) => index === guardian)?.name ?? '';
      return { guardian, name, since };
    };
    const overriddenKeys = keys.map((key): CaseKey => {
      const { ownerKey, backupId, standing, isEnded, signatures, revocations } = key;
      const hasRevoked = revocations.some(({ guardian, since }) => guardian === self && since === null);
      return {
        ...{ ownerKey, standing, isEnded },
        backupIds: [backupId],
        signatures: signatures.map(named),
        revocations: revocations.map(named),
        mayRevoke: self !== undefined && standing !== null && !hasRevoked,
        toOverride: this.findScope(key, snapshot, self),
        tasks: this.tasksOf(key, snapshot, self).map(({ kind }) => kind),
      };
    });
    const others = [...snapshot.backups, ...snapshot.wills].flatMap((item) => this.othersOn(item, snapshot, self));
    const formerKeys = this.listFormerKeys(snapshot, self);
    const keyQuestions = (await this.questions.list(snapshot)).map(({ occasion, ...question }) => {
      // Programs override the first item, and one signature may not cover the others.
      const backupIds = [...new Set([...unsignedItemsOf(question, snapshot, self), ...question.backupIds])];
      return {
        ...question,
        backupIds,
        isOpen: self !== undefined && isOpenFor(question, snapshot, self),
        toOverride: this.findScope({ backupId: backupIds[0] ?? '', ownerKey: question.ownerKey }, snapshot, self),
      };
    });
    return {
      ...(keyQuestions.length > 0 && { keyQuestions }),
      ...(formerKeys.length > 0 && { formerKeys }),
      ...(keys.length > 0 && { overriddenKeys: mergeItems(overriddenKeys) }),
      ...(others.length > 0 && { otherOverrides: mergeItems(others) }),
    };
  }

  private async listKeys(snapshot: ClaimSnapshot): Promise<Key[]> {
    const { claim, facts, membership } = snapshot;
    const periods = facts.overrides.some(isDatedSignature) ? await this.records.ofClaim(this.db, claim.claim_id) : [];
    const found = await this.records.describe(this.db, snapshot);
    const ownerKeys = [...new Set(periods.map(({ ownerKey }) => ownerKey))];
    const acts = new Map(
      await Promise.all(ownerKeys.map(async (key) => [key, await this.histories.listActs(snapshot, key)] as const)),
    );
    return found.map((progress) => ({
      ...keyFactsOf(progress, { ...facts, periods }, membership),
      actTimes: actsOnItems(acts.get(progress.ownerKey) ?? [], [progress.backupId]).map(({ at }) => at),
    }));
  }

  private tasksOf(key: Key, snapshot: ClaimSnapshot, self: number | undefined): CaseTask[] {
    if (self === undefined) return [];
    const toDate = this.findScope(key, snapshot, self) === null ? null : findDateTask(key, self, key.actTimes);
    return [toDate, findRevocationTask(key, self, this.clock.now())].filter((task) => task !== null);
  }

  /** The scope of this guardian's override of a key; null unless it approves a claim that can still be decided. */
  private findScope(
    { backupId, ownerKey }: Pick<KeyFacts, 'backupId' | 'ownerKey'>,
    snapshot: ClaimSnapshot,
    self: number | undefined,
  ): CaseKey['toOverride'] {
    const isOver = hasEnded(snapshot, this.clock.now());
    const item = [...snapshot.backups, ...snapshot.wills].find((each) => each.backupId === backupId);
    if (isOver || item === undefined || self === undefined || decisionOf(snapshot, self) !== 'approve') return null;
    return { ownerKey, backupIds: planOverride(snapshot, item, self, ownerKey).backupIds };
  }

  /** The owner may notice a thief's changes only after her new key has taken over. */
  private listFormerKeys(snapshot: ClaimSnapshot, self: number | undefined): NonNullable<CaseView['formerKeys']> {
    const items = new Map([...snapshot.backups, ...snapshot.wills].map((item) => [item.backupId, item]));
    return [...items].flatMap(([backupId, item]) => {
      const begun = snapshot.facts.overrides.filter((each) => each.backupId === backupId);
      const shown = [item.row.owner_key, ...item.vetoedBy, ...begun.map(({ ownerKey }) => ownerKey)];
      return [...new Map(item.policies.map(({ body, receivedAt }) => [body.signer.key, receivedAt]))]
        .filter(([ownerKey]) => !shown.includes(ownerKey) && mayOverrideKey(snapshot, item, ownerKey))
        .map(([ownerKey, lastUsedAt]) => ({
          ownerKey,
          lastUsedAt,
          backupIds: [backupId],
          toOverride: this.findScope({ backupId, ownerKey }, snapshot, self),
        }))
        .filter(({ toOverride }) => toOverride !== null);
    });
  }

  /** The earliest date of each other claim's override on an item. */
  private othersOn(
    { backupId, overrides, record }: ItemSnapshot,
    snapshot: ClaimSnapshot,
    self: number | undefined,
  ): OtherOverride[] {
    const { claim } = snapshot;
    const adoptable = claim.kind === 'inheritance' ? adoptableOverrides(overrides) : [];
    return overrides.flatMap((override) => {
      const { claimId, ownerKey, since } = override;
      const ofKey = overrides.filter((each) => each.ownerKey === ownerKey);
      if (claimId === null || since === null || claimId === claim.claim_id) return [];
      if (ofKey.some((each) => each.claimId === claimId && compareTimes(each.since, since) < 0)) return [];
      const isAdopted = record.permissions.some((each) => each.ownerKey === ownerKey && isReached(each.since, since));
      const isAdoptable = adoptable.includes(override) && !isAdopted;
      const toOverride = isAdoptable ? this.findScope({ backupId, ownerKey }, snapshot, self) : null;
      return [{ claimId, ownerKey, since, backupIds: [backupId], isAdoptable, toOverride }];
    });
  }
}

/** A guardian has answered a question by dismissing it, by rejecting the claim, or by signing what the question is about. */
function isOpenFor(question: Omit<AskedQuestion, 'occasion'>, snapshot: ClaimSnapshot, self: number): boolean {
  const { kind, ownerKey, isDismissed } = question;
  const { facts, membership } = snapshot;
  if (isDismissed) return false;
  if (kind === 'unused-report')
    return !facts.revocations.some(
      ({ statement: { by, body } }) =>
        by.index === self && membership.countsNow(by) && body.ownerKey === ownerKey && body.since === undefined,
    );
  return decisionOf(snapshot, self) !== 'reject' && unsignedItemsOf(question, snapshot, self).length > 0;
}

/** The items of a question on which this guardian has not overridden its key. */
function unsignedItemsOf(
  { ownerKey, backupIds }: Pick<AskedQuestion, 'ownerKey' | 'backupIds'>,
  { facts, membership }: ClaimSnapshot,
  self: number | undefined,
): string[] {
  const own = currentSignatures(facts, membership).filter(
    (each) => each.guardian === self && each.ownerKey === ownerKey,
  );
  return backupIds.filter((id) => own.every(({ backupId }) => backupId !== id));
}

/** Shows items together if their override is in the same state, as it usually is. */
function mergeItems<View extends Pick<CaseKey, 'backupIds' | 'toOverride'>>(views: readonly View[]): View[] {
  const merged = new Map<string, View>();
  for (const view of views) {
    // The signatures for an owner's items arrive moments apart.
    const state = JSON.stringify(
      { ...view, backupIds: null, toOverride: view.toOverride?.backupIds.toSorted() },
      (name, value: unknown) => (name === 'effectiveAt' ? Math.floor(Number(value) / 60_000) : value),
    );
    const first = merged.get(state) ?? view;
    merged.set(state, { ...first, backupIds: [...new Set([...first.backupIds, ...view.backupIds])] });
  }
  return [...merged.values()];
}
