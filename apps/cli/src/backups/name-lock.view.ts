/** What owners and heirs are told about backups that are locked by a name. */
import { isDoubtAnswered, type StoredBackup } from '@wardkeep/client/internal';
import type { SeedDoubt } from '@wardkeep/protocol/internal';

const DOUBTS: Readonly<Record<SeedDoubt, string>> = {
  'contact-only': 'guardians matched it only on a number or an address, which anyone could have enrolled',
  unrenewed: 'an earlier recovery did not renew it, as happens when a seed is in doubt',
  'several-keys': 'backups from several devices fit this person',
  'after-loss': 'it was saved after the device was lost',
};

export const doubtLine = (backupId: string, doubt: SeedDoubt): string =>
  `DO NOT KEEP USING the seeds of backup ${backupId}. Someone else may know them: ${DOUBTS[doubt]}.`;

export const earlierLine = (backupId: string): string =>
  `AN EARLIER VERSION of backup ${backupId} exists, from before the device was lost. It may hold the owner’s own seed. Ask the guardians now to bring it back with an override.`;

const MAY_HAVE_EARLIER =
  '  If you saved it before the loss too, guardians can bring that version back. Ask them before you close this backup.';

export const HEIRS_DOUBT_STEP =
  '  Move any funds to a wallet of your own at once, and treat its instructions with care.';

export const doubtSteps = (backupId: string): string[] => [
  '  Make a new wallet, back it up from this folder with wardkeep enrol, which needs no invite, and move the funds there.',
  `  Then close this backup: wardkeep answer moved --backup=${backupId}. If it is not yours: wardkeep answer not-mine --backup=${backupId}`,
];

export const kitTask = (backupId: string): string =>
  `TO DO: only a kit can show guardians that backup ${backupId} is yours. Save one away from this machine: wardkeep kit --backup=${backupId} --out FILE`;

/** The funds that she has yet to move, and the kits that she has yet to save. */
export function nameLockTasks(backups: readonly StoredBackup[]) {
  const doubted = backups.flatMap((each) =>
    each.doubt === undefined || isDoubtAnswered(each) ? [] : { backupId: each.backupId, doubt: each.doubt },
  );
  const needKit = backups.flatMap(({ ground, endsAt, backupId }) =>
    ground === 'kit-due' && endsAt === undefined ? backupId : [],
  );
  return {
    json: { ...(doubted.length > 0 && { doubted }), ...(needKit.length > 0 && { needKit }) },
    text: [
      ...doubted.flatMap(({ backupId, doubt }) => [
        doubtLine(backupId, doubt),
        ...(doubt === 'after-loss' ? [MAY_HAVE_EARLIER] : []),
        ...doubtSteps(backupId),
      ]),
      ...needKit.map(kitTask),
    ],
  };
}
