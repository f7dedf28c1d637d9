// @tier ci
import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { cryptoReady, fromUtf8, generateSigningKeyPair, systemRng, type SigningKey } from '@wardkeep/crypto/internal';
import {
  EMPTY_PLAN,
  openOwnPlan,
  parseEnvelopeOf,
  planKeyOf,
  signStatement,
  verifyOwnerKey,
  withOwnerContact,
} from '@wardkeep/protocol/internal';
import { drop, EPOCHS, problem, type Fault } from '@wardkeep/testing';
import { changePolicy } from '../../owner/change-policy.js';
import { sendCheckIn } from '../../owner/check-in.js';
import { changeState, readState, type DeviceStore } from '../../core/index.js';
import { deviceOf } from '../../federation/epoch-transition.fixture.js';
import { openOwnBackup, ownerStatementFields } from '../../owner/owner-statement.js';
import { recover, type RecoverInput } from '../recover.js';
import { MEMORABLE, sealFor, SECRET, type ReleasingNodes } from './releasing-nodes.fixture.js';
import { openedClaim, type StoredBackup } from '../opened-claim.fixture.js';

describe.each(EPOCHS)('when a recovered backup is taken over in %s', (_name, build) => {
  let kept: StoredBackup;
  let nodes: ReleasingNodes;
  let store: DeviceStore;
  let formerKey: SigningKey;
  beforeAll(async () => {
    await cryptoReady();
    const federation = build({ guardians: 5 });
    formerKey = generateSigningKeyPair(systemRng);
    kept = { federation, backup: await sealFor(federation, MEMORABLE, formerKey) };
  });
  beforeEach(async () => {
    ({ nodes, store } = await openedClaim(kept));
  });
  const recoverThen = (afterwards: NonNullable<RecoverInput['afterwards']>, ...faults: readonly Fault[]) =>
    recover(deviceOf(store, nodes.transport, ...faults), { memorable: MEMORABLE, afterwards });
  const carried = () => [...nodes.guardians.values()].map((guardian) => guardian.carried);

  it('submits the releases, then an owner-key statement signed by the session and claim keys', async () => {
    const { ownership } = await recoverThen('install');
    expect(ownership.status).toBe('installed');
    const [texts] = carried() as [string[]];
    expect(texts.slice(0, -1).map((text) => parseEnvelopeOf(text, 'release').body.signer.role)).toHaveLength(3);
    const statement = parseEnvelopeOf(texts.at(-1)!, 'owner-key');
    const [claim] = (await readState({ store })).claims;
    const { header } = kept.backup.manifest.body;
    const expected = {
      membership: kept.federation.membership,
      claimId: claim!.claimId,
      sessionKey: parseEnvelopeOf(claim!.claim, 'claim').body.signer.key,
      manifestId: kept.backup.manifest.id,
      path: 'recovery',
      claimKey: header.paths.recovery!.claimKey,
    } as const;
    expect(verifyOwnerKey(statement, expected, header.backupId).body.newOwnerKey).toBe(ownership.installed?.ownerKey);
  });

  it('stores the backup as its own, with the current epoch part', async () => {
    const { ownership } = await recoverThen('install');
    const { owners, backups } = await readState({ store });
    expect(owners.map(({ key }) => key)).toEqual([ownership.installed?.ownerKey]);
    expect(backups).toMatchObject([{ backupVersion: 1, epochPart: kept.backup.epochPart.text, receipts: [] }]);
  });

  it('signs plans that the next recovery can read, even after many check-ins', async () => {
    await recoverThen('install');
    const { backupId } = kept.backup.manifest.body.header;
    const device = deviceOf(store, nodes.transport);
    const { body } = kept.backup.manifest;
    const [stored] = (await readState({ store })).backups;
    const own = await openOwnBackup(device, backupId);
    const old = signStatement<'check-in'>(
      { ...ownerStatementFields(own, body.issuedAt - 120_000), type: 'check-in', backupId, nonce: 'A'.repeat(43) },
      own.key,
    );
    const recentStatements = Array.from({ length: 64 }, () => old.text);
    await changeState(device, (state) => ({ ...state, backups: [{ ...stored!, recentStatements }] }));
    await sendCheckIn(device, backupId);
    const plan = withOwnerContact(EMPTY_PLAN, { mail: 'anna@example.org' });
    await changePolicy(device, { backupId, paths: { recovery: {} }, plan });

    const policy = parseEnvelopeOf((await readState({ store })).backups[0]!.policy, 'policy').body;
    const bundlePlanKey = planKeyOf(formerKey, backupId, 'wardkeep-2');
    for (const planKey of [bundlePlanKey, planKeyOf(own.key, backupId, 'wardkeep-2')])
      expect((await openOwnPlan(policy, planKey))?.owner.mail).toBe('anna@example.org');
  });

  it('changes nothing if no take-over is requested', async () => {
    expect((await recoverThen('nothing')).ownership).toEqual({ status: 'unchanged' });
    expect(carried().flat()).toEqual([]);
    expect((await readState({ store })).owners).toEqual([]);
  });

  it('needs t guardians to accept the new key, but returns the secrets either way', async () => {
    const down = (count: number): Fault => {
      const urls = kept.federation.guardians.slice(0, count).map(({ url }) => `${url}/v1/statements`);
      return drop(({ url }) => urls.includes(url));
    };
    const { ownership, secrets } = await recoverThen('install', down(3));
    expect(ownership).toMatchObject({ status: 'unchanged', error: { code: 'TOO_FEW_GUARDIANS', needed: 3, got: 2 } });
    expect(fromUtf8(secrets[0]!.bytes.reveal())).toBe(SECRET);
    expect((await readState({ store })).owners).toEqual([]);
    expect((await recoverThen('install', down(2))).ownership.status).toBe('installed');
  });

  it('resends the same owner-key statement after a failure', async () => {
    await recoverThen('install', drop('/v1/statements'));
    const takeOver = (await readState({ store })).claims[0]!.takeOvers.at(-1);
    await recoverThen('install');
    expect(carried()[0]!.at(-1)).toBe(takeOver?.statement);
    expect((await readState({ store })).claims[0]!.takeOvers).toEqual([
      { ...takeOver, bundlePlanKey: undefined, contents: undefined },
    ]);
  });

  it('adopts only a policy that t guardians report', async () => {
    const forge = (index: number): void =>
      nodes.corrupt(index, 'queryClaim', (honest) => {
        const response = honest() as { backups: object[] };
        const body = { ...kept.backup.policy.body, paths: { recovery: { delaySeconds: 0 } } };
        const policy = signStatement<'policy'>(body, formerKey).text;
        return { ...response, backups: response.backups.map((backup) => ({ ...backup, policy })) };
      });
    const { guardians } = kept.federation;
    for (const { index } of guardians.slice(0, 2)) forge(index);
    const { ownership } = await recoverThen('install', drop(guardians[4]!.url));
    expect(ownership).toMatchObject({ status: 'unchanged', error: { code: 'TOO_FEW_GUARDIANS', needed: 3, got: 2 } });
    await recoverThen('install');
    expect((await readState({ store })).backups).toMatchObject([{ policy: kept.backup.policy.text }]);
  });

  it('reports the key as installed if only the rotation fails', async () => {
    for (const { index } of kept.federation.guardians)
      nodes.corrupt(index, 'stage', () => problem(403, 'QUOTA_EXCEEDED'));
    expect((await recoverThen('rotate')).ownership).toMatchObject({
      status: 'installed',
      error: { code: 'QUOTA_EXCEEDED' },
    });
  });
});
