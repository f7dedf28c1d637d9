import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FedimintWallet } from '@wardkeep/protocol/internal';
import { ROOT } from '#scripts/processes.mjs';

type Vector = { readonly note: string; readonly wallet: FedimintWallet; readonly text: string };

/** The frozen secrets. The first has an invite of each form. */
export const { vectors: FEDIMINT_WALLETS } = JSON.parse(
  readFileSync(join(ROOT, 'test/vectors/wardkeep/fedimint-wallet.json'), 'utf8'),
) as { readonly vectors: [Vector, ...Vector[]] };
