import { useLocalStorage } from '@mantine/hooks';
import { ageRecipientOf, encodeHex, sha256, utf8 } from '@wardkeep/crypto/internal';
import { parseRescueSheet, type RescueSheet } from '@wardkeep/protocol/internal';
import * as z from 'zod';
import { ApiError } from '../../../api/request.js';

const unfinishedSheet = z.object({
  id: z.string(),
  storage: z.string(),
  madeAt: z.number(),
  /** Identifies the sheet that the node had then. */
  formerSetAt: z.number().nullable(),
});
/** A sheet that was shown for printing, and has not opened a copy yet. */
export type UnfinishedSheet = z.infer<typeof unfinishedSheet>;

/** Recognises a sheet. It reveals neither the key nor the recipient. */
export const sheetIdOf = async ({ identity, fingerprint }: RescueSheet): Promise<string> =>
  encodeHex(sha256(utf8(fingerprint), utf8(await ageRecipientOf(identity))));

/** @throws ApiError SHEET_NOT_PRINTED for any sheet but the one with this id, and as `parseRescueSheet`. */
export async function readPrintedSheet(text: string, expectedId: string | undefined): Promise<RescueSheet> {
  const sheet = parseRescueSheet(text);
  if ((await sheetIdOf(sheet)) === expectedId) return sheet;
  sheet.identity.wipe();
  throw new ApiError('SHEET_NOT_PRINTED', 0, '');
}

/** Remembers an unfinished sheet in `localStorage`, because a phone may reload the page while its owner is at the printer. */
export function useUnfinishedSheet(
  fingerprint: string,
): readonly [UnfinishedSheet | null, (sheet: UnfinishedSheet | null) => void] {
  const [stored, store] = useLocalStorage<unknown>({
    key: `wardkeep-unfinished-sheet-${fingerprint}`,
    defaultValue: null,
    getInitialValueInEffect: false,
  });
  return [unfinishedSheet.safeParse(stored).data ?? null, store];
}
