import type { CaseBackup, CaseView } from '@wardkeep/operator';
import { currentVersions } from '../case-state.js';

type Heirs = NonNullable<CaseView['heirs']>;
type Match = Heirs['matches'][number];

/** The claimant, or an heir who joined the claim. */
interface Person {
  /** Claim id or join id. */
  readonly id: string;
  readonly identity: CaseView['identity'];
}

/** The choice for a person who is not named but was appointed in place of an executor. */
export const STAND_IN = 'stand-in';

export interface BackupDraft {
  /** Whether the backup belongs to the deceased. */
  readonly isTicked: boolean;
  /** Maps a person's id to a named executor's digest, {@link STAND_IN}, or '' for neither. */
  readonly persons: Readonly<Record<string, string>>;
}

interface MatchDraft {
  /** Keys from {@link paperOf}. */
  readonly seen: readonly string[];
  readonly backups: Readonly<Record<string, BackupDraft>>;
}

/** Form key of an original seen in person (no digest) or of an uploaded document. */
export const paperOf = ({ kind, digest }: Match['seen'][number]): string => `${kind}/${digest ?? ''}`;

export const personsOf = ({ claimId, heirs }: Pick<CaseView, 'claimId' | 'heirs'>): readonly Person[] => [
  { id: claimId, identity: heirs?.claimant ?? null },
  ...(heirs?.joins ?? []).map(({ joinId, identity }) => ({ id: joinId, identity })),
];

export interface BackupToMatch extends CaseBackup {
  readonly heirs: NonNullable<CaseBackup['heirs']>;
}

export const backupsToMatch = (caseView: Pick<CaseView, 'backups'>): readonly BackupToMatch[] =>
  currentVersions(caseView).filter((each): each is BackupToMatch => each.heirs !== null);

/** Starts from this guardian's previous match, or else preselects people whose name equals an executor's. */
export function draftOfMatch(caseView: CaseView, before: Match | undefined): MatchDraft {
  const backups = backupsToMatch(caseView).map(({ backupId, heirs }) => {
    const same = heirs.named.flatMap(({ digest, sameAs }) => (sameAs === null ? [] : [[sameAs, digest]]));
    const said = before?.backups.find((each) => each.backupId === backupId);
    const persons = said?.persons.map(({ personId, executorDigest }) => [personId, executorDigest ?? STAND_IN]) ?? same;
    return [backupId, { isTicked: said !== undefined, persons: Object.fromEntries(persons) as BackupDraft['persons'] }];
  });
  return { seen: (before?.seen ?? []).map(paperOf), backups: Object.fromEntries(backups) as MatchDraft['backups'] };
}

/** If the backup admits anyone with the phrase, the claimant is matched. */
function matchedPersons(caseView: CaseView, { heirs }: BackupToMatch, { persons }: BackupDraft) {
  if (heirs.named.length === 0 && heirs.namesNobody !== true)
    return [{ personId: caseView.claimId, executorDigest: null }];
  return personsOf(caseView).flatMap(({ id }) => {
    const as = persons[id] ?? '';
    return as === '' ? [] : [{ personId: id, executorDigest: as === STAND_IN ? null : as }];
  });
}

/** Builds the request body. It omits a backup that names no participant, such as a sibling's. */
export function matchOf(caseView: CaseView, { seen, backups }: MatchDraft) {
  const ticked = backupsToMatch(caseView).flatMap((backup) => {
    const draft = backups[backup.backupId];
    return draft?.isTicked === true
      ? [{ backupId: backup.backupId, persons: matchedPersons(caseView, backup, draft) }]
      : [];
  });
  const papers = seen.map((paper) => {
    const [kind, digest = ''] = paper.split('/');
    return { kind, digest: digest === '' ? null : digest };
  });
  return { seen: papers, backups: ticked.filter(({ persons }) => persons.length > 0) };
}
