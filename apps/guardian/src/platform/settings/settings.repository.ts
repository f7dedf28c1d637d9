import { Injectable } from '@nestjs/common';
import { countRows, Database, insertIfAbsent, kysely, precompile, selectRows, upsert } from '../database/index.js';
import type { Reads, Tx } from '../database/index.js';

/** The keys of all settings: single values that a node stores. */
export type SettingName =
  /** The exceptions that an operator has allowed for a reshare, by its id. */
  | `allowed/${string}`
  /** The last owner who was told that the guardians restarted all waits, by the time at which they did. */
  | `afresh-notified/${string}`
  /** The `publicUrl` that was announced last because `node.json` named it. */
  | 'announced-url'
  /** The last statement that was checked for changes to announce to owners. */
  | 'announcements'
  /** Set while this guardian agrees to repair refreshes by itself. */
  | 'automatic-repair'
  /** How many backups another guardian holds, by its index. */
  | `backups-of/${string}`
  /** When an operator recorded that mail to the owner of a backup, by its id, bounced. */
  | `bounced/${string}`
  /** Set when this guardian's operator has aborted a reshare, by its id. */
  | `called-off/${string}`
  /** The rescue sheet's recipient, the storage with its credentials, the record of copies, and credentials from before a theft. */
  | `copies/${'sheet' | 'storage' | 'state' | 'exposed-logins'}`
  /** The damage found in an evidence file or a version, by its id. */
  | `damaged-evidence/${string}`
  | `damaged-version/${string}`
  /** Set after a restore or a database rollback, until the node continues as a new instance. */
  | 'database-put-back'
  /** Set once the backups that this node copied in format 1 are in the pending histories. */
  | 'earlier-copies-listed'
  /** The last statement that retention has processed. */
  | 'erasure-cursor'
  /** The names of the copies and scheduled files that were made from this database. */
  | 'file-lineage'
  /** The app's home that came with a founding config, by its id, and whether the operator has agreed to it. */
  | `founding-home/${string}`
  /** The reshare for which this guardian has paused (docs/protocol/reshare.md). */
  | 'frozen'
  /** The node's signed self-description. */
  | 'guardian-card'
  /** The guardians who have had a counted copy, and whether they are enough to admit owners. */
  | 'had-copies'
  /** Progress and results of scrub, anti-entropy and repair. */
  | `health/${string}`
  /** The last change of guardians, and how far owners and executors have been notified of it. */
  | 'guardian-change'
  /** The progress of the search for owners who must hear of the app's new home. */
  | 'home-mail'
  /** The federation that this node is invited to join, and whether its operators have accepted. */
  | 'invitation'
  /** When this node was upgraded to a release that needs a home for the app; 0 if it had no federation before that. */
  | 'home-awaited-since'
  /** The reported history of the owner of a backup, by its id (docs/protocol/owner.md). */
  | `key-changes/${string}`
  | `last-signs/${string}`
  | `renamed-items/${string}`
  | `former-namesakes/${string}`
  /** The clients from which an operator, by name, has logged in, and their wrong passwords. */
  | `login-clients/${string}`
  /** The failed logins with unknown names since their last audit entry. */
  | 'login-failures'
  /** Marks a version, by its id, that too few guardians hold. */
  | `lost-version/${string}`
  /** SMTP settings. */
  | 'mail'
  /** The last statement that was checked for mail notifications. */
  | 'mail-cursor'
  /** The last failure of a mail queue, by its name. */
  | `mail-error/${string}`
  /** The final rejections of a mail queue, by its name. */
  | `mail-rejections/${string}`
  /** When mail was sent last, by reason and address. */
  | `mail-sent-at/${string}`
  /** When operators were last told of the tasks that wait. */
  | 'task-notices'
  /** The reshare of which this guardian has not made its parts yet. */
  | 'lacks-parts'
  /** Changes with the stored membership, and when a key of this node is created or erased. */
  | 'membership-mark'
  /** Whether the records have a gap after a restore, and when every wait started again. */
  | 'memory'
  /** Written by the readiness check. */
  | 'last-write-check'
  /** Changes with every piece of evidence. */
  | 'newest-evidence'
  /** The operators' ntfy topic. */
  | 'ntfy'
  /** The language of each operator's mail. */
  | 'operator-languages'
  /** A change of which this guardian has yet to tell the owner by phone, by its statement's id. */
  | `owner-call/${string}`
  /** Marks a passkey, by its id, that a password was enough to register. */
  | `password-passkey/${string}`
  /** Marks a claim, or a backup, by its id, whose record is still to be fetched. */
  | `pending-claim/${string}`
  | `pending-history/${string}`
  /** The last policy whose plan key was saved for later epochs. */
  | 'plan-keys-cursor'
  /** Whether an operator has sealed or unsealed a guardian with several processes. */
  | 'seal'
  /** How far the log of another guardian, by its index, was scanned for records that differ. */
  | `record-cursor/${string}`
  /** A restore with a rescue sheet whose accounts no admin has reviewed yet. */
  | 'restore-review'
  /** When the share file that this machine was restored from was written. */
  | 'restored-from'
  /** The epoch of the last restore by declaration whose checklist was complete. */
  | 'restore-finished'
  /** Hash and expiry of the node's setup code, and of the code for one operator, by name. */
  | 'setup-code'
  | `setup-code/${string}`
  /** When the last share file was made, and where it went. */
  | 'share-file'
  /** The same for the last complete download. */
  | 'share-file/download'
  /** The digests of the last downloads, and which of them counts as a copy. */
  | 'share-file/digests'
  /** The last download that waits for the operator's confirmation, or has had it. */
  | 'share-file/sent'
  /** The epoch of the last share file that an operator made or restored from. */
  | 'share-file-kept'
  /** How often share files are made, where they go, and their passphrase. */
  | 'share-schedule'
  /** The scheduled files that this machine wrote, and the folders of former schedules. */
  | 'share-file/scheduled'
  /** How often a folder was started, by its id. */
  | `starts/${string}`
  /** The process that replicates with peers, and the end of its lease. */
  | 'sync-lease'
  /** This node's VAPID key for web push. */
  | 'vapid'
  /** The operators' webhook. */
  | 'webhook'
  /** The last owner who was notified that the federation is winding down, or whose heirs were. */
  | 'winding-down/closing'
  | 'winding-down/unheard'
  /** The progress of the search for owners whose yearly mail is due. */
  | 'yearly-mail';

