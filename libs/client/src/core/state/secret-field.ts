/** Schema for secrets in the stored state. */
import { decodeBase64url, encodeBase64url, SecretBytes } from '@wardkeep/crypto/internal';
import { base64urlOf } from '@wardkeep/protocol/internal';
import * as z from 'zod';

/** A fixed-length secret: base64url when stored, {@link SecretBytes} in memory. */
export function secretField(bytes: number) {
  return z.codec(
    base64urlOf(bytes),
    z.custom<SecretBytes>((value) => value instanceof SecretBytes && value.length === bytes),
    {
      decode: (text) => SecretBytes.from(decodeBase64url(text)),
      encode: (secret) => encodeBase64url(secret.reveal()),
    },
  );
}
