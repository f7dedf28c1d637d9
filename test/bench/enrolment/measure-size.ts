import { BenchFederation } from '../federation/bench-federation.js';
import { rowOf, type Goal, type Row } from '../frame/row.js';
import { settle } from '../federation/settle.js';
import type { BenchOptions } from '../frame/section.js';
import { argonOfMemorable, Person } from './person.js';
import { Samples } from './samples.js';

const WITH_JOINING = { atMost: 1.8 };

/** What is measured of one size. */
interface SizePlan {
  readonly guardians: number;
  readonly rounds: number;
  readonly goals: { readonly enrolment?: Goal; readonly recovery?: Goal };
  /** Whether to measure joining and rotating too. */
  readonly isFull: boolean;
}

/**
 * Measures whole enrolments and recoveries through the client library, with every guardian a process of its own, in turns
 * with the Argon2id calls that each makes.
 *
 * @param plan - size and rounds
 */
export async function measureSize(plan: SizePlan, say: BenchOptions['say']): Promise<Row[]> {
  const federation = await BenchFederation.found(plan.guardians);
  try {
    const names = namesOf(plan.guardians);
    const samples = new Samples(federation.nodes.map(({ pid }) => pid));
    for (let round = 0; round <= plan.rounds; round++) {
      if (federation.isCrowded) say(`  round ${String(round + 1)} of ${String(plan.rounds + 1)}`);
      await runRound(federation, samples, names, round, plan);
    }
    return judge(samples, names, plan);
  } finally {
    await federation.close();
  }
}

type Names = ReturnType<typeof namesOf>;

function namesOf(guardians: number) {
  const size = `${String(Math.floor(guardians / 2) + 1)}-of-${String(guardians)}`;
  return {
    two: `two Argon2id calls side by side (${size})`,
    one: `one Argon2id call (${size})`,
    oneThenOne: `two Argon2id calls one after the other (${size})`,
    enrolment: `enrolment, ${size}`,
    joining: `joining and enrolment, ${size}`,
    recovery: `recovery after approval, ${size}`,
    rotation: `recovery after approval, then rotation, ${size}`,
  };
}

async function runRound(
  federation: BenchFederation,
  samples: Samples,
  names: Names,
  round: number,
  plan: SizePlan,
): Promise<void> {
  const owner = new Person(federation, 10 * round);
  const { device, config } = await owner.joined();
  await settle(federation);
  const sideBySide = () => Promise.all([owner.argonOfIdentity(config), argonOfMemorable()]);
  await samples.time(names.two, sideBySide);
  await samples.time(names.enrolment, () => owner.enrol(device));
  const claimant = await owner.claim();
  await settle(federation);
  await samples.time(names.one, argonOfMemorable);
  await samples.time(names.recovery, () => owner.recover(claimant, 'nothing'));
  if (!plan.isFull) return;
  const other = new Person(federation, 10 * round + 1);
  await settle(federation);
  await samples.time(names.two, sideBySide);
  await samples.time(names.joining, () => other.joinAndEnrol());
  const successor = await other.claim();
  await settle(federation);
  await samples.time(names.oneThenOne, async () => {
    await argonOfMemorable();
    await argonOfMemorable();
  });
  await samples.time(names.rotation, () => other.recover(successor, 'rotate'));
}

function judge(samples: Samples, names: Names, plan: SizePlan): Row[] {
  const pairs = [
    [names.enrolment, names.two, plan.goals.enrolment],
    [names.joining, names.two, WITH_JOINING],
    [names.recovery, names.one, plan.goals.recovery],
    // The secrets are there before it; what follows is an enrolment of its own.
    [names.rotation, names.oneThenOne, null],
  ] as const;
  const shown = new Set<string>();
  return pairs.flatMap(([name, against, goal]) => {
    if (!samples.has(name)) return [];
    if (samples.callsOf(name) !== samples.callsOf(against)) {
      const [made, expected] = [samples.callsOf(name), samples.callsOf(against)];
      throw new Error(`${name} makes ${String(made)} Argon2id calls, not ${String(expected)}`);
    }
    const reference = rowOf(samples.figure(against));
    const rows = [
      rowOf(samples.figure(name), reference, goal),
      ...samples.cpuFigures(name, against).map((each) => rowOf(each)),
    ];
    if (shown.has(against)) return rows;
    shown.add(against);
    return [reference, ...rows];
  });
}
