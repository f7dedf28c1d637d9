import type { CaseView } from '@wardkeep/operator';
import * as fc from 'fast-check';
import { OperatorError } from '../world/guardian.js';
import { command } from './command.js';
import { hasSigned, onlineGuardiansFrom } from './decision.js';

/** Operators find that their mail to an owner has bounced, and record it. Each of their nodes then waits twice as long. */
export const bounce = command({
  name: 'bounce',
  weight: 4,
  args: fc.record({ first: fc.nat(4), count: fc.integer({ min: 1, max: 3 }) }),
  targets: (life) => (life.reshare === null ? life.openClaims.filter(({ kind }) => kind === 'inheritance') : []),
  async run(life, { claimId, owner, name, bounces }, { first, count }) {
    for (const guardian of onlineGuardiansFrom(life, first).slice(0, count)) {
      if (hasSigned(bounces, guardian)) continue;
      try {
        const { backups }: CaseView = await guardian.operate('GET', `/cases/${claimId}`);
        // A node lists the backup only after a quorum has approved, and only if it holds it.
        for (const item of owner.items.filter((each) => backups.some(({ backupId }) => backupId === each.backupId))) {
          await guardian.operate('POST', `/cases/${claimId}/bounce`, { backupId: item.backupId });
          bounces.push({ guardian: guardian.name, epoch: life.federation.current.epoch, at: Date.now(), item });
        }
      } catch (error) {
        if (!(error instanceof OperatorError)) throw error;
        life.fail('liveness', `${error.message}, although ${name} is open`);
      }
    }
    await life.settle();
  },
});
