// @tier full
import { createReadStream } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { recoverFromShares } from '@wardkeep/client/emergency';
import { commitRenewal, enrol, nameExecutors } from '@wardkeep/client/internal';
import { SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { DEFAULT_INHERITANCE, EMPTY_PLAN, PUBLIC_API } from '@wardkeep/protocol/internal';
import { drop, withFaults } from '@wardkeep/testing';
import { useRealArgon2 } from '../browser/harness/real-argon2.js';
import { enrolPerson, joinedDevice, textOf } from '../e2e/support/claims/index.js';
import { RunningFederation } from '../e2e/harness/index.js';
import { agreeAll, untilStage } from '../e2e/harness/reshares.js';
import { signSuite1Cards } from '../e2e/harness/suite-1.js';
import { mustSucceed } from '../e2e/support/wardkeep.js';
import { describeWith } from '../support/prerequisites.js';
import { runOpener, textsOf } from './run-opener.js';

const ADA = { surname: 'Löwe', givenNames: 'Ada', dateOfBirth: '1984-02-29' };
const RUI = { surname: 'Silva', givenNames: 'Rui', dateOfBirth: '1950-XX-XX' };
const TSEHAY = { ...ADA, surname: 'ኃይሌ', givenNames: 'ፀሐይ' };
const WORDS = 'The blue boat.';
const PHRASE = 'acquire edit melt solve basket first option tragic';
const NUMBERED = '1. Acqu 2. edit 3. melt 4. solve 5. bask 6. first 7. option 8. TRAGIC';

useRealArgon2();

describeWith(['python3'], 'share files of a federation with backups of both suites', () => {
  let federation: RunningFederation;
  const files = new Map<string, string[]>();

  async function protect(text: string, identity: typeof ADA, memorable: string | null, phrase?: string | null) {
    const secrets = [{ label: '../note', kind: 'note', bytes: SecretBytes.from(utf8(text)) }];
    const device = await joinedDevice(federation);
    const { named, told } = await nameExecutors(device, phrase === null ? [{ identity: ADA }] : []);
    const policy = { ...DEFAULT_INHERITANCE, executors: named };
    const heirs =
      phrase === undefined ? {} : { inheritance: { phrase, policy }, plan: { ...EMPTY_PLAN, executors: told } };
    await enrol(device, { identity, memorable, secrets, label: 'Papers', ...heirs });
  }

  async function reshare(): Promise<void> {
    await untilStage(federation.nodes, await agreeAll(federation.nodes, { reason: 'routine' }), 'done');
    for (const node of federation.nodes) await node.untilReady();
  }

  async function saveFiles(when: string): Promise<void> {
    const save = async (index: number): Promise<string> => {
      const { folder } = federation.at(index).plan;
      const out = `${folder}-${when}.wkshare`;
      await mustSucceed('guardian', 'backup', '--dir', folder, '--out', out, '--unencrypted');
      return out;
    };
    files.set(when, [await save(3), await save(1)]);
  }

  beforeAll(async () => {
    const offerSuite2 = await signSuite1Cards();
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 }).finally(offerSuite2);
    await protect('suite 1', ADA, WORDS);
    await reshare();
    await protect('suite 2', ADA, WORDS, PHRASE);
    await protect('no words', RUI, null, null);
    await protect('Amharic', TSEHAY, 'ሰማዩ ሰፊ ነው።', 'ውሃ ዳቦ');
    await protect('spaced', { ...RUI, givenNames: 'Md. Jamal' }, WORDS);
    await saveFiles('before');
    await reshare();
    await saveFiles('after');
  });
  afterAll(() => federation?.close());

  describe.each(['before', 'after'])('%s a reshare', (when) => {
    it.each([
      ['memorable information', ADA, 'the BLUE boat', ['suite 1', 'suite 2']],
      ['a numbered phrase', ADA, NUMBERED, ['suite 2']],
      ['an omitted Amharic full stop', TSEHAY, 'ሰማዩ ሰፊ ነው', ['Amharic']],
      ['an added Amharic full stop', TSEHAY, 'ውሃ ዳቦ።', ['Amharic']],
      ['another spelling', { ...RUI, givenNames: 'Md.Jamal' }, WORDS, ['spaced']],
      ['no words', RUI, null, ['no words']],
    ])('open with %s, in the client and in the opener', async (_, identity, memorable, expected) => {
      const shares = files.get(when)!.map((name) => ({ name, file: createReadStream(name), passphrase: null }));
      const { backups } = await recoverFromShares({ shares, identity, memorable }, Date.now());
      expect(backups.map(({ secrets }) => textOf(secrets)).sort()).toEqual(expected);
      expect(backups[0]!.isUnauthenticated).toBe(memorable === null ? true : undefined);
      const opened = await runOpener(files.get(when)!, { identity, memorable });
      expect(textsOf(opened).sort()).toEqual(expected);
    });
  });

  it('give the committed version first, and then a renewal that was not finished', async () => {
    const { device, identity, memorable, backupId, seed } = await enrolPerson(federation);
    const transport = withFaults(
      device.transport,
      drop(({ path }) => path === PUBLIC_API.commit.path),
    );
    const secrets = [{ label: 'note', kind: 'note', bytes: SecretBytes.from(utf8('abandoned')) }];
    await expect(commitRenewal({ ...device, transport }, { backupId, identity, memorable, secrets })).rejects.toThrow(
      'commit needs',
    );
    await saveFiles('unfinished');

    const input = { identity, memorable };
    const shares = files.get('unfinished')!.map((name) => ({ name, file: createReadStream(name), passphrase: null }));
    const { backups } = await recoverFromShares({ shares, ...input }, Date.now());
    expect(backups.map((each) => [textOf(each.secrets), each.isUnfinished])).toEqual([
      [seed, undefined],
      ['abandoned', true],
    ]);
    expect(textsOf(await runOpener(files.get('unfinished')!, input))).toEqual([seed, 'abandoned']);
  });
});
