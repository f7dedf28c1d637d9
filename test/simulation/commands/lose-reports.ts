import * as fc from 'fast-check';
import { DAY } from '../oracle/history.js';
import { command, EVERYBODY } from './command.js';
import { beginReshare } from './reshare.js';

/**
 * For some days no report gets through, while guardians that need reports appear: those that were offline, or else newcomers.
 * They have to fail closed, and to work again afterwards.
 */
export const loseReports = command({
  name: 'lose-reports',
  weight: 1,
  args: fc.record({ days: fc.constantFrom<number>(2, 10, 40) }),
  targets: (life) => (life.reshare === null && life.openClaims.length > 0 ? EVERYBODY : []),
  async run(life, _, { days }) {
    const { federation } = life;
    const from = Date.now();
    const offline = federation.guardians.filter(({ isUp }) => !isUp);
    federation.site.network.areReportsLost = true;
    for (const guardian of offline) await federation.bringBack(guardian);
    if (offline.length === 0) await beginReshare(life, 2, 'done');
    await life.settle();
    await life.passUntil(Date.now() + days * DAY);
    federation.site.network.areReportsLost = false;
    federation.history.outages.push({ from, to: Date.now() + DAY });
    await life.passUntil(Date.now() + DAY);
  },
});
