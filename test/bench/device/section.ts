import { KDF_FLOOR } from '@wardkeep/protocol/internal';
import { MEMORABLE, Person, SECRET } from '../enrolment/person.js';
import { BenchFederation } from '../federation/bench-federation.js';
import { settle } from '../federation/settle.js';
import { median } from '../frame/median.js';
import { rowOf, type Goal, type Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { openChromium } from './chromium-engine.js';
import { measureCrate } from './crate.js';
import { DelayedLink, SET_UP_ROUND_TRIPS, type SeenRequest } from './delayed-link.js';
import type { Engine, OpenEngine } from './engine.js';
import { openPortable } from './portable-engine.js';

const ENGINES: Readonly<Record<string, OpenEngine>> = {
  Chromium: openChromium,
  Hermes: (link) => openPortable('Hermes', link),
  QuickJS: (link) => openPortable('QuickJS', link),
  JavaScriptCore: (link) => openPortable('JavaScriptCore', link),
};
const ROUND_TRIP_MS = 100;
/** The identity and the memorable information are stretched at the same cost. */
const ARGON2ID = { ...KDF_FLOOR, outputBytes: 64 };

interface Sample {
  readonly ms: number;
  readonly argon2idMs: number;
  readonly requests: readonly SeenRequest[];
}

type Round = Record<'enrolment' | 'joining' | 'recovery' | 'afterStatus', Sample | undefined>;

/** Enrolment and recovery at 3-of-4 as a user sees them: on a device that has just started, 100 ms from its guardians. */
export const device: Section = {
  name: 'device',
  async measure({ quick, say }, part) {
    const federation = await BenchFederation.found(4);
    const urls = federation.nodes.map(({ url }) => url);
    const link = await DelayedLink.open(urls, ROUND_TRIP_MS);
    let people = 0;
    const newPerson = (): Person => new Person(federation, people++);
    const measureEngine = async (open: OpenEngine): Promise<Row[]> => {
      const engine = await open(link);
      try {
        const rounds: Round[] = [];
        while (rounds.length < (quick ? 3 : 8)) {
          say(`  ${engine.name}, round ${String(rounds.length + 1)}`);
          rounds.push(await runRound(federation, link, engine, newPerson));
        }
        // The first round warms up the nodes.
        return [...judge(engine, rounds.slice(1)), ...(engine.rows?.() ?? [])];
      } finally {
        await engine.close();
      }
    };
    try {
      for (const [name, open] of Object.entries(ENGINES)) await part(name, () => measureEngine(open));
      await part('Rust', () => measureCrate(federation, newPerson, { quick, say }));
      return [];
    } finally {
      await link.close();
      await federation.close();
    }
  },
};

async function runRound(
  federation: BenchFederation,
  link: DelayedLink,
  engine: Engine,
  newPerson: () => Person,
): Promise<Round> {
  const sample = async (argon2idCalls: number, time: () => Promise<number>): Promise<Sample> => {
    link.reset();
    await settle(federation);
    const argon2idMs = await engine.argon2id(Array.from({ length: argon2idCalls }, () => ARGON2ID));
    const ms = await time();
    if (link.requests.length === 0) throw new Error(`${engine.name} bypassed the delayed link`);
    return { ms, argon2idMs, requests: link.requests };
  };
  const owner = newPerson();
  const contents = { memorable: MEMORABLE, secret: SECRET };
  const joined = await (await owner.joined()).device.store.load();
  const enrolment = await sample(2, () => engine.enrol(joined, { ...contents, identity: owner.identity }));
  const sampleRecovery = async (person: Person, recover: Engine['recover']): Promise<Sample> => {
    const claimed = (await (await person.claim()).store.load()) ?? '';
    return sample(1, async () => {
      const { ms, secret } = await recover(claimed, MEMORABLE);
      if (secret !== SECRET) throw new Error('the recovered secret differs');
      return ms;
    });
  };
  const recovery = await sampleRecovery(owner, engine.recover.bind(engine));
  const other = newPerson();
  const invited = { ...contents, identity: other.identity, invite: federation.invite() };
  const joining = await sample(2, () => engine.enrol(null, invited));
  const afterStatus = engine.recoverAfterStatus && (await sampleRecovery(other, engine.recoverAfterStatus));
  return { enrolment, recovery, joining, afterStatus };
}

function judge({ name, goal }: Engine, rounds: readonly Round[]): Row[] {
  const of = (operation: keyof Round): Sample[] => rounds.flatMap((round) => round[operation] ?? []);
  return [
    ...rowsOf(`${name}, enrolment`, of('enrolment'), 2, goal),
    ...rowsOf(`${name}, recovery`, of('recovery'), 4, goal),
    ...rowsOf(`${name}, recovery after a status check`, of('afterStatus'), 4, goal),
    ...rowsOf(`${name}, joining and enrolment`, of('joining'), 2, null),
  ];
}

function rowsOf(name: string, samples: readonly Sample[], roundTrips: number, goal: Goal | null): Row[] {
  if (samples.length === 0) return [];
  const figure = (suffix: string, unit: string, read: (sample: Sample) => number) => ({
    name: name + suffix,
    unit,
    value: median(samples.map(read)),
  });
  const networkMs = (roundTrips + SET_UP_ROUND_TRIPS) * ROUND_TRIP_MS;
  const floor = figure(': floor', 'ms', ({ argon2idMs }) => argon2idMs + networkMs);
  const whole = figure('', 'ms', ({ ms }) => ms);
  return [
    rowOf(figure(': Argon2id', 'ms', ({ argon2idMs }) => argon2idMs)),
    rowOf(floor),
    rowOf(whole, floor, goal),
    rowOf(figure(': sequential round trips', 'requests', longestChain)),
    rowOf(figure(': preflights', 'requests', preflights)),
  ];
}

const longestChain = ({ requests }: Sample): number => Math.max(...requests.map(({ depth }) => depth));
const preflights = ({ requests }: Sample): number => requests.filter(({ method }) => method === 'OPTIONS').length;
