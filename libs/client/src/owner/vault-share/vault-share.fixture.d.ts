import type { SecretToEnrol } from '../inspect-vault-shares.js';
/** What tells one share from another. */
export interface ShareFacts {
  readonly vault?: string;
  readonly device?: string;
  readonly round?: number;
}
/** A message of texts, bytes and numbers. */
export declare function messageOf(
  ...fields: readonly (readonly [field: number, value: string | Uint8Array | number])[]
): Uint8Array<ArrayBuffer>;
/** Base64 with padding, as a file has it. */
export declare function base64(bytes: Uint8Array): string;
/** The share of one device as a secret of that file name. */
export declare function shareOf({ vault, device, round }?: ShareFacts): SecretToEnrol;
/** A share with a password that nobody gives. */
export declare function lockedShare(label: string, seed: string): SecretToEnrol;
//# sourceMappingURL=vault-share.fixture.d.ts.map
