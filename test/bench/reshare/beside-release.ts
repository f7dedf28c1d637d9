/** The CPU time of a reshare of real nodes, against a release built from git history. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { buildCommit } from '../../compatibility/build-commit.js';
import { guardianOf } from '../../compatibility/programs.js';
import { rowOf } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { reshareNodes, type ResharePlan } from './running.js';

const MAX_SIDE_BY_SIDE = 7;

/** With a newcomer, against the first release. */
export const reshareBesideRelease = besideRelease('reshare-release', 'ef02b19f', 1.25, {
  guardians: 3,
  joining: 1,
  backups: 2000,
  suite: 'wardkeep-1',
});

/** At 8-of-15 in suite 2, against the last release without it. */
export const wideReshareBesideRelease = besideRelease('reshare-wide-release', '540860a5', 0.5, {
  guardians: 15,
  joining: 0,
  backups: 250,
});

function besideRelease(name: string, release: string, atMost: number, plan: ResharePlan): Section {
  return {
    name,
    async measure({ quick, say }) {
      await cryptoReady();
      const backups = quick ? 100 : plan.backups;
      const released = guardianOf(await buildCommit(release));
      const measure = async (build: string, program?: string) => {
        const what = `${String(plan.guardians)} guardians of ${build} and ${String(plan.joining)} joining`;
        say(`  resharing ${backups.toLocaleString('en')} backups, ${what}`);
        const { processorMs } = await reshareNodes({ ...plan, backups, program });
        return { name: `processor time for a backup, ${what}`, value: processorMs / backups, unit: 'ms' };
      };
      // At the same time, because processor time grows with the load on the machine. Two large federations would time out.
      const ofRelease = measure(release, released);
      if (plan.guardians > MAX_SIDE_BY_SIDE) await ofRelease;
      const [first, current] = await Promise.all([ofRelease, measure('this checkout')]);
      const before = rowOf(first);
      return [before, rowOf(current, before, { atMost })];
    },
  };
}
