import { systemRng, utf8 } from '@wardkeep/crypto/internal';
import { LIMITS, sealEvidence } from '@wardkeep/protocol/internal';
import { settle } from '../federation/settle.js';
import { argonOfMemorable } from '../enrolment/person.js';
import { Samples } from '../enrolment/samples.js';
import { BenchFederation } from '../federation/bench-federation.js';
import { rowOf, type Row } from '../frame/row.js';
import type { Section } from '../frame/section.js';
import { Worker } from '../frame/worker.js';
import { InheritanceScenario } from './inheritance-scenario.js';

const GUARDIANS = 5;
/** Room that the encryption of a document needs, bytes. */
const SEAL_BYTES = 64;
const NAMES = {
  two: 'two Argon2id calls side by side',
  claim: 'opening a claim of heirs, 3-of-5',
  disk: '10 MiB encrypted, and written to five disks',
  proof: '10 MiB of evidence for five guardians',
  one: 'one Argon2id call',
  release: 'inheritance after the wait, 3-of-5',
} as const;

/** What heirs wait for besides people, each beside what nobody can do without. */
export const inheritance: Section = {
  name: 'inheritance',
  measure: async ({ quick }) => {
    const federation = await BenchFederation.found(GUARDIANS);
    const disks: Worker[] = [];
    try {
      for (let at = 0; at < GUARDIANS; at++) {
        const file = federation.world.path(`document-${String(at)}`);
        disks.push(await Worker.start(new URL('./disk-receiver.js', import.meta.url), [file]));
      }
      const ports = await Promise.all(disks.map((disk) => disk.ask<{ port: number }>({})));
      const urls = ports.map(({ port }) => `http://127.0.0.1:${String(port)}`);
      const samples = new Samples();
      for (let round = 0; round <= (quick ? 2 : 5); round++) await runRound(federation, samples, urls);
      return judge(samples);
    } finally {
      await Promise.all(disks.map((disk) => disk.stop()));
      await federation.close();
    }
  },
};

async function runRound(federation: BenchFederation, samples: Samples, disks: readonly string[]): Promise<void> {
  const legacy = await InheritanceScenario.leave(federation);
  await settle(federation);
  await samples.time(NAMES.two, () => Promise.all([argonOfMemorable(), argonOfMemorable()]));
  await samples.time(NAMES.claim, () => legacy.claim());
  await legacy.decide();
  await settle(federation);
  const pdf = systemRng.bytes(LIMITS.evidenceBytes - SEAL_BYTES);
  pdf.set(utf8('%PDF-1.7'));
  await samples.time(NAMES.disk, () => writeEverywhere(pdf, disks));
  await samples.time(NAMES.proof, () => legacy.prove(pdf));
  await settle(federation);
  await samples.time(NAMES.one, argonOfMemorable);
  await samples.time(NAMES.release, () => legacy.receive());
}

async function writeEverywhere(pdf: Uint8Array, urls: readonly string[]): Promise<void> {
  const { ciphertext } = sealEvidence({ mediaType: 'application/pdf', bytes: pdf }, systemRng);
  const answers = await Promise.all(
    urls.map((url) => fetch(url, { method: 'POST', body: new Uint8Array(ciphertext) })),
  );
  if (!answers.every(({ ok }) => ok)) throw new Error('a disk took nothing');
}

function judge(samples: Samples): Row[] {
  const pairs = [
    [NAMES.two, NAMES.claim],
    [NAMES.disk, NAMES.proof],
    [NAMES.one, NAMES.release],
  ] as const;
  return pairs.flatMap(([floor, name]) => {
    if (samples.callsOf(name) !== samples.callsOf(floor))
      throw new Error(`${name} makes ${String(samples.callsOf(name))} Argon2id calls`);
    const reference = rowOf(samples.figure(floor));
    return [reference, rowOf(samples.figure(name), reference)];
  });
}
