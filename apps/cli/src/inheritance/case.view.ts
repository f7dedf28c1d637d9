import type { CaseBackup, CaseView } from '@wardkeep/operator';
import { parseClaimContact } from '@wardkeep/protocol/internal';
import { formatTime } from '../terminal/time.js';
import { participantsOf, executorsOf } from './case-people.js';
import { describeMissing } from './claim.view.js';

type Identity = CaseView['identity'];

const CHANGES = Object.freeze({ added: 'named too recently for this claim', removed: 'no longer named' });
const SUSPECT_CHANGES = Object.freeze({
  added: 'does not count: named after a reported theft or the certified death',
  removed:
    'left out of other conditions, set after a reported theft or the certified death; counts for this version only with an override',
});

/** The deceased, the claimants and the executors, as far as this guardian can decrypt them. */
export function heirsCaseLines(view: CaseView): string[] {
  const { heirs } = view;
  if (heirs === null) return [];
  const [, ...otherNames] = heirs.names;
  const named = executorsOf(view);
  return [
    ...otherNames.map(({ identity }) => `  Also named: ${displayOf(identity)}`),
    ...heirs.names
      .filter(({ isSearched }) => heirs.mayMatch && !isSearched)
      .map(({ identity, confirmedBy }) => {
        return `  Not searched: ${displayOf(identity)}, confirmed by ${String(confirmedBy.length)} of ${String(view.approvalsNeeded)} guardians`;
      }),
    '  Claimants:',
    ...participantsOf(view).map(({ letter, words, identity }) => {
      const heard = words === null ? 'claims' : `joined; verification words: ${words.join(' ')}`;
      return `    ${letter}  ${displayOf(identity)}, ${heard}; contact: ${contactOf(identity)}`;
    }),
    ...(named.length === 0 ? [] : ['  Heirs named by the owner:']),
    ...named.map(({ number, identity }) => {
      return `    ${String(number)}  ${displayOf(identity)}; contact: ${contactOf(identity)}`;
    }),
    ...heirs.holds.map(({ name, reason, until }) => `  ${name} placed a hold until ${formatTime(until)}: ${reason}`),
    ...(heirs.rivals.length === 0 ? [] : [`  ${String(heirs.rivals.length)} other active claim(s) on the same person`]),
  ];
}

/** The claims that say the opposite about whether the person is alive. */
export function contradictionLines({ contradictions }: CaseView): string[] {
  return contradictions.map(({ claimId, metAt, finding }) => {
    if (finding !== null) return `  You recorded that claim ${claimId} is about another person (${finding})`;
    return metAt === null
      ? `  REPORTED DEAD in claim ${claimId}. Approving this recovery rejects it, unless you first run \`wardkeep case other-person\``
      : `  SEEN ALIVE on ${formatTime(metAt)}: guardians approved this person's recovery ${claimId}`;
  });
}

/** A backup's release conditions, the unmet one, and the owner's notes for guardians. */
export function heirsBackupLines(
  { heirs, path, status, isSuperseded, isDisputed = false, byName }: CaseBackup,
  named: ReturnType<typeof executorsOf>,
  isOver: boolean,
  isDateUnknown: boolean,
): string[] {
  if (heirs === null) return [];
  const { missing, waitsUntil, isDoubled, together, standIn, papers, facts, instruction, informed, invite } = heirs;
  const numbers = named.flatMap(({ number, digests }) =>
    heirs.named.filter(({ digest }) => digests.has(digest)).map((person) => `${String(number)}${changeNoteOf(person)}`),
  );
  const { change } = heirs;
  const twice = isDoubled ? ', twice as long as usual' : '';
  const unnamed =
    path === 'recovery' || byName !== undefined ? 'the owner named no heir' : 'for anyone with the phrase';
  const isStopped = missing === 'CLAIM_VETOED' || missing === 'CLAIM_EXPIRED';
  const progress = [
    ...(status === 'releasable' ? ['ready for release to the heirs'] : []),
    ...(missing === null ? [] : [`missing: ${describeMissing(missing)}`]),
    ...(waitsUntil === null || missing === null || isStopped || isDateUnknown
      ? []
      : [`waits until ${formatTime(waitsUntil)}${twice}`]),
  ];
  return [
    ...(isOver || isSuperseded || isDisputed || status === 'released' ? [] : progress),
    ...(heirs.bouncedAt === null
      ? []
      : [`email to the owner bounced, recorded on this node ${formatTime(heirs.bouncedAt)}`]),
    heirs.namesNobody === true
      ? `the owner removed every heir; a stand-in ${standIn ? 'may' : 'may not'} claim`
      : numbers.length === 0
        ? unnamed
        : `for ${numbers.join(', ')}; ${String(together)} must take part; a stand-in ${standIn ? 'may' : 'may not'} replace one`,
    ...namingLines(heirs.named),
    ...(change === undefined
      ? []
      : [
          `the owner changed ${change.fields.join(', ')} ${formatTime(change.changedAt)}; that counts only for claims opened from ${formatTime(change.effectiveAt)}`,
        ]),
    ...(papers.length === 0 ? [] : [`documents required besides death and identity: ${papers.join(', ')}`]),
    ...(path === 'recovery' ? ['it has no inheritance plan, so it requires an appointment or a court order'] : []),
    ...optionalLine('identifying details', facts),
    ...optionalLine("owner's instruction", instruction),
    ...informed.map(({ name, contact }) => `informed person: ${name}, ${contact}`),
    invite === null
      ? 'enrolled without a known invite: verify that it belonged to the deceased'
      : `enrolled with the invite “${invite}”`,
  ].map((line) => `    ${line}`);
}

function changeNoteOf({ change, suspectChange }: NonNullable<CaseBackup['heirs']>['named'][number]): string {
  if (suspectChange !== undefined) return ` (${SUSPECT_CHANGES[suspectChange]})`;
  return change === undefined ? '' : ` (${CHANGES[change]})`;
}

const namingLines = (named: NonNullable<CaseBackup['heirs']>['named']): string[] =>
  named.flatMap(({ identity, namedAt, isSuspect = false }) =>
    namedAt === undefined
      ? []
      : [
          `${displayOf(identity)} was last named ${formatTime(namedAt)}${isSuspect ? ', AFTER A REPORTED THEFT OR THE CERTIFIED DEATH' : ''}`,
        ],
  );

const displayOf = (identity: Identity): string => identity?.display ?? '(not readable)';
const contactOf = (identity: Identity): string =>
  identity === null || identity.contact === '' ? '-' : parseClaimContact(identity.contact).text;
const optionalLine = (what: string, text: string | null): string[] =>
  text === null || text === '' ? [] : [`${what}: ${text}`];
