// @tier full
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { checkUp, recover } from '@wardkeep/client/internal';
import { claimAs, enrolPerson, type Person, textOf, untilApproved, untilReleasable } from '../support/claims/index.js';
import { RunningFederation } from '../harness/index.js';
import { openNode } from '../../faults/corrupt-guardian.js';

const COLUMNS = { payloads: 'content', backup_parts: 'sealed' } as const;

describe('when stored data is damaged in a 2-of-3 federation', () => {
  let federation: RunningFederation;
  beforeAll(async () => {
    federation = await RunningFederation.found({
      inProcess: true,
      guardians: 3,
      policies: { recoveryDelaySeconds: 0 },
    });
  });
  afterAll(() => federation?.close());

  async function damage(index: number, table: keyof typeof COLUMNS, { manifestId }: Person): Promise<void> {
    const node = federation.at(index);
    const column = COLUMNS[table];
    const { database } = await openNode(node.folder);
    const sql = `UPDATE ${table} SET ${column} = zeroblob(length(${column})) WHERE manifest_id = ?`;
    await database.write(async (tx) => {
      await tx.execute(sql, [manifestId]);
    });
    await database.close();
  }

  it('shows the owner no healthy guardian when every payload is corrupt', async () => {
    const person = await enrolPerson(federation);
    for (const index of [1, 2, 3]) await damage(index, 'payloads', person);
    const [backup] = (await checkUp(person.device)).backups;
    expect(backup).toMatchObject({ healthy: 0, isRecoverable: false });
    expect([...backup!.guardians.values()]).toEqual(['damaged', 'damaged', 'damaged']);
  });

  it("recovers with the first guardian's shares and the second's payload damaged", async () => {
    const person = await enrolPerson(federation);
    await damage(1, 'backup_parts', person);
    await damage(2, 'payloads', person);
    const claim = await claimAs(federation, person.identity, { approvedBy: [1, 2, 3] });
    await untilApproved(federation, claim, [1, 2, 3]);
    await untilReleasable(claim);
    expect(textOf((await recover(claim.device, person)).secrets)).toBe(person.seed);
  });
});
