import { mustSucceed } from '../e2e/support/wardkeep.js';
import type { DemoFamily, Relative } from './demo-family.js';
import { until, type DevFederation } from '@wardkeep/cli/dist/trial/dev-federation.js';

/** A quorum of the three guardians. */
const DECIDING = [1, 2] as const;

/** An inheritance claim on Anna's backups. */
interface DemoClaim {
  readonly claimId: string;
  /** The verification words, separated by spaces. */
  readonly words: string;
  readonly otherName: Relative | null;
}

/** Opens an inheritance claim as an heir, or as an impostor on the thief's device. */
export async function claimAsHeir(
  invite: string,
  family: DemoFamily,
  choice: { readonly heir: Relative; readonly device?: 'thief'; readonly otherName?: Relative },
): Promise<DemoClaim> {
  const { heir, device = heir, otherName = null } = choice;
  const names = otherName === null ? [] : ['--other-name-file', family.papers(otherName)];
  const who = ['--identity-file', family.papers('anna'), '--heir-file', family.papers(heir), ...names];
  const { claimId, words } = await mustSucceed(
    ...['claim', 'open', invite, '--inheritance', ...who, '--state', family.device(device)],
  );
  return { claimId: String(claimId), words: (words as string[]).join(' '), otherName };
}

/** The inputs for approving and matching a claim. */
interface Decision {
  readonly heir: Relative;
  readonly backup: string;
  readonly seen: readonly string[];
  /** The number of heirs to wait for before deciding (default 1). `documents` does the same for evidence (default 0). */
  readonly people?: number;
  readonly documents?: number;
  /** Values of `--person`, for heirs who cannot be matched to an executor by name. */
  readonly persons?: readonly string[];
}

/** Two guardians approve the claim and match it to Anna's backup. */
export async function decideOn(
  federation: DevFederation,
  family: DemoFamily,
  { claimId, words, otherName }: DemoClaim,
  { heir, backup, seen, people = 1, documents = 0, persons = [] }: Decision,
): Promise<void> {
  const dead = [family.papers('anna'), ...(otherName === null ? [] : [family.papers(otherName)])];
  await atBoth(async (index) => {
    const { console, plan } = federation.at(index);
    await until(`${plan.name} to receive all joins and documents`, async () => {
      const { heirs, evidence } = await console.send('case', { params: { claimId } });
      return (
        (1 + (heirs?.joins.length ?? 0) >= people && evidence.filter(({ isHere }) => isHere).length >= documents) ||
        null
      );
    });
    const met = ['--identity-file', family.papers(heir), '--method', 'in-person', '--document', 'passport'];
    const death = [
      '--deceased-file',
      ...dead,
      '--date-of-death',
      new Date().toISOString().slice(0, 10),
      '--death-check',
      'register',
      '--independent',
    ];
    await mustSucceed('case', 'approve', words, ...met, ...death, '--dir', plan.folder);
  });
  await atBoth(async (index) => {
    const { console, plan } = federation.at(index);
    await until(`${plan.name} to find the backup`, async () => {
      const { backups } = await console.send('case', { params: { claimId } });
      return backups.some(({ backupId }) => backupId === backup) || null;
    });
    const who = persons.length === 0 ? [] : ['--person', ...persons];
    await mustSucceed('case', 'match', words, '--backup', backup, '--seen', ...seen, ...who, '--dir', plan.folder);
  });
}

const atBoth = (decide: (index: number) => Promise<void>): Promise<unknown> => Promise.all(DECIDING.map(decide));
