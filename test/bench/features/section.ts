import { untilReplicated } from '../../e2e/support/claims/index.js';
import { cpuTimeOf } from '../frame/cpu-time.js';
import { type Figure, type Goal, type Row, rowOf } from '../frame/row.js';
import type { BenchOptions, MeasurePart, Section } from '../frame/section.js';
import { admin } from './admin.js';
import { cli, measureCliStart } from './cli.js';
import { crate } from './crate.js';
import { type Feature, type FeatureName, FEATURES, type Interface, type Sample, type Session } from './features.js';
import { library } from './library.js';
import { portal } from './portal.js';
import { Scene } from './scene.js';

const INTERFACES: Readonly<Record<string, Interface>> = { library, cli, crate, portal, admin };
/** Each pass has a new federation, so that none runs on nodes that another has warmed up. */
const PASSES = {
  usual: { scale: 1, takes: () => true },
  tenfold: { scale: 10, takes: ({ isFixed }: Feature) => isFixed !== true },
  hanging: { scale: 1, takes: ({ needsOnlyQuorum }: Feature) => needsOnlyQuorum === true },
};
const GROWTH: Goal = { atMost: 12 };
const HANGING_MS: Goal = { atMost: 3000 };

type Pass = keyof typeof PASSES;
type Measured = Sample & { readonly kilobytes: number; readonly nodeCpuMs: number | null };

/** What `--only` accepts. */
export const FEATURE_WORDS = {
  features: Object.keys(FEATURES) as FeatureName[],
  interfaces: Object.keys(INTERFACES),
  passes: Object.keys(PASSES) as Pass[],
};

function narrow<Name extends string>(names: readonly Name[], only: readonly string[], otherwise = names) {
  const named = names.filter((name) => only.includes(name));
  return named.length > 0 ? named : otherwise;
}

/** Every feature through every interface that offers it: at the usual size, at ten times that, and with a hanging guardian. */
export const features: Section = {
  name: 'features',
  async measure(options, part) {
    const { only = [], quick } = options;
    const names = narrow(FEATURE_WORDS.features, only);
    // The other passes are compared with the usual one.
    const passes = new Set<Pass>(['usual', ...narrow(FEATURE_WORDS.passes, only, quick ? [] : undefined)]);
    for (const through of narrow(FEATURE_WORDS.interfaces, only)) {
      const usual = new Map<FeatureName, Measured>();
      for (const pass of passes) {
        const offered = names.filter(
          (name) => name in INTERFACES[through]!.steps && PASSES[pass].takes(FEATURES[name]),
        );
        const chosen = offered.filter((name) => pass === 'usual' || usual.has(name));
        if (chosen.length > 0)
          await part(`${through}, ${pass}`, () => runPass({ through, pass, chosen, usual }, options, part));
      }
      if (through === 'cli' && names.includes('start')) await part('cli, start', () => measureCliStart(quick ? 5 : 21));
    }
    return [];
  },
};

interface Run {
  readonly through: string;
  readonly pass: Pass;
  readonly chosen: readonly FeatureName[];
  readonly usual: Map<FeatureName, Measured>;
}

async function runPass({ through, pass, chosen, usual }: Run, options: BenchOptions, part: MeasurePart) {
  const scene = await Scene.open(PASSES[pass].scale, chosen.includes('wait'));
  let session: Session | undefined;
  try {
    const opened = (session = await INTERFACES[through]!.open(scene, options));
    for (const name of chosen)
      await part(`${through}, ${pass}, ${name}`, async () => {
        const measured = await measure(scene, opened, name, pass === 'hanging');
        const { ms, kilobytes, peakMib } = measured;
        const figures = `${ms?.toFixed(0) ?? '–'} ms, ${kilobytes.toFixed(1)} kB, ${peakMib.toFixed(0)} MiB`;
        options.say(`  ${through}, ${pass}, ${name}: ${figures}`);
        if (pass === 'usual') usual.set(name, measured);
        return judge(FEATURES[name], through, pass, measured, usual.get(name)!);
      });
    return [];
  } finally {
    await session?.close?.();
    await scene.close();
  }
}

async function measure(scene: Scene, session: Session, name: FeatureName, isHanging: boolean): Promise<Measured> {
  const { federation, meter } = scene;
  const { prepare = () => scene.owner(), isRepeated } = FEATURES[name];
  const job = scene.jobOf(await prepare(scene));
  await untilReplicated(federation);
  if (isRepeated) await (await session.ready(name, job))();
  const run = await session.ready(name, job);
  await meter.untilQuiet();
  const pids = federation.nodes.map(({ pid }) => pid);
  const [before, cpuBefore] = [meter.bytes, cpuTimeOf(pids)];
  if (isHanging) federation.at(4).pause();
  try {
    const sample = await run();
    await meter.untilQuiet();
    const kilobytes = (meter.bytes - before) / 1000;
    const hasCpu = sample.cpuMs !== undefined && kilobytes > 0;
    return { ...sample, kilobytes, nodeCpuMs: hasCpu ? (cpuTimeOf(pids) - cpuBefore) / pids.length : null };
  } finally {
    if (isHanging) federation.at(4).resume();
  }
}

/** A step without traffic has no figure for it, and one in simulated time has none for its time. */
function judge(feature: Feature, through: string, pass: Pass, measured: Measured, usual: Measured): Row[] {
  const line = { Feature: feature.title, Through: through };
  const figureOf = (column: string, unit: string, value: number): Figure => ({
    name: `${feature.title}, ${through}: ${column}`,
    value,
    unit,
  });
  const cell = (column: string, row: Row): Row => ({ ...row, cell: { line, column } });
  if (pass === 'hanging') {
    const column = 'ms more if one hangs';
    const extra = Math.max(0, (measured.ms ?? 0) - (usual.ms ?? 0));
    return [cell(column, rowOf(figureOf(column, 'ms', extra), null, HANGING_MS))];
  }
  const { mostKilobytes } = feature;
  const units = [
    { unit: 'ms', key: 'ms', growth: GROWTH, goal: null },
    {
      unit: 'kB',
      key: 'kilobytes',
      growth: GROWTH,
      goal: mostKilobytes === undefined ? null : { atMost: mostKilobytes },
    },
    { unit: 'ms of CPU', key: 'cpuMs', growth: GROWTH, goal: null },
    { unit: 'ms of a node’s CPU', key: 'nodeCpuMs', growth: GROWTH, goal: null },
    { unit: 'MiB', key: 'peakMib', growth: null, goal: null },
  ] as const;
  return units.flatMap(({ unit, key, growth, goal }) => {
    const [value = null, base = null] = [measured[key], usual[key]];
    if (value === null || base === null || base === 0) return [];
    const first = figureOf(unit, unit, base);
    if (pass === 'usual') return cell(unit, rowOf(first, null, goal));
    const column = `${unit} at 10×`;
    return cell(column, rowOf(figureOf(column, unit, value), growth && first, growth));
  });
}
