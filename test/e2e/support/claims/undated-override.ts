import type { ClientContext } from '@wardkeep/client/internal';
import { federationIdField, PUBLIC_API, statementIdField } from '@wardkeep/protocol/internal';
import type { RunningFederation } from '../../harness/index.js';
import { caseOn } from './people.js';

/** Gives every node the `override` statements of guardians 1 and 2. Stored claims hold such statements, but no node signs one. */
export async function storeUndatedOverride(
  federation: RunningFederation,
  clock: ClientContext['clock'],
  claimId: string,
  backupId: string,
): Promise<void> {
  const { backups, wills = [] } = await caseOn(federation, 1, claimId);
  const { ownerKey, backupIds } = [...backups, ...wills].find((each) => each.backupId === backupId).toOverride;
  const config = { federationId: federationIdField.parse(federation.proposal.federationId), epoch: 1 };
  const statements: string[] = [];
  for (const index of [1, 2]) {
    const guardian = await federation.corrupt(index);
    const fields = { claimId: statementIdField.parse(claimId), ownerKey, issuedAt: clock.now() };
    for (const id of backupIds) statements.push(guardian.sign(config, 'override', { ...fields, backupId: id }));
  }
  for (const { directUrl } of federation.nodes) {
    const response = await fetch(`${directUrl}${PUBLIC_API.carry.path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ statements }),
    });
    const { results } = PUBLIC_API.carry.response.parse(await response.json());
    if (!results.every(({ accepted }) => accepted)) throw new Error(`override refused: ${JSON.stringify(results)}`);
  }
}
