import type { VoidingCause } from '@wardkeep/protocol/internal';

const REASONS: Readonly<Record<VoidingCause, string>> = {
  theft: "a guardian's machine was stolen",
  restart: 'they were restored from copies, which may lack a veto',
  'lower-quorum': 'their number or threshold changed before enough had signed',
};

/** Why earlier approvals no longer count, for claimants and operators alike. */
export const voidedLines = ({ voidedBy }: { readonly voidedBy?: VoidingCause | undefined }): string[] =>
  voidedBy === undefined ? [] : [`The guardians have to approve again, because ${REASONS[voidedBy]}.`];
