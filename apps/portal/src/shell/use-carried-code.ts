import { encodeClaimCode, GUARDIANS_PARAMETER, statementIdField } from '@wardkeep/protocol/internal';
import { useMatch } from 'react-router';
import { linkedText, openedCode } from '../links/opened-link.js';

/** Adds the guardians that this tab's link named to a code or a route. */
export function withGuardians(fragment: string): string {
  const text = linkedText()?.text;
  return text === undefined
    ? fragment
    : `${fragment}${fragment.includes('?') ? '&' : '?'}${GUARDIANS_PARAMETER}=${text}`;
}

/** The code that brought the user here, which another browser or the installed app would lack. Empty if there is none. */
export function useCarriedCode(): string {
  const claimId = statementIdField.safeParse(useMatch('/heirs/join/:claimId')?.params.claimId);
  return claimId.success ? encodeClaimCode(claimId.data) : openedCode();
}
