import { encodeClaimCode, statementIdField } from '@wardkeep/protocol/internal';
import { useMatch } from 'react-router';
import { openedCode } from '../links/opened-link.js';

/** The code that brought the user here, which another browser or the installed app would lack. Empty if there is none. */
export function useCarriedCode(): string {
  const claimId = statementIdField.safeParse(useMatch('/heirs/join/:claimId')?.params.claimId);
  return claimId.success ? encodeClaimCode(claimId.data) : openedCode();
}
