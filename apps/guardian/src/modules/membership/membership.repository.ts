import { Injectable } from '@nestjs/common';
import {
  findFirstHomeAt,
  findHome,
  groupInstances,
  type LocalInstanceState,
  type Membership,
  type MembershipRecord,
  type Memory,
  parseEnvelopeOf,
  parseGuardianIndex,
  type StatementType,
  verifyMembership,
  verifySuccessorConfig,
  formerPoliciesOf,
} from '@wardkeep/protocol/internal';
import { z } from 'zod';
import { Database, type Reads, type Tx } from '../../platform/database/index.js';
import { SettingsRepository } from '../../platform/settings/settings.repository.js';
import { acceptedOf, notBeforeOf } from '../statements/accepted-statements.js';
import { StatementRepository } from '../statements/statement.repository.js';
import { ConfigRepository } from './config.repository.js';
import { MemoryRepository } from './memory.repository.js';

const Proof = z.array(z.string());
const MARK = 'membership-mark';

/** Assembles the membership from config chain, instances and terms, and verifies it each time as a client would. */
@Injectable()
export class MembershipRepository {
  constructor(
    private readonly db: Database,
    private readonly configs: ConfigRepository,
    private readonly statements: StatementRepository,
    private readonly settings: SettingsRepository,
    private readonly memories: MemoryRepository,
  ) {}

  /** @returns Null before the founding ceremony ends. */
  async find(): Promise<Membership | null> {
    const [founding, ...successors] = await this.configs.listChain();
    if (founding === undefined) return null;
    const newest = successors.at(-1)?.config_id ?? founding.config_id;
    const terms = await this.statements.listOnFederation(this.db, 'federation-terms');
    const record: MembershipRecord = {
      founding: founding.text,
      successors: successors.map(({ text, certificate }) => ({
        config: text,
        certificate: Proof.parse(JSON.parse(certificate ?? '[]')),
      })),
      instances: await this.instances(),
      terms: terms.filter((vote) => vote.config_id === newest).map(({ text }) => text),
    };
    const verified = verifyMembership(record, undefined, { partial: true });
    const votes = terms.map((row) => ({ vote: acceptedOf(row, 'federation-terms'), knownAt: notBeforeOf(row) }));
    const own = { acknowledged: await this.acknowledged(this.db), formerPolicies: formerPoliciesOf(verified, votes) };
    const { home, ...withoutHome } = await this.homes(verified);
    const memory = {
      ...(await this.memories.get()),
      isInDoubt: await this.memories.isInDoubt(verified),
      ...withoutHome,
    };
    const membership = verified.with({ own: { ...own, ...(home && { home }), memory, recalls: null } });
    const agreed = await this.configs.findAgreed();
    if (agreed === null) return membership;
    // It was verified when it was stored. A guardian's restore since then must not invalidate it.
    return membership.with({ agreed: verifySuccessorConfig(agreed, membership, { superseded: true }) });
  }

  /** Stores the newest config of a verified membership, which a commit certificate made current. */
  async addSuccessor(tx: Tx, membership: Membership, now: number): Promise<void> {
    const { config, certificate } = membership.chain.at(-1) ?? {};
    if (config === undefined || certificate === undefined || certificate === null)
      throw new Error('successor config has no certificate');
    await this.configs.insertAgreed(tx, config, now);
    if (!(await this.configs.markCurrent(tx, config.id, certificate.proof, now)))
      throw new Error('config is already current');
    await this.mark(tx, config.id);
  }

  /** Makes every process of this guardian reload the membership. `id` identifies the change. */
  async mark(tx: Tx, id: string): Promise<void> {
    await this.settings.save(tx, MARK, id);
  }

  /** Records whether this guardian still lacks its parts from a reshare. */
  async markParts(tx: Tx, reshareId: string, areMissing: boolean): Promise<void> {
    if (areMissing) await this.settings.save(tx, 'lacks-parts', reshareId);
    else await this.settings.remove(tx, 'lacks-parts', reshareId);
    await this.mark(tx, `${areMissing ? 'lacks' : 'has'}/${reshareId}`);
  }

  /** @returns The reshare of which this guardian lacks its parts, or null. */
  findLacking(): Promise<string | null> {
    return this.settings.find('lacks-parts');
  }

  /** @returns A value that changes whenever the stored membership does. */
  findMark(): Promise<string | null> {
    return this.settings.find(MARK);
  }

  /** Instances that this node has acknowledged itself, and when. */
  async acknowledged(reader: Reads): Promise<(LocalInstanceState['acknowledged'][number] & { readonly at: number })[]> {
    const rows = await this.statements.listOnFederation(reader, 'instance-acknowledgement');
    return rows
      .filter(({ origin }) => origin === 'self')
      .map(({ text }) => parseEnvelopeOf(text, 'instance-acknowledgement').body)
      .map(({ epoch, guardianIndex, next, issuedAt }) => ({
        epoch,
        index: parseGuardianIndex(guardianIndex),
        generation: next,
        at: issuedAt,
      }));
  }

  /** The home in force, and the time for which this node has known the federation to have none. */
  private async homes(membership: Membership): Promise<Pick<LocalInstanceState, 'home'> & Pick<Memory, 'withoutHome'>> {
    const rows = await this.statements.listOnFederation(this.db, 'app-home');
    const votes = rows.map((row) => ({ vote: acceptedOf(row, 'app-home'), knownAt: notBeforeOf(row) }));
    const home = findHome(
      votes.map(({ vote }) => vote),
      membership,
    );
    const from = await this.settings.find('home-awaited-since');
    return {
      ...(home && { home: { url: home.url, holder: home.holder } }),
      ...(from !== null && { withoutHome: { from: Number(from), to: findFirstHomeAt(votes, membership) } }),
    };
  }

  /** Claims with their acknowledgements, in the order in which the claims became known. */
  private async instances(): Promise<MembershipRecord['instances']> {
    const texts = async (type: StatementType): Promise<string[]> =>
      (await this.statements.listOnFederation(this.db, type)).map(({ text }) => text);
    const acknowledgements = await texts('instance-acknowledgement');
    return acknowledgements.length === 0 ? [] : groupInstances(await texts('instance-claim'), acknowledgements);
  }
}
