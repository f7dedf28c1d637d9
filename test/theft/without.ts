// A module hook that removes one rule of docs/protocol/theft.md or by-name.md, or a part of one, from the compiled protocol, by replacing one function.
import type { LoadHookSync } from 'node:module';

/** By a theft rule's number, or by a name: a file of `decision`, a function in it, and its replacement, in which `kept` is the original. */
export const REMOVALS: Record<string, readonly [file: string, name: string, replacement: string]> = {
  1: ['theft/reach', 'asSeenBy', '(...all) => kept(...all).map((item) => ({ ...item, reports: [] }))'],
  2: ['theft/reach', 'overridesUnderName', '() => []'],
  3: [
    'theft/dated-overrides',
    'datedOverridesOf',
    "(claim, membership) => claim.votes.some(({ vote }) => vote.decision === 'reject') ? [] : kept(claim, membership)",
  ],
  4: ['theft/reach', 'isKeyReported', '() => false'],
  5: ['theft/dispute', 'stopsForHeirs', '() => []'],
  6: ['theft/dispute', 'findSettledAt', '() => null'],
  8: [
    'theft/reach',
    'asSeenBy',
    '(items, { kind }) => kept(items, { kind, claimIds: items.flatMap(({ overrides }) => overrides.filter((each) => each.kind === kind).map((each) => each.claimId)) })',
  ],
  9: ['theft/override-date', 'overrideDate', '(since) => ({ allowed: true, since })'],
  10: ['theft/after-death', 'withLatePoliciesPending', '(_, version) => version'],
  delay: [
    'theft/dated-overrides',
    'datedOverridesOf',
    '(...all) => kept(...all).map((each) => ({ ...each, effectiveAt: each.signedAt }))',
  ],
  'same-heir': [
    'theft/reach',
    'viewerOf',
    '(claim) => kept({ ...claim, heirs: claim.heirs && { continues: claim.heirs.continues && { ...claim.heirs.continues, isSamePerson: true } } })',
  ],
  match: ['by-name/backup-match', 'ballotsFor', '(_, claim) => claim.ballots'],
  week: ['recovery-version', 'shortestDelayOf', '() => 0'],
  'contact-only': ['by-name/doubts', 'restsOnContactOnly', '() => false'],
  'after-loss': ['by-name/doubts', 'isAfterLoss', '() => false'],
};

export const loadWithout =
  (rule: string): LoadHookSync =>
  (url, context, next) => {
    const loaded = next(url, context);
    const [file, name, replacement] = REMOVALS[rule]!;
    if (!url.endsWith(`/protocol/dist/decision/${file}.js`)) return loaded;
    return { ...loaded, source: `${String(loaded.source)}\nconst kept = ${name};\n${name} = ${replacement};` };
  };
