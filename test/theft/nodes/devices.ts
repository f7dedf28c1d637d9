// People's devices, with the real client.
import * as client from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import {
  type BackupId,
  DEFAULT_INHERITANCE,
  EMPTY_PLAN,
  type Plan,
  type StatementId,
} from '@wardkeep/protocol/internal';
import { lacksTakeOver, RECORD_PASS_MS } from '../../simulation/commands/late-renewal.js';
import { withoutAsking } from '../../support/without-asking.js';
import type { Federation } from '../../simulation/world/federation.js';
import { sleep } from '../../simulation/world/virtual-time.js';
import { type Change, type Claim, HER_DELAY_DAYS, heirWith, peopleOf, POSTPONEMENT, termsOf } from '../world.js';
import type { Heir, Name, Person, Recovery, Signed, Signer, Version } from '../world.js';

const HEIRS_PHRASE = 'a red kite over the harbour wall';
/** The client signs no wait below a week for a backup without a sentence, so that one has the default. */
const BY_NAME = { heirs: false } as const;
const wordsOf = (person: Person): string => `the blue boat that ${person} sailed`;

const PEOPLE: readonly Person[] = ['Ada', 'Hugo', 'Namesake', 'Stranger', 'Thief'];
export const numberOf = (person: Person): string => `+25471234567${PEOPLE.indexOf(person)}`;

export const identityOf = (who: Name | Person) => ({
  surname: who === 'present' ? 'Okafor' : 'Keller',
  givenNames: who === 'present' || who === 'former' ? 'Ada' : who,
  dateOfBirth: '1980-02-29',
});

/** The refusals that tell a user why nothing was changed. Any other error fails the check. */
const REFUSALS = [
  'OWNER_KEY_OVERRIDDEN',
  'CONDITIONS_UNCONFIRMED',
  'BACKUP_NOT_FOUND',
  'BACKUP_DELETED',
  'VERSIONS_TOO_MANY',
  'SEED_DOUBTED',
  'UPDATE_PUT_OFF',
];

async function unlessRefused<T>(operation: Promise<T>, codes = REFUSALS): Promise<T | null> {
  try {
    return await operation;
  } catch (error) {
    if (error instanceof client.ClientError && codes.includes(String(error.code))) return null;
    throw error;
  }
}

/** Her apps keep the stored recovery conditions, and she agrees to their preview. */
async function renewAsApps(context: client.ClientContext, { policy: _, ...request }: client.RenewRequest) {
  const { consent } = await client.previewRenewal(context, request);
  return client.renew(context, { ...request, consent });
}

export class Devices {
  readonly backupIds = new Map<string, BackupId>();
  readonly manifestIds = new Map<Version, StatementId>();
  /** By key name, the public key. */
  readonly ownerKeys = new Map<string, string>();
  readonly #lateDay = Date.now() + POSTPONEMENT;
  readonly #devices = new Map<string, client.ClientContext>();
  /** By item, the device that signed for it last. */
  readonly #lastSigners = new Map<string, string>();
  /** Everybody who was ever named, so that a person keeps one digest. */
  #executors: Plan['executors'] = [];

  constructor(private readonly federation: Federation) {}

