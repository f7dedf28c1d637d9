// @tier ci
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { encodeBase64url, systemRng } from '@wardkeep/crypto/internal';
import { sealDeathNotice, sealedDigest } from '@wardkeep/protocol/internal';
import { EPOCHS, IDENTITY, OPERATOR } from '../../testing/claimants.fixture.js';
import { buildRecoveryNode, type RecoveryNode } from '../../testing/claims-node.fixture.js';
import { describeOnBothEngines, epochsOn } from '../../testing/databases.js';
import { INHERITANCE_POLICY, DAY } from '../../testing/heirs.fixture.js';

const UNKNOWN = { surname: 'Nobody', givenNames: 'Nils', dateOfBirth: '1950-01-01' };

describeOnBothEngines('when operators list death notices', (databases) => {
  describe.each(epochsOn(databases, EPOCHS))('in %s', (_, build) => {
    let node: RecoveryNode;
    let backupId: string;
    beforeEach(async () => {
      node = await buildRecoveryNode(await databases.open(), build);
      const { manifest } = await node.enrol('ada', undefined, { heirs: INHERITANCE_POLICY });
      backupId = manifest.body.header.backupId;
    });
    afterEach(() => node.stop());

    const shown = async () => (await node.deathViews.list()).notices;
    const checkIn = () => node.sayAs('ada', 'check-in', { backupId, nonce: encodeBase64url(systemRng.bytes(32)) });

    it('shows the same whether or not the person has a backup, until the owner checks in', async () => {
      expect(await shown()).toEqual([]);
      const toldAt = node.clock.now();
      for (const identity of [IDENTITY, UNKNOWN]) await node.deaths.publish({ identity, contact: '+41 44' }, OPERATOR);
      const open = { answeredAt: null, toldAt, heirsToldAt: toldAt + 14 * DAY };
      const both = [IDENTITY, UNKNOWN].map(({ surname }) => {
        return expect.objectContaining({ ...open, identity: expect.objectContaining({ surname, contact: '+41 44' }) });
      });
      expect(await shown()).toEqual(expect.arrayContaining(both));
      node.clock.time += 20 * DAY;
      await node.sweeper.sweep();
      expect(await shown()).toEqual(expect.arrayContaining(both));
      await checkIn();
      const answeredAt = node.clock.now();
      node.clock.time += DAY;
      await checkIn();
      const answers = (await shown()).map(({ identity, answeredAt: at }) => [identity?.surname, at]);
      expect(answers).toEqual(
        expect.arrayContaining([
          [IDENTITY.surname, answeredAt],
          [UNKNOWN.surname, null],
        ]),
      );
    });

    it('lists peers’ notices newest first, and an undecryptable one without an identity', async () => {
      const [one, two] = node.others as [number, number];
      const { config } = node;
      const heard = { config, guardian: one, identity: UNKNOWN, contact: '', now: node.clock.now() };
      const { fields, parcels } = await sealDeathNotice(heard, systemRng);
      const { text } = node.signAs(one, 'death-notice', fields);
      await node.statements.accept({ text, parcels: [...parcels] }, `peer/${one}`);
      node.clock.time += 1;
      const rubbish = config.guardians.map(({ index }) => ({ index, sealed: 'AAAA' }));
      const unreadable = node.signAs(two, 'death-notice', {
        configId: config.id,
        identityDigest: encodeBase64url(systemRng.bytes(32)),
        parcelDigests: rubbish.map(({ index, sealed }) => ({ index, digest: sealedDigest(sealed) })),
      });
      await node.statements.accept({ text: unreadable.text, parcels: rubbish }, `peer/${two}`);
      const nameOf = (wanted: number) => config.guardians.find(({ index }) => index === wanted)?.name;
      expect(await shown()).toMatchObject([
        { guardian: two, name: nameOf(two), identity: null, answeredAt: null },
        { guardian: one, name: nameOf(one), identity: { surname: 'Nobody', display: 'NOBODY, NILS, 1950-01-01' } },
      ]);
    });
  });
});
