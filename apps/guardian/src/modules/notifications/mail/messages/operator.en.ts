import { operatorCopiesEn } from './operator-copies.en.js';

/** Mail and ntfy messages to operators. In a task, `text` is its line in the list of what waits. */
export const operatorEn = {
  veto: {
    subject: 'An owner has vetoed a claim',
    text: "An owner has vetoed a claim. The claimant may be an impostor, or the owner's device may be in the wrong hands.",
  },
  ...operatorCopiesEn,
  repair: {
    subject: 'Backups need repair',
    text: 'Some backups need a repair. This node proposes a refresh to restore the missing shares. If automatic repair is on, it agrees after at least 24 hours.',
  },
  reshare: {
    subject: 'A reshare needs your decision',
    text: 'A guardian proposes new keys or a change of guardians. An admin must agree or call it off before it expires.',
  },
  'reshare-question': {
    subject: 'A reshare cannot finish without you',
    text: 'An admin must decide how it continues. New backups and recoveries may be paused until then.',
  },
  'no-home': {
    subject: 'The app needs a home',
    text: 'Your federation has not said where owners open the app, so it can invite nobody. An admin must propose an address, or sign one.',
  },
  'home-proposal': {
    subject: 'A new home for the app needs your decision',
    text: 'A guardian proposes an address for the app. Whoever runs it could read what owners type there. An admin can sign the proposal.',
  },
  terms: {
    subject: 'A change of rules needs your decision',
    text: 'A guardian proposes a new name or new rules for the federation. An admin can sign the proposal.',
  },
  'winding-down': {
    subject: 'A guardian wants to wind the federation down',
    text: 'The federation would accept no new owners. Talk to the other guardians before an admin agrees.',
  },
  joining: {
    subject: 'You are invited to a federation',
    text: 'An admin can review the invitation and sign it. Ignore it if you do not know these people.',
  },
  erasure: {
    subject: 'An owner asks to have a backup erased',
    text: 'An admin can sign after meeting the owner. Do nothing if nobody comes: a thief can ask too.',
  },
  allowance: {
    subject: 'An owner has run out of storage',
    text: 'The owner cannot renew a backup. An admin can raise the allowance, or meet the owner and erase closed versions.',
  },
  'tell-owner': {
    subject: 'An owner needs a warning by phone',
    text: 'Call her or send the prepared message from your own phone. It may be the only warning that she gets.',
  },
  health: {
    subject: 'A task on the Health page still waits',
    text: 'It needs an admin of this node. The page says what to do.',
  },
  objection: { subject: 'Urgent: someone objects to a claim', text: 'Verify who objects to a claim, then decide' },
  rejection: {
    subject: 'Another guardian has rejected a claim',
    text: 'Ask a guardian why they rejected a claim, then decide',
  },
  admit: { subject: 'A new inheritance claim needs admission', text: 'Admit an inheritance claim' },
  vote: { subject: 'A case needs your vote', text: 'Vote on a claim' },
  'check-death': { subject: 'A death needs verifying', text: 'Verify a death from more than a copy' },
  'confirm-name': { subject: 'A name needs confirming', text: 'Confirm a further name of a deceased' },
  question: { subject: 'A case has a question about an owner key', text: 'Answer a question about an owner key' },
  'revoke-override': {
    subject: 'An override may be wrong',
    text: 'Decide whether to revoke an override, or to move its date',
  },
  override: { subject: 'An owner key is in doubt', text: 'Find out whether someone else has used an owner key' },
  match: { subject: 'An inheritance needs your match', text: 'Sign the match, so that the waiting period can start' },
  'match-backup': {
    subject: 'A backup needs matching',
    text: 'Ask the claimant for the kit, or for the number or address that was enrolled.',
  },
  'restore-earlier': {
    subject: 'A backup was changed after its phone was lost',
    text: 'Ask the claimant who changed it. An override brings it back as it was.',
  },
  'match-will': {
    subject: 'A will needs your match',
    text: 'Meet a claimant again, and confirm that a will is theirs',
  },
  rematch: { subject: 'A match needs updating', text: 'Update your match for a new heir or backup' },
  documents: { subject: 'A match lacks a required document', text: 'Add a required document to your match' },
  unlock: { subject: 'A guess limit needs your decision', text: 'Decide whether to allow more guesses' },
  testMail: { subject: 'Test email', text: 'Your Wardkeep node sent this test email, so its mail settings work.' },
  testNtfy: {
    subject: 'Test notification',
    text: 'Tasks and alerts of your node will arrive here. Tap to open the admin app.',
  },
  waiting: 'Waiting for this guardian:',
  cases: (count: number): string => (count === 1 ? '1 case' : `${String(count)} cases`),
  open: (guardian: string): string => `Open it in the admin app of ${guardian}:`,
  tunnel: 'This link works on the machine of the node, or through an SSH tunnel.',
};

export type OperatorMessages = typeof operatorEn;
