import { Injectable } from '@nestjs/common';
import { Database, type Tx } from '../database/database.js';

/** Every setting there is: what a node remembers that is a single value. */
export type SettingName =
  /** What an operator lets a reshare go on without, by its id. */
  | `allowed/${string}`
  /** The `publicUrl` that was announced last because `node.json` named it. */
  | 'announced-url'
  /** Set while this guardian agrees to repair refreshes by itself. */
  | 'automatic-repair'
  /** How many backups another guardian holds, by its index. */
  | `backups-of/${string}`
  /** That this guardian's operator wants no more of a reshare, by its id. */
  | `called-off/${string}`
  /** What is damaged of an evidence file or a version, by its id. */
  | `damaged-evidence/${string}`
  | `damaged-version/${string}`
  /** That this node was restored or its database put back, until it goes on as a new instance. */
  | 'database-put-back'
  /** Set once the backups that this node copied in format 1 are in the pending histories. */
  | 'earlier-copies-listed'
  /** The last statement that was old enough to end what came before it. */
  | 'erasure-cursor'
  /** The reshare for which this guardian has stopped (protocol.md §9). */
  | 'frozen'
  /** The node's signed self-description. */
  | 'guardian-card'
  /** Progress and results of scrub, anti-entropy and repair. */
  | `health/${string}`
  /** The last change of guardians, and how far owners and executors have been notified of it. */
  | 'guardian-change'
  /** What this node is asked to join, and whether its operators have accepted. */
  | 'invitation'
  /** How mail is sent. */
  | 'mail'
  /** The last statement that was looked at for mail. */
  | 'mail-cursor'
  /** The last failure of a mail queue, by its name. */
  | `mail-error/${string}`
  /** The final rejections of a mail queue, by its name. */
  | `mail-rejections/${string}`
  /** When mail was sent last, by reason and address. */
  | `mail-sent-at/${string}`
  /** The reshare of which this guardian has not made its parts yet. */
  | 'lacks-parts'
  /** Changes whenever more of the membership is stored, or a key of this node is made or erased. */
  | 'membership-mark'
  /** Written to see whether the database takes writes. */
  | 'last-write-check'
  /** Changes with every piece of evidence. */
  | 'newest-evidence'
  /** Marks a claim, or a backup, by its id, whose record is still to be fetched. */
  | `pending-claim/${string}`
  | `pending-history/${string}`
  /** The last policy whose plan was opened for the time after its epoch. */
  | 'plan-keys-cursor'
  /** Whether an operator has sealed or unsealed a guardian with several processes. */
  | 'seal'
  /** How far the log of another guardian, by its index, was scanned for records that differ. */
  | `record-cursor/${string}`
  /** Hash of the code that makes the first operator. */
  | 'setup-code'
  /** When the last share file was made, and where it went. */
  | 'share-file'
  /** How often share files are made, where they go, and their passphrase. */
  | 'share-schedule'
  /** How often a folder was started, by its id. */
  | `starts/${string}`
  /** The process that speaks with the peers, and until when. */
  | 'sync-lease'
  /** The key by which push services know this node. */
  | 'vapid'
  /** Where operators want to hear of claims. */
  | 'webhook'
  /** The last owner who was told that the federation winds down, or whose heirs were. */
  | 'winding-down/closing'
  | 'winding-down/unheard';

/** The one owner of the table `settings`. Its reads are SQL: nodes do them by themselves, all the time. */
@Injectable()
export class SettingsRepository {
  constructor(private readonly database: Database) {}

  /**
   * @param reader - The write unit, where what is read decides what is written.
   * @returns Its value, or null.
   */
  async find(name: SettingName, reader: Pick<Tx, 'find'> = this.database): Promise<string | null> {
    return (await reader.find('settings', { key: name }))?.value ?? null;
  }

  /** @returns The values of several settings from one query, in the order of the names; null for each that is not set. */
  async findEach(names: readonly SettingName[], reader: Pick<Tx, 'list'> = this.database): Promise<(string | null)[]> {
    const rows = await reader.list('settings', { key: [...names] });
    return names.map((name) => rows.find(({ key }) => key === name)?.value ?? null);
  }

  /** Settings of one kind in the order of their names, after the one whose name ends in `after`. */
  page(kind: `${string}/`, after: string, limit: number): Promise<{ key: string; value: string }[]> {
    const sql = 'SELECT key, value FROM settings WHERE key > ? AND key LIKE ? ORDER BY key LIMIT ?';
    return this.database.query(sql, [kind + after, `${kind}%`, limit], { key: 'text', value: 'text' });
  }

  /** How many settings of one kind have a value that begins with a text. */
  async count(kind: `${string}/`, beginning: string): Promise<number> {
    const sql = 'SELECT COUNT(*) AS n FROM settings WHERE key LIKE ? AND value LIKE ?';
    const [row] = await this.database.query(sql, [`${kind}%`, `${beginning}%`], { n: 'integer' });
    return row?.n ?? 0;
  }

  /** Sets a value, whatever it was. */
  save(tx: Pick<Tx, 'insert'>, name: SettingName, value: string): Promise<void> {
    return SettingsRepository.saveIn(tx, name, value);
  }

  /** As {@link save}, in a database that is being made. */
  static async saveIn(tx: Pick<Tx, 'insert'>, name: SettingName, value: string): Promise<void> {
    await tx.insert('settings', { key: name, value }, 'replace');
  }

  /** @returns Whether there was none before; one that is there stays. */
  async insert(tx: Tx, name: SettingName, value: string): Promise<boolean> {
    return (await tx.insert('settings', { key: name, value }, 'ignore')) === 1;
  }

  /** @returns Whether it was there, with this value if one is given. */
  async remove(tx: Tx, name: SettingName, value?: string): Promise<boolean> {
    return (await tx.delete('settings', { key: name, ...(value === undefined ? {} : { value }) })) === 1;
  }
}
