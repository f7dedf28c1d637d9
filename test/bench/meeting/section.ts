import { performance } from 'node:perf_hooks';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import argon2 from 'argon2';
import { ROOT } from '#scripts/processes.mjs';
import { cryptoReady } from '@wardkeep/crypto/internal';
import { type GuardianNode, RunningFederation } from '../../e2e/harness/index.js';
import { newIdentity } from '../../e2e/support/claims/people.js';
import { addMember, slipFrom, untilHonoured } from '../../e2e/support/claims/slips.js';
import { ENVIRONMENT } from '../federation/bench-federation.js';
import { type Row, rowOf } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { type Member, Phone, Tally } from './phone.js';

const LIGHT_ARGON2 = `--import=${pathToFileURL(join(ROOT, 'test/support/argon2-light.mjs')).href}`;
const TEN_MINUTES_S = 600;

/** Everybody scans within `scanMs`, and types for one to three times `screenMs`. */
interface Pace {
  readonly people: number;
  readonly scanMs: number;
  readonly screenMs: number;
}

/** One process does the work of all phones, so a faster pace would measure that process. */
const MEETINGS: Readonly<Record<'full' | 'quick', Pace>> = {
  full: { people: 300, scanMs: 120_000, screenMs: 60_000 },
  quick: { people: 60, scanMs: 4000, screenMs: 4000 },
};

/** Phones at one address enrol with four guardians, whose limits are the defaults of any address on the internet. */
export const meeting: Section = {
  name: 'meeting',
  async measure({ quick, say }) {
    await cryptoReady();
    const pace = MEETINGS[quick ? 'quick' : 'full'];
    const federation = await RunningFederation.found({
      guardians: 4,
      environment: ENVIRONMENT,
      policies: { openEnrolment: false },
    });
    const { hash } = argon2;
    try {
      // Only for this group, so not by the nodes' preload.
      argon2.hash = ((password: string, options: object) =>
        hash(password, { ...options, memoryCost: 8, timeCost: 1, parallelism: 1 })) as typeof hash;
      await Promise.all(federation.nodes.map(restartForMeeting));
      for (const node of federation.nodes) await node.untilReady();
      const members = await invite(federation, pace.people);
      say(`  ${String(pace.people)} people enrol`);
      return await hold(members, pace, say);
    } finally {
      argon2.hash = hash;
      await federation.close();
    }
  },
};

/** Half have a slip and half share an open invite. Half of each lock their backup with a sentence. */
async function invite(federation: RunningFederation, people: number): Promise<Member[]> {
  const { code: open } = await federation.createInvite({ uses: people / 2 });
  await untilHonoured(federation.nodes, open);
  const members = [];
  for (let at = 0; at < people; at++) {
    const identity = newIdentity();
    const slip = at % 2 === 0 ? null : await slipFrom(federation.nodes, await addMember(federation.at(1), identity));
    members.push({ identity, invite: slip ?? open, hasSentence: at % 4 < 2 });
  }
  return members;
}

/** Drops the loopback factor, and gives the node the phones' cheap Argon2id, with which it makes slips. */
async function restartForMeeting(node: GuardianNode): Promise<void> {
  const path = join(node.folder, 'node.json');
  const file = JSON.parse(await readFile(path, 'utf8')) as object;
  await writeFile(path, JSON.stringify({ ...file, loopbackRateFactor: 1 }));
  node.plan = { ...node.plan, preloads: [LIGHT_ARGON2] };
  await node.stop();
  await node.start();
}

async function hold(
  members: readonly Member[],
  { scanMs, screenMs }: Pace,
  say: (line: string) => void,
): Promise<Row[]> {
  const tally = new Tally();
  const [start, loop] = [performance.now(), performance.eventLoopUtilization()];
  const enrolledAt: number[] = [];
  const results = await Promise.allSettled(
    members.map(async (member, at) => {
      await sleep((scanMs * at) / members.length);
      const phone = new Phone(member, tally);
      try {
        await phone.enrol(screenMs * (1 + (at % 21) / 10));
        enrolledAt.push(performance.now());
        await phone.lookAtBackups(screenMs);
      } finally {
        phone.close();
      }
    }),
  );
  const errors = results.flatMap((each) => (each.status === 'rejected' ? [String(each.reason)] : []));
  for (const fault of new Set([...errors, ...tally.warnings])) say(`  ${fault}`);
  const row = (what: string, value: number, unit: string, atMost?: number): Row =>
    rowOf(
      { name: `meeting of ${String(members.length)}, ${what}`, value, unit },
      null,
      atMost === undefined ? null : { atMost },
    );
  return [
    row('until the last has enrolled', (Math.max(start, ...enrolledAt) - start) / 1000, 's', TEN_MINUTES_S),
    row('without a backup', members.length - enrolledAt.length, 'people', 0),
    row('errors', errors.length, 'people', 0),
    row('false warnings', tally.warnings.length, 'warnings', 0),
    row('told to wait', tally.waited.size, 'people'),
    row('requests of a phone', tally.requests / members.length, 'requests'),
    row('refused requests', (100 * tally.refused) / tally.requests, '%'),
    // Near 100 %, timeouts are this machine's, and say nothing about the nodes.
    row('load of the phones’ process', 100 * performance.eventLoopUtilization(loop).utilization, '%'),
  ];
}
