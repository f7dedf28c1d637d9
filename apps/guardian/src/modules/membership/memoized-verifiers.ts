import { memoize } from '@wardkeep/crypto/internal';
import { verifyCard, verifyProposedConfig } from '@wardkeep/protocol/internal';

/** Memoized, because peers resend the same configs. The cache is small: a config takes up to half a megabyte. */
export const verifyProposedConfigCached = memoize(verifyProposedConfig, 16);
/** Memoized, because peers resend the same cards. */
export const verifyCardCached = memoize(verifyCard, 64);
