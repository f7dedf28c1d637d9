import type { EstateItem, EstateRecord, EstateRelease } from '@wardkeep/protocol/internal';
import { formatTime } from '../terminal/time.js';

const CHECKS = {
  issuer: 'asked the office that issued the death certificate',
  register: 'checked the register of deaths',
  original: 'saw the original death certificate',
  copy: 'saw a copy of the death certificate',
} as const;

const STATES: Readonly<Record<EstateItem['state'], string>> = {
  ready: 'can be opened',
  waiting: 'in its waiting period',
  incomplete: 'needs a further document or heir',
  unconfirmed: 'not confirmed',
  stopped: "stopped from the owner's device",
  disputed: 'disputed',
  ended: 'can no longer be opened',
  unknown: 'not known',
};

const CLAIMS = { this: 'under this claim', other: 'under another claim', recovery: 'who claimed to be the owner' };

const nameOf = ({ givenNames, surname, dateOfBirth }: EstateRecord['deceased'][number]): string =>
  `${givenNames} ${surname} (born ${dateOfBirth})`;

function evidenceLine({ name, at, check, papers }: EstateRecord['evidence'][number]): string {
  return `  ${formatTime(at)}: ${name} ${check === null ? `saw documents: ${papers.join(', ')}` : CHECKS[check]}.`;
}

function voteLine({ name, at, decision, method, documents, diedOn, counts }: EstateRecord['votes'][number]): string {
  const details = [method ?? [], documents, diedOn === null ? [] : `died ${diedOn}`].flat();
  const how = details.length === 0 ? '' : ` (${details.join(', ')})`;
  const said = `${name} ${decision === 'approve' ? 'approved' : 'rejected'}${how}`;
  return `  ${formatTime(at)}: ${said}.${counts ? '' : ' This vote no longer counts.'}`;
}

function releaseLine({ claim, to, at, by, isComplete, isEarlierVersion }: EstateRelease): string {
  const what = `${isEarlierVersion ? 'an earlier version was ' : ''}${isComplete ? 'released' : 'partly released'}`;
  const from = by.length === 0 ? '' : `, by ${by.map(({ name }) => name).join(', ')}`;
  const line = `  ${formatTime(at)}: ${what} to ${to === null ? 'someone' : nameOf(to)} ${CLAIMS[claim]}${from}.`;
  return isComplete ? line : `${line} Those parts alone do not open it.`;
}

function itemLines({ backupId, committedAt, state, opensAt, releases, mayLackReleases }: EstateItem): string[] {
  const until = opensAt === null ? '' : ` until ${formatTime(opensAt)}`;
  const none = releases.length === 0 ? ['  Not released to any heir.'] : [];
  return [
    `Backup ${backupId} of ${formatTime(committedAt)}, for this claim: ${STATES[state]}${until}.`,
    ...releases.map(releaseLine),
    ...(mayLackReleases ? ['  There may be releases that are not listed. Ask the guardians.'] : none),
  ];
}

/** The record of an estate, as an heir reads it. */
export function estateLines(record: EstateRecord): string[] {
  const { deceased, claimant, items } = record;
  return [
    `Record of the estate, from ${record.reportedBy.join(', ')} (${record.federation}), ${formatTime(record.asOf)}.`,
    ...(record.mayLackEntries ? ['Some entries may be missing, because too few guardians could confirm them.'] : []),
    `Deceased: ${deceased.length === 0 ? 'not shown' : deceased.map(nameOf).join('; ')}`,
    `Date of death: ${record.diedOn ?? 'not known'}`,
    ...record.evidence.map(evidenceLine),
    `Claimant: ${claimant === null ? 'not shown' : nameOf(claimant)}`,
    `Six words: ${record.words.join(' ')}`,
    `Status of the claim: ${record.status}`,
    ...record.votes.map(voteLine),
    items.length === 0
      ? 'No backup is listed. The record lists only those for which guardians have confirmed you as an heir.'
      : 'Backups for which guardians have confirmed you as an heir:',
    ...items.flatMap(itemLines),
  ];
}
