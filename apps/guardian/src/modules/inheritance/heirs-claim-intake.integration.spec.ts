// @tier ci
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { systemRng } from '@wardkeep/crypto/internal';
import { buildClaim, buildOwnerKey, type BuiltClaim } from '@wardkeep/protocol/internal';
import { codeOf, EPOCHS, IDENTITY, keyOf, textOf } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines } from '../../testing/databases.js';
import { INHERITANCE_POLICY, DAY, HEIR, heirsOn } from '../../testing/heirs.fixture.js';

const OPENINGS = 100;
const UNKNOWN = { surname: 'Nobody', givenNames: 'Nils', dateOfBirth: '1950-01-01' };

describeOnBothEngines('when anonymous clients open inheritance claims', (databases) => {
  let node: RecoveryNode;
  beforeEach(async () => {
    const [, build] = EPOCHS.at(-1)!;
    node = await buildRecoveryNode(await databases.open(), build);
    await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
  });
  afterEach(() => node.stop());

  const openOn = async (identity: typeof IDENTITY): Promise<BuiltClaim> => {
    const { config } = node;
    const about = { config, identity, contact: '', heir: { identity: HEIR }, now: node.clock.now() };
    const built = await buildClaim(about, systemRng);
    expect(await node.claims.open({ claim: built.claim.text, parcels: [...built.parcels] })).toBe(built.claim.id);
    return built;
  };
  const ask = (built: BuiltClaim) =>
    node.queries.query(node.signAsClaimant(built, 'claim-query', { claimId: built.claim.id, nonce: built.claim.id }));

  it(`looks up no identity for ${String(OPENINGS)} claims, and hides who is enrolled`, async () => {
    const { openAny } = heirsOn(node);
    const compare = jest.spyOn(node.identities, 'compare');
    const listUnder = jest.spyOn(node.backups, 'listByIdentity');
    const claims = [await openOn(IDENTITY), await openOn(UNKNOWN)] as const;
    for (let opened = claims.length; opened < OPENINGS; opened += 1) await openAny();
    const answers = [await ask(claims[0]), await ask(claims[1])];
    expect(answers[0]).toEqual(answers[1]);
    expect(answers[0]).toMatchObject({ status: 'open', backups: [], heirs: { joins: [], backups: [] } });
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect([compare.mock.calls.length, listUnder.mock.calls.length]).toEqual([0, 0]);
    expect(await node.count('claims', "identity_status = 'pending' AND lookup_tag IS NULL")).toBe(OPENINGS);
    expect(await node.count('claim_names')).toBe(0);
    node.clock.time += 14 * DAY + 1;
    await node.sweeper.sweep();
    await node.sweeper.sweep();
    expect(await node.count('claims', "status = 'expired'")).toBe(OPENINGS);
  });

  it('throws EXECUTOR_NOT_OWNER when an heir tries to install an owner key', async () => {
    const built = await heirsOn(node).claim();
    const { manifest } = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
    const { backupId } = manifest.body.header;
    const fields = { claimId: built.claim.id, manifestId: manifest.id, path: 'inheritance', backupId } as const;
    const by = { session: built.session.signing, claimKey: keyOf('claim') };
    const taking = { ...fields, newOwnerKey: textOf(keyOf('heir')) as never };
    const { text } = buildOwnerKey(taking, node.config, by, node.clock.now());
    expect(await codeOf(() => node.statements.accept({ text }, 'client'))).toBe('EXECUTOR_NOT_OWNER');
  });
});
