import { namesOwnerAsHeir } from '@wardkeep/client/internal';
import type { IdentityInput } from '@wardkeep/protocol/internal';
import type { Terminal } from '../terminal/terminal.js';

/** Warns on standard error if the owner is one of these heirs. */
export function warnOfOwnHeir(
  owner: Parameters<typeof namesOwnerAsHeir>[0],
  heirs: readonly IdentityInput[] | undefined,
  terminal: Terminal,
): void {
  if (!namesOwnerAsHeir(owner, heirs ?? [], Date.now())) return;
  terminal.err(
    'Warning: an heir has your own name and date of birth. Heirs claim after your death, so name someone else. To correct it later: wardkeep beneficiary\n',
  );
}
