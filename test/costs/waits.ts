import * as client from '@wardkeep/client/internal';
import { Owner, settle } from '../interruptions/owner.js';
import type { Federation } from '../simulation/world/federation.js';
import { skip } from '../simulation/world/virtual-time.js';
import { Line } from './line.js';
import { type Setting, STORIES } from './operations.js';

/** By guardian index, how long each request takes. Guardian 1 is the first whom a device asks. */
const LINES = {
  hanging: { 1: Infinity },
  // Too prompt to be passed over in any one round.
  sluggish: { 1: 1200 },
} as const;

/** Runs every operation while a guardian is slow. Five guardians, so that four are enough even for a new version. */
export async function measureWaits(federation: Federation, only: RegExp) {
  const line = new Line(federation);
  const { invite } = await client.findFederation(line.deviceWith(null), federation.guardians[0]!.url);
  const waits: { name: string; ms: number; open: number }[] = [];
  let owners = 0;
  const setUp = async (kind: string, delays: Line['delays']): Promise<Setting> => {
    // Nodes limit new claims per minute.
    skip(61_000);
    const [owner, phone] = [new Owner(federation, ++owners), await line.newDevice()];
    const request = await owner.requestFor(phone, { secret: 'old', heir: 'Eva' });
    const { backupId } = await client.enrol(phone, { ...request });
    owner.backupId = backupId;
    await settle();
    const timed: Setting['timed'] = async (name, operation) => {
      const startedAt = performance.now();
      line.delays = delays;
      const result = await operation().catch((cause: unknown) => Promise.reject(new Error(name, { cause })));
      const ms = performance.now() - startedAt;
      await new Promise((resolve) => setImmediate(resolve));
      waits.push({ name: `${name}, ${kind}`, ms, open: line.open });
      line.delays = {};
      return result;
    };
    return { federation, line, invite, owner, phone, backupId, request, timed };
  };
  for (const [kind, delays] of Object.entries(LINES))
    for (const [name, story] of Object.entries(STORIES))
      if (only.test(`${name}, ${kind}`)) await story(await setUp(kind, delays));
  return { waits, ...(await observe(await setUp('observed', {}))) };
}

/** What the owner is told about slow guardians, and what becomes of their shares. */
async function observe({ line, phone, owner, request }: Setting) {
  const during = async <T>(delays: Line['delays'], work: () => Promise<T>): Promise<T> => {
    line.delays = delays;
    return work().finally(() => (line.delays = {}));
  };
  const holdings = async (delays: Line['delays'], checkUp = client.checkUp) => [
    ...(await during(delays, () => checkUp(phone))).backups.at(-1)!.guardians.values(),
  ];
  const allSlow = { 1: 8000, 2: 8200, 3: 8400, 4: 8600, 5: 8800 };
  const seen = {
    hanging: await holdings({ 1: Infinity }),
    hangingFully: await holdings({ 1: Infinity }, client.checkUpFully),
    lateFully: await holdings({ 1: 10_000 }, client.checkUpFully),
    allSlow: await holdings(allSlow),
    needed: await holdings({ 1: Infinity, 2: Infinity, 3: 10_000 }),
  };
  const slowLine = await during(allSlow, () => client.enrol(phone, { ...request }));
  const without = await during({ 1: Infinity }, () => client.enrol(phone, { ...request, minReceipts: 'fewest' }));
  skip(3_600_000);
  await settle();
  const afterwards = await holdings({});
  const waiting = await during({ 1: Infinity }, async () => {
    await client.enrol(phone, { ...request }).catch((error: unknown) => {
      if (!(error instanceof client.TooFewGuardiansError)) throw error;
    });
    const startedAt = performance.now();
    const notices = await client.checkWallets(phone, []);
    return { ms: performance.now() - startedAt, notices: notices.filter(({ type }) => type !== 'no-warning') };
  });
  const finished = await during({ 1: 5000 }, () => client.checkWalletsFully(phone, []));
  await owner.claim(null);
  const { claims } = await during({ 1: Infinity }, () => client.checkUp(phone));
  return {
    seen,
    missing: { slowLine: slowLine.missing, without: without.missing },
    afterwards,
    waiting,
    finished: finished.map(({ type }) => type).filter((type) => type !== 'no-warning'),
    claimCount: new Set(claims.map(({ claimId }) => claimId)).size,
  };
}
