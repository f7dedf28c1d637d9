import type { ReshareView } from '@wardkeep/operator';
import type { Misconduct } from '@wardkeep/protocol/internal';
import type { GuardianNamer } from './waits.view.js';

/** The choices of a manual settlement, each guardian's choice so far, and instructions. */
export function disputeLines(
  view: Pick<ReshareView, 'dispute' | 'isStranded' | 'settlements' | 'needed' | 'active'>,
  nameOf: GuardianNamer,
): string[] {
  const { dispute, isStranded, settlements, needed, active } = view;
  if (dispute === null) return [];
  const choices = dispute.flatMap(({ words, prepared }) => [
    `  Or commit the outcome with these words, prepared by: ${prepared.map(nameOf).join(', ')}`,
    `    ${words.join(' ')}`,
  ]);
  const said = settlements.map(
    ({ index, words }) => `  ${nameOf(index)} chose: ${words === null ? 'nothing changes' : words.join(' ')}`,
  );
  if (isStranded === true) {
    return [
      'This reshare was open when several nodes were lost, and restored nodes cannot finish it.',
      `Once ${String(needed)} guardians have chosen that nothing changes, you can propose a new one.`,
      ...said,
    ];
  }
  return [
    'The nodes cannot reach agreement: too many guardians have signed conflicting statements.',
    `The reshare is paused, and no keys are destroyed, until ${String(needed)} guardians make the same choice:`,
    '  Nothing changes. This is the safe choice if you are unsure.',
    ...(active.length === 0
      ? []
      : [
          `    Backups made since ${active.map(nameOf).join(', ')} entered the new epoch are then lost: their owners must enrol again.`,
        ]),
    ...choices,
    ...said,
    'Call all other guardians on phone numbers that you already know. Compare the words, and make the same choice on every node.',
  ];
}

const MISCONDUCT: Readonly<Record<Misconduct, string>> = Object.freeze({
  leading: 'sent conflicting messages to different guardians while coordinating the reshare',
  dealing: 'dealt two different sets of shares for the same backups',
  checking: 'both accepted and rejected the same dealt shares',
  answering: 'dealt invalid shares to a guardian and could not answer the complaint',
  stopping: 'signed two different lists of its backups',
  preparing: 'prepared two different outcomes',
  voting: 'voted for two different outcomes',
  promising: 'concealed one of its votes, or voted after promising not to',
  settling: 'signed two different manual settlements',
});

export function misconductLines({ misconduct }: ReshareView, nameOf: GuardianNamer): string[] {
  if (misconduct.length === 0) return [];
  return [
    ...misconduct.map(({ index, what }) => `  DO NOT TRUST: ${nameOf(index)} ${MISCONDUCT[what]}.`),
    '  That node is faulty or compromised: call the other guardians. For the signed proof: wardkeep reshare show --json',
  ];
}
