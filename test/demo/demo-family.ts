import { systemRng, wordsFromEntropy } from '@wardkeep/crypto/internal';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** Identities as they appear in passports. */
export const PEOPLE = {
  anna: { surname: 'Eriksson', givenNames: 'Anna Maria', dateOfBirth: '1944-08-12' },
  /** Anna's birth name. */
  born: { surname: 'Lindqvist', givenNames: 'Anna Maria', dateOfBirth: '1944-08-12' },
  lars: { surname: 'Eriksson', givenNames: 'Lars', dateOfBirth: '1946-02-03' },
  maja: { surname: 'Lindqvist', givenNames: 'Maja', dateOfBirth: '1941-11-30' },
  nora: { surname: 'Sandberg', givenNames: 'Nora', dateOfBirth: '1979-04-09' },
  nils: { surname: 'Berg', givenNames: 'Nils', dateOfBirth: '1968-09-17' },
} as const;
export type Relative = keyof typeof PEOPLE;

export const MEMORABLE = 'the boat we called Margit';

/** Inheritance policies: the will goes to the notary, and the wallet to Anna's husband and sister, who must claim jointly. */
const POLICIES = {
  will: {
    heirs: { unlock: 'quorum', executors: [{ ...PEOPLE.nils, contact: 'Berg & Co, notaries' }] },
    facts: 'Born in Luleå; lives at Hamngatan 3',
    instruction: 'Call my husband before you believe anybody',
  },
  wallet: {
    heirs: { unlock: 'phrase', executors: [PEOPLE.lars, PEOPLE.maja], together: 2, papers: ['appointment'] },
    informed: [{ name: 'Nils Berg, notary', contact: 'Berg & Co, notaries' }],
  },
} as const;
type Legacy = keyof typeof POLICIES;

/** The secrets, input files and device state of the inheritance demo. */
export interface DemoFamily {
  readonly will: string;
  readonly seed: string;
  readonly phrase: string;
  /** Path of the secret's file. */
  secret(of: Legacy): string;
  /** Path of the policy file. */
  policy(of: Legacy): string;
  /** Path of a person's identity file. */
  papers(of: Relative): string;
  /** Path of a device's state folder. */
  device(of: Relative | 'thief'): string;
  /** Path of any other file or folder. */
  at(name: string): string;
}

/** Writes the family's input files, with a newly generated seed. */
export async function makeFamily(folder: string): Promise<DemoFamily> {
  const at = (name: string): string => join(folder, name);
  const will = 'My house is for Lars, my boat for Maja. Anna';
  const seed = wordsFromEntropy(systemRng.bytes(16)).join(' ');
  const phrase = 'the song of the ferry to Holmön';
  const family: DemoFamily = {
    will,
    seed,
    phrase,
    secret: (of) => at(`${of}.txt`),
    policy: (of) => at(`${of}-policy.json`),
    papers: (of) => at(`${of}.json`),
    device: (of) => at(`device-of-${of}`),
    at,
  };
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const write = (file: string, text: string): Promise<void> => writeFile(file, text, { mode: 0o600 });
  await write(family.secret('will'), will);
  await write(family.secret('wallet'), seed);
  for (const [of, policy] of Object.entries(POLICIES)) await write(family.policy(of as Legacy), JSON.stringify(policy));
  for (const [of, person] of Object.entries(PEOPLE)) await write(family.papers(of as Relative), JSON.stringify(person));
  await write(at('memorable'), MEMORABLE);
  await write(at('phrase'), phrase);
  await write(at('death.pdf'), '%PDF-1.7 death certificate of Anna Maria Eriksson\n%%EOF\n');
  await write(at('probate.pdf'), '%PDF-1.7 probate: Nora Sandberg acts for the late Maja Lindqvist\n%%EOF\n');
  return family;
}
