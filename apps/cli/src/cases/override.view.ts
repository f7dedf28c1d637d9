import {
  type CaseKey,
  type CaseView,
  type CaseWill,
  doubtsAboutDate,
  effectOfDate,
  heirsAtDate,
  type KeyAct,
  type KeyHistory,
} from '@wardkeep/operator';
import { formatDuration, formatTime } from '../terminal/time.js';

const ACTS: Readonly<Record<KeyAct['kind'], (backupId: string) => string>> = {
  enrolment: (id) => `enrolled backup ${id}`,
  renewal: (id) => `replaced backup ${id} with a new version`,
  renaming: (id) => `moved backup ${id} to another name`,
  policy: (id) => `set the conditions of backup ${id}`,
  deletion: (id) => `deleted backup ${id}`,
  veto: () => 'vetoed this claim',
  'other-veto': () => 'vetoed another claim',
  'check-in': () => 'checked in',
};

const EFFECTS = [
  ['stands', "Stands as the owner's own:"],
  ['unsure', 'Reached this node too late to tell; ask another guardian:'],
  ['void', 'Becomes void for this claim:'],
] as const;

const DOUBTS = Object.freeze({
  vetoStands: 'A veto of this claim stands with this date, and keeps blocking it.',
  renamingStands: 'With this date, a backup stays under its other name, and the override leaves it out.',
  voidsNothing: 'This date voids nothing that is listed here.',
  voidsEnrolment: 'This date is before a backup was first made. If the owner made it, the date is too early.',
});

const ASK_ABOUT_CHANGES =
  'Ask who made the changes that this date undoes. If the owner named someone who is removed, struck out someone who is brought back, deleted the backup or tightened its conditions, the date is too early: correct it, or do not match that backup.';
const ASK_ABOUT_NAMES =
  'This key also holds items under ANOTHER NAME, which this override does not reach. Ask about former names: the owner needs a claim and an override under each.';

/** The option that names an instant alike in every time zone. */
export const sinceOption = (since: number): string => `--since ${new Date(since).toISOString()}`;
const dateOf = (since: number): string => `${formatTime(since)} (${sinceOption(since)})`;

export function describeAct({ at, kind, backupId, conditions }: KeyAct): string {
  const { named = [], contact = null, delaySeconds = null } = conditions ?? {};
  return [
    `${formatTime(at)}: ${ACTS[kind](backupId.slice(0, 8))}`,
    ...named.map((name) => `heir ${name ?? '(not readable)'}`),
    ...(delaySeconds === null ? [] : [`a recovery waits ${formatDuration(delaySeconds)}`]),
    ...(contact === null ? [] : [`contact ${contact}`]),
  ].join('; ');
}

export const actLines = (title: string, acts: readonly KeyAct[]): string[] =>
  acts.length === 0 ? [] : [title, ...acts.map((act) => `  ${describeAct(act)}`)];

const namesOf = (named: readonly (string | null)[]): string => named.map((name) => name ?? '(not readable)').join('; ');

/** Whom a date makes the heir, and which changes it undoes. Too early a date undoes the owner's own. */
export function heirsAtDateLines(history: KeyHistory, since: number | null): string[] {
  const items = heirsAtDate(history, since).filter(
    ({ heirs, removed, undoesDeletion }) => heirs.length + removed.length > 0 || undoesDeletion,
  );
  if (items.length === 0) return [];
  return [
    'Who inherits with this date:',
    ...items.map(({ backupId, heirs, removed, restored, undoesDeletion }) =>
      [
        `  backup ${backupId.slice(0, 8)} ${heirs.length === 0 ? 'names nobody' : `goes to ${namesOf(heirs)}`}`,
        ...(removed.length === 0 ? [] : [`REMOVED: ${namesOf(removed)}`]),
        ...(restored.length === 0 ? [] : [`STRUCK OUT, BUT BROUGHT BACK: ${namesOf(restored)}`]),
        ...(undoesDeletion ? ['It was DELETED, and this date brings it back'] : []),
      ].join('. '),
    ),
    ASK_ABOUT_CHANGES,
  ];
}

/** Lists the acts that a date voids, those that it leaves standing, and what the override does not reach. */
export function effectLines(history: KeyHistory, since: number | null): string[] {
  const { acts, hasOtherNames } = history;
  return [
    since === null
      ? "Without a date, the override voids all that the key ever did, the owner's own changes included."
      : `The override voids what the key did after ${dateOf(since)}.`,
    ...EFFECTS.flatMap(([effect, title]) =>
      actLines(
        title,
        acts.filter((act) => effectOfDate(act, since) === effect),
      ),
    ),
    ...(since === null ? [] : doubtsAboutDate(acts, since).map((doubt) => DOUBTS[doubt])),
    ...heirsAtDateLines(history, since),
    ...(hasOtherNames ? [ASK_ABOUT_NAMES] : []),
  ];
}

/** Says how and when a dispute ends. It never says that the owner objects, because the key may be a thief's. */
function disputeText(overriddenAt: number | null): string {
  const next =
    overriddenAt === null
      ? 'override the key in this case if the theft was real, or else revoke the override that reported it'
      : `this case's override ends that ${formatTime(overriddenAt)}`;
  return `a key that was reported stolen stops it; ${next}`;
}

