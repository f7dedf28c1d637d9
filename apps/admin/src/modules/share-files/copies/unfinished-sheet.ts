import { useLocalStorage } from '@mantine/hooks';
import { ageRecipientOf, encodeHex, sha256, utf8 } from '@wardkeep/crypto/internal';
import type { RescueSheet } from '@wardkeep/protocol/internal';
import * as z from 'zod';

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
