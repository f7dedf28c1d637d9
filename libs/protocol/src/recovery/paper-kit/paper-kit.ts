/** The content of an owner's paper kit, and the errors in splitting or reassembling one. */
import { fromUtf8, utf8, type Bytes } from '@wardkeep/crypto/internal';
import * as z from 'zod';

/** Maximum length of the owner's note, in characters. */
export const KIT_NOTE_CHARACTERS = 1000;

/** The information that an owner needs to find their backup again. */
export interface PaperKit {
  /** Name of the federation. */
  readonly federation: string;
  /** An invite code without an enrolment token. */
  readonly invite: string;
  readonly guardians: readonly { readonly name: string; readonly contact: string }[];
  /** The owner's free text, such as a reminder; may be empty. */
  readonly note: string;
}

/** A tuple, because users may have to type it: version, federation, invite, guardians, note. */
const written = z.tuple([
  z.literal(1),
  z.string(),
  z.string(),
  z.array(z.tuple([z.string(), z.string()])),
  z.string().max(KIT_NOTE_CHARACTERS),
]);

export function encodePaperKit({ federation, invite, guardians, note }: PaperKit): Bytes {
  const value = [1, federation, invite, guardians.map(({ name, contact }) => [name, contact]), note];
  return utf8(JSON.stringify(value));
}

/** @throws KitError KIT_NOT_A_SHEET if the bytes are not a kit of this version */
export function parsePaperKit(bytes: Uint8Array): PaperKit {
  const parsed = written.safeParse(jsonOf(bytes));
  if (!parsed.success) throw new KitError('KIT_NOT_A_SHEET', 'sheets do not contain a kit of this version');
  const [, federation, invite, guardians, note] = parsed.data;
  return { federation, invite, guardians: guardians.map(([name, contact]) => ({ name, contact })), note };
}

function jsonOf(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(fromUtf8(bytes));
  } catch {
    return null;
  }
}

export type KitErrorCode =
  /** The input is not a kit sheet, or is from a later version. */
  | 'KIT_NOT_A_SHEET'
  /** The sheet belongs to another set. */
  | 'KIT_OTHER_SET'
  /** Fewer sheets than the threshold have been read. */
  | 'KIT_SHEETS_TOO_FEW'
  /** Some of the lines common to all sheets have not been read. */
  | 'KIT_LINES_MISSING'
  /** The common lines do not match the set's id. */
  | 'KIT_LINES_ALTERED'
  /** No combination of the sheets decrypts the kit, so one was altered. */
  | 'KIT_ALTERED'
  /** The kit exceeds 8 KiB after compression. */
  | 'KIT_TOO_LARGE'
  /** The threshold or the number of sheets is out of range. */
  | 'KIT_SHEETS_INVALID';

/** A kit cannot be split or reassembled. */
export class KitError extends Error {
  override readonly name = 'KitError';

  /** `message` is in lower case, without secrets. `at` is the sheet and line, numbered as printed. */
  constructor(
    readonly code: KitErrorCode,
    message: string,
    readonly at: { readonly sheet?: number; readonly line?: number } = {},
  ) {
    super(message);
  }
}
