export const HEIRS = ['Eva', 'Finn'] as const;
export type Heir = (typeof HEIRS)[number];

/** An owner's requested backup. Each secret has its own memorable information, and a will needs no phrase. */
export interface Wish {
  readonly secret: 'old' | 'new';
  readonly heir: Heir | null;
}

/** Days after which an approved claim is due. Heirs wait twice their period, because the owner has given no address. */
export const DUE_DAYS = { owner: 2, heir: 62 } as const;

export const memorableOf = (secret: Wish['secret']): string => `the ${secret} boat on the lake`;
