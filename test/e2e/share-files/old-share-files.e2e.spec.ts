// @tier full
import { createReadStream } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { recoverFromShares } from '@wardkeep/client/emergency';
import { enrolPerson, type Person, textOf } from '../support/claims/index.js';
import { RunningFederation, waitFor } from '../harness/index.js';
import { agreeAll, reshareViewOn } from '../harness/reshares.js';
import { mustSucceed } from '../support/wardkeep.js';

describe('when all guardians have destroyed their old keys after a reshare', () => {
  let federation: RunningFederation;
  let person: Person;
  let oldFiles: string[];

  async function shareFileOf(index: number, name: string): Promise<string> {
    const { folder } = federation.at(index).plan;
    const out = `${folder}-${name}.wkshare`;
    await mustSucceed('guardian', 'backup', '--dir', folder, '--out', out, '--unencrypted');
    return out;
  }

  function open(files: readonly string[]) {
    const shares = files.map((name) => ({ name, file: createReadStream(name), passphrase: null }));
    const { identity, memorable } = person;
    return recoverFromShares({ shares, identity, memorable }, Date.now());
  }

  beforeAll(async () => {
    federation = await RunningFederation.found({ inProcess: true, guardians: 3 });
    person = await enrolPerson(federation);
    oldFiles = [await shareFileOf(1, 'old'), await shareFileOf(2, 'old')];
    const reshareId = await agreeAll(federation.nodes, { reason: 'routine' });
    const isErased = async () => (await reshareViewOn(federation.at(3), reshareId)).erased.length === 3;
    await waitFor('old keys to be destroyed', isErased, 120_000);
  });
  afterAll(() => federation?.close());

  it('still opens a backup from t share files made before the reshare', async () => {
    const { backups } = await open(oldFiles);
    expect(backups.map(({ secrets }) => textOf(secrets))).toEqual([person.seed]);
  });

  it('throws SHARES_OF_EPOCHS for an old share file combined with a new one', async () => {
    const mixed = [...oldFiles.slice(0, 1), await shareFileOf(3, 'new')];
    await expect(open(mixed)).rejects.toMatchObject({ code: 'SHARES_OF_EPOCHS' });
  });
});
