/** The public API under its current names. Add a name only if wallets need it. */
export { aeadOverhead, openAead, sealAead } from './aead.js';
export { dearmorAge, isArmoredAge } from './age-armor.js';
export { AGE_FIRST_LINE, decryptAge, encryptAge, isAgeFile, type Chunks } from './age.js';
export { openAesGcm, pbkdf2Sha256 } from './aes-gcm.js';
export { argon2id, type Argon2idParams } from './argon2id.js';
export { decodeBech32m, encodeBech32m } from './bech32m.js';
export {
  concatBytes,
  decodeBase64url,
  decodeHex,
  encodeBase64url,
  encodeHex,
  equalBytes,
  fromUtf8,
  utf8,
  type Bytes,
} from './bytes.js';
export { noteKeyHash, signatureLine, signCheckpoint, verifyCheckpoint, type Checkpoint } from './checkpoint.js';
export { generateSigningKeyPair, signingKeyPairFromSeed, verifyEd25519 } from '#ed25519';
export type { SigningKey } from './ed25519/types.js';
export { isElectrumSeed } from './electrum-seed.js';
export { CryptoError, type CryptoErrorCode } from './errors.js';
export {
  combineCommitments,
  combineParts,
  commitmentAt,
  shareScalar,
  verifyPart,
  type ScalarSharing,
} from './feldman.js';
export {
  addScalars,
  multiplyBase,
  multiplyPoint,
  parsePoint,
  parseScalar,
  randomScalar,
  scalarFromNumber,
  type PointBytes,
  type ScalarBytes,
} from './group.js';
export { hkdfSha512, hmacSha256, sha256, sha512 } from './hash.js';
export { runningSha256 } from '#sha2';
export type { RunningHash } from './sha2/types.js';
export {
  generateKemKeyPair,
  generateSealingKeyPair,
  hpkeOpen,
  hpkeSeal,
  sealingKeyPairFromSeed,
  type SealingKeyPair,
} from './hpke.js';
export { canonicalize, parseCanonical } from './jcs.js';
export { inclusionProof, leafHash, MerkleFrontier, merkleRoot, MerkleTree, verifyInclusion } from './merkle.js';
export { padmeLength, padPadme, padToBlock, unpadBlock, unpadPadme } from './padme.js';
export { memoize } from './memoize.js';
export { derivedRng, systemRng, type Rng } from './rng.js';
export { proveScalar, verifyScalarProof } from './schnorr.js';
export { requireSealingKey } from './sealing-key.js';
export { SecretBytes } from './secret-bytes.js';
export { deriveShards } from './derived-shards.js';
export { combineShards, splitShards } from './shards.js';
export { cryptoReady } from './ready.js';
export {
  blind,
  combineEvaluations,
  evaluate,
  evaluateWhole,
  finalize,
  verifyEvaluation,
  type Blinded,
} from './voprf.js';
export { ENGLISH_MNEMONICS, MnemonicList, otherMnemonicLists } from './mnemonic-list.js';
export { entropyFromWords, sixWords, wordsFromEntropy } from './words.js';
