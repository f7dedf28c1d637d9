// @tier ci
// Tests statement bounds of docs/reference/limits.md up to the last accepted statement. Nearby specs cover other types.
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import {
  buildOwnerKey,
  buildReleaseRequest,
  signCommit,
  verifyReceipt,
  type BuiltClaim,
  type SealedBackup,
} from '@wardkeep/protocol/internal';
import { announceUrls, guardianAt, type GuardianType } from '@wardkeep/testing';
import { describeOnBothEngines } from '../../testing/databases.js';
import { OWN_INDEX } from '../../testing/node-under-test.js';
import { FederationModule } from '../federation/federation.module.js';
import { codeOf, foundingEpoch, keyOf, textOf } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const MONTH = 30 * DAY;
const FLOODER = 2;
const random = (length = 32): never => encodeBase64url(systemRng.bytes(length)) as never;

/** Signs the statement with that sequence number, at the node's time. */
type SignNth = (at: number) => string;

describeOnBothEngines('when a signer reaches the bound of a statement type', (databases) => {
  let node: RecoveryNode;
  let sealed: SealedBackup;
  let built: BuiltClaim;
  beforeEach(async () => {
    node = await buildRecoveryNode(await databases.open(), foundingEpoch, [FederationModule]);
    sealed = await node.enrol();
    built = await node.openClaim();
  });
  afterEach(() => node.stop());

  const accept = (text: string): Promise<string> => codeOf(() => node.statements.accept({ text }, 'peer/2'));
  /** Returns the result codes of the last statement within the bound and the first beyond it. */
  const codesAtBound = async (signNth: SignNth, most: number): Promise<readonly string[]> => {
    const first = signNth(0);
    expect(await accept(first)).toBe('ok');
    await node.fillUp(first, most - 1);
    const codes: string[] = [];
    for (const at of [1, 2]) {
      node.clock.time += 1;
      codes.push(await accept(signNth(at)));
    }
    return codes;
  };
  const as =
    (type: GuardianType, fields: (at: number) => object): SignNth =>
    (at) =>
      node.signAs(FLOODER, type, fields(at)).text;

  const versionOf = ({ manifest, epochPart }: SealedBackup) => {
    const { backupId, backupVersion } = manifest.body.header;
    return { backupId, backupVersion, manifestId: manifest.id, epochPartId: epochPart.id };
  };
  const invite = (inviteId = random(16)) => {
    const expiresAt = node.clock.now() + 2 * MONTH;
    return { inviteId, tokenKey: random(), uses: 1, expiresAt, quotaBytes: 1024 * 1024 };
  };
  const announce: SignNth = () => {
    const { signing } = guardianAt(node.federation, FLOODER);
    return announceUrls(signing, ['http://127.0.0.1:2'], node.clock.now()).text;
  };
  /** Closes the gate so that the node acknowledges none: acknowledged claims are not counted. */
  const claimInstance = (): SignNth => {
    node.gate.isOpen = false;
    return as('instance-claim', (at) => ({ next: at + 2, nextKey: random() }));
  };
  const about = () => ({ claimId: built.claim.id, manifestId: sealed.manifest.id, path: 'recovery' as const });
  const keys = async () => ({ session: built.session.signing, claimKey: await node.claimKeyOf(sealed) });

  it.each<[type: string, most: number, begin: () => SignNth | Promise<SignNth>]>([
    ['winding-down', 2, () => as('winding-down', () => ({ configId: node.config.id }))],
    [
      'federation-terms',
      256,
      () => {
        const configId = node.config.id;
        const { trial: _trial, ...policies } = node.config.policies;
        return as('federation-terms', (at) => ({ configId, policies, number: at + 1, name: 'Another mint' }));
      },
    ],
    [
      'vouch',
      8,
      async () => {
        const { id: voteId } = await node.voteAs(FLOODER, built.claim.id);
        return as('vouch', () => ({ claimId: built.claim.id, voteId }));
      },
    ],
    ['withdraw', 2, () => () => node.signAsClaimant(built, 'withdraw', { claimId: built.claim.id })],
    [
      'commit',
      16,
      () => {
        const version = versionOf(sealed);
        const fields = { ...version, policyId: sealed.policy.id };
        const texts = node.others.map((index) => node.signAs(index, 'receipt', fields).text);
        const receipts = texts.map((text) => verifyReceipt(text, node.membership, version));
        return () => {
          const common = { config: node.config, ownerKey: keyOf('ada'), issuedAt: node.clock.now() + 1 };
          return signCommit(version, receipts, sealed.parcels, common).text;
        };
      },
    ],
    [
      'release-request',
      256,
      async () => {
        const [wanted, by] = [{ ...about(), attempt: 1, guardianIndex: OWN_INDEX }, await keys()];
        return () => buildReleaseRequest(wanted, node.config, by, node.clock.now(), systemRng).text;
      },
    ],
    [
      'owner-key',
      64,
      async () => {
        const by = await keys();
        await node.approve(built.claim.id);
        const { backupId } = sealed.manifest.body.header;
        return (at) => {
          const newOwnerKey = textOf(keyOf(`owner ${String(at)}`)) as never;
          const fields = { ...about(), backupId: at < 2 ? backupId : random(16), newOwnerKey };
          return buildOwnerKey(fields, node.config, by, node.clock.now()).text;
        };
      },
    ],
  ])('limits %s statements to %i', async (_type, most, begin) => {
    // The last statement has another subject if only two are kept per subject: the bound is checked first.
    expect(await codesAtBound(await begin(), most)).toEqual(['ok', 'STATEMENTS_TOO_MANY']);
  });

  it('limits receipts to 2 per version', async () => {
    const signNth = as('receipt', () => ({ ...versionOf(sealed), policyId: sealed.policy.id }));
    expect(await codesAtBound(signNth, 2)).toEqual(['ok', 'STATEMENTS_CONFLICT']);
  });

  it.each<[type: string, most: number, within: number, begin: () => Promise<SignNth>]>([
    ['invite', 3000, MONTH, async () => as('invite', () => invite())],
    [
      'invite-revocation',
      3000,
      MONTH,
      async () => {
        const known = invite();
        await node.takeAs(3, 'invite', known);
        return as('invite-revocation', () => ({ inviteId: known.inviteId }));
      },
    ],
    // Admissions of unknown claims are stored too, because such a claim may need one to be accepted.
    ['admission', 1000, MONTH, async () => as('admission', () => ({ claimId: random() }))],
    ['url-announcement', 16, HOUR, async () => announce],
    ['instance-claim', 16, DAY, async () => claimInstance()],
    [
      'instance-acknowledgement',
      1000,
      DAY,
      async () => {
        const acknowledge = [3, 4].map(async (guardianIndex) => {
          const fields = { next: 2, nextKey: random() };
          const { id: claimId } = await node.takeAs(guardianIndex, 'instance-claim', fields);
          return { ...fields, claimId, guardianIndex };
        });
        const fields = await Promise.all(acknowledge);
        return as('instance-acknowledgement', (at) => fields[at < 2 ? 0 : 1]!);
      },
    ],
  ])('limits %s statements to %i within %i ms, and accepts more afterwards', async (_type, most, within, begin) => {
    const signNth = await begin();
    expect(await codesAtBound(signNth, most)).toEqual(['ok', 'STATEMENTS_TOO_FAST']);
    node.clock.time += within;
    expect(await accept(signNth(3))).toBe('ok');
  });

  it('does not count acknowledged instance claims against the bound', async () => {
    const signNth = claimInstance();
    const fields = { next: 2, nextKey: random() };
    const { id: claimId, text } = node.signAs(FLOODER, 'instance-claim', fields);
    expect(await accept(text)).toBe('ok');
    await node.fillUp(text, 16);
    expect(await accept(signNth(1))).toBe('STATEMENTS_TOO_FAST');
    await node.takeAs(3, 'instance-acknowledgement', { ...fields, claimId, guardianIndex: FLOODER });
    expect(await accept(signNth(1))).toBe('ok');
  });

  it('limits URL announcements to 1,000 in total', async () => {
    const first = announce(0);
    expect(await accept(first)).toBe('ok');
    await node.fillUp(first, 999);
    node.clock.time += HOUR;
    expect(await accept(announce(1))).toBe('ok');
    node.clock.time += HOUR;
    expect(await accept(announce(2))).toBe('STATEMENTS_TOO_MANY');
  });
});
