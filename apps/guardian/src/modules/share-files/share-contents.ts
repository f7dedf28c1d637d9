// Lists every table and setting, and whether a share file includes it (docs/protocol/backups.md).
import type { SettingName } from '../../platform/settings/settings.repository.js';
import type { TableName } from '../../platform/database/index.js';

/** Either included, or the reason for leaving it out. */
type Place = 'in the file' | `not needed: ${string}`;

/** A setting's name up to the first slash. */
export type SettingKind = SettingName extends infer Name
  ? Name extends `${infer Kind}/${string}`
    ? Kind
    : Name
  : never;

/** Tables in write order: each comes after the tables that it references. */
export const SHARED_TABLES: Readonly<Record<TableName, Place>> = Object.freeze({
  settings: 'in the file',
  node_keys: 'in the file',
  operators: 'in the file',
  unknown_operators: 'not needed: it only holds lockouts of unknown names and addresses',
  operator_sessions: 'not needed: operators log in again',
  passkeys: 'in the file',
  passkey_challenges: 'not needed: browsers request a new one',
  audit_entries: 'in the file',
  outbox: 'in the file',
  nonces: 'not needed: they expire before a node is restored',
  statements: 'in the file',
  parked_statements: 'in the file',
  equivocations: 'in the file',
  log_state: 'in the file',
  checkpoints: 'in the file',
  federation_configs: 'in the file',
  announcements: 'in the file',
  kem_keys: 'in the file',
  reshare_contents: 'not needed: a restored node does not join a reshare in progress',
  reshare_batches: 'not needed: they are derived from reshare_contents',
  peers: 'in the file',
  winding_down: 'in the file',
  invites: 'in the file',
  owners: 'in the file',
  backups: 'in the file',
  epoch_parts: 'in the file',
  backup_parts: 'in the file',
  plan_keys: 'in the file',
  payloads: 'in the file',
  absent_parcels: 'in the file',
  claims: 'in the file',
  claim_names: 'in the file',
  kept_details: 'in the file',
  death_notices: 'in the file',
  death_questions: 'in the file',
  owner_notices: 'in the file',
  notices: 'in the file',
  push_subscriptions: 'in the file',
  case_notes: 'in the file',
  evidence: 'in the file',
  attempts: 'in the file',
  attempt_successes: 'in the file',
  releases: 'in the file',
  admission_codes: 'in the file',
  owner_key_overrides: 'in the file',
});

export const SHARED_SETTINGS: Readonly<Record<SettingKind, Place>> = Object.freeze({
  allowed: 'in the file',
  'announced-url': 'not needed: the machine announces its own',
  'automatic-repair': 'in the file',
  'backups-of': 'not needed: peers report it again',
  bounced: 'in the file',
  'called-off': 'in the file',
  copies: 'not needed: credentials stay on the machine, and a restore takes the recipient from the sheet',
  'damaged-evidence': 'not needed: a restored node scrubs at once',
  'damaged-version': 'not needed: a restored node scrubs at once',
  'database-put-back': 'not needed: a restore writes its own',
  'earlier-copies-listed': 'in the file',
  'erasure-cursor': 'in the file',
  frozen: 'in the file',
  'guardian-card': 'in the file',
  health: 'not needed: a restored node scrubs and compares at once',
  'guardian-change': 'not needed: peers say whether the mail was sent',
  invitation: 'in the file',
  'key-changes': 'in the file',
  'last-signs': 'in the file',
  'renamed-items': 'in the file',
  'former-namesakes': 'in the file',
  'lacks-parts': 'in the file',
  'last-write-check': 'not needed: the machine writes its own',
  'login-clients': 'not needed: operators log in again',
  'login-failures': 'not needed: they are statistics for operators',
  'lost-version': 'in the file',
  mail: 'in the file',
  'mail-cursor': 'in the file',
  'mail-error': 'not needed: the next attempt records it again',
  'mail-rejections': 'not needed: they are statistics for operators',
  'mail-sent-at': 'in the file',
  'membership-mark': 'in the file',
  'newest-evidence': 'in the file',
  ntfy: 'in the file',
  'operator-languages': 'in the file',
  'password-passkey': 'in the file',
  'pending-claim': 'in the file',
  'pending-history': 'in the file',
  'plan-keys-cursor': 'in the file',
  seal: 'not needed: a restored node starts unsealed',
  'record-cursor': 'in the file',
  'restore-review': 'in the file',
  'setup-code': 'not needed: a restore must not revive a used code',
  'share-file': 'not needed: it describes files on the old machine',
  'share-file-kept': 'not needed: a restore sets it',
  'share-schedule': 'in the file',
  starts: 'not needed: they are specific to one folder',
  'sync-lease': 'not needed: it is specific to one process',
  vapid: 'in the file',
  webhook: 'in the file',
  'winding-down': 'in the file',
});

/** Tables whose rows can be megabytes in size, and are read one at a time. */
export const LARGE_ROWS: ReadonlySet<TableName> = new Set(['payloads', 'evidence']);
