// The guardians' operators, at the admin API.
import { type BackupMatchRequest, type CaseView, heirsAtDate, type KeyHistory } from '@wardkeep/operator';
import type { StatementId } from '@wardkeep/protocol/internal';
import { passMinutes } from '../../simulation/commands/fire.js';
import type { Federation } from '../../simulation/world/federation.js';
import { type Guardian, OperatorError } from '../../simulation/world/guardian.js';
import { sleep } from '../../simulation/world/virtual-time.js';
import type { Claim, Effect, Form, Match, Name, Person, Task, Version } from '../world.js';
import { type Devices, identityOf, numberOf } from './devices.js';

/** Long enough for a statement to be logged, pushed and acted on. */
export const settle = (): Promise<void> => sleep(1200);

const HEIRS: readonly Person[] = ['Ben', 'Cara', 'Dina', 'Gina', 'Thief'];
const peopleIn = (names: readonly (string | null)[]): Person[] =>
  HEIRS.filter((heir) => names.some((name) => name?.includes(heir.toUpperCase())));

const papersOf = ({ diedAt, claimant, names }: Claim) => ({
  identity: identityOf(diedAt === undefined ? names[0]! : claimant),
  method: 'in-person',
  documents: ['passport'],
});

const dayOfDeath = ({ diedAt = 0 }: Claim): string => new Date(diedAt).toISOString().slice(0, 10);

export class Operators {
  readonly claimIds = new Map<Claim, StatementId>();

  constructor(
    private readonly federation: Federation,
    private readonly devices: Devices,
  ) {}

  /** The last guardian has never been restored, so it has every item. */
  read = (claim: Claim, guardian = this.federation.up.at(-1)!): Promise<CaseView> =>
    guardian.operate('GET', `/cases/${this.claimIds.get(claim)}`);

