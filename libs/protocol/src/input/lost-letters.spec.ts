import { describe, expect, it } from '@jest/globals';
import { requireWholeName } from './lost-letters.js';

const misread = (name: string): string => new TextDecoder('windows-1252').decode(new TextEncoder().encode(name));
const enrolAs = (surname: string) => () => requireWholeName({ surname, givenNames: 'Ana' });
const REFUSAL = expect.objectContaining({ code: 'IDENTITY_MALFORMED' });

describe('requireWholeName', () => {
  it('refuses each accented Latin letter that was read as Windows-1252', () => {
    const letters = Array.from({ length: 0x180 - 0xc0 }, (_, at) => String.fromCodePoint(0xc0 + at));
    for (const letter of letters) expect(enrolAs(misread(`MU${letter}`))).toThrow(REFUSAL);
  });

  it.each(['MUÑOZ', 'MÜLLER', 'MÖLLER', 'ŠIMON', 'ŁUKASZ', 'Nguyễn', 'Иванова', 'Παππάς', 'حداد', '王'])(
    'takes %s, but not once it was misread',
    (name) => {
      expect(enrolAs(name)).not.toThrow();
      expect(enrolAs(misread(name))).toThrow(REFUSAL);
    },
  );

  it.each(['JOÃO', 'LÍŠKA', 'Lukáš', 'SEPPÄLÄ–KOSKI', 'Ó’Súilleabháin', 'José\u00A0“Pepé”', 'Mª Ángeles'])(
    'takes %s',
    (name) => expect(enrolAs(name)).not.toThrow(),
  );
});