/** Describes an item's dispute, or else says when this claim's override takes effect. */
export function overriddenLines({ isDisputed, overriddenAt }: Pick<CaseWill, 'isDisputed' | 'overriddenAt'>): string[] {
  if (isDisputed === true) return [disputeText(overriddenAt)];
  return overriddenAt === null ? [] : [`the override is in effect for this claim from ${formatTime(overriddenAt)}`];
}

function keyLines({ ownerKey, backupIds, standing, isEnded, signatures, revocations }: CaseKey): string[] {
  const title = `  Override of key ${ownerKey} on ${backupIds.join(', ')}`;
  const without = isEnded ? 'revoked' : 'signed by too few guardians';
  const from = (since: number | null): string => (since === null ? 'without a date' : `since ${dateOf(since)}`);
  return [
    `${title}: ${standing === null ? without : `${from(standing.since)}, in effect for this claim from ${formatTime(standing.effectiveAt)}`}`,
    ...signatures.map(({ name, since }) => `    ${name}: the owner key is compromised, ${from(since)}`),
    ...revocations.map(
      ({ name, since }) => `    ${name} asks to ${since === null ? 'revoke it' : `move its date to ${dateOf(since)}`}`,
    ),
  ];
}

/** The overrides under a claim, and those of other claims that restrict it. */
export function overrideLines(view: CaseView): string[] {
  const { overriddenKeys = [], formerKeys = [], otherOverrides = [], keyQuestions = [] } = view;
  // A question has its own advice.
  const isAsked = (key: string): boolean =>
    keyQuestions.some(({ kind, ownerKey, isDismissed }) => kind === 'dispute' && ownerKey === key && !isDismissed);
  return [
    ...overriddenKeys.flatMap(keyLines),
    ...formerKeys.map(
      ({ ownerKey, backupIds, lastUsedAt }) =>
        `  Former key ${ownerKey} of ${backupIds.join(', ')} last set conditions ${formatTime(lastUsedAt)}`,
    ),
    ...otherOverrides.flatMap(({ claimId, ownerKey, backupIds, since, isAdoptable }) => [
      `  STOLEN KEY: case ${claimId} overrides key ${ownerKey} on ${backupIds.join(', ')} since ${formatTime(since)}`,
      ...(isAdoptable && !isAsked(ownerKey)
        ? [
            `    if the key still holds this claim up, and the theft was real, run: wardkeep case override --adopt=${claimId}`,
          ]
        : []),
    ]),
  ];
}

const keysWithTask = ({ overriddenKeys = [] }: CaseView, kind: string): readonly CaseKey[] =>
  overriddenKeys.filter(({ tasks }) => tasks.includes(kind));

/** For each step, a sentence and its command. The date is left to the guardian, who answers for it. */
export function overrideSteps(view: CaseView, backupIds: readonly string[], args: string): string[][] {
  return backupIds.map((id) => {
    const key = keysWithTask(view, 'override').find((each) => each.backupIds.includes(id));
    return [
      'Meet the claimant again. If the owner key is compromised, ask since when:',
      `wardkeep case override ${args} --backup=${id}${key === undefined ? '' : ` --key=${key.ownerKey} --since DATE`}`,
    ];
  });
}

/** Names the key, because after a recovery the lost one is no longer in force. */
export function lostKeySteps({ backups }: CaseView, backupIds: readonly string[], args: string): string[][] {
  return backupIds.flatMap((id) => {
    const lost = backups.find(({ backupId }) => backupId === id)?.lostKey;
    if (lost === undefined) return [];
    return [
      [
        `Meet the claimant again. If the owner did not change it after the loss of ${formatTime(lost.since)}:`,
        `wardkeep case override ${args} --backup=${id} --key=${lost.ownerKey} ${sinceOption(lost.since)}`,
      ],
    ];
  });
}

export function revocationSteps(view: CaseView, claim: string): string[][] {
  return keysWithTask(view, 'revoke-override').flatMap(({ ownerKey, revocations }) =>
    revocations.map(({ name, since }) => [
      `Verify for yourself who held the owner's device. If you agree with ${name}:`,
      `wardkeep case revoke-override ${claim} --key=${ownerKey}${since === null ? '' : ` ${sinceOption(since)}`}`,
    ]),
  );
}

/**
 * What a guardian must know before revoking an override or moving its date. The node signs the same for heirs who adopted a recovery's date.
 *
 * @param since - the later date; null for a revocation
 */
export function revocationWarningLines({ kind }: Pick<CaseView, 'kind'>, since: number | null): string[] {
  const [rule, effect] =
    since === null
      ? [
          'Revoke only if the key was never in the wrong hands. If a thief had it, his changes will count, and anyone whom he named can inherit.',
          'revoke',
        ]
      : [
          `Move the date only if the key was never in the wrong hands before ${formatTime(since)}. If a thief had it earlier, his changes until then will count, and anyone whom he named can inherit.`,
          'move',
        ];
  const adopters = `You also ${effect} the overrides of all heirs who adopted this date, in their own cases.`;
  return [`WARNING: ${rule}`, ...(kind === 'recovery' ? [adopters] : [])];
}