  /** @returns false if the node refuses with one of the expected codes */
  async #post(guardian: Guardian, claim: Claim, route: string, body?: object, expected: readonly string[] = []) {
    try {
      await guardian.operate('POST', `/cases/${this.claimIds.get(claim)}/${route}`, body);
      return true;
    } catch (error) {
      if (error instanceof OperatorError && expected.includes(error.code)) return false;
      throw error;
    }
  }

  /** The first guardian, which may be a restored one, signs nothing and must follow the quorum. */
  async #postAll(claim: Claim, route: string, body?: object, expected?: readonly string[]): Promise<boolean> {
    for (const guardian of this.federation.up.slice(1))
      if (!(await this.#post(guardian, claim, route, body, expected))) return false;
    await settle();
    return true;
  }

  /** The grounds that fit a backup without a sentence in the case; undefined if none does. */
  async #draft(claim: Claim, match: Match | null): Promise<BackupMatchRequest | undefined> {
    if (match === null) return undefined;
    const { backups } = await this.read(claim);
    const shown = [...this.devices.manifestIds]
      .filter(
        ([{ isByName }, id]) =>
          isByName && backups.some((each) => each.manifestId === id && each.byName?.mayMatch !== false),
      )
      .map(([version]) => version);
    const { lostAt } = match;
    if (match.ground === 'contact') {
      const hasNumber = ({ item }: Version): boolean =>
        [...this.devices.manifestIds.keys()].some(
          (each) => each.item === item && (each.number ?? each.by) === match.number,
        );
      return shown.some(hasNumber)
        ? { grounds: [{ kind: 'contact', stated: numberOf(match.number) }], lostAt }
        : undefined;
    }
    const grounds = match.items
      .filter((item) => shown.some((each) => each.item === item))
      .map((item) => ({ kind: 'member' as const, backupId: this.devices.backupIds.get(item)! }));
    return grounds.length > 0 ? { grounds, lostAt } : undefined;
  }

  async matchBackups(claim: Claim, match: Match): Promise<void> {
    await this.#catchUp(claim);
    const request = await this.#draft(claim, match);
    if (request !== undefined) await this.#postAll(claim, 'backup-match', request);
  }

  async approve(claim: Claim, match: Match | null = null): Promise<void> {
    const { diedAt, names } = claim;
    const death = { names: names.map(identityOf), date: dayOfDeath(claim), check: 'register', independent: true };
    if (diedAt !== undefined) await this.#postAll(claim, 'admission');
    await this.#postAll(claim, 'vote', {
      decision: 'approve',
      ...papersOf(claim),
      match: await this.#draft(claim, match),
      ...(diedAt !== undefined && { death }),
    });
  }

  async correctDeath(claim: Claim): Promise<void> {
    await this.#postAll(claim, 'date-of-death', { date: dayOfDeath(claim) });
  }

  /** Newcomers approve a claim that the former guardians approved, before they sign anything else in it. */
  async #catchUp(claim: Claim): Promise<CaseView> {
    const view = await this.read(claim);
    if (view.ownDecision !== null) return view;
    await this.approve(claim);
    return this.read(claim);
  }

  async reject(claim: Claim, reason?: object): Promise<void> {
    await this.#postAll(claim, 'vote', { decision: 'reject', reason }, ['CLAIM_CLOSED']);
  }

  async match(claim: Claim, except: readonly string[]): Promise<void> {
    const { claimId, backups, wills = [], heirs } = await this.#catchUp(claim);
    const isWanted = (id: string) => except.every((item) => this.devices.backupIds.get(item) !== id);
    for (const { backupId, mayMatch } of wills)
      if (mayMatch && isWanted(backupId)) await this.#postAll(claim, 'will-match', { ...papersOf(claim), backupId });
    if (heirs === null) return;
    const matched = [...new Set(backups.map(({ backupId }) => backupId))].filter(isWanted).map((backupId) => {
      const named = backups.flatMap((each) => (each.backupId === backupId ? (each.heirs?.named ?? []) : []));
      const executorDigest = named.find(({ sameAs }) => sameAs === claimId)?.digest ?? null;
      return { backupId, persons: [{ personId: claimId, executorDigest }] };
    });
    const last = heirs.matches.at(-1);
    const isCurrent = this.federation.up.some(({ name }) => name === last?.name);
    const textOf = (list: typeof matched | NonNullable<typeof last>['backups']) =>
      list
        .map(({ backupId, persons }) => backupId + persons[0]!.executorDigest)
        .sort()
        .join();
    if (textOf(matched) === textOf(isCurrent ? last!.backups : [])) return;
    const seen = ['death', 'identity'].map((kind) => ({ kind, digest: null }));
    await this.#postAll(claim, 'match', { seen, backups: matched });
  }

  #keyNamed = (ownerKey: string): string => [...this.devices.ownerKeys].find(([, each]) => each === ownerKey)![0];

  async tasks(claim: Claim): Promise<Task[]> {
    const { progress, keyQuestions = [] } = await this.read(claim);
    if (progress.tasks.every(({ kind }) => kind !== 'question')) return [];
    return keyQuestions.map(({ kind, ownerKey, since, proposesAdoption }) => {
      const key = this.#keyNamed(ownerKey);
      return proposesAdoption ? { kind: 'adopt', key, since: since! } : { kind, key };
    });
  }

  async form(claim: Claim, key: string, since: number): Promise<Form> {
    const path = `/cases/${this.claimIds.get(claim)}/keys/${this.devices.ownerKeys.get(key)}`;
    const history: KeyHistory = await this.federation.up.at(-1)!.operate('GET', path);
    const effects = new Map<string, Effect>();
    for (const { backupId, removed, restored, undoesDeletion } of heirsAtDate(history, since)) {
      const [item] = [...this.devices.backupIds].find(([, id]) => id === backupId)!;
      effects.set(item, { removed: peopleIn(removed), restored: peopleIn(restored), undoesDeletion });
    }
    return { asksForFormerNames: history.hasOtherNames, effects };
  }

  async override(claim: Claim, key: string, since: number): Promise<boolean> {
    const { backups, wills = [] } = await this.#catchUp(claim);
    const expected = ['NOTHING_TO_OVERRIDE', 'SINCE_INVALID', 'SINCE_AFTER_RENAMING'];
    const body = { ...papersOf(claim), since: Math.floor(since), ownerKey: this.devices.ownerKeys.get(key) };
    let isSigned = false;
    for (const backupId of new Set([...backups, ...wills].map((each) => each.backupId)))
      isSigned = (await this.#postAll(claim, 'override', { ...body, backupId }, expected)) || isSigned;
    return isSigned;
  }

  /** These guardians keep no copies, so only deleted items go. */
  async erase(item: string, names: readonly Name[]): Promise<boolean> {
    const backupId = this.devices.backupIds.get(item);
    for (const guardian of this.federation.up.slice(1)) {
      const [closed] = (await guardian.operate('GET', `/erasures?backupId=${backupId}`)).items;
      if (closed === undefined) return false;
      const body = { backupId, closedBy: closed.closedBy.id, identities: names.map(identityOf) };
      try {
        await guardian.operate('POST', '/erasures', body);
      } catch (error) {
        if (error instanceof OperatorError && error.code === 'NOT_ERASABLE') return false;
        throw error;
      }
    }
    await passMinutes(2);
    return true;
  }

  async revoke(claim: Claim, key: string, since?: number): Promise<void> {
    const ownerKey = this.devices.ownerKeys.get(key);
    await this.#postAll(claim, 'override-revocation', { ownerKey, since: since && Math.floor(since) });
  }
}
