import type { Command } from 'commander';
import type { Session } from './command/define-command.js';

interface TopCommand {
  /** One line, lower case. */
  readonly summary: string;
  /** Imports the function that gives the command its options and action, or its subcommands. */
  readonly load: () => Promise<(command: Command, session: Session) => void>;
}

/** The top-level commands, in the order of the help. Import nothing but types here: a run loads only the command that it names. */
export const COMMANDS: Readonly<Record<string, TopCommand>> = {
  guardian: {
    summary: 'create, run and inspect a guardian node',
    load: async () => (await import('./node/guardian.command.js')).addGuardianCommands,
  },
  federation: {
    summary: 'create, inspect and change a federation',
    load: async () => (await import('./federation/federation.command.js')).addFederationCommands,
  },
  reshare: {
    summary: "refresh the federation's keys, and add, remove or replace guardians",
    load: async () => (await import('./reshare/reshare.command.js')).addReshareCommands,
  },
  invite: {
    summary: 'manage invites to the federation',
    load: async () => (await import('./federation/invite.command.js')).addInviteCommands,
  },
  case: {
    summary: 'review and decide recovery and inheritance claims',
    load: async () => (await import('./cases/case.command.js')).addCaseCommands,
  },
  practice: {
    summary: 'practise a claim with the other guardians',
    load: async () => (await import('./cases/practice.command.js')).addPracticeCommands,
  },
  operator: {
    summary: 'manage operator accounts',
    load: async () => (await import('./auth/operator.command.js')).addOperatorCommands,
  },
  join: {
    summary: 'join a federation with an invite',
    load: async () => (await import('./membership/join.command.js')).defineJoinCommand,
  },
  enrol: {
    summary: 'back up secrets with the federation that you joined, for yourself or your heirs',
    load: async () => (await import('./backups/enrol.command.js')).defineEnrolCommand,
  },
  renew: {
    summary: 'replace a backup with a new version, with new keys for every guardian',
    load: async () => (await import('./backups/enrol.command.js')).defineRenewCommand,
  },
  'check-up': {
    summary: 'verify that every guardian holds its part, and check for claims',
    load: async () => (await import('./backups/check-up.command.js')).defineCheckUpCommand,
  },
  'check-in': {
    summary: 'tell the guardians that you are alive; to stop a claim, use veto',
    load: async () => (await import('./backups/check-in.command.js')).defineCheckInCommand,
  },
  rehearse: {
    summary: 'test your memorable information with the guardians, without a claim',
    load: async () => (await import('./backups/rehearse.command.js')).defineRehearseCommand,
  },
  'test-phrase': {
    summary: "list the backups that a copy of your heirs' phrase opens",
    load: async () => (await import('./backups/test-phrase.command.js')).defineTestPhraseCommand,
  },
  answer: {
    summary: 'say that a recovery from another device is yours, or end the warning that a backup was opened',
    load: async () => (await import('./backups/answer.command.js')).defineAnswerCommand,
  },
  kit: {
    summary: 'write the kit by which guardians can tell that a backup locked by your name is yours',
    load: async () => (await import('./backups/kit.command.js')).defineKitCommand,
  },
  keep: {
    summary: 'leave a backup out of a change that you made to another, and end the reminder',
    load: async () => (await import('./backups/keep.command.js')).defineKeepCommand,
  },
  veto: {
    summary: 'stop a claim on your backups that you did not open',
    load: async () => (await import('./backups/veto.command.js')).defineVetoCommand,
  },
  delete: {
    summary: 'close a backup to new claims, after a delay',
    load: async () => (await import('./backups/delete.command.js')).defineDeleteCommand,
  },
  erase: {
    summary: 'ask the guardians to erase a deleted backup, or the earlier versions of a renewed one',
    load: async () => (await import('./backups/erase.command.js')).defineEraseCommand,
  },
  pending: {
    summary: 'list what you have sent and too few guardians have confirmed; send it again, or undo it',
    load: async () => (await import('./backups/pending.command.js')).definePendingCommand,
  },
  policy: {
    summary: "show or change a backup's release conditions and notes for guardians",
    load: async () => (await import('./backups/policy.command.js')).addPolicyCommands,
  },
  beneficiary: {
    summary: 'add, remove or replace an heir of a backup',
    load: async () => (await import('./backups/beneficiary.command.js')).defineBeneficiaryCommand,
  },
  name: {
    summary: 'move your backups to a new name',
    load: async () => (await import('./backups/name.command.js')).addNameCommands,
  },
  mail: {
    summary: 'manage the email address for warnings about claims',
    load: async () => (await import('./notifications/mail.command.js')).addMailCommands,
  },
  'confirm-mail': {
    summary: "confirm that the guardians' email reaches you",
    load: async () => (await import('./notifications/mail.command.js')).defineConfirmMailCommand,
  },
  activity: {
    summary: 'list the events on your backups, oldest first: your own actions, claims and death notices',
    load: async () => (await import('./backups/activity.command.js')).defineActivityCommand,
  },
  claim: {
    summary: 'recover a backup after losing a device, or claim an inheritance',
    load: async () => (await import('./claims/claim.command.js')).addClaimCommands,
  },
  emergency: {
    summary: "recover from the guardians' share files when no node is running",
    load: async () => (await import('./share-files/emergency.command.js')).addEmergencyCommands,
  },
  fedimint: {
    summary: 'open a Fedimint wallet without its app, and merge invites',
    load: async () => (await import('./fedimint/fedimint.command.js')).addFedimintCommands,
  },
  portal: {
    summary: 'serve or verify a local copy of the web portal for owners and claimants',
    load: async () => (await import('./portal/portal.command.js')).addPortalCommands,
  },
  trial: {
    summary: "run a federation for a wallet's tests, and play its guardians",
    load: async () => (await import('./trial/trial.command.js')).addTrialCommands,
  },
};
