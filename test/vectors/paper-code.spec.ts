import { describe, expect, it } from '@jest/globals';
import { encodePaperCode, type Invite, parseInvite, parsePaperCode } from '@wardkeep/protocol/internal';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '#scripts/processes.mjs';

interface Vectors {
  readonly invite: Pick<Invite, 'epoch' | 'guardianUrls'> & Record<'federationId' | 'configHash', string>;
  readonly vectors: {
    readonly note: string;
    readonly paper: Omit<Parameters<typeof encodePaperCode>[0], 'invite'>;
    readonly code: string;
  }[];
}

const frozen = JSON.parse(readFileSync(join(ROOT, 'test/vectors/wardkeep/paper-code.json'), 'utf8')) as Vectors;
const bytes = (hex: string): Uint8Array => Uint8Array.from(Buffer.from(hex, 'hex'));
const invite = {
  ...frozen.invite,
  federationId: bytes(frozen.invite.federationId),
  configHash: bytes(frozen.invite.configHash),
};

describe.each(frozen.vectors)('when a paper code of version 1 is $note', ({ paper, code }) => {
  it('encodes to the frozen code', () => expect(encodePaperCode({ ...paper, invite })).toBe(code));

  it('is parsed', () => expect(parsePaperCode(code)).toEqual({ ...paper, invite }));

  it('also parses as an invite', () => expect(parseInvite(code)).toEqual(invite));
});
