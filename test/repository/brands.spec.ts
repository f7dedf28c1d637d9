// A branded type proves that a check was made, so only the code that makes the check may cast to it.
import { describe, expect, it } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';
import { listFiles } from '#scripts/stamp.mjs';

type Sources = readonly (readonly [path: string, text: string])[];

const TEST_CODE = /\/testing\/|\.(spec|fixture)\.tsx?$/;
/** Comments and lists of imports or exports, where `as` is no cast. */
const NOT_CODE = /^\s*\/\*[^]*?\*\/|^\s*\/\/.*|^(?:import|export)(?: type)? \{[^}]*\}/gm;
/** A top-level type with its indented lines, as the formatter writes it. */
const DECLARATION = /^(?:export )?(?:type|interface) (\w+).*(?:\n .*)*/gm;

/** A brand is a type with a member whose key is a unique symbol, or a schema's `brand`. */
function listBrands(text: string): string[] {
  const namesOf = (pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1]!);
  const keys = namesOf(/declare const (\w+): unique symbol/g);
  const marked = [...text.matchAll(DECLARATION)].filter(([type]) => keys.some((key) => type.includes(`[${key}]:`)));
  return [...marked.map((match) => match[1]!), ...namesOf(/\.brand<'(\w+)'>/g)];
}

/** Lists the casts to a brand, or to a collection of it, outside the file that declares the brand. */
function listForeignCasts(sources: Sources, derived: Readonly<Record<string, string>> = {}): string[] {
  const declared = sources.flatMap(([path, text]) => listBrands(text).map((name) => [name, path] as const));
  const homes = new Map([...declared, ...Object.entries(derived)]);
  const cast = new RegExp(`\\bas (?:readonly |\\w+<|\\w+, |\\[)*(${[...homes.keys()].join('|')})\\b(?!\\[')`, 'g');
  return sources.flatMap(([path, text]) =>
    [...text.replace(NOT_CODE, '').matchAll(cast)]
      .filter(([, name]) => !path.endsWith(homes.get(name!)!))
      .map(([, name]) => `${basename(path)}: ${name!}`),
  );
}

describe('casts to branded types', () => {
  it('occur only in the file that declares the brand, or in the listed verifiers', () => {
    const sources = listFiles(ROOT, ['libs', 'apps'], /\.tsx?$/)
      .filter((path) => path.includes('/src/') && !TEST_CODE.test(path))
      .map((path) => [path, readFileSync(join(ROOT, path), 'utf8')] as const);
    const derived = { GuardianStatement: '/guardian-statement.ts', Vote: '/vote.ts' };
    expect(listForeignCasts(sources, derived).sort()).toEqual([
      // Not a verifier: in suite 2 the public type `Batch` carries X-Wing keys under the brand of X25519 keys.
      'batch-reader.service.ts: SealingKeyText',
      'commit-certificate.ts: CommitCertificate',
      // The node's own statement, which it has just signed.
      'federation.service.ts: GuardianStatement',
      'instances.ts: Instance',
      'normalize-identity.ts: CanonicalIdentity',
      'successor-config.ts: SealedConfig',
      'terms.ts: Terms',
      'verify.ts: VerifiedStatement',
    ]);
  });

  it.each(['x as Id', 'x as unknown as Id', 'x as readonly Id[]', 'x as Map<string, Id>'])('include %s', (cast) => {
    const symbol = 'declare const key: unique symbol;\nexport interface Id {\n  readonly [key]: true;\n}';
    for (const declaration of [symbol, "const field = z.string().brand<'Id'>();"]) {
      const sources = Object.entries({ 'id.ts': `${declaration}\n${cast};`, 'other.ts': cast });
      expect(listForeignCasts(sources)).toEqual(['other.ts: Id']);
    }
  });
});
