import type { CaseView } from '@wardkeep/protocol/internal';
import { readableIdentity } from '@wardkeep/ui';

/** @returns null if this guardian cannot read the name */
export const readableName = (identity: CaseView['identity'] | undefined): string | null =>
  identity?.display ? readableIdentity({ identity, display: identity.display }) : null;
