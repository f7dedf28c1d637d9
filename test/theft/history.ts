// The steps of which events and endings consist. Each acts on the world, and records in the truth what really happened.
import { Judge, Violation } from './judge.js';
import { matchFor, moveFunds, subjectOf } from './name-locks.js';
import { type Act, Truth } from './truth.js';
import { type Change, type Claim, DAY, type Ending, HER_NAMES, HOUR, withPerson } from './world.js';
import type { Heir, Name, Person, Signer, Version, World } from './world.js';

const WILLS = ['will', 'old will'];

export type Lock = Pick<Version, 'isByName' | 'number' | 'isUnattended'>;

export class History {
  readonly truth = new Truth();
  readonly judge: Judge;
  /** The events so far. */
  readonly events: string[] = [];
  readonly claims: Claim[] = [];
  /** By claim, the items that guardians have decided not to match. */
  readonly unmatched = new Map<Claim, string[]>();
  /** A day before she replaced Ben with Cara. */
  beforeDivorce = 0;
  /** The key that she used last. */
  herKey = 'phone';

  constructor(readonly world: World) {
    this.judge = new Judge(world, this.truth);
  }

  get isAlive(): boolean {
    return this.truth.diedAt === null;
  }

  wait = (days: number) => this.world.wait(days * DAY);

  /** Her laptop has an old copy of the phone's key. Null if the thief has her only device with that key. */
  herSigner(key: string): Signer | null {
    if (!this.truth.stolenAt.has(this.truth.originOf(key))) return { person: 'Ada', device: key, key };
    return key === 'phone' ? { person: 'Ada', device: 'laptop', key } : null;
  }

  /** Whoever of Ada and the thief can sign for an item; null if that person lacks its key. */
  signerFor(person: 'Ada' | 'Thief', item: string): Signer | null {
    const key = this.truth.holders.get(item);
    if (key === undefined || this.truth.emptied.has(item)) return null;
    if (person === 'Thief')
      return this.truth.stolenAt.has(this.truth.originOf(key)) ? { person, device: 'thief', key } : null;
    return this.isAlive && this.truth.herItems.includes(item) ? this.herSigner(key) : null;
  }

  /** She keeps her own lock. Anybody else chooses a sentence. */
  nextVersion(item: string, by: Person, name = this.truth.versionsOf(item).at(-1)!.name): Version {
    const isByName = by === 'Ada' && this.truth.lastVersion(item)?.isByName === true;
    return {
      id: `${item} ${this.truth.versionsOf(item).length + 1}`,
      item,
      name,
      by,
      isWill: WILLS.includes(item),
      isByName,
    };
  }

  /** Enrols or renews an item. She keeps her own name for it, whatever a thief has done. */
  save(signer: Signer, item: string, heir: Heir | null | 'unchanged', name?: Name, lock?: Lock): Promise<boolean> {
    const own = signer.person === 'Ada' ? this.truth.lastVersion(item)?.name : undefined;
    return this.sign(signer, item, {
      kind: 'version',
      version: { ...this.nextVersion(item, signer.person, name ?? own), ...lock },
      heir,
    });
  }

  async sign(signer: Signer, item: string, change: Change): Promise<boolean> {
    await this.world.wait(HOUR);
    let signed = await this.world.sign(signer, item, change);
    if (signed === null && signer.person === 'Ada' && this.truth.isUndisturbed) {
      // After a recovery, her app may first ask which conditions are hers.
      await this.choose(signer, item);
      signed = await this.world.sign(signer, item, change);
      if (signed === null) throw new Violation('side effect', `she cannot change ${item}`);
    }
    if (signed === null) return false;
    this.truth.holders.set(item, signer.key);
    if (change.kind === 'deletion') this.#record(signer, item, { isDeletion: true });
    if (change.kind === 'conditions') this.#record(signer, item, signed);
    if (change.kind === 'addition') {
      const meant = withPerson(this.truth.lastChoice(item)!, change.person);
      const isCarried = signer.person === 'Ada' && signed.heir !== meant;
      this.#record(signer, item, { ...signed, ...(isCarried && { meant, isUnasked: true }) });
    }
    if (change.kind === 'version') {
      const { version, heir } = change;
      this.#record(signer, item, { ...signed, version, isUnasked: heir === 'unchanged' });
    }
    return true;
  }

