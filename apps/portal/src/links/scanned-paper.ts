/** Reads what an invite, a slip, a recovery kit or a letter carries. */
import { encodeInvite, type PaperCode, parsePaperCode, ProtocolError } from '@wardkeep/protocol/internal';

export type Flow = 'protect' | 'recover' | 'inherit';

export const ROUTES: Readonly<Record<Flow, string>> = { protect: '/protect', recover: '/recover', inherit: '/heirs' };

export interface ScannedPaper {
  /** The invite alone, without names. */
  readonly invite: string;
  /** Null if the code does not say, as on kits and letters that were printed with a plain invite. */
  readonly flow: Flow | null;
  /** The owner's identity as enrolled. Unverified: it only fills in a form. */
  readonly owner: NonNullable<PaperCode['owner']> | null;
  readonly beneficiary: NonNullable<PaperCode['beneficiary']> | null;
  /** The member's number on a slip. */
  readonly phone: string | null;
}

function flowOf({ kind, invite }: PaperCode): Flow | null {
  if (kind === 'kit' || kind === 'letter') return kind === 'kit' ? 'recover' : 'inherit';
  return invite.enrolmentToken === undefined ? null : 'protect';
}

/** Returns null if the text has no valid code. Joining with that text reports why. */
export function findPaper(text: string): ScannedPaper | null {
  try {
    const paper = parsePaperCode(text);
    const { invite, owner = null, beneficiary = null, phone = null } = paper;
    return { invite: encodeInvite(invite), flow: flowOf(paper), owner, beneficiary, phone };
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}
