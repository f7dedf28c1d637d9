import { expect, it } from '@jest/globals';
import { SecretBytes, systemRng } from '@wardkeep/crypto/internal';
import { createRescueSheet, encodeRescueSheet, rootKeyFingerprint } from '@wardkeep/protocol/internal';
import { readPrintedSheet, sheetIdOf } from './unfinished-sheet.js';

it("takes back the sheet that was printed, and throws SHEET_NOT_PRINTED for the node's earlier one", async () => {
  const fingerprint = rootKeyFingerprint(SecretBytes.random(systemRng, 32));
  const make = () => createRescueSheet({ fingerprint, guardian: 'Ada', storage: null, now: 0 }, systemRng);
  const [earlier, printed] = [make(), make()];
  const id = await sheetIdOf(printed);
  expect((await readPrintedSheet(encodeRescueSheet(printed), id)).identity.reveal()).toEqual(printed.identity.reveal());
  await expect(readPrintedSheet(encodeRescueSheet(earlier), id)).rejects.toMatchObject({ code: 'SHEET_NOT_PRINTED' });
});