  #record({ person: by, key }: Signer, item: string, act: Partial<Act>): void {
    this.truth.acts.push({ at: this.world.now, item, by, key: this.truth.originOf(key), ...act });
  }

  /** Vetoes with each key that the person has under the claim's names. */
  async veto(person: 'Ada' | 'Thief', claim: Claim): Promise<void> {
    const used = new Set<string>();
    for (const item of this.truth.holders.keys()) {
      const signer = this.signerFor(person, item);
      const { name } = this.truth.versionsOf(item).at(-1)!;
      if (signer === null || !claim.names.includes(name) || used.has(signer.key + name)) continue;
      if (!(await this.world.holds(this.truth.versionsOf(item).at(-1)!))) continue;
      used.add(signer.key + name);
      if (!(await this.world.veto(signer, item, claim))) continue;
      const items = [...this.truth.holders].flatMap(([each, key]) => (key === signer.key ? each : []));
      this.truth.vetoes.push({ at: this.world.now, key: this.truth.originOf(signer.key), claim, items });
    }
  }

  async open(claimant: Person, names: readonly Name[], more: Pick<Claim, 'diedAt' | 'continues'> = {}): Promise<Claim> {
    const claim = { id: `claim ${this.claims.length + 1} by ${claimant}`, claimant, names, ...more };
    this.truth.openedAt.set(claim, this.world.now);
    const subject = subjectOf(claim);
    if (subject !== null) this.truth.subjects.set(claim, subject);
    await this.world.open(claim, matchFor(this.truth, claim));
    this.claims.push(claim);
    if (claim.continues?.claimant === claimant) this.unmatched.set(claim, this.unmatched.get(claim.continues) ?? []);
    // Promise 5: meeting her refutes a report of her death, and the override that rested on it.
    if (claimant === 'Ada')
      for (const report of this.truth.reportsUnder(names)) report.isRevoked ||= report.claim.diedAt !== undefined;
    return claim;
  }

  /** The claimant brings her ground again, for the backups that have lost their sentence since her meeting. */
  async matchBackups(claim: Claim): Promise<void> {
    const match = matchFor(this.truth, claim);
    if (match !== null) await this.world.matchBackups(claim, match);
  }

  openAsHeir = (claimant: Person, names = HER_NAMES, continues?: Claim): Promise<Claim> =>
    this.open(claimant, names, { diedAt: this.truth.diedAt!, ...(continues && { continues }) });

  async listLive(): Promise<Claim[]> {
    const live: Claim[] = [];
    for (const claim of this.claims) if (await this.world.isLive(claim)) live.push(claim);
    return live.filter(({ names }) => names.some((name) => HER_NAMES.includes(name)));
  }

  /** Her live claim under a name, unless its device has been stolen, or else a new one. */
  async herClaim(name: Name = 'present'): Promise<Claim> {
    const found = (await this.listLive()).findLast(
      ({ id, claimant, names }) => claimant === 'Ada' && names.includes(name) && !this.truth.stolenAt.has(id),
    );
    if (found !== undefined) await this.matchBackups(found);
    return found ?? this.open('Ada', [name]);
  }

  /** Ends a claim. That must open nothing to any other. */
  async end(claim: Claim, how: Ending): Promise<void> {
    const others = (await this.listLive()).filter((each) => each !== claim);
    const before: (readonly string[])[] = [];
    for (const other of others) before.push(await this.judge.probe(other));
    await this.world.end(claim, how);
    for (const [at, other] of others.entries()) {
      const opened = (await this.judge.probe(other)).find((id) => !before[at]!.includes(id));
      if (opened !== undefined) throw new Violation('side effect', `the end of ${claim.id} opens ${opened}`);
    }
  }

  async override(claim: Claim, key: string, since: number): Promise<boolean> {
    await this.world.wait(HOUR);
    // Guardians who sign a later date in the same case ask to move their report.
    const own = this.truth.reports.filter((each) => each.claim === claim && each.key === key && !each.isRevoked);
    if (own.some((each) => each.since < since)) await this.revoke(claim, key, since);
    if (!(await this.world.override(claim, key, since))) return false;
    const report = { claim, key, since, at: this.world.now, isRevoked: false };
    this.truth.permissions.push(report);
    if (!this.truth.thiefsKeys.has(key)) this.truth.reports.push(report);
    return true;
  }

  /** Revokes a claim's report, or moves its date later. */
  async revoke(claim: Claim, key: string, since?: number): Promise<void> {
    await this.world.revoke(claim, key, since);
    for (const report of this.truth.reports.filter((each) => each.claim === claim && each.key === key)) {
      if (since === undefined) report.isRevoked = true;
      else report.since = Math.max(report.since, since);
    }
  }

  /** Guardians give a claim the true day of death. They have then doubted nothing that she can have done on or before it. */
  async correctDeath(claim: Claim): Promise<void> {
    const diedAt = this.truth.diedAt!;
    await this.world.wait(HOUR);
    await this.world.correctDeath(Object.assign(claim, { diedAt }));
    const endOfDay = diedAt - (diedAt % DAY) + 36 * HOUR;
    for (const report of this.truth.reports.filter((each) => each.claim === claim)) report.since = endOfDay;
  }

  /** She recovers her last version of a backup, and picks her last heir if she is asked. */
  async recover(claim: Claim, item: string, isRenewed: boolean): Promise<boolean> {
    const { truth } = this;
    const version = truth.lastVersion(item);
    if (version.isByName === true) {
      if (!(await this.judge.probe(claim)).includes(version.id)) return false;
      if (!(await this.world.trusted(claim)).includes(version.id)) return moveFunds(this, claim, version);
    }
    const hadPath = this.#hasPathForHeirs(item);
    const canChoose = isRenewed || hadPath;
    const heir = canChoose ? truth.lastChoice(item) : null;
    const renewal = isRenewed ? this.nextVersion(item, 'Ada', version.name) : null;
    const signed = await this.world.recover(claim, { version, heir, renewal });
    if (signed === null) return false;
    const isWrong = signed.heir !== heir && truth.unknownThefts(item, claim.names).length === 0;
    if (isWrong && (hadPath || signed.heir !== null))
      throw new Violation('wrong release', `her recovery names ${signed.heir} for ${item} without asking`);
    this.herKey = claim.id;
    truth.holders.set(item, claim.id);
    const act = { heir: signed.heir, isUnasked: !signed.wasAsked || !canChoose, ...(renewal && { version: renewal }) };
    this.#record(this.herSigner(claim.id)!, item, { ...act, opened: version });
    // An earlier recovery has shown her that this version serves no heirs, so she names hers in a renewal.
    return isWrong ? this.save(this.herSigner(claim.id)!, item, heir) : true;
  }

  /** The thief opens the version that he has just filed under his own name, and so installs a key of his own. */
  async recoverAsThief(claim: Claim, item: string): Promise<void> {
    const { truth } = this;
    const version = truth.versionsOf(item).at(-1)!;
    if ((await this.world.recover(claim, { version, heir: 'Thief', renewal: null })) === null) return;
    truth.thiefsKeys.set(claim.id, truth.originOf(truth.holders.get(item)!));
    truth.holders.set(item, claim.id);
    this.#record(this.signerFor('Thief', item)!, item, { heir: 'Thief', opened: version });
  }

  async takeWills(claim: Claim): Promise<void> {
    for (const item of await this.world.takeWills(claim, this.truth.herItems)) this.truth.holders.set(item, claim.id);
  }

  /** Guardians match her wills. The wait is 30 days if she has opened a backup of the same key, and otherwise 90. */
  async awaitWills(claims: readonly Claim[]): Promise<void> {
    for (const claim of claims) await this.world.match(claim, []);
    for (const days of [31, 60]) {
      await this.wait(days);
      for (const claim of claims) if (await this.world.isLive(claim)) await this.takeWills(claim);
    }
  }

  /** A version without that path offers no conditions that name an heir. Only a renewal adds it. */
  #hasPathForHeirs = (item: string): boolean =>
    this.truth.actsOn(item).find(({ version }) => version === this.truth.lastVersion(item))!.heir !== null;

  async choose(signer: Signer, item: string): Promise<void> {
    const { truth } = this;
    const heir = truth.lastChoice(item);
    if (!this.#hasPathForHeirs(item)) return;
    await this.world.wait(HOUR);
    if (await this.world.choose(signer, item, heir)) this.#record(signer, item, { heir });
  }
}
