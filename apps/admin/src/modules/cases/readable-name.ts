import type { CaseSummary, CaseView } from '@wardkeep/operator';
import { readableDisplay, readableIdentity } from '@wardkeep/ui';

/** @returns null if this guardian cannot read the name */
export const readableName = (identity: CaseView['identity'] | undefined): string | null =>
  identity?.display ? readableIdentity({ identity, display: identity.display }) : null;

/** The owner whom a case is about; null if this guardian cannot read the name. */
export function caseName({ name, typedIdentity }: Pick<CaseSummary, 'name' | 'typedIdentity'>): string | null {
  if (name === null) return null;
  return typedIdentity ? readableIdentity({ identity: typedIdentity, display: name }) : readableDisplay(name);
}
