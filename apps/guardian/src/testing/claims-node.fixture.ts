// The recovery flow of one node over a real database.
import { encodeBase64url, systemRng, type SigningKey } from '@wardkeep/crypto/internal';
import {
  parseEnvelope,
  signCommit,
  verifyEpochPart,
  verifyReceipt,
  type BuiltClaim,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import {
  type EpochChoices,
  moveOf,
  openParcels,
  reshare,
  signAsClaimant,
  signAsGuardian,
  type GuardianType,
  type TestFederation,
} from '@wardkeep/testing';
import type { Database } from '../platform/database/index.js';
import { AuthenticationService } from '../platform/http/authentication.service.js';
import { claimModulesWith, claimServicesOf } from './claim-services.fixture.js';
import { ownerActionsOn } from './owner-actions.fixture.js';
import { findRow } from './tables.js';
import { CommitService } from '../modules/backups/enrolment/commit.service.js';
import { BackupPartRepository } from '../modules/backups/storage/backup-part.repository.js';
import { EpochPartRepository } from '../modules/backups/storage/epoch-part.repository.js';
import { encryptParts } from '../modules/backups/storage/parts-at-rest.js';
import { ClaimSettlementService } from '../modules/claims/status/claim-settlement.service.js';
import {
  claimKeyOf,
  claimOf,
  DELAY,
  foundingEpoch,
  IDENTITY,
  keyOf,
  operatorOf,
  START,
  type VersionChoices,
} from './claimants.fixture.js';
import { FakeClock } from './fake-clock.js';
import { foundNode, type NodeChoices, OWN_INDEX, startNodeUnderTest } from './node-under-test.js';

/** The recovery flow of one node, guardian 1, over a real database; the other guardians are only keys. */
export type RecoveryNode = Awaited<ReturnType<typeof buildRecoveryNode>>;

/**
 * Builds the flow over an open database that knows no federation yet.
 *
 * @param more - modules of other flows
 */
export async function buildRecoveryNode(
  db: Database,
  build: () => TestFederation = foundingEpoch,
  more: NodeChoices['imports'] = [],
) {
  let federation = build();
  const clock = new FakeClock(START);
  const gate = { isOpen: true };
  await foundNode(db, federation);
  const { get, keystore, disk, peers, listen, keepKeys, stop } = await startNodeUnderTest(db, clock, {
    imports: claimModulesWith(more),
    gate,
  });
  get(AuthenticationService).registerOperators(operatorOf);

  return {
    db,
    clock,
    gate,
    get,
    keystore,
    disk,
    peers,
    ...claimServicesOf(db, { get, keystore }),
    ...ownerActionsOn({ get }, clock, () => federation),

    get federation() {
      return federation;
    },
    get membership() {
      return federation.membership;
    },
    get config() {
      return federation.config;
    },
    /** Indexes of the guardians that are only keys. */
    get others(): number[] {
      return federation.config.guardians.map(({ index }) => index).filter((index) => index !== OWN_INDEX);
    },
    /** q of the others. */
    get quorum(): number[] {
      return this.others.slice(0, federation.config.size.approvalThreshold);
    },
    /** One less than q of the others. */
    get fewer(): number[] {
      return this.quorum.slice(1);
    },
    /** As many of the others as it takes to close a claim. */
    get closing(): number[] {
      return this.others.slice(0, federation.config.size.rejectionsToClose);
    },

    listen,
    stop,

    /** A committed backup, of the person of {@link IDENTITY} unless it says otherwise. */
    async enrol(owner = 'ada', policy?: object, choices: VersionChoices = {}): Promise<SealedBackup> {
      const { sealed, own } = await this.stage(owner, policy, choices);
      const { backupId, backupVersion } = sealed.manifest.body.header;
      const ids = { manifestId: sealed.manifest.id, epochPartId: sealed.epochPart.id };
      const version = { backupId, backupVersion, ...ids };
      const fields = { ...version, policyId: sealed.policy.id };
      const texts = [own, ...this.others.map((index) => this.signAs(index, 'receipt', fields).text)];
      const receipts = texts.map((text) => verifyReceipt(text, federation.membership, version));
      const common = { config: federation.config, ownerKey: keyOf(owner), issuedAt: START };
      const commit = signCommit(version, receipts, sealed.parcels, common).text;
      await get(CommitService).commit({ commit, absentParcels: [] });
      return sealed;
    },

    buildClaim: (identity = IDENTITY): Promise<BuiltClaim> => claimOf(federation, identity, clock.now()),

    /** Opens a claim as its claimant does, and waits until the identity check is over. */
    async openClaim(identity = IDENTITY): Promise<BuiltClaim> {
      const built = await this.buildClaim(identity);
      await this.claims.open({ claim: built.claim.text, parcels: [...built.parcels] });
      await this.identityChecked(built.claim.id);
      return built;
    },

    async identityChecked(claimId: string): Promise<string> {
      for (;;) {
        const { identity_status: status } = await this.standing.getClaim(claimId);
        if (status !== 'pending') return status;
        await new Promise((resolve) => setTimeout(resolve, 10));
      }
    },

    /** When the other guardians sign, if that is before this node hears of it. */
    othersSignAt: null as number | null,

    /** Records a release by this guardian, without the claimant's steps. */
    async markReleased({ claim }: BuiltClaim, { manifest }: Pick<SealedBackup, 'manifest'>): Promise<void> {
      const unchecked = { requestId: claim.id, certificate: [claim.id], sealedDigest: claim.id };
      await this.takeAs(OWN_INDEX, 'release', {
        claimId: claim.id,
        manifestId: manifest.id,
        path: claim.body.path,
        ...unchecked,
      });
      await db.write((tx) => get(ClaimSettlementService).settle(tx, claim.id));
    },

    /** A statement of another guardian, in the epoch in force unless another is given. */
    signAs(index: number, type: GuardianType, fields: object, when: TestFederation = federation) {
      return signAsGuardian(when, index, type, { issuedAt: this.othersSignAt ?? clock.now(), ...fields });
    },

    /** Takes in a statement of another guardian. */
    takeAs(index: number, type: GuardianType, fields: object, when?: TestFederation) {
      return this.statements.accept({ text: this.signAs(index, type, fields, when).text }, `peer/${index}`);
    },

    /** Takes in the vote of another guardian. */
    voteAs(index: number, claimId: string, decision: 'approve' | 'reject' = 'approve', method = 'in-person') {
      const fields = { claimId, configId: federation.config.id, decision, method, documents: ['passport'] };
      return this.takeAs(index, 'vote', fields);
    },

    /** A quorum of approvals, and the delay over. */
    async approve(claimId: string, wait = DELAY): Promise<void> {
      for (const index of this.quorum) await this.voteAs(index, claimId);
      clock.time += wait;
    },

    /** Has something happen while this node opens its parts, between its first judgement and the unit that acts. */
    meanwhile(act: () => Promise<unknown>): void {
      const open = this.parts.get.bind(this.parts);
      this.parts.get = async (...args) => {
        await act();
        return open(...args);
      };
    },

    /** As {@link meanwhile}: others reject a claim. */
    rejectMeanwhile(claimId: string): void {
      this.meanwhile(async () => {
        for (const index of this.closing) await this.voteAs(index, claimId, 'reject');
      });
    },

    /** A statement of the claimant. */
    signAsClaimant(
      built: BuiltClaim,
      type: 'attempt-request' | 'claim-query' | 'evidence' | 'withdraw',
      fields: object,
    ): string {
      const body = { issuedAt: clock.now(), ...fields } as never;
      return signAsClaimant(federation, [built.session.signing], type, body).text;
    },

    /** The claim key of a backup, out of the parcels of this epoch or another. */
    claimKeyOf: (sealed: SealedBackup, when: TestFederation = federation): Promise<SigningKey> =>
      claimKeyOf(when, sealed),

    /**
     * Moves the node to the next epoch with its backups: guardian 2 has left, two have come, and one more must agree.
     *
     * @returns the epoch parts of the backups there
     */
    moveOn(...backups: SealedBackup[]): Promise<string[]> {
      return this.moveTo(moveOf(federation), ...backups);
    },

    /** As {@link moveOn}, with other choices. */
    async moveTo(choices: EpochChoices, ...backups: SealedBackup[]): Promise<string[]> {
      const held = await Promise.all(backups.map((sealed) => openParcels(federation, sealed)));
      const next = await reshare(federation, held, choices);
      await keepKeys(next.federation);
      const { epoch } = next.federation.config;
      await db.write(async (tx) => {
        for (const { manifest, epochPart, parcels } of next.backups) {
          const part = verifyEpochPart(epochPart, manifest, next.federation.membership);
          await get(EpochPartRepository).insert(tx, manifest.id, part);
          const own = parcels.get(OWN_INDEX)!.paths.get('recovery')!;
          const sealed = encryptParts(keystore, epoch, manifest.id, 'recovery', own);
          await get(BackupPartRepository).insert(tx, manifest.id, { path: 'recovery', epoch, sealed });
        }
      });
      federation = next.federation;
      await this.moves.enter(federation.membership);
      await this.vouching.vouch();
      return next.backups.map(({ epochPart }) => epochPart);
    },

    /** Puts rows beside a statement that was taken, as if so many like it had come from its signer. */
    async fillUp(text: string, many: number): Promise<void> {
      const { id, body } = parseEnvelope(text);
      const there = await this.count('statements', `type = '${body.type}' AND signer_key = '${body.signer.key}'`);
      const { seq: _seq, log_index: _place, ...like } = (await findRow(db, 'statements', { id }))!;
      const rows = Array.from({ length: many - there }, () => {
        return { ...like, id: encodeBase64url(systemRng.bytes(32)), conflict_key: null };
      });
      // SQLite limits the values in one query.
      for (let at = 0; at < rows.length; at += 1000)
        await db.write((tx) => this.statementRows.insertNew(tx, rows.slice(at, at + 1000)));
    },

    async count(table: string, where = '1 = 1'): Promise<number> {
      const [found] = await db.query(`SELECT COUNT(*) AS n FROM ${table} WHERE ${where}`, [], { n: 'integer' });
      return found!.n;
    },
  };
}

/** A node of its own, where a backup is enrolled and a claim to it is open. */
export async function startClaimed(db: Database, build?: () => TestFederation) {
  const node = await buildRecoveryNode(db, build);
  const sealed = await node.enrol();
  return { node, sealed, built: await node.openClaim() };
}