  get(name: string): Promise<client.ClientContext> {
    if (!this.#devices.has(name)) this.#devices.set(name, this.federation.site.network.device());
    return this.federation.connect(this.#devices.get(name)!);
  }

  async copy(from: string, to: string): Promise<void> {
    const saved = await this.#devices.get(from)!.store.load();
    this.#devices.set(to, this.federation.site.network.device());
    await this.#devices.get(to)!.store.save(saved!);
  }

  /** The thief's own program knows all that her devices know. Hers fetch an item that they lack, if guardians offer it. */
  async #deviceFor({ device }: Signer, item: string): Promise<client.ClientContext | null> {
    const [backupId, last] = [this.backupIds.get(item), this.#lastSigners.get(item)];
    const name = device === 'thief' ? `thief with ${item}` : device;
    if (device === 'thief' && last !== name) await this.copy(last!, name);
    const context = await this.get(name);
    if (
      backupId !== undefined &&
      (await client.readState(context)).backups.every((each) => each.backupId !== backupId)
    ) {
      const found = (await client.fetchOwnItems(context)).find((each) => each.backupId === backupId);
      if (found?.status !== 'offered') return null;
      await client.adoptItems(context, [backupId]);
    }
    this.#lastSigners.set(item, name);
    return context;
  }

  async #conditionsFor(context: client.ClientContext, person: Person, heir: Heir | null, isWill: boolean) {
    const terms = termsOf(heir ?? person);
    const people = heir === null ? [] : terms.people.map((each) => ({ identity: identityOf(each) }));
    const before = { ...EMPTY_PLAN, executors: this.#executors };
    const { named, told } = await client.nameExecutors(context, people, { before });
    this.#executors = [...this.#executors, ...told.filter(({ digest }) => this.#personOf(digest) === null)];
    const recovery = { delaySeconds: person === 'Ada' ? HER_DELAY_DAYS * 86_400 : 0, heirs: false as const };
    const inheritance = {
      ...DEFAULT_INHERITANCE,
      executors: named,
      notBefore: terms.isPostponed ? this.#lateDay : null,
    };
    return {
      paths: { ...(!isWill && { recovery }), ...(heir !== null && { inheritance }) },
      plan: {
        ...EMPTY_PLAN,
        owner: { ...EMPTY_PLAN.owner, mail: `${person}@example.org`, contact: numberOf(person) },
        executors: told,
      },
    };
  }

  #personOf = (digest: string): Person | null =>
    (this.#executors.find((each) => each.digest === digest)?.identity.givenNames as Person | undefined) ?? null;

  #heirIn({ paths: { inheritance } }: Pick<client.OfferedConditions, 'paths'>): Heir | null {
    if (inheritance === undefined) return null;
    const people = inheritance.executors.map(({ digest }) => this.#personOf(digest)!);
    return heirWith({ people, isPostponed: inheritance.notBefore !== null });
  }

  async sign(signer: Signer, item: string, change: Change): Promise<Pick<Signed, 'heir'> | null> {
    const context = await this.#deviceFor(signer, item);
    // The histories choose their vetoes themselves, and the nodes must be safe without the device's question.
    return context && withoutAsking(context, () => this.#sign(context, signer, item, change));
  }

  async #sign(context: client.ClientContext, signer: Signer, item: string, change: Change) {
    const backupId = this.backupIds.get(item)!;
    if (change.kind === 'version') return unlessRefused(this.#save(context, signer, change));
    if (change.kind === 'addition') return unlessRefused(this.#add(context, backupId, change.person));
    if (change.kind === 'conditions')
      return unlessRefused(
        signer.person === 'Ada'
          ? this.#edit(context, backupId, change.heir)
          : this.#name(context, signer.person, item, change.heir),
      );
    const send = change.kind === 'deletion' ? client.deleteBackup : client.checkIn;
    return (await unlessRefused<unknown>(send(context, backupId))) === null ? null : { heir: null };
  }

  async #add(context: client.ClientContext, backupId: BackupId, person: Person) {
    const present = this.#heirIn(await client.fetchPolicy(context, backupId));
    if (present === null || peopleOf(present).includes(person)) return null;
    const add = [{ identity: identityOf(person) }];
    const { change, consent } = await client.previewBeneficiaryChange(context, { backupId, add });
    await client.changePolicyChecked(context, { ...change, consent });
    this.#executors = [...this.#executors, ...change.plan.executors];
    return { heir: this.#heirIn(change) };
  }

  /** She sets the heirs and their day in a form that starts from the stored conditions. */
  async #edit(context: client.ClientContext, backupId: BackupId, heir: Heir) {
    const stored = await client.fetchPolicy(context, backupId);
    if (stored.paths.inheritance === undefined) return null;
    const { paths, plan } = await this.#conditionsFor(context, 'Ada', heir, true);
    const change = {
      backupId,
      paths: { ...stored.paths, ...paths },
      plan: { ...(stored.plan ?? plan), executors: plan.executors },
    };
    const { consent } = await client.previewPolicyChange(context, change);
    await client.changePolicyChecked(context, { ...change, consent });
    return { heir };
  }

  /** Writes whole conditions. */
  async #name(context: client.ClientContext, person: Person, item: string, heir: Heir | null) {
    const backupId = this.backupIds.get(item)!;
    const { paths } = await client.fetchPolicy(context, backupId);
    if (paths.inheritance === undefined && heir !== null) return null;
    const conditions = await this.#conditionsFor(context, person, heir, paths.recovery === undefined);
    const isByName = [...this.manifestIds.keys()].findLast((each) => each.item === item)!.isByName === true;
    const signed = { ...conditions.paths, ...(isByName && { recovery: BY_NAME }) };
    await client.changePolicy(context, { backupId, paths: signed, plan: conditions.plan });
    return { heir };
  }

  async #save(context: client.ClientContext, { person, key }: Signer, { version, heir }: Change & { kind: 'version' }) {
    const known = this.backupIds.get(version.item);
    const { paths, plan } =
      heir === 'unchanged'
        ? await client.fetchPolicy(context, known!)
        : await this.#conditionsFor(context, person, heir, version.isWill);
    const request = {
      identity: identityOf(version.name),
      ...(version.isByName === true
        ? { lock: 'name' as const, isUnattended: version.isUnattended }
        : { memorable: version.isWill ? null : wordsOf(person) }),
      secrets: [{ label: version.item, kind: 'text', bytes: SecretBytes.from(utf8(version.id)) }],
      policy: version.isByName === true ? BY_NAME : paths.recovery,
      inheritance:
        paths.inheritance === undefined
          ? null
          : { phrase: version.isByName === true ? null : HEIRS_PHRASE, policy: paths.inheritance },
      plan:
        plan === null ? undefined : { ...plan, owner: { ...plan.owner, contact: numberOf(version.number ?? person) } },
    };
    const renew = person === 'Ada' && version.isUnattended !== true ? renewAsApps : client.commitRenewal;
    const saved = await (known ? renew(context, { ...request, backupId: known }) : client.enrol(context, request));
    this.backupIds.set(version.item, saved.backupId);
    this.manifestIds.set(version, saved.manifestId);
    await this.#noteKey(context, key, version.item);
    return { heir: this.#heirIn({ paths }) };
  }

  async #noteKey(context: client.ClientContext, key: string, item: string): Promise<void> {
    const { backups } = await client.readState(context);
    this.ownerKeys.set(key, backups.find(({ backupId }) => backupId === this.backupIds.get(item))!.ownerKey);
  }

  /** She picks her own conditions, or names her heir again if they are not on offer. */
  async choose(signer: Signer, item: string, heir: Heir | null): Promise<boolean> {
    const context = (await this.#deviceFor(signer, item))!;
    const backupId = this.backupIds.get(item)!;
    const offered = await client.fetchConditions(context, backupId);
    if (offered.length === 0) return false;
    const hers = offered.findLast(
      (each) => this.#heirIn(each) === heir && each.plan?.owner.mail === `${signer.person}@example.org`,
    );
    const signing: Promise<unknown> =
      hers === undefined
        ? this.#name(context, signer.person, item, heir)
        : client.chooseConditions(context, { backupId, conditions: hers.id });
    return (await unlessRefused(signing)) !== null;
  }

  async veto(signer: Signer, item: string, claimId: StatementId): Promise<boolean> {
    const context = await this.#deviceFor(signer, item);
    const backupId = this.backupIds.get(item)!;
    const codes = ['OWNER_KEY_OVERRIDDEN', 'STATEMENTS_TOO_MANY'];
    return context !== null && (await unlessRefused(client.veto(context, { claimId, backupId }), codes)) !== null;
  }

  /** She says that a version is hers, and chooses conditions, only when the client asks. */
  async recover(claim: Claim, { version, heir, renewal }: Recovery): Promise<Signed> {
    const context = await this.get(claim.id);
    const afterwards = renewal === null ? ('install' as const) : ('rotate' as const);
    const input = {
      ...(version.isByName !== true && { memorable: wordsOf(claim.claimant) }),
      backup: this.manifestIds.get(version)!,
      afterwards,
    };
    const recover = async (more = {}) => (await client.recover(context, { ...input, ...more })).ownership;
    let ownership = await recover();
    let wasAsked = ownership.conditions !== undefined;
    if (ownership.status === 'unchanged' && wasAsked) ownership = await recover({ isOwnVersion: true });
    this.#lastSigners.set(version.item, claim.id);
    if (ownership.conditions !== undefined) {
      wasAsked = await this.choose({ person: claim.claimant, device: claim.id, key: claim.id }, version.item, heir);
      ownership = await recover({ isOwnVersion: true });
    }
    if (this.#awaitsRestored(ownership.error)) {
      await sleep(RECORD_PASS_MS);
      ownership = await recover({ isOwnVersion: true });
    }
    if (ownership.error !== undefined)
      throw new Error(`the take-over of ${version.id} failed`, { cause: ownership.error });
    if (renewal !== null) this.manifestIds.set(renewal, ownership.rotation!.manifestId);
    await this.#noteKey(context, claim.id, version.item);
    return { heir: this.#heirIn(await client.fetchPolicy(context, this.backupIds.get(version.item)!)), wasAsked };
  }

  async trusted(claim: Claim): Promise<string[]> {
    const { backups } = await client.claimStatus(await this.get(claim.id));
    const trusted = backups.filter(({ doubt }) => doubt === undefined).map(({ manifestId }) => manifestId);
    return [...this.manifestIds].flatMap(([{ id }, manifestId]) => (trusted.includes(manifestId) ? id : []));
  }

  async openDoubted(claim: Claim, version: Version): Promise<void> {
    const context = await this.get(claim.id);
    const { ownership } = await client.recover(context, { backup: this.manifestIds.get(version)!, isOwnVersion: true });
    if (ownership.status !== 'installed' || ownership.error !== undefined)
      throw new Error(`the doubted ${version.id} ended as "${ownership.status}"`, { cause: ownership.error });
    this.#lastSigners.set(version.item, claim.id);
    await this.#noteKey(context, claim.id, version.item);
  }

  /** A renewal needs all three guardians. She is told to try again later if a restored one has yet to learn of her new key. */
  #awaitsRestored(error: unknown): boolean {
    return lacksTakeOver(error) && this.federation.up.some(({ wasRestored }) => wasRestored);
  }

  /** A take-over names only the public key. The client derives that from a seed that is stored with the claim. */
  async handOver(claim: Claim, version: Version, key: string): Promise<void> {
    const context = await this.get(claim.id);
    const wills = { seed: (await client.readState(await this.get(key))).owners[0]!.seed, stored: [] };
    await client.changeState(context, (state) => ({ ...state, claims: [{ ...state.claims[0]!, wills }] }));
    const backup = this.manifestIds.get(version)!;
    await client.recover(context, { memorable: wordsOf(claim.claimant), backup, afterwards: 'install' });
  }

  async takeWills(claim: Claim, wanted: readonly string[]): Promise<string[]> {
    const context = await this.get(claim.id);
    for (const { backupId, status, voidDeletedAt } of (await client.claimStatus(context)).wills ?? []) {
      const isWanted = wanted.some((item) => this.backupIds.get(item) === backupId);
      if (status === 'ready' && voidDeletedAt && isWanted) await client.restoreDeletedWill(context, { backupId });
    }
    const held = (await client.readState(context)).backups.map(({ backupId }) => backupId);
    const wills = [...this.manifestIds.keys()].filter(
      ({ isWill, item }) => isWill && held.includes(this.backupIds.get(item)!),
    );
    const items = [...new Set(wills.map(({ item }) => item))];
    for (const item of items) {
      await this.#noteKey(context, claim.id, item);
      this.#lastSigners.set(item, claim.id);
    }
    return items;
  }
}
