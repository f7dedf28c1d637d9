/** Reads and sets the numbers that say which of its owner's changes an item has. `lineage.ts` explains them. */
import { changeState, type ClientContext, type StoredBackup } from '../../core/index.js';
import type { ChangeNumbers } from '../../core/state/enrolment-state.js';

export type Lineage = Pick<StoredBackup, 'changeNumbers' | 'formerHeirs'>;

export const numberOf = ({ changeNumbers }: Lineage, subject: 'memorable' | 'phrase'): number =>
  changeNumbers?.[subject] ?? 0;

export const firstPhraseOf = (item: Lineage): number => item.changeNumbers?.firstPhrase ?? numberOf(item, 'phrase');

export const highestOf = (items: readonly Lineage[], subject: 'memorable' | 'phrase'): number =>
  Math.max(0, ...items.map((item) => numberOf(item, subject)));

export async function setNumbers(
  context: Pick<ClientContext, 'store'>,
  items: readonly Pick<StoredBackup, 'backupId'>[],
  numbers: ChangeNumbers,
): Promise<void> {
  await changeState(context, (state) => ({
    ...state,
    backups: state.backups.map((item) =>
      items.some(({ backupId }) => backupId === item.backupId)
        ? { ...item, changeNumbers: { ...item.changeNumbers, ...numbers } }
        : item,
    ),
  }));
}
