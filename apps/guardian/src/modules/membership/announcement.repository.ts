import { Injectable } from '@nestjs/common';
import { memoize } from '@wardkeep/crypto/internal';
import {
  type Membership,
  newestAnnouncement,
  type UrlAnnouncement,
  verifyUrlAnnouncement,
} from '@wardkeep/protocol/internal';
import { Database, kysely, precompile, type Tx, upsert } from '../../platform/database/index.js';

/** Covers all signing keys that a federation may have in use. */
const MAX_CACHED = 150;

const selectText = precompile((signerKey: string) =>
  kysely.selectFrom('announcements').select('text').where('signer_key', '=', signerKey),
);
const selectAll = precompile(() => kysely.selectFrom('announcements').select(['signer_key', 'text']));

/** The newest URL announcement of each signing key that this node needs. */
@Injectable()
export class AnnouncementRepository {
  /** Caches verification by signer: every request to a peer reads its URLs, which seldom change. */
  readonly #verifierOf = memoize(
    (signerKey) => memoize((text) => verifyUrlAnnouncement(text, signerKey), 1),
    MAX_CACHED,
  );
  readonly #listeners: ((signerKey: string) => void)[] = [];

  constructor(private readonly db: Database) {}

  /** @param listener - Called after this process has stored other URLs for a key. */
  onMoved(listener: (signerKey: string) => void): void {
    this.#listeners.push(listener);
  }

  /** Stores a verified announcement if it is newer than its signer's stored one. Returns whether it did. */
  async save(tx: Tx, announcement: UrlAnnouncement): Promise<boolean> {
    const { signer, issuedAt } = announcement.body;
    const known = await tx.first(selectText(signer.key));
    const kept = known === null ? null : this.#verifierOf(signer.key)(known.text);
    if (kept !== null && newestAnnouncement(kept, announcement) === kept) return false;
    await tx.run(upsert('announcements', { signer_key: signer.key, text: announcement.text, issued_at: issuedAt }));
    if (kept !== null && kept.body.urls.join() !== announcement.body.urls.join())
      for (const listener of this.#listeners) tx.afterCommit(() => listener(signer.key));
    return true;
  }

  /** @param signerKey - In base64url. */
  async find(signerKey: string): Promise<UrlAnnouncement | null> {
    const row = await this.db.first(selectText(signerKey));
    return row === null ? null : this.#verifierOf(signerKey)(row.text);
  }

  /** @returns The newest announcement of the first of a guardian's keys that has one, or null. */
  async findFirst(signerKeys: readonly string[]): Promise<UrlAnnouncement | null> {
    for (const key of signerKeys) {
      const found = await this.find(key);
      if (found !== null) return found;
    }
    return null;
  }

  /** @returns The announcement of each current guardian that has one. A restored guardian announces with its newest key. */
  async listCurrent(membership: Membership): Promise<UrlAnnouncement[]> {
    const { current } = membership;
    const found = await Promise.all(current.guardians.map((each) => this.findFirst(membership.keysOf(current, each))));
    return found.filter((announcement) => announcement !== null);
  }

  /** The current guardians with their latest announced contact details. */
  async listAddresses(membership: Membership) {
    const { current } = membership;
    const rows = await this.db.all(selectAll());
    return current.guardians.map((guardian) => {
      const { index, name, contact } = guardian;
      const keys = [...membership.keysOf(current, guardian), ...membership.keysOfMember(index)];
      const row = keys.map((key) => rows.find((each) => each.signer_key === key)).find((each) => each !== undefined);
      const announced = row && this.#verifierOf(row.signer_key)(row.text);
      return { index, name, contact: announced?.body.contact ?? contact, urls: announced?.body.urls ?? [] };
    });
  }

  /** Skips keys without an announcement. */
  async findAll(signerKeys: readonly string[]): Promise<UrlAnnouncement[]> {
    const found = await Promise.all(signerKeys.map((key) => this.find(key)));
    return found.filter((announcement) => announcement !== null);
  }

  /** Deletes announcements that only a discarded proposal needed. */
  async remove(tx: Tx, signerKeys: readonly string[]): Promise<void> {
    await tx.run(kysely.deleteFrom('announcements').where('signer_key', 'in', signerKeys));
  }
}
