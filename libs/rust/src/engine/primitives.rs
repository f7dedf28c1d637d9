//! The cryptography that an interpreter runs too slowly, from Rust libraries. These are bare operations: the
//! TypeScript decides which keys, points and signatures are acceptable, and tests each function when it starts.

use super::bytes::{Bytes, invalid};
use crate::BoxError;
use argon2::{Algorithm, Argon2, Block, Params, Version};
use curve25519_dalek::{MontgomeryPoint, RistrettoPoint, Scalar, ristretto::CompressedRistretto};
use ed25519_dalek::{Signature, Signer, SigningKey, Verifier, VerifyingKey};
use fips203::ml_kem_768::{CipherText, DecapsKey, EncapsKey, KG};
use fips203::traits::{Decaps, Encaps, KeyGen, SerDes};
use rquickjs::{Ctx, Exception, Object, Result, prelude::Func};
use sha2::{Digest, Sha256, Sha512};
use sha3::Sha3_256;
use shake::{ExtendableOutput, Shake256};
use zeroize::Zeroize;

type Unary = fn(Bytes) -> Result<Bytes>;
type Binary = fn(Bytes, Bytes) -> Result<Bytes>;

const UNARY: &[(&str, Unary)] = &[
    ("sha256", |message| Ok(Bytes::copy(Sha256::digest(message)))),
    ("sha512", |message| Ok(Bytes::copy(Sha512::digest(message)))),
    ("sha3_256", |message| Ok(Bytes::copy(Sha3_256::digest(message)))),
    ("shake256", shake256),
    ("ed25519PublicKey", |seed| Ok(Bytes::copy(SigningKey::from_bytes(seed.array()?).verifying_key()))),
    ("x25519PublicKey", |secret| Ok(Bytes::copy(MontgomeryPoint::mul_base_clamped(*secret.array()?).0))),
    ("ristrettoFromHash", |hash| Ok(encode(RistrettoPoint::from_uniform_bytes(hash.array()?)))),
    ("ristrettoMultiplyBase", |factor| Ok(encode(RistrettoPoint::mul_base(&scalar(factor)?)))),
    ("mlKemPublicKey", |seed| Ok(Bytes::copy(ml_kem_keys(seed)?.0.into_bytes()))),
];

const BINARY: &[(&str, Binary)] = &[
    ("ed25519Sign", ed25519_sign),
    ("x25519", |secret, public| Ok(Bytes::copy(MontgomeryPoint(*public.array()?).mul_clamped(*secret.array()?).0))),
    ("ristrettoMultiply", |factor, base| Ok(encode(scalar(factor)? * point(base)?))),
    ("ristrettoAdd", |left, right| Ok(encode(point(left)? + point(right)?))),
    ("mlKemEncapsulate", ml_kem_encapsulate),
    ("mlKemDecapsulate", ml_kem_decapsulate),
];

/// The `primitives` of `setHost`.
pub fn functions<'js>(ctx: &Ctx<'js>) -> Result<Object<'js>> {
    let primitives = Object::new(ctx.clone())?;
    UNARY.iter().try_for_each(|&(name, function)| primitives.set(name, Func::from(function)))?;
    BINARY.iter().try_for_each(|&(name, function)| primitives.set(name, Func::from(function)))?;
    primitives.set("ed25519Verify", Func::from(ed25519_verify))?;
    primitives.set("ristrettoIsPoint", Func::from(|bytes| point(bytes).is_ok()))?;
    Ok(primitives)
}

pub fn random_bytes(ctx: Ctx<'_>, length: usize) -> Result<Bytes> {
    let mut bytes = vec![0; length];
    getrandom::fill(&mut bytes).map_err(|error| Exception::throw_message(&ctx, &format!("no randomness: {error}")))?;
    Ok(Bytes(bytes.into()))
}

pub fn argon2id(password: Bytes, salt: Bytes, cost: [u32; 3], length: usize) -> std::result::Result<Bytes, BoxError> {
    let [memory_kib, passes, lanes] = cost;
    let params = Params::new(memory_kib, passes, lanes, Some(length)).map_err(|error| error.to_string())?;
    // The library would abort the app if memory is short, and would not wipe it.
    let mut memory = Vec::new();
    memory.try_reserve_exact(params.block_count())?;
    memory.resize(params.block_count(), Block::default());
    let mut hash = vec![0; length];
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
        .hash_password_into_with_memory(password.as_ref(), salt.as_ref(), &mut hash, memory.as_mut_slice())
        .map_err(|error| error.to_string())?;
    // Wiping the `Vec` itself would go over it again byte by byte. The library fails only before it writes.
    memory.iter_mut().zeroize();
    Ok(Bytes(hash.into()))
}

/// Returns as many bytes as X-Wing needs for its two keys.
fn shake256(seed: Bytes) -> Result<Bytes> {
    let mut output = vec![0; 96];
    Shake256::digest_xof(seed, &mut output);
    Ok(Bytes(output.into()))
}

fn ed25519_sign(seed: Bytes, message: Bytes) -> Result<Bytes> {
    Ok(Bytes::copy(SigningKey::from_bytes(seed.array()?).sign(message.as_ref()).to_bytes()))
}

fn ed25519_verify(public: Bytes, message: Bytes, signature: Bytes) -> Result<bool> {
    let signature = Signature::from_bytes(signature.array()?);
    Ok(VerifyingKey::from_bytes(public.array()?).and_then(|key| key.verify(message.as_ref(), &signature)).is_ok())
}

fn scalar(bytes: Bytes) -> Result<Scalar> {
    Ok(Scalar::from_bytes_mod_order(*bytes.array()?))
}

fn point(bytes: Bytes) -> Result<RistrettoPoint> {
    CompressedRistretto(*bytes.array()?).decompress().ok_or_else(|| invalid("ristretto255 point"))
}

fn encode(point: RistrettoPoint) -> Bytes {
    Bytes::copy(point.compress().0)
}

fn ml_kem_keys(seed: Bytes) -> Result<(EncapsKey, DecapsKey)> {
    match seed.as_ref().as_chunks::<32>() {
        ([d, z], []) => Ok(KG::keygen_from_seed(*d, *z)),
        _ => Err(invalid("ML-KEM seed")),
    }
}

fn ml_kem_encapsulate(public: Bytes, message: Bytes) -> Result<Bytes> {
    let key = EncapsKey::try_from_bytes(*public.array()?).map_err(|_| invalid("ML-KEM key"))?;
    let (secret, ciphertext) = key.encaps_from_seed(message.array()?);
    Ok(Bytes([ciphertext.into_bytes().as_slice(), &secret.into_bytes()].concat().into()))
}

fn ml_kem_decapsulate(seed: Bytes, ciphertext: Bytes) -> Result<Bytes> {
    let key = ml_kem_keys(seed)?.1;
    let secret = CipherText::try_from_bytes(*ciphertext.array()?).and_then(|ciphertext| key.try_decaps(&ciphertext));
    secret.map(|secret| Bytes::copy(secret.into_bytes())).map_err(|_| invalid("ML-KEM ciphertext"))
}