const selectValue = precompile((key: string) => kysely.selectFrom('settings').select('value').where('key', '=', key));
const selectEach = precompile((keys: readonly string[]) => selectRows('settings').where('key', 'in', keys));
const upsertValue = precompile((key: string, value: string) => upsert('settings', { key, value }));

@Injectable()
export class SettingsRepository {
  constructor(private readonly database: Database) {}

  /** @param reader - Pass the transaction if the value decides what it writes. */
  async find(name: SettingName, reader: Reads = this.database): Promise<string | null> {
    return (await reader.first(selectValue(name)))?.value ?? null;
  }

  /** @returns The values of several settings from one query, in the order of the names; null for each that is not set. */
  async findEach(names: readonly SettingName[], reader: Reads = this.database): Promise<(string | null)[]> {
    const rows = await reader.all(selectEach(names));
    const values = new Map(rows.map(({ key, value }) => [key, value]));
    return names.map((name) => values.get(name) ?? null);
  }

  /** Settings of one kind in the order of their names, after the one whose name ends in `after`. */
  page(kind: `${string}/`, after: string, limit: number): Promise<{ key: string; value: string }[]> {
    const query = selectRows('settings')
      .where('key', '>', kind + after)
      .where('key', 'like', `${kind}%`);
    return this.database.all(query.orderBy('key').limit(limit));
  }

  /** Counts the settings of one kind whose value has a prefix. */
  async count(kind: `${string}/`, prefix: string): Promise<number> {
    const query = countRows('settings').where('key', 'like', `${kind}%`).where('value', 'like', `${prefix}%`);
    return this.database.scalar(query);
  }

  save(tx: Tx, name: SettingName, value: string): Promise<void> {
    return SettingsRepository.saveIn(tx, name, value);
  }

  /** As {@link save}, for callers that have only a transaction. */
  static async saveIn(tx: Tx, name: SettingName, value: string): Promise<void> {
    await tx.run(upsertValue(name, value));
  }

  /** @returns Whether the setting is new. An existing value is kept. */
  async insert(tx: Tx, name: SettingName, value: string): Promise<boolean> {
    return (await tx.run(insertIfAbsent('settings', { key: name, value }))) === 1;
  }

  /** Removes the setting of this name, and all whose names continue it with a slash. */
  async removeKind(tx: Tx, kind: string): Promise<void> {
    await tx.run(kysely.deleteFrom('settings').where('key', '=', kind));
    await tx.run(kysely.deleteFrom('settings').where('key', 'like', `${kind}/%`));
  }

  /** @returns Whether the setting existed, with this value if one is given. */
  async remove(tx: Tx, name: SettingName, value?: string): Promise<boolean> {
    const query = kysely.deleteFrom('settings').where('key', '=', name);
    return (await tx.run(value === undefined ? query : query.where('value', '=', value))) === 1;
  }
}
