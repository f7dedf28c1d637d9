import type { LeftBehindBackup, ReshareView, SourceProblem } from '@wardkeep/operator';
import type { ReshareWait } from '@wardkeep/protocol/internal';
import { formatTime } from '../terminal/time.js';

export type GuardianNamer = (index: number) => string;

const WAITS: Readonly<Record<ReshareWait['what'], (names: string) => string>> = Object.freeze({
  agreement: (names) => `Waiting for ${names} to agree`,
  'catch-up': () => 'Waiting for this node to catch up with the other guardians',
  conductor: (names) => `Waiting for ${names}, the coordinator, to start the next step`,
  dealings: (names) => `Waiting for ${names} to deal new shares`,
  answers: (names) => `Waiting for ${names} to answer a complaint about dealt shares`,
  checks: (names) => `Waiting for ${names} to verify the dealt shares`,
  shares: (names) => `Waiting for ${names} to store the new shares`,
  consent: (names) => `Waiting for consent from ${names} to go on without what is missing`,
  'too-many-left-behind': () =>
    'Waiting for shares: more than 200 backups cannot be dealt, and a reshare cannot leave that many behind. Start or restore the guardians that hold them',
  freezes: (names) => `Waiting for ${names} to pause`,
  prepared: (names) => `Waiting for ${names} to be ready for the new epoch`,
  votes: (names) => `Waiting for ${names} to vote`,
  settlement: (names) => `Waiting for ${names} to settle the outcome`,
  confirmations: (names) => `Waiting for ${names} to confirm the decision`,
  activation: (names) => `Waiting for ${names} to enter the new epoch`,
});

export function waitLines({ waits }: ReshareView, nameOf: GuardianNamer): string[] {
  return waits.map(({ what, guardians, until }) => {
    const limit = until === null ? '' : `, until ${formatTime(until)} at the latest`;
    return `  ${WAITS[what](guardians.map(nameOf).join(', '))}${limit}.`;
  });
}

/** Names each backup that would be left behind, and the guardians that cannot deal it. */
export function leftBehindLines(backups: readonly LeftBehindBackup[], nameOf: GuardianNamer): string[] {
  const cause = (what: string, guardians: readonly number[]): string[] =>
    guardians.length === 0 ? [] : [`${what} ${guardians.map(nameOf).join(', ')}`];
  return backups.map(({ manifestId, backupId, version, lacking, silent }) => {
    const name = backupId === null ? `Manifest ${manifestId}` : `Backup ${backupId}, version ${String(version)}`;
    const causes = [...cause('share missing or damaged at', lacking), ...cause('no response from', silent)];
    return `    ${name}: ${causes.join('; ') || 'the coordinator gives no cause'}`;
  });
}

const CAUSES: Readonly<Record<SourceProblem['cause'], string>> = Object.freeze({
  unreachable: 'does not respond',
  refused: 'responds with an error',
  invalid: 'sends invalid data',
});

/** Shows the backups that this node still lacks, and each source guardian's problem. */
export function transferLines({ transfer }: ReshareView, nameOf: GuardianNamer): string[] {
  if (transfer === undefined) return [];
  const { missing, locked, sources } = transfer;
  return [
    ...(missing + locked === 0
      ? ['This node is waiting for a quorum of the old guardians to report their records.']
      : []),
    ...(missing === 0 ? [] : [`Backups that this node could not copy yet: ${String(missing)}. It keeps trying.`]),
    ...(locked === 0
      ? []
      : [
          `Backups and claims that are locked on this node until other guardians complete their records: ${String(locked)}.`,
        ]),
    ...sources.map(({ index, cause, code }) => `  ${nameOf(index)} ${CAUSES[cause]} (${code}).`),
    "  Keep the nodes of departing guardians running meanwhile. This node's log names the records.",
  ];
}
