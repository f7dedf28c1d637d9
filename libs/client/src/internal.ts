/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It has the current functions as
 * they are written, without compatibility wrappers, and every export that wallets do not need.
 *
 * @packageDocumentation
 */
export * from './current.js';
export { renewedLabel } from './owner/changes/renewed-label.js';
export { beneficiaryEffects, type LeftItem } from './owner/life-events/beneficiary-effects.js';
export {
  haveSameOwner,
  isSamePerson,
  itemsOfPerson,
  mayHaveSameOwner,
  nameChangesOf,
} from './owner/life-events/same-person.js';
export { claimOverview } from './browser/views.js';
export { listUnrestored, type Unrestored } from './browser/unrestored.js';
export { checkText, needsWordLists } from './secret-check/check-text.js';
export { loadWordLists } from './secret-check/word-lists.js';
export { checkSeedPhrase, isSeed, mayBeForeign, type SeedPhraseCheck } from './secret-check/seed-phrase.js';
export { mayBeBlockedByRejection } from './claimant/claim/blocking-rejection.js';
export { recoverReviewed } from './claimant/recover.js';
export { findObstacle, findRenewalAtStake } from './owner/enrolment/stored-enrolment.js';
export { lacksMailSender } from './owner/check-up/result.js';
export { fetchMailSenders } from './owner/mail-senders.js';
export { distinctLabel } from './owner/secret-label.js';
export { numberedLabel } from './owner/numbered-label.js';
export { dayOf } from './owner/calendar-day.js';
export { canonicalPhrase } from './secret-phrase.js';
export { isUnopenedWill } from './owner/unopened-will.js';
export { liveClaims, recoveredElsewhere, type LiveClaim } from './owner/check-up/seen-claims.js';
