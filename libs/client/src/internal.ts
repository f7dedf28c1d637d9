/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It has the current functions
 * without compatibility wrappers, and it exports whole files, so a new name needs no entry here.
 *
 * @packageDocumentation
 */
export * from './current.js';
export * from './core/other-keys.js';
export * from './device/unrestored.js';
export * from './device/views.js';
export * from './claimant/claim/blocking-rejection.js';
export * from './claimant/claim/known-empty.js';
export * from './claimant/recover.js';
export * from './owner/calendar-day.js';
export * from './owner/changes/renewed-label.js';
export * from './owner/health/result.js';
export * from './check-up/seen-claims.js';
export * from './owner/enrolment/stored-enrolment.js';
export * from './owner/life-events/beneficiary-effects.js';
export * from './owner/life-events/same-person.js';
export * from './check-up/mail-senders.js';
export * from './owner/numbered-label.js';
export * from './owner/rotate.js';
export * from './owner/secret-label.js';
export * from './owner/unopened-will.js';
export * from './secrets/check-text.js';
export * from './secrets/invites.js';
export * from './secrets/seed-phrase.js';
export * from './secrets/seed-text.js';
export * from './secrets/shifted-seed.js';
export * from './secrets/word-lists.js';
export * from './secrets/secret-phrase.js';
export * from './items/own-item.js';
export * from './claimant/wills/will-status.js';
export * from './claimant/read-document.js';
