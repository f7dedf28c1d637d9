import { enrol, nameExecutors, type ClientContext } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, type BackupId, type IdentityInput } from '@wardkeep/protocol/internal';
import type { Page } from 'playwright-core';
import { joinedDevice } from '../../e2e/support/claims/index.js';
import type { RunningFederation } from '../../e2e/harness/index.js';
import { daysAgo } from './lifetime.js';
import { clickContinue, typeIdentity } from './portal-steps.js';

/** What somebody has left, and to whom. */
interface Will {
  readonly dead: IdentityInput;
  readonly executors: readonly IdentityInput[];
  /** Null where guardians alone open it. */
  readonly phrase: string | null;
  readonly together: number;
  /** The owner's device; defaults to a new one. */
  readonly device?: ClientContext;
  /** Defaults to one second. */
  readonly waitingSeconds?: number;
  /** Texts by label. A label with “message” makes a message, and one with “seed” a wallet seed. */
  readonly secrets: Readonly<Record<string, string>>;
}

/** A backup for heirs, with the digests of the executors in their order. */
export interface LeftBackup {
  readonly backupId: BackupId;
  readonly executors: readonly string[];
}

/** Has somebody leave something in a trial federation: heirs wait for seconds. */
export async function leaveWill(federation: RunningFederation, will: Will): Promise<LeftBackup> {
  const device = will.device ?? (await joinedDevice(federation));
  const { dead, phrase, together, waitingSeconds = 1 } = will;
  const { named, told } = await nameExecutors(
    device,
    will.executors.map((identity) => ({ identity })),
  );
  const secrets = Object.entries(will.secrets).map(([label, text]) => {
    const kind = label.includes('message') ? 'message' : label.includes('seed') ? 'bip39' : 'note';
    const walletKind = label === 'Wallet app' ? 'wallet-app' : label.includes('Fedimint') ? 'fedimint-wallet' : null;
    return { label, kind: walletKind ?? kind, bytes: SecretBytes.from(utf8(text)) };
  });
  const policy = { ...DEFAULT_INHERITANCE, executors: named, together, waitingSeconds };
  const { backupId } = await enrol(device, {
    identity: dead,
    memorable: null,
    secrets,
    inheritance: { phrase, policy },
    plan: { ...EMPTY_PLAN, executors: told },
  });
  return { backupId, executors: named.map(({ digest }) => digest) };
}

/** Finds the guardians by the address of one, and says that the words were compared. */
export async function findGuardians(page: Page, url: string): Promise<void> {
  await page.getByLabel(/^Code or guardian/).fill(url);
  await clickContinue(page);
  await page.getByRole('heading', { name: 'Check the guardians' }).waitFor();
  await page.getByRole('checkbox').check();
  await clickContinue(page);
}

/** Types who somebody is who claims or joins. */
export async function typeHeir(page: Page, identity: IdentityInput): Promise<void> {
  await page.getByRole('heading', { name: 'Your details' }).waitFor();
  await typeIdentity(page, identity);
  await page.getByLabel('Your email address').fill('beneficiary@example.org');
}

/** A guardian has met the heirs, and has looked into the register of deaths. */
export async function approveHeirs(
  federation: RunningFederation,
  index: number,
  claimId: string,
  {
    dead,
    heir,
    date = daysAgo(0),
  }: { readonly dead: IdentityInput; readonly heir: IdentityInput; readonly date?: string },
): Promise<void> {
  await federation.at(index).post(`/admin/v1/cases/${claimId}/vote`, {
    decision: 'approve',
    identity: heir,
    method: 'in-person',
    documents: ['passport'],
    death: { names: [dead], date, check: 'register', independent: true },
  });
}

/**
 * A guardian says which backups are the dead person's, and who came.
 *
 * @param persons - ids of the claim and of joins, in the order of the executors
 */
export async function matchHeirs(
  federation: RunningFederation,
  index: number,
  claimId: string,
  backups: readonly LeftBackup[],
  persons: readonly string[],
): Promise<void> {
  await federation.at(index).post(`/admin/v1/cases/${claimId}/match`, {
    seen: ['death', 'identity'].map((kind) => ({ kind, digest: null })),
    backups: backups.map(({ backupId, executors }) => ({
      backupId,
      persons: persons.map((personId, at) => ({ personId, executorDigest: executors[at] })),
    })),
  });
}
