/**
 * NOT PUBLIC: the entry point of Wardkeep's own programs, which may change in any release. It has the current functions
 * without compatibility wrappers, and it exports whole files, so a new name needs no entry here.
 *
 * @packageDocumentation
 */
export * from './current.js';
export * from './browser/unrestored.js';
export * from './browser/views.js';
export * from './claimant/claim/blocking-rejection.js';
export * from './claimant/recover.js';
export * from './owner/calendar-day.js';
export * from './owner/changes/renewed-label.js';
export * from './owner/check-up/result.js';
export * from './owner/check-up/seen-claims.js';
export * from './owner/enrolment/stored-enrolment.js';
export * from './owner/life-events/beneficiary-effects.js';
export * from './owner/life-events/same-person.js';
export * from './owner/mail-senders.js';
export * from './owner/numbered-label.js';
export * from './owner/rotate.js';
export * from './owner/secret-label.js';
export * from './owner/unopened-will.js';
export * from './secret-check/check-text.js';
export * from './secret-check/seed-phrase.js';
export * from './secret-check/shifted-seed.js';
export * from './secret-check/word-lists.js';
export * from './secret-phrase.js';
