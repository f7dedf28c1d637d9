/** Applies one set of release conditions to several items, each of which has its own policy (docs/adr/claims.md). */
import type { BrowserClient, CallOptions } from '@wardkeep/client/browser';
import { type ChangePreview, isPendingError, type PolicyChange } from '@wardkeep/client/internal';
import { plainText } from '@wardkeep/protocol/internal';
import { draftOf, executorsIn, type FamilyDraft, signedOf, unreadableExecutors } from './family-draft.js';
import { personKey, type PlanItem } from './plans.js';

interface Edit {
  readonly draft: FamilyDraft;
  /** The state of the form before the owner changed it. */
  readonly saved: FamilyDraft;
  readonly now: number;
  /** The form shows only the beneficiaries, so each item keeps its other conditions. */
  readonly isPeopleOnly?: boolean;
}

interface ItemChange {
  readonly item: PlanItem;
  readonly draft: FamilyDraft;
}

/** The same for drafts that differ only in order, line breaks or how a name is typed. */
function contentOf({ executors, papers, ...rest }: FamilyDraft, now: number): string {
  const asSigned = (_: string, value: unknown): unknown => (typeof value === 'string' ? plainText(value) : value);
  const people = executors.map(({ identity, guardianIndex, contact, mail, language }) =>
    JSON.stringify([personKey(identity, now), guardianIndex, contact, mail, language], asSigned),
  );
  return JSON.stringify([people.sort(), [...papers].sort(), rest], asSigned);
}

/** The items that differ from the draft. Each keeps its digests, and its warning address unless that was edited. */
export function changesOf(
  items: readonly PlanItem[],
  { draft, saved, now, isPeopleOnly = false }: Edit,
): readonly ItemChange[] {
  return items.flatMap((item) => {
    const own = draftOf(item.policy);
    const digests = new Map(own.executors.map(({ identity, digest }) => [personKey(identity, now), digest]));
    const executors = draft.executors.map((each) => ({
      ...each,
      digest: digests.get(personKey(each.identity, now)) ?? null,
    }));
    const ifEdited = <Field extends keyof FamilyDraft>(field: Field): FamilyDraft[Field] =>
      JSON.stringify(draft[field]) === JSON.stringify(saved[field]) ? own[field] : draft[field];
    const most = Math.max(1, executors.length + unreadableExecutors(item.policy).length);
    // An item that would have too few heirs gets the number on the form, and she is asked before that is signed.
    const together = ifEdited('together') > most ? draft.together : ifEdited('together');
    const wanted = isPeopleOnly
      ? { ...own, executors, together, standIn: ifEdited('standIn') }
      : { ...draft, executors, owner: ifEdited('owner') };
    return contentOf(wanted, now) === contentOf(own, now) ? [] : [{ item, draft: wanted }];
  });
}

export interface MissedChange {
  readonly item: PlanItem;
  /** The item of the same plan that was changed last. */
  readonly changed: PlanItem;
}

/** An item's conditions are signed when it is begun, so it misses a change to its plan while it is unfinished. */
export function findMissedChange(
  items: readonly PlanItem[],
  backupId: string | null,
  now: number,
): MissedChange | null {
  const item = items.find(({ backup }) => backup.backupId === backupId);
  const [changed] = items
    .filter(({ policy }) => policy.number > 1)
    .sort((a, b) => b.policy.issuedAt - a.policy.issuedAt);
  if (item === undefined || changed === undefined || changed.policy.issuedAt <= item.policy.issuedAt) return null;
  const saved = draftOf(changed.policy);
  return changesOf([item], { draft: saved, saved, now }).length === 0 ? null : { item, changed };
}

export interface PreviewedChange extends ChangePreview {
  readonly backup: PlanItem['backup'];
  readonly change: PolicyChange;
}

/** Prepares each item's policy and compares it with the newest one. Signs nothing. */
export async function previewChanges(
  client: Pick<BrowserClient, 'nameExecutors' | 'previewPolicyChange'>,
  changes: readonly ItemChange[],
  options: CallOptions,
): Promise<readonly PreviewedChange[]> {
  const previewed: PreviewedChange[] = [];
  for (const {
    item: { backup, policy },
    draft,
  } of changes) {
    const { backupId, federationId } = backup;
    const named = await client.nameExecutors(executorsIn(draft), { federationId, before: policy.plan }, options);
    const change = { backupId, federationId, ...signedOf(draft, named, policy) };
    previewed.push({ backup, change, ...(await client.previewPolicyChange(change, options)) });
  }
  return previewed;
}

/**
 * Signs the policies one by one, and stops at the first that is not done. One that ends pending does not stop the others,
 * because confirming it later would leave them behind.
 *
 * @param onSaved - receives each item with its new policy, so that a retry leaves it out
 */
export async function saveChanges(
  client: Pick<BrowserClient, 'changePolicyChecked' | 'readPolicy'>,
  changes: readonly PreviewedChange[],
  onSaved: (item: PlanItem) => void,
  options: CallOptions,
): Promise<void> {
  const pending: unknown[] = [];
  for (const { backup, change, consent } of changes) {
    const { backupId, federationId } = backup;
    try {
      await client.changePolicyChecked({ ...change, consent }, options);
      onSaved({ backup, policy: await client.readPolicy(backupId, federationId, options) });
    } catch (error) {
      if (!isPendingError(error) || options.signal?.aborted === true) throw error;
      pending.push(error);
    }
  }
  if (pending.length > 0) throw pending[0];
}
