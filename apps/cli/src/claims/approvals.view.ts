/** Guardians can go on approving a claim that has enough approvals. */
export const approvalsText = (given: number, needed: number): string =>
  given > needed ? `${String(given)} approvals` : `${String(given)} of ${String(needed)} approvals`;
