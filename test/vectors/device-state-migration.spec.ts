import { beforeAll, describe, expect, it } from '@jest/globals';
import * as client from '@wardkeep/client/internal';
import { cryptoReady, decodeBase64url, encodeBase64url, SecretBytes, utf8 } from '@wardkeep/crypto/internal';
import { EMPTY_PLAN, openOwnPlan, parseEnvelope, parseEnvelopeOf } from '@wardkeep/protocol/internal';
import { buildFederation, inMemoryNodes } from '@wardkeep/testing';
import { createDecipheriv } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { ROOT } from '#scripts/processes.mjs';
import { filesIn, RELEASES_FOLDER } from '../compatibility/release-set.js';

type Scene =
  | 'droppedRenewal'
  | 'interruptedRenewal'
  | 'wrongGuess'
  | 'unconfirmedTakeOver'
  | 'droppedClaim'
  | 'recovered'
  | 'finished';

/** What the client of 0.19.2 stored at each step of a renewal and of a recovery, with three test guardians. */
interface Vector {
  readonly states: Record<Scene, string>;
  /** What its `deviceOverview` showed at `NOW`. */
  readonly overviews: Record<Scene, unknown>;
  /** The plan key in the recovered bundle. */
  readonly bundlePlanKey: string;
}

const read = (name: string): unknown =>
  JSON.parse(readFileSync(join(ROOT, `test/vectors/wardkeep/${name}.json`), 'utf8'));
const { states, overviews, bundlePlanKey } = read('device-states-to-migrate') as Vector;
const { states: inVersion3 } = read('device-state-3') as Pick<Vector, 'states'>;
const SCENES = Object.keys(states) as Scene[];
const NOW = Date.UTC(2030, 0, 1, 1);
const MARKERS = ['erased', 'saved'].map((name) => encodeBase64url(utf8(`wardkeep: ${name}`.padEnd(32, '\0'))));

/** A device with a scene's state, and guardians who have the keys of its federation and hold nothing yet. */
async function deviceIn(scene: Scene) {
  const store = client.memoryStore(states[scene]);
  const { membership, config } = await client.openFederation(client.clientContext({ store }));
  const { transport } = inMemoryNodes({ ...buildFederation({ guardians: 3 }), membership, config });
  const device = client.clientContext({ store, transport, clock: { ...client.systemClock, now: () => NOW } });
  return { device, ...(await client.readState(device)) };
}

async function migrated(stored: string): Promise<string> {
  const store = client.memoryStore(stored);
  await client.changeState({ store }, (state) => state);
  return (await store.load())!;
}

/** A frozen set's state: a file as it is, or a browser's database with the key that encrypts it. */
function frozenState(path: string): string {
  const text = gunzipSync(readFileSync(join(RELEASES_FOLDER, path))).toString();
  if (!path.includes('/browser/')) return text;
  const { key, state } = JSON.parse(text)[0].stores.device;
  const [secret, nonce, sealed] = [key, state.nonce, state.ciphertext].map(({ base64 }) =>
    Buffer.from(base64, 'base64'),
  );
  const decipher = createDecipheriv('aes-256-gcm', secret!, nonce!);
  decipher.setAAD(utf8('wardkeep/1/browser-state')).setAuthTag(sealed!.subarray(-16));
  return Buffer.concat([decipher.update(sealed!.subarray(0, -16)), decipher.final()]).toString();
}

/** Each value, named by the top-level list that it is in and by its entry there. */
function valuesIn(text: string): string[] {
  const leaves = (value: unknown): unknown[] =>
    typeof value === 'object' && value !== null ? Object.values(value).flatMap(leaves) : [value];
  // A pending veto is a pending act, and no longer also among its backup's statements.
  const { pendingVetoes = [] } = JSON.parse(text);
  const renamed = text.replace('"pendingVetoes":', '"pendingActs":');
  const { version: _, ...lists } = JSON.parse(renamed, (name, value) => {
    if (name === 'recentStatements') return value.filter((each: string) => !pendingVetoes.includes(each));
    if (name === 'words') return value.map(factsOfWord);
    const isPlaceholder =
      MARKERS.includes(value) || (name === 'createdAt' && value === 0) || (name === 'backupId' && /^A+$/.test(value));
    return isPlaceholder ? undefined : value;
  }) as Record<string, unknown[]>;
  return Object.entries(lists).flatMap(([name, list]) =>
    list.flatMap((entry, at) => leaves(entry).map((value) => `${name}.${String(at)}: ${JSON.stringify(value)}`)),
  );
}

/** A key is compared in a test of its own, since it is stored encrypted. */
function factsOfWord(text: string): unknown {
  const { body } = parseEnvelope(text);
  if (body.type !== 'policy') return text;
  return body.plan === null ? [body.number, body.issuedAt] : [];
}

beforeAll(() => cryptoReady());

