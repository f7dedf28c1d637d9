import type { UnfinishedChange } from '@wardkeep/client/internal';

function adviceFor({ subject, backupId, changedId }: UnfinishedChange): [fact: string, remedy: string] {
  const renew = `wardkeep renew --backup=${backupId}`;
  const other = changedId ?? 'another backup';
  switch (subject) {
    case 'heir':
      return [
        `still names an heir whom you removed from ${other}`,
        `Remove that heir: wardkeep beneficiary --backup=${backupId} --remove FILE`,
      ];
    case 'memorable':
      return [`lacks the new memorable information of ${other}`, `Give it the same: ${renew} --new-memorable`];
    case 'phrase':
      return [`may have an earlier secret phrase than ${other}`, `Give it the same: ${renew}`];
    case 'known-phrase':
      return ['has a secret phrase that a removed heir may know', `Give it a new one: ${renew}`];
    case 'mail':
      return [
        `has another warning address than ${other}`,
        `Set one for all: wardkeep mail set --backup=${backupId} --mail ADDRESS`,
      ];
  }
}

/** What each item still lacks, and the two ways to end that. */
export const unfinishedChangeLines = (changes: readonly UnfinishedChange[]): string[] =>
  changes.flatMap((change) => {
    const { subject, backupId } = change;
    const [fact, remedy] = adviceFor(change);
    const keep = `wardkeep keep ${subject === 'known-phrase' ? 'phrase' : subject} --backup=${backupId}`;
    return [`TO DO: backup ${backupId} ${fact}.`, `  ${remedy}`, `  Or leave it as it is: ${keep}`];
  });
