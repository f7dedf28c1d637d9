// @tier full
import { beforeAll, describe, expect, it } from '@jest/globals';
import { runInVirtualTime, TIMEOUT_MS } from '../simulation/simulate.js';
import type { Report } from './main.js';

const FIRST_SECRET = "the secret of Ada's item 1 version 1";
const FIRST_PLAN = 'ada.1.1@example.org';
const EVIDENCE = '%PDF-1.7 death';
const IDENTITY = ['Keller', '1980-02-29', 'lookup id'];

let reports: Report[];

beforeAll(() => {
  const { status, output } = runInVirtualTime('secrecy', []);
  if (status !== 0) throw new Error(output);
  reports = output.match(/^\{.*/gm)!.map((line) => JSON.parse(line));
}, TIMEOUT_MS);

function reportOf(life: string): Report {
  const report = reports.find(({ name }) => name === life)!;
  if (report.failure !== null) throw new Error([...report.story, report.failure].join('\n'));
  return report;
}

const textsOf = ({ read }: Report['outsider']): string[] => Object.keys(read).sort();
const secretsOf = (view: Report['outsider']): string[] => textsOf(view).filter((text) => text.startsWith('the secret'));

describe('when an adversary with all logarithms has recorded suite 1', () => {
  it('reads the secret, the plan, the identities and the evidence without any guardian', () => {
    expect(textsOf(reportOf('suite-1').outsider)).toEqual(
      [FIRST_SECRET, FIRST_PLAN, EVIDENCE, ...IDENTITY, 'claimant.ada.1@example.org'].sort(),
    );
  });
});

describe.each(['short', 'every-event', '3-of-4'])('when it has recorded the suite 2 life "%s"', (life) => {
  it('reads nothing and opens no ciphertext without a guardian', () => {
    expect(reportOf(life).outsider).toEqual({ read: {}, opened: {} });
  });

  it('reads plans but no secret with t − 1 guardians of each epoch', () => {
    expect(textsOf(reportOf(life).insider)).toContain(FIRST_PLAN);
    expect(secretsOf(reportOf(life).insider)).toEqual([]);
  });

  it('reads the secret with all guardians', () => {
    expect(secretsOf(reportOf(life).allGuardians)).toContain(FIRST_SECRET);
  });

  it('finds nothing that is sealed with X25519', () => {
    expect(reportOf(life).x25519InSuite2).toEqual([]);
  });
});

describe('when it has recorded a switch', () => {
  it('reads the suite 1 version, but no later version, plan or claim', () => {
    const { outsider, insider, allGuardians, x25519InSuite2 } = reportOf('renewal');
    expect(textsOf(outsider)).toEqual([FIRST_SECRET, FIRST_PLAN, ...IDENTITY].sort());
    expect(secretsOf(insider)).toEqual([FIRST_SECRET]);
    expect(secretsOf(allGuardians)).toHaveLength(3);
    expect(x25519InSuite2).toEqual([]);
  });

  it('reads nothing of an enrolment right after the switch', () => {
    const { insider, allGuardians, x25519InSuite2 } = reportOf('just-switched');
    expect(secretsOf(insider)).toEqual([FIRST_SECRET]);
    expect(secretsOf(allGuardians)).toHaveLength(2);
    expect(x25519InSuite2).toEqual([]);
  });
});

describe('when one measure of suite 2 is taken out', () => {
  it.each([
    ['feldman-commitments', 'insider', FIRST_SECRET],
    ['same-blinding-coefficients', 'insider', FIRST_SECRET],
    ['one-proof-nonce', 'insider', FIRST_SECRET],
    ['repeated-dealer-randomness', 'outsider', FIRST_SECRET],
    ['old-plan-key-label', 'outsider', 'ada.1.2@example.org'],
  ] as const)('with %s, an %s reads "%s"', (defect, view, text) => {
    expect(textsOf(reportOf(defect)[view])).toContain(text);
  });

  it.each([
    ['parcel', FIRST_SECRET],
    ['release', FIRST_SECRET],
    ['reshare', FIRST_SECRET],
    ['reshare-answer', 'lookup id'],
    ['reshare_contents/text', 'lookup id'],
    ['plan-key', FIRST_PLAN],
    ['plan-key-copy', FIRST_PLAN],
    ['claim-parcel', 'Keller'],
    ['named-people', 'Keller'],
    ['evidence-keys', EVIDENCE],
    ['evidence-key-copy', EVIDENCE],
  ])('with %s unprotected, an outsider reads "%s"', (label, text) => {
    expect(reportOf('every-event').without[label]).toContain(text);
  });
});
