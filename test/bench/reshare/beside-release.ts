/** The CPU time of a reshare of real nodes, against a release built from git history. */
import { cryptoReady } from '@wardkeep/crypto/internal';
import { buildCommit } from '../../compatibility/build-commit.js';
import { guardianOf } from '../../compatibility/programs.js';
import { rowOf } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { reshareNodes, type ResharePlan } from './running.js';

/** With a newcomer, against the first release. */
export const reshareBesideRelease: Section = {
  name: 'reshare-release',
  async measure({ quick, say }) {
    const plan = { guardians: 3, joining: 1, backups: quick ? 100 : 2000, suite: 'wardkeep-1' } as const;
    const [released, current] = await buildsOf('ef02b19f');
    const measure = async (build: Build) =>
      figureOf('a backup', build, plan, (await cpuTimeOf(build, plan, say)) / plan.backups);
    // At the same time, because processor time grows with the load on the machine.
    const [first, second] = await Promise.all([measure(released), measure(current)]);
    const before = rowOf(first);
    return [before, rowOf(second, before, { atMost: 1.25 })];
  },
};

/** At 8-of-15 in suite 2, against the last release without it. In turn, because 30 nodes on two cores time out. */
export const wideReshareBesideRelease: Section = {
  name: 'reshare-wide-release',
  async measure({ quick, say }) {
    const plan = { guardians: 15, joining: 0, backups: quick ? 100 : 250 };
    const [released, current] = await buildsOf('540860a5');
    const measure = async (build: Build) => {
      const fixed = await cpuTimeOf(build, { ...plan, backups: 1 }, say);
      const whole = await cpuTimeOf(build, plan, say);
      return {
        fixed: figureOf('a reshare of one backup', build, plan, fixed),
        whole: figureOf('the whole reshare', build, plan, whole),
        further: figureOf('each further backup', build, plan, (whole - fixed) / (plan.backups - 1)),
      };
    };
    const [first, second] = [await measure(released), await measure(current)];
    return (['fixed', 'whole', 'further'] as const).flatMap((figure) => {
      const before = rowOf(first[figure]);
      return [before, rowOf(second[figure], before, figure === 'further' ? { atMost: 0.5 } : undefined)];
    });
  },
};

interface Build {
  readonly name: string;
  readonly program?: string;
}

async function buildsOf(release: string): Promise<[Build, Build]> {
  await cryptoReady();
  return [{ name: release, program: guardianOf(await buildCommit(release)) }, { name: 'this checkout' }];
}

const describe = ({ name }: Build, { guardians, joining }: ResharePlan): string =>
  `${String(guardians)} guardians of ${name} and ${String(joining)} joining`;

function figureOf(what: string, build: Build, plan: ResharePlan, value: number) {
  return { name: `processor time for ${what}, ${describe(build, plan)}`, value, unit: 'ms' };
}

async function cpuTimeOf(build: Build, plan: ResharePlan, say: (line: string) => void): Promise<number> {
  say(`  resharing ${plan.backups.toLocaleString('en')} backups, ${describe(build, plan)}`);
  return (await reshareNodes({ ...plan, program: build.program })).processorMs;
}
