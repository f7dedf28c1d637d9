// Promise 11: what a Health page says would survive a fire opens from the sheets, the storage and the downloads alone.
import { recoverFromShares } from '@wardkeep/client/emergency';
import { fromUtf8 } from '@wardkeep/crypto/internal';
import type { SurvivalAnswer } from '@wardkeep/operator';
import { encodeRescueSheet } from '@wardkeep/protocol/internal';
import { dayOf, type Life } from '../life.js';
import { enrolledNameOf, isThere, type RealVersion } from '../people.js';
import { chunksOf, type Copies, isOfEpoch, type StoredCopy } from '../world/copies.js';
import type { Guardian } from '../world/guardian.js';

/** A fire leaves the storage as it is, so a life can try one at any moment and then go on. */
export class SurvivalCheck {
  /** Each version that has opened, with the names of the files. */
  readonly #opened = new Set<string>();
  /** The oracle has the time of signing. A version is saved by the end of its command. */
  readonly #savedAt = new Map<RealVersion, number>();
  /** The copies that a former machine made after the file that its guardian restored. */
  readonly #newer = new Set<string>();
  /** By guardian and epoch, the last copy that was seen in a storage. */
  readonly #lastOfEpoch = new Map<string, StoredCopy>();

  constructor(
    private readonly life: Life,
    private readonly copies: Copies,
  ) {}

  /** Call it before a guardian's machine is replaced. A name gives its time rounded down to the second. */
  noteRestore({ name: restored, shareFile }: Guardian): void {
    for (const { guardian, name } of this.copies.stored) {
      const madeAt = Date.parse(`${name.slice(0, 11)}${name.slice(11, 19).replaceAll('-', ':')}Z`);
      if (guardian === restored && madeAt > shareFile!.at) this.#newer.add(name);
    }
  }

  /** @returns The answers of the guardians that are up. */
  async run(): Promise<SurvivalAnswer[]> {
    const { life } = this;
    for (const version of life.versions) if (!this.#savedAt.has(version)) this.#savedAt.set(version, Date.now());
    const { stored, wiped, hasDownloader } = this.copies;
    const kept = new Map(stored.map((copy) => [`${copy.guardian}${/\.keys\d+/.exec(copy.name)?.[0]}`, copy]));
    for (const [key, copy] of hasDownloader ? kept : []) this.#lastOfEpoch.set(key, copy);
    // Promise 6: no node can look at a download, so one never replaces the last files of an epoch without an admin's word.
    for (const name of [...this.#newer, ...[...this.#lastOfEpoch.values()].map((copy) => copy.name)])
      if (!wiped.has(name) && !stored.some((copy) => copy.name === name))
        life.fail('survival', `${name} was deleted unasked`);
    const answers: SurvivalAnswer[] = [];
    for (const guardian of life.federation.up) {
      const { answer } = await guardian.operate('GET', '/survival');
      if (answer === null) continue;
      answers.push(answer);
      if (answer.before === null) continue;
      const pile = this.copies.surviving;
      for (const { versions } of life.items.filter(isThere)) {
        const at = versions.findLastIndex((each) => this.#savedAt.get(each)! <= answer.before);
        const fault = at < 0 ? null : await this.#findFault(versions[at]!, pile);
        if (fault !== null) life.fail('survival', `${guardian.name} promises ${dayOf(answer.before)}, but ${fault}`);
      }
    }
    return answers;
  }

  /** A day after the last fault and change, every version is covered. Once admins consent, no earlier epoch's file is left. */
  async requireSettled(): Promise<void> {
    const { life } = this;
    const answers = await this.run();
    const lastSaved = Math.max(...this.#savedAt.values());
    for (const answer of answers)
      if (answer.isAtRisk || (answer.restorableBefore ?? 0) < lastSaved)
        life.fail('survival', `a healthy federation answers ${JSON.stringify(answer)}`);
    const { guardians, current } = life.federation;
    for (const guardian of guardians.filter(({ wasRestored }) => wasRestored)) {
      const { newerFiles } = await guardian.operate('GET', '/survival');
      if (newerFiles === null) continue;
      await guardian.operate('POST', '/survival/delete-newer-files', { listId: newerFiles.listId });
      for (const name of newerFiles.remote) this.#newer.delete(name);
    }
    for (const guardian of this.copies.hasDownloader ? guardians : [])
      await guardian.operate('POST', '/survival/delete-old-files', { epoch: current.epoch, acceptsRisk: false });
    this.#lastOfEpoch.clear();
    const own = this.copies.stored.filter(({ guardian }) => guardians.some(({ name }) => name === guardian));
    const old = own.find((each) => !isOfEpoch(each, current.epoch));
    if (old !== undefined) life.fail('survival', `${old.name} was not deleted`);
  }

  async #findFault(version: RealVersion, pile: readonly StoredCopy[]): Promise<string | null> {
    const key = [version.name, ...pile.map(({ name }) => name)].join();
    if (this.#opened.has(key)) return null;
    const input = {
      shares: pile.map((copy) => ({ name: copy.name, file: chunksOf(copy), passphrase: null })),
      sheets: [...new Set(pile.flatMap(({ sheet }) => (sheet === null ? [] : encodeRescueSheet(sheet))))],
      identity: enrolledNameOf(version.item.owner),
      memorable: version.phrases.recovery,
    };
    try {
      const { backups } = await recoverFromShares(input, Date.now());
      if (!backups.some(({ secrets }) => fromUtf8(secrets[0]!.bytes.reveal()) === version.secret))
        return `${version.name} has another secret`;
    } catch (error) {
      return `${version.name} does not open: ${String(error)}`;
    }
    this.#opened.add(key);
    return null;
  }
}