describe('when a state of version 1 or 2 is migrated', () => {
  const frozen = filesIn(RELEASES_FOLDER).filter((path) => /\/(cli\/.*state|browser\/.*)\.json\.gz$/.test(path));

  it('imports the state of every release as it is, also a second time', async () => {
    for (const stored of [...Object.values(states), ...frozen.map(frozenState)]) {
      const [store, text] = [
        client.memoryStore(),
        await client.exportPlainState({ store: client.memoryStore(stored) }),
      ];
      for (let round = 0; round < 2; round++) await client.importState({ store }, text);
      // No export has the last check-ups, which only save bytes.
      expect(await store.load()).toBe(
        JSON.stringify({ ...JSON.parse(await migrated(stored)), lastCheckUps: undefined }),
      );
    }
  }, 60_000);

  it.each([...Object.entries(states), ...frozen.map((path) => [path, frozenState(path)] as [string, string])])(
    'keeps every value of %s, and no marker',
    async (_name, stored) => {
      const text = await migrated(stored);
      const kept = new Set(valuesIn(text));
      expect(valuesIn(stored).filter((value) => !kept.has(value))).toEqual([]);
      expect(MARKERS.filter((marker) => text.includes(marker))).toEqual([]);
      expect(await migrated(text)).toBe(text);
    },
  );

  it('is tested with the files and browsers of the frozen sets', () => {
    expect(frozen).toEqual(
      expect.arrayContaining(['ef02b19f/cli/owner/state.json.gz', 'ef02b19f/browser/owner.json.gz']),
    );
  });

  it.each(SCENES)('turns %s into the frozen state of version 3, which version 8 keeps', async (scene) => {
    expect(await migrated(states[scene])).toBe(inVersion3[scene].replace('{"version":3,', '{"version":8,'));
  });

  it.each(SCENES)('shows the same overview of %s, and leaves the store as it is', async (scene) => {
    const { device } = await deviceIn(scene);
    // The federation's terms have short waits, and outside a trial a claim waits seven days all the same.
    const shown = JSON.stringify(overviews[scene], (name, value) => (name === 'formerGuardians' ? undefined : value))
      .replace('"recoveryDelaySeconds":0', '"recoveryDelaySeconds":604800')
      .replace('"inheritanceWaitingSeconds":60', '"inheritanceWaitingSeconds":604800');
    expect(JSON.parse(JSON.stringify(await client.deviceOverview(device)))).toMatchObject(JSON.parse(shown));
    expect(await device.store.load()).toBe(states[scene]);
  });

  it('resumes an interrupted renewal', async () => {
    const { device, enrolments } = await deviceIn('interruptedRenewal');
    await client.resumeEnrolment(device);
    expect(await client.readState(device)).toMatchObject({
      enrolments: [],
      backups: [{ manifest: enrolments[0]!.manifest }],
    });
  });

  it('numbers the next policy above a staged one', async () => {
    const { device, backups } = await deviceIn('droppedRenewal');
    const { backupId } = backups[0]!;
    expect((await client.readPolicy(device, backupId)).number).toBe(1);
    await client.changePolicy(device, { backupId, paths: { recovery: {} }, plan: EMPTY_PLAN });
    expect((await client.readPolicy(device, backupId)).number).toBe(3);
  });

  it("opens the former owner key's plan, and signs one that the next recovery can read", async () => {
    const { device, backups } = await deviceIn('recovered');
    const { backupId } = backups[0]!;
    const { paths, plan } = await client.readPolicy(device, backupId);
    expect(plan?.owner.mail).toBe('ada@example.org');
    await client.changePolicy(device, { backupId, paths, plan: plan! });
    const { body } = parseEnvelopeOf((await client.readState(device)).backups[0]!.policy, 'policy');
    expect(body.signer.key).toBe(backups[0]!.ownerKey);
    expect(await openOwnPlan(body, SecretBytes.from(decodeBase64url(bundlePlanKey)))).toEqual(plan);
  });

  it('keeps both keys of an unconfirmed take-over apart', async () => {
    const { device, claims } = await deviceIn('unconfirmedTakeOver');
    const { claimId, takeOvers } = claims[0]!;
    expect(takeOvers.map((each) => encodeBase64url(each.bundlePlanKey!.reveal()))).toEqual([bundlePlanKey]);
    await client.dropClaim(device, claimId);
    expect((await client.readState(device)).owners).toEqual((await deviceIn('droppedClaim')).owners);
  });

  it('keeps the blind of a wrong guess, and none that was erased', async () => {
    expect((await deviceIn('recovered')).claims[0]!.attempts).toMatchObject([
      { status: 'wrong', blind: expect.any(SecretBytes) },
      { status: 'right', blind: null },
    ]);
  });

  it('never uses the erased keys of a finished recovery', async () => {
    const { device, claims } = await deviceIn('finished');
    expect(claims[0]!.keys).toBeNull();
    expect(claims[0]!.attempts.map(({ blind }) => blind)).toEqual(claims[0]!.attempts.map(() => null));
    await expect(client.recover(device, { memorable: 'the blue boat at Arosa' })).rejects.toThrowCode('NOT_CLAIMED');
  });

  it("moves a wallet's summary, and no other keyed value", async () => {
    const [wallet, pin] = JSON.parse(states.droppedRenewal).backups[0].contents.secrets;
    expect((await deviceIn('droppedRenewal')).backups[0]!.contents?.secrets).toEqual([
      { ...wallet, keyedCheck: undefined, inviteSummary: wallet.keyedCheck },
      pin,
    ]);
  });

  it('names the place of a damaged statement', async () => {
    const state = JSON.parse(states.droppedRenewal);
    state.backups[0].words[0] = '{}';
    await expect(migrated(JSON.stringify(state))).rejects.toMatchObject({
      code: 'STATE_MALFORMED',
      message: 'device state is malformed at "backups.0.words.0"',
    });
  });
});
