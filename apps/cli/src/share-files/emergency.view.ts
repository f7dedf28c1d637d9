import type { EmergencySecrets, ShareFileReport, VersionCaution } from '@wardkeep/client/emergency';
import { formatTime } from '../terminal/time.js';

const UNFINISHED =
  'The owner had not finished saving this version when the files were made, and may have abandoned it.';
const UNAUTHENTICATED =
  "It needed no words, so anyone could have made it in the owner's name. Treat instructions with care.";
const CAUTIONS: Readonly<Record<VersionCaution['reason'], string>> = {
  replaced: 'A later version replaced this one. If it is not listed, ask for newer files or try a later name.',
  deleted: "The owner, or someone with the owner's device, asked for this backup to be deleted.",
  discarded: 'The guardians later stopped keeping this version.',
  disputed: 'The guardians found that the device that saved this version may have been in the wrong hands.',
  absent: 'Newer files do not have this version. It may have been replaced or deleted.',
  'later-epoch':
    'The guardians renewed their keys after making the files that opened this version. Ask for newer files.',
};

export const versionText = ({ backupVersion, createdAt }: Pick<EmergencySecrets, 'backupVersion' | 'createdAt'>) =>
  `${String(backupVersion)} of ${formatTime(createdAt)}`;

export function fileLine(report: ShareFileReport): string {
  const { name } = report;
  if (report.error !== null) return `${name}: left out: ${report.error.message.replace(`${name}: `, '')}`;
  const { createdAt, guardian, federation, epoch, needed, matchesSheet } = report;
  const set = `epoch ${String(epoch)}, which needs ${String(needed)} guardians`;
  return `${name}: made ${formatTime(createdAt)} by ${guardian} of ${federation}; ${set}${matchesSheet ? '; matches its rescue sheet' : ''}`;
}

/** Everything that speaks against relying on an opened version. */
export function cautionLines({
  newer,
  cautions = [],
  heldAt,
  damagedIn,
  ...about
}: Omit<EmergencySecrets, 'secrets'>): string[] {
  return [
    ...(about.isUnfinished ? [UNFINISHED] : []),
    ...(about.isUnauthenticated ? [UNAUTHENTICATED] : []),
    ...(newer === null
      ? []
      : [`This version is outdated: version ${versionText(newer)} needs different memorable information.`]),
    ...cautions.map(({ reason, files }) => `CAUTION: ${CAUTIONS[reason]} Shown by: ${files.join(', ')}`),
    ...(damagedIn === undefined ? [] : [`Damaged parts in these files were not used: ${damagedIn.join(', ')}`]),
    ...(heldAt === undefined
      ? []
      : [`The newest file with this version was made ${formatTime(heldAt)}. The owner may have changed it since.`]),
  ];
}
