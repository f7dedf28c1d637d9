// A module hook that removes one rule of docs/protocol/theft.md, or a part of one, from the compiled protocol, by replacing one function.
import type { LoadHookSync } from 'node:module';

/** By the rule's number, or the name of a part of rule 8: a file of `decision/theft`, a function in it, and its replacement, in which `kept` is the original. */
export const REMOVALS: Record<string, readonly [file: string, name: string, replacement: string]> = {
  1: ['reach', 'asSeenBy', '(...all) => kept(...all).map((item) => ({ ...item, reports: [] }))'],
  2: ['reach', 'overridesUnderName', '() => []'],
  3: [
    'dated-overrides',
    'datedOverridesOf',
    "(claim, membership) => claim.votes.some(({ vote }) => vote.decision === 'reject') ? [] : kept(claim, membership)",
  ],
  4: ['reach', 'isKeyReported', '() => false'],
  5: ['dispute', 'stopsForHeirs', '() => []'],
  6: ['dispute', 'findSettledAt', '() => null'],
  8: [
    'reach',
    'asSeenBy',
    '(items, { kind }) => kept(items, { kind, claimIds: items.flatMap(({ overrides }) => overrides.filter((each) => each.kind === kind).map((each) => each.claimId)) })',
  ],
  9: ['override-date', 'overrideDate', '(since) => ({ allowed: true, since })'],
  10: ['after-death', 'withLatePoliciesPending', '(_, version) => version'],
  delay: [
    'dated-overrides',
    'datedOverridesOf',
    '(...all) => kept(...all).map((each) => ({ ...each, effectiveAt: each.signedAt }))',
  ],
  'same-heir': [
    'reach',
    'viewerOf',
    '(claim) => kept({ ...claim, heirs: claim.heirs && { continues: claim.heirs.continues && { ...claim.heirs.continues, isSamePerson: true } } })',
  ],
};

export const loadWithout =
  (rule: string): LoadHookSync =>
  (url, context, next) => {
    const loaded = next(url, context);
    const [file, name, replacement] = REMOVALS[rule]!;
    if (!url.endsWith(`/protocol/dist/decision/theft/${file}.js`)) return loaded;
    return { ...loaded, source: `${String(loaded.source)}\nconst kept = ${name};\n${name} = ${replacement};` };
  };
