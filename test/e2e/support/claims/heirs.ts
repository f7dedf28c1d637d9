import { claimStatus, type ClientContext } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import { waitFor, type Answer } from '../../harness/index.js';
import { findCase, type Guardians } from './people.js';

/** The day of a time in UTC, YYYY-MM-DD. */
export const dayOf = (time: number): string => new Date(time).toISOString().slice(0, 10);

/** A claim of heirs, and who they say has died. */
interface InheritanceClaim {
  readonly claimId: string;
  readonly dead: IdentityInput;
  /** Who claims. */
  readonly heir: IdentityInput;
  /** The certified day of death; by default today, on the machine's clock. */
  readonly diedOn?: string;
}

/** Guardians meet the claimant, look into the register, and approve. */
export async function approveHeirs(
  federation: Guardians,
  indexes: readonly number[],
  { claimId, dead, heir: identity, diedOn = dayOf(Date.now()) }: InheritanceClaim,
): Promise<void> {
  const death = { names: [dead], date: diedOn, check: 'register', independent: true };
  const vote = { decision: 'approve', identity, method: 'in-person', documents: ['passport'], death };
  for (const index of indexes) {
    await waitFor(`guardian ${String(index)} to hear of the claim`, () => findCase(federation, index, claimId));
    await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, vote);
  }
}

/** Waits until an heir's claim lacks the given condition for a backup, or with null until it lacks none. */
export const untilMissing = (device: ClientContext, backupId: string, code: string | null) =>
  waitFor(`heirs to miss ${String(code)}`, async () =>
    (await claimStatus(device)).heirs?.find((each) => each.backupId === backupId && each.missing === code),
  );

/** Guardians say that backups are the dead person's, and that whoever came under a name of the plan is that person. */
export async function matchHeirs(
  federation: Guardians,
  indexes: readonly number[],
  claimId: string,
  backupIds: readonly string[],
): Promise<void> {
  for (const index of indexes) {
    const { backups } = await waitFor(`guardian ${String(index)} to find the backups`, async () => {
      const found = await findCase(federation, index, claimId);
      const ids = ((found?.backups ?? []) as Answer[]).map(({ backupId }) => backupId as string);
      return backupIds.every((backupId) => ids.includes(backupId)) && found;
    });
    const ticked = (backups as Answer[]).filter(({ backupId }) => backupIds.includes(backupId));
    const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
    const body = {
      seen,
      backups: ticked.map(({ backupId, heirs }) => ({ backupId, persons: personsIn(heirs.named) })),
    };
    await federation.at(index).post(`/admin/v1/cases/${claimId}/match`, body);
  }
}

const personsIn = (named: readonly { readonly digest: string; readonly sameAs: string | null }[]) =>
  named.flatMap(({ digest, sameAs }) => (sameAs === null ? [] : [{ personId: sameAs, executorDigest: digest }]));
