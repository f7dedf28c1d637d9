#!/usr/bin/env python3
"""Recover a person's secrets from Wardkeep share files, with nothing but Python 3.9 or later.

    python3 wardkeep_open.py --out recovered ada.wkshare ben.wkshare chen.wkshare

Give it every share file that you have, or folders of them: it uses those that combine. It asks for the owner's name
and date of birth, the guardians' rescue sheets or passphrases, and the phrase left to the heirs or the owner's
memorable information. It takes seconds if libargon2 is installed, and minutes otherwise.

Use an offline computer that you trust: the secrets are written unencrypted, and Python neither wipes its memory nor
computes in constant time. The format is specified in "Opening share files" (opening.md).
"""

# Contents: errors, public standards, Wardkeep's format, the command line, tables. Start reading at recover().
# Titles in quotation marks are sections of opening.md.

from __future__ import annotations

import argparse
import base64
import codecs
import contextlib
import datetime
import functools
import getpass
import hashlib
import hmac
import io
import itertools
import json
import math
import os
import re
import select
import struct
import sys
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unicodedata import normalize

# ---- Errors ----

ADVICE = {
    "BACKUP_DAMAGED": "The backup fails its checks. Try other guardians' files, or older ones.",
    "BACKUP_INCOMPLETE": "Too few of these files hold the backup. Add other guardians' files.",
    "BACKUP_NOT_FOUND": "No backup has this name and date of birth. Try all given names, or an earlier surname.",
    "BACKUP_UNSUPPORTED": "The backup has a suite or settings unknown to this program. Look for a newer release.",
    "FILE_ERROR": "Check the path, its permissions and the free space.",
    "IDENTITY_DATE_INVALID": "Write the Gregorian date of birth as YYYY-MM-DD, with XX for an unknown month or day.",
    "IDENTITY_MALFORMED": "Enter the name as in the owner's passport, without digits or symbols.",
    "IDENTITY_MISSING": 'Run this in a terminal, or give an --identity-file like {"surname": "Silva", '
                        '"givenNames": "Rui", "dateOfBirth": "1961-08-12"}.',
    "INTERNAL_ERROR": "This is a fault in the program. Try another version of Python, or follow opening.md.",
    "INTERRUPTED": "Stopped. The share files are unchanged.",
    "MEMORABLE_CONTROL_CHARACTER": "The words contain a control character. Type them again, without arrow keys.",
    "MEMORABLE_EMPTY": "The words are blank. Enter the memorable information or the heirs' phrase.",
    "MEMORABLE_MALFORMED": "The words are not valid Unicode. Save them as UTF-8, and give --memorable-file.",
    "MEMORABLE_MISSING": "The backup needs words. Type them in a terminal, or give --memorable-file.",
    "MEMORABLE_TOO_LONG": "The words are too long. Enter only the memorable information or the heirs' phrase.",
    "MRZ_MALFORMED": "The name looks like a miscopied machine-readable line. Enter the names as printed instead.",
    "OUT_OF_MEMORY": "Close other programs, or use a computer with 2 GB of free memory.",
    "PASSPHRASE_MISSING": "The file is encrypted. Type its passphrase in a terminal, or give --passphrase-file.",
    "PASSPHRASE_WRONG": "The passphrase does not open this file. Check it with the guardian; capitals matter.",
    "RESCUE_SHEET_INVALID": "Enter the key and the fingerprint of one rescue sheet, and check every character.",
    "RESCUE_SHEET_MISSING": "The file needs its guardian's rescue sheet. Type it in a terminal, or give --sheet.",
    "RESCUE_SHEET_NEWER": "The rescue sheet's format is unknown to this program. Look for a newer release.",
    "RESCUE_SHEET_WRONG": "None of the rescue sheets opens this file. Add the one that its guardian had at the time.",
    "SCRIPT_NOT_SUPPORTED": "Write the name in one script: the one that the owner used.",
    "SCRYPT_UNAVAILABLE": "This Python lacks scrypt or the memory for it. Use another, or decrypt with `age -d` first.",
    "SHARES_ALIKE": "Several files of one guardian count once. Add another guardian's.",
    "SHARES_OF_EPOCHS": "No epoch has enough files. Ask the guardians for every file that they have, old and new.",
    "SHARES_OF_FEDERATIONS": "No federation has enough files of one format. Ask more guardians for theirs.",
    "SHARES_TOO_FEW": "There are too few share files. Ask more guardians for theirs.",
    "SHARE_FILE_ALTERED": "The file is damaged or was edited. Get another copy, or another guardian's file.",
    "SHARE_FILE_FORGED": "The file lacks its rescue sheet's check code, so a stranger may have made it. Use another.",
    "SHARE_FILE_NEWER": "The file's format is unknown to this program. Look for a newer release.",
    "SHARE_FILE_TRUNCATED": "The end of the file is missing or damaged. Copy it again.",
    "SHARE_FILE_UNKNOWN": "This is not a share file. Use the guardian's .wkshare file, unpacked from any archive.",
    "SHARE_UNFIT": "A share is missing or fails verification. Add another guardian's file.",
    "TEXT_MALFORMED": "Save this file as plain text, in UTF-8.",
    "WRONG_MEMORABLE": "The words do not open the backup. Check spelling and punctuation.",
}
CAUTIONS = {
    "replaced": "A later version replaced this one. If it is not listed, ask for newer files or try a later name.",
    "deleted": "The owner, or someone with the owner's device, asked for this backup to be deleted.",
    "discarded": "The guardians later stopped keeping this version.",
    "disputed": "The guardians found that the device that saved this version may have been in the wrong hands.",
    "absent": "Newer files do not have this version. It may have been replaced or deleted.",
    "later-epoch": "The guardians renewed their keys after making the files that opened it. Ask for newer files.",
}
# What Python raises when outside data has the wrong shape.
MALFORMED = (ArithmeticError, AttributeError, LookupError, RecursionError, TypeError, ValueError, struct.error)
Json = dict[str, Any]


class OpenError(Exception):
    """A failure with a code and advice. The detail never holds a secret."""

    def __init__(self, code: str, detail: str = "") -> None:
        super().__init__(f"{code}{f' ({detail})' if detail else ''}: {ADVICE[code]}")
        self.code = code


def require(condition: object, code: str, detail: str = "") -> None:
    if not condition:
        raise OpenError(code, detail)


def check(condition: object) -> None:
    """Rejects malformed data. The enclosing failing_as() supplies the code."""
    if not condition:
        raise ValueError("malformed data")


@contextlib.contextmanager
def failing_as(code: str, detail: str = "") -> Iterator[None]:
    """Gives malformed data a code, and drops Python's own message, which might quote a secret."""
    try:
        yield
    except MALFORMED:
        raise OpenError(code, detail) from None


def say(message: str, end: str = "\n") -> None:
    """Writes to standard error, without any terminal controls that a file may contain."""
    print("".join(c if c.isprintable() else "?" for c in message), end=end, file=sys.stderr, flush=True)


# ---- Hashes and encodings ----

def little(data: bytes) -> int:
    return int.from_bytes(data, "little")


def xor(left: bytes, right: bytes) -> bytes:
    return (little(left) ^ little(right)).to_bytes(len(left), "little")


def unbase64(text: str) -> bytes:
    """RFC 4648, unpadded, in either alphabet."""
    return base64.b64decode(text.replace("-", "+").replace("_", "/") + "=" * (-len(text) % 4), validate=True)


def has_digest(data: bytes, digest: str) -> bool:
    return hashlib.sha256(data).digest() == unbase64(digest)


def hkdf(key: bytes, salt: bytes, info: str, digest: str = "sha512") -> bytes:
    """RFC 5869, for 32 bytes of output."""
    return hmac.digest(hmac.digest(salt, key, digest), info.encode() + b"\x01", digest)[:32]


def canonical(value: Any) -> bytes:
    """RFC 8785 (JCS), for values whose numbers are all integers."""
    if isinstance(value, dict):
        names = sorted(value, key=lambda name: name.encode("utf-16-be"))
        return b"{" + b",".join(canonical(name) + b":" + canonical(value[name]) for name in names) + b"}"
    if isinstance(value, list):
        return b"[" + b",".join(map(canonical, value)) + b"]"
    return json.dumps(value, ensure_ascii=False).encode()


# ---- ChaCha20-Poly1305 (RFC 8439) and XChaCha20 (draft-irtf-cfrg-xchacha-03) ----

MASK32, MASK64 = 2**32 - 1, 2**64 - 1
# The columns, then the diagonals, of a 4 x 4 matrix. Argon2 uses the same pattern.
QUARTERS = ((0, 4, 8, 12), (1, 5, 9, 13), (2, 6, 10, 14), (3, 7, 11, 15),
            (0, 5, 10, 15), (1, 6, 11, 12), (2, 7, 8, 13), (3, 4, 9, 14))


def chacha_rounds(state: Sequence[int], mask: int) -> list[int]:
    """RFC 8439, 2.3. Each integer may hold the same word of many blocks, 64 bits apart, as `mask` shows."""
    x = list(state)
    for a, b, c, d in QUARTERS * 10:
        for total, addend, target, bits in ((a, b, d, 16), (c, d, b, 12), (a, b, d, 8), (c, d, b, 7)):
            x[total] = (x[total] + x[addend]) & mask
            word = x[target] ^ x[total]
            x[target] = (word << bits | word >> (32 - bits)) & mask
    return x


def chacha_keystream(key: bytes, nonce: bytes, length: int) -> bytes:
    """RFC 8439, 2.4, from block 0, up to 2,048 blocks at once."""
    words = struct.unpack("<16I", b"expand 32-byte k" + key + bytes(4) + nonce)
    blocks = (length + 63) // 64
    stream = memoryview(bytearray(64 * blocks)).cast("Q")
    for first in range(0, blocks, 2048):
        count = min(2048, blocks - first)
        ones = little(struct.pack("<Q", 1) * count)
        mask = MASK32 * ones
        state = [word * ones for word in words]
        state[12] = little(struct.pack(f"<{count}Q", *range(first, first + count)))
        state = [(before + after) & mask for before, after in zip(state, chacha_rounds(state, mask))]
        for i in range(8):
            pairs = (state[2 * i] | state[2 * i + 1] << 32).to_bytes(8 * count, "little")
            stream[8 * first + i:8 * (first + count):8] = memoryview(pairs).cast("Q")
    return stream.tobytes()[:length]


def poly1305(key: bytes, message: bytes) -> bytes:
    """RFC 8439, 2.5, for a message of whole 16-byte blocks."""
    r, total, prime, high_bit = little(key[:16]) & 0x0FFFFFFC0FFFFFFC0FFFFFFC0FFFFFFF, 0, 2**130 - 5, 2**128
    for (block,) in struct.iter_unpack("16s", message):
        total = (total + int.from_bytes(block, "little") + high_bit) * r % prime
    return ((total + little(key[16:])) % high_bit).to_bytes(16, "little")


def decrypt(key: bytes, nonce: bytes, sealed: bytes, aad: bytes = b"") -> bytes:
    """RFC 8439, 2.8. Raises ValueError if the tag is wrong."""
    body, tag = sealed[:-16], sealed[-16:]
    stream = chacha_keystream(key, nonce, 64 + len(body))
    message = aad + bytes(-len(aad) % 16) + body + bytes(-len(body) % 16) + struct.pack("<2Q", len(aad), len(body))
    check(hmac.compare_digest(poly1305(stream[:32], message), tag))
    return xor(body, stream[64:])


def open_box(key: bytes, box: bytes, aad: bytes) -> bytes:
    """XChaCha20-Poly1305 decryption of nonce || ciphertext || tag."""
    words = chacha_rounds(struct.unpack("<16I", b"expand 32-byte k" + key + box[:16]), MASK32)
    return decrypt(struct.pack("<8I", *words[:4], *words[12:]), bytes(4) + box[16:24], box[24:], aad)


# ---- Argon2id, version 0x13 (RFC 9106) ----

# RFC 9106, 3.5: which of a block's 128 words are mixed, first by rows and then by columns.
ARGON_STEPS = [[16 * row + i for i in quarter] for row in range(8) for quarter in QUARTERS] + [
    [2 * column + 16 * (i // 2) + i % 2 for i in quarter] for column in range(8) for quarter in QUARTERS]


def argon_hash(data: bytes, length: int) -> bytes:
    """H' of RFC 9106, 3.3."""
    data, output = struct.pack("<I", length) + data, b""
    while length - len(output) > 64:
        data = hashlib.blake2b(data).digest()
        output += data[:32]
    return output + hashlib.blake2b(data, digest_size=length - len(output)).digest()


def argon_compress(block: int) -> int:
    """G(X, Y) of RFC 9106, 3.5 and 3.6, given X xor Y as a little-endian integer."""
    v = list(struct.unpack("<128Q", block.to_bytes(1024, "little")))
    for i, j, k, m in ARGON_STEPS:
        a, b, c, d = v[i], v[j], v[k], v[m]
        for first, second in ((32, 24), (16, 63)):
            a = (a + b + 2 * (a & MASK32) * (b & MASK32)) & MASK64
            d = (d ^ a) * (2**64 + 1) >> first & MASK64  # Shifting two adjacent copies rotates the word.
            c = (c + d + 2 * (c & MASK32) * (d & MASK32)) & MASK64
            b = (b ^ c) * (2**64 + 1) >> second & MASK64
        v[i], v[j], v[k], v[m] = a, b, c, d
    return block ^ little(struct.pack("<128Q", *v))


def argon2id_python(password: bytes, salt: bytes, kib: int, passes: int, lanes: int, length: int) -> bytes:
    """RFC 9106, 3.2 and 3.4."""
    seed = hashlib.blake2b(struct.pack("<7I", lanes, length, kib, passes, 0x13, 2, len(password)) + password
                           + struct.pack("<I", len(salt)) + salt + bytes(8)).digest()
    segment = kib // (4 * lanes)
    width = 4 * segment
    memory = [[little(argon_hash(seed + struct.pack("<2I", i, lane), 1024)) for i in (0, 1)] + [0] * (width - 2)
              for lane in range(lanes)]
    addresses = 0
    steps = itertools.product(range(passes), range(4), range(lanes), range(segment))
    for done, (sweep, part, lane, index) in enumerate(steps):
        if done % 4096 == 0:
            say(f"Argon2id: {done / (passes * lanes * width):.0%}", end="\r")
        column = part * segment + index
        selector = previous = memory[lane][column - 1]
        if sweep == 0 and part < 2:
            if index % 128 == 0:
                counter = struct.pack("<7Q", sweep, lane, part, lanes * width, passes, 2, index // 128 + 1)
                addresses = argon_compress(argon_compress(little(counter)))
            selector = addresses >> 64 * (index % 128)
            if column < 2:
                continue
        other = lane if sweep == part == 0 else (selector >> 32 & MASK32) % lanes
        area = (3 if sweep else part) * segment + (index - 1 if other == lane else -(index == 0))
        start = (part + 1) * segment if sweep else 0
        reference = (start + area - 1 - (area * ((selector & MASK32) ** 2 >> 32) >> 32)) % width
        memory[lane][column] ^= argon_compress(previous ^ memory[other][reference])
    say("Argon2id: 100%")
    return argon_hash(functools.reduce(xor, (row[-1].to_bytes(1024, "little") for row in memory)), length)


@functools.cache
def argon2id(password: bytes, salt: bytes, kib: int, passes: int, lanes: int, length: int) -> bytes:
    """Uses the reference library if it is installed and works, and Python otherwise."""
    with contextlib.suppress(ImportError, OSError, AttributeError, ValueError):
        import ctypes.util  # Some builds of Python have no ctypes.

        name = os.environ.get("WARDKEEP_LIBARGON2") or ctypes.util.find_library("argon2") or "libargon2.so.1"
        check(name != "none")
        library = ctypes.CDLL(name)
        output, size = ctypes.create_string_buffer(length), ctypes.c_size_t
        if library.argon2id_hash_raw(passes, kib, lanes, password, size(len(password)), salt, size(len(salt)),
                                     output, size(length)) == 0:
            return output.raw
    say("Computing Argon2id in Python, which is slow: expect minutes. With libargon2 installed it takes seconds.")
    return argon2id_python(password, salt, kib, passes, lanes, length)


# ---- ristretto255 (RFC 9496) and its OPRF (RFC 9497) ----

Point = tuple[int, int, int, int]  # Extended Edwards coordinates x, y, z, t.
P = 2**255 - 19
ORDER = 2**252 + 27742317777372353535851937790883648493
D = -121665 * pow(121666, -1, P) % P
SQRT_M1 = pow(2, (P - 1) // 4, P)
NEUTRAL = (0, 1, 1, 0)


def is_negative(x: int) -> bool:
    return x % P % 2 == 1


def absolute(x: int) -> int:
    return (-x if is_negative(x) else x) % P


def sqrt_ratio(u: int, v: int) -> tuple[bool, int]:
    """SQRT_RATIO_M1 of RFC 9496, 4.2."""
    root = u * v**3 * pow(u * v**7, (P - 5) // 8, P) % P
    square = v * root * root % P
    if square in (-u % P, -u * SQRT_M1 % P):
        root *= SQRT_M1
    return square in (u % P, -u % P), absolute(root)


def add(p: Point, q: Point) -> Point:
    """RFC 8032, 5.1.4."""
    a, b = (p[1] - p[0]) * (q[1] - q[0]), (p[1] + p[0]) * (q[1] + q[0])
    c, d = 2 * D * p[3] * q[3] % P, 2 * p[2] * q[2]
    e, f, g, h = b - a, d - c, d + c, b + a
    return e * f % P, g * h % P, f * g % P, e * h % P


def multiply(scalar: int, point: Point) -> Point:
    result = NEUTRAL
    for bit in f"{scalar:b}":
        result = add(result, result)
        if bit == "1":
            result = add(result, point)
    return result


def decode_point(data: bytes) -> Point:
    """RFC 9496, 4.3.1."""
    s = little(data)
    u1, u2 = (1 - s * s) % P, (1 + s * s) % P
    v = (-D * u1 * u1 - u2 * u2) % P
    square, inverse = sqrt_ratio(1, v * u2 * u2 % P)
    x, y = absolute(2 * s * inverse * u2), u1 * inverse * inverse * u2 * v % P
    if len(data) != 32 or s >= P or is_negative(s) or not square or is_negative(x * y) or y == 0:
        raise ValueError("not a ristretto255 element")
    return x, y, 1, x * y % P


def encode_point(point: Point) -> bytes:
    """RFC 9496, 4.3.2."""
    x, y, z, t = point
    u1, u2 = (z + y) * (z - y) % P, x * y % P
    inverse = sqrt_ratio(1, u1 * u2 * u2 % P)[1]
    denominator, z_inverse = inverse * u2, inverse * inverse * u1 * u2 * t % P
    if is_negative(t * z_inverse):
        x, y, denominator = y * SQRT_M1, x * SQRT_M1, inverse * u1 * sqrt_ratio(1, -1 - D)[1]
    return absolute(denominator * (z + y if is_negative(x * z_inverse) else z - y)).to_bytes(32, "little")


def map_to_point(data: bytes) -> Point:
    """MAP of RFC 9496, 4.3.4."""
    t = little(data) % 2**255
    r = SQRT_M1 * t * t % P
    v = (-1 - r * D) * (r + D) % P
    square, s = sqrt_ratio((r + 1) * (1 - D * D) % P, v)
    s, c = (s, -1) if square else (-absolute(s * t), r)
    sqrt_ad_minus_one = -sqrt_ratio(-1 - D, 1)[1]
    w0, w1, w2, w3 = 2 * s * v, (c * (r - 1) * (D - 1) ** 2 - v) * sqrt_ad_minus_one, 1 - s * s, 1 + s * s
    return w0 * w3 % P, w2 * w1 % P, w1 * w3 % P, w0 * w2 % P


def hash_to_point(message: bytes, domain: bytes) -> Point:
    """RFC 9380, appendix B, with 64 bytes from expand_message_xmd (5.3.1) over SHA-512."""
    domain += bytes([len(domain)])
    first = hashlib.sha512(bytes(128) + message + b"\x00\x40\x00" + domain).digest()
    uniform = hashlib.sha512(first + b"\x01" + domain).digest()
    return add(map_to_point(uniform[:32]), map_to_point(uniform[32:]))


def oprf(key: int, message: bytes) -> bytes:
    """Evaluate of RFC 9497, 3.3.1, with the context string of the verifiable mode."""
    point = hash_to_point(message, b"HashToGroup-OPRFV1-\x01-ristretto255-SHA512")
    element = encode_point(multiply(key, point))
    return hashlib.sha512(struct.pack(">H", len(message)) + message + b"\x00\x20" + element + b"Finalize").digest()


# ---- Shamir's secret sharing: Lagrange interpolation at zero ----

def combine_scalars(shares: dict[int, int]) -> int:
    return sum(y * math.prod(other * pow(other - x, -1, ORDER) for other in shares if other != x)
               for x, y in shares.items()) % ORDER


def gf_multiply(a: int, b: int) -> int:
    """Multiplication in the GF(256) of AES (FIPS 197, 4.2)."""
    product = 0
    for bit in f"{b:b}":
        product = product << 1 ^ (0x11B if product & 0x80 else 0) ^ (a if bit == "1" else 0)
    return product


def combine_bytes(shares: dict[int, bytes]) -> bytes:
    terms = []
    for x, share in shares.items():
        weight = 1
        for other in shares.keys() - {x}:
            quotient = next(q for q in range(256) if gf_multiply(q, other ^ x) == other)
            weight = gf_multiply(weight, quotient)
        terms.append(bytes(gf_multiply(byte, weight) for byte in share))
    return functools.reduce(xor, terms)


# ---- Ed25519 (RFC 8032), on the same curve ----

def decode_edwards(data: bytes) -> Point:
    """RFC 8032, 5.1.3."""
    sign, y = divmod(little(data), 2**255)
    square, x = sqrt_ratio((y * y - 1) % P, (D * y * y + 1) % P)
    check(len(data) == 32 and y < P and square and (x or not sign))
    x = P - x if sign else x
    return x, y, 1, x * y % P


def same_edwards(p: Point, q: Point) -> bool:
    return all((p[i] * q[2] - q[i] * p[2]) % P == 0 for i in (0, 1))


BASE = decode_edwards(b"\x58" + b"\x66" * 31)  # Also the generator of ristretto255.


def is_key_pair(private: bytes, public: bytes) -> bool:
    """RFC 8032, 5.1.5."""
    scalar = little(hashlib.sha512(private).digest()) & (2**254 - 8) | 2**254
    return same_edwards(multiply(scalar, BASE), decode_edwards(public))


def is_signed(public: bytes, message: bytes, signature: bytes) -> bool:
    """RFC 8032, 5.1.7."""
    r, s = signature[:32], little(signature[32:])
    challenge = little(hashlib.sha512(r + public + message).digest()) % ORDER
    expected = add(decode_edwards(r), multiply(challenge, decode_edwards(public)))
    return len(signature) == 64 and s < ORDER and same_edwards(multiply(8 * s, BASE), multiply(8, expected))


# ---- ML-KEM-768 (FIPS 203): decapsulation from a seed ----

Q = 3329
Polynomial = list[int]
# 4.3: the NTT of a polynomial is its remainders modulo X^2 - root, for each of these roots.
ROOTS = [pow(17, 2 * int(f"{i:07b}"[::-1], 2) + 1, Q) for i in range(128)]


@functools.cache
def ntt_matrix(inverse: bool) -> list[list[int]]:
    if inverse:
        return [[pow(128 * pow(root, power, Q), -1, Q) for root in ROOTS] for power in range(128)]
    return [[pow(root, power, Q) for power in range(128)] for root in ROOTS]


def ntt(f: Polynomial, inverse: bool = False) -> Polynomial:
    """By its definition: the even and the odd coefficients are each evaluated at every root."""
    return [sum(map(int.__mul__, row, half)) % Q for row in ntt_matrix(inverse) for half in (f[::2], f[1::2])]


def plus(*terms: Polynomial) -> Polynomial:
    return [sum(column) % Q for column in zip(*terms)]


def dot(left: Iterable[Polynomial], right: Iterable[Polynomial]) -> Polynomial:
    """The inner product of two vectors of NTTs (4.3.1)."""
    return plus(*([value for a, b, c, d, root in zip(f[::2], f[1::2], g[::2], g[1::2], ROOTS)
                   for value in (a * c + b * d * root, a * d + b * c)] for f, g in zip(left, right)))


def unpack(data: bytes, bits: int) -> list[int]:
    number = little(data)
    return [(number >> at) % 2**bits for at in range(0, 8 * len(data), bits)]


def pack(f: Polynomial, bits: int) -> bytes:
    return sum(value << bits * i for i, value in enumerate(f)).to_bytes(32 * bits, "little")


def compress(f: Polynomial, bits: int) -> bytes:
    return pack([((value << bits) + Q // 2) // Q % 2**bits for value in f], bits)


def decompress(data: bytes, bits: int) -> Polynomial:
    return [(value * Q + 2**(bits - 1)) >> bits for value in unpack(data, bits)]


def noise(seed: bytes, number: int) -> Polynomial:
    """Algorithm 8, with eta = 2."""
    draws = unpack(hashlib.shake_256(seed + bytes([number])).digest(128), 4)
    return [(x & 1) + (x >> 1 & 1) - (x >> 2 & 1) - (x >> 3) for x in draws]


def ml_kem_decapsulate(seed: bytes, ciphertext: bytes) -> bytes:
    """Algorithms 13 to 16 and 18, for the seed d || z. 840 bytes suffice for each entry of the matrix (appendix B)."""
    rho, sigma = struct.unpack("32s32s", hashlib.sha3_512(seed[:32] + b"\x03").digest())
    matrix = [[[x for x in unpack(hashlib.shake_128(rho + bytes([j, i])).digest(840), 12) if x < Q][:256]
               for j in range(3)] for i in range(3)]
    secret = [ntt(noise(sigma, i)) for i in range(3)]
    public = [plus(dot(row, secret), ntt(noise(sigma, 3 + i))) for i, row in enumerate(matrix)]
    mask = ntt(dot(secret, [ntt(decompress(ciphertext[at:at + 320], 10)) for at in (0, 320, 640)]), inverse=True)
    message = compress(plus(decompress(ciphertext[960:], 4), [-value for value in mask]), 1)
    key_hash = hashlib.sha3_256(b"".join(pack(f, 12) for f in public) + rho).digest()
    shared, coins = struct.unpack("32s32s", hashlib.sha3_512(message + key_hash).digest())
    y = [ntt(noise(coins, i)) for i in range(3)]
    u = [plus(ntt(dot(column, y), inverse=True), noise(coins, 3 + i)) for i, column in enumerate(zip(*matrix))]
    v = plus(ntt(dot(public, y), inverse=True), noise(coins, 6), decompress(message, 1))
    again = b"".join(compress(f, 10) for f in u) + compress(v, 4)
    return shared if again == ciphertext else hashlib.shake_256(seed[32:] + ciphertext).digest(32)


# ---- X25519 (RFC 7748), and HPKE (RFC 9180) with the hybrid of both ----

def x25519(private: bytes, public: bytes) -> bytes:
    """A Montgomery ladder over the multiples n and n + 1, each as a fraction."""
    u = little(public) % 2**255
    ladder = [(1, 0), (u, 1)]
    for bit in map(int, f"{little(private) & (2**254 - 8) | 2**254:b}"):
        (x, z), (other_x, other_z) = ladder[bit], ladder[1 - bit]
        ladder[bit] = (x * x - z * z)**2 % P, 4 * x * z * (x * x + 486662 * x * z + z * z) % P
        ladder[1 - bit] = (x * other_x - z * other_z)**2 % P, u * (x * other_z - z * other_x)**2 % P
    return (ladder[0][0] * pow(ladder[0][1], P - 2, P) % P).to_bytes(32, "little")


def hpke_open(identity: bytes, encapsulated: bytes, sealed: bytes, info: bytes) -> bytes:
    """Follows "Rescue sheets". Raises ValueError for another identity's message."""
    seed, private = struct.unpack("64s32s", hashlib.shake_256(identity).digest(96))
    ciphertext, point = struct.unpack("1088s32s", encapsulated)
    shared = hashlib.sha3_256(ml_kem_decapsulate(seed, ciphertext) + x25519(private, point) + point
                              + x25519(private, b"\x09") + bytes.fromhex("5c2e2f2f5e5c")).digest()
    suite = b"HPKE-v1HPKE" + bytes.fromhex("647a00010003")
    mac = functools.partial(hmac.digest, digest="sha256")
    context = b"\0" + mac(b"", suite + b"psk_id_hash") + mac(b"", suite + b"info_hash" + info)
    key, nonce = (mac(mac(shared, suite + b"secret"), bytes([0, size]) + suite + label + context + b"\x01")[:size]
                  for label, size in ((b"key", 32), (b"base_nonce", 12)))
    return decrypt(key, nonce, sealed)


# ---- Bech32 (BIP-173) and Bech32m (BIP-350) ----

def unbech32(prefix: str, text: str, constant: int) -> bytes:
    """Decodes what follows the separator, in upper case."""
    values, checksum = ["QPZRY9X8GF2TVDW0S3JN54KHCE6MUA7L".index(char) for char in text], 1
    for value in [*(ord(char) >> 5 for char in prefix), 0, *(ord(char) & 31 for char in prefix), *values]:
        top, checksum = divmod(checksum << 5 | value, 2**30)
        for bit, generator in enumerate((0x3B6A57B2, 0x26508E6D, 0x1EA119FA, 0x3D4233DD, 0x2A1462B3)):
            checksum ^= generator * (top >> bit & 1)
    check(checksum == constant)
    bits = "".join(f"{value:05b}" for value in values[:-6])
    return bytes(int(byte, 2) for byte in re.findall(".{8}", bits))


# ---- "Normalisation" ----

SPACES = "\t\n\v\f\r \xa0\u1680\u2028\u2029\u202f\u205f\u3000" + "".join(map(chr, range(0x2000, 0x200B)))
WHITE = SPACES + "\x85"  # Unicode's white space.
BLANK = SPACES + "\ufeff"  # ECMAScript's \s. Python's differs from both.


@functools.cache
def table(name: str) -> list[str]:
    return TABLES.split(f"\n${name}\n")[1].split("\n$")[0].split()


def character(code: str) -> str:
    return chr(int(code, 16))


@functools.cache
def mapping(name: str) -> dict[str, str]:
    return {character(key): value for key, value in (entry.split("=") for entry in table(name))}


@functools.cache
def characters(name: str) -> set[str]:
    ranges = (entry.split("-") for entry in table(name))
    return {chr(code) for ends in ranges for code in range(int(ends[0], 16), int(ends[-1], 16) + 1)}


def among(text: str, *categories: str) -> str:
    r"""The characters of `text` in these general categories. It stands in for \p{...}, which `re` lacks."""
    return "".join(c for c in text if unicodedata.category(c).startswith(categories))


def replace(text: str, *rules: tuple[str, str]) -> str:
    for pattern, replacement in rules:
        text = re.sub(pattern, replacement, text, flags=re.DOTALL)
    return text


def utf16_length(text: str) -> int:
    return len(text.encode("utf-16-le", "surrogatepass")) // 2


def is_significant(before: str, char: str, after: str) -> bool:
    """Step 1 of "Passphrases"."""
    pictures = characters("pictographic")
    if char in "\u200c\u200d":
        joins = before in pictures or before in characters("arabicScript") or "\U0001f3fb" <= before <= "\U0001f3ff"
        return bool((joins or among(before, "M")) and (after in pictures or among(after, "L")))
    if char == "\ufe0f":
        return before in pictures or after == "\u20e3"
    return char not in characters("ignorable")


def normalize_passphrase(text: str) -> str:
    previous = None
    while text != previous:
        previous = text
        text = "".join(itertools.compress(text, map(is_significant, " " + text, text, text[1:] + " ")))
        text = replace(text, (f"[\t{among(text, 'Zs')}]", " "), ("[\u2018-\u201b]", "'"), ("[\u201c-\u201f]", '"'),
                       ("[\u2010-\u2015\u2212]", "-"))
        text = re.sub("[\u2026\ufb00-\ufb06]", lambda match: normalize("NFKC", match[0]), text)
        text = normalize("NFC", text.strip(BLANK))
    return text


@functools.cache
def mark_folding() -> dict[int, str]:
    marks = {ord(mark): character(code) for mark, code in mapping("marks").items()}
    return marks | {ord(zero) + digit: str(digit) for zero in characters("zeros") for digit in range(10)}


def fold_case(text: str) -> str:
    ignorable = characters("ignorable")
    text = "".join(c for c in text if c not in ignorable)
    for _ in range(2):
        text = "".join(c for c in normalize("NFKD", text) if c not in ignorable).casefold()
    return normalize("NFKC", text)


def drop_typed_extras(text: str) -> str:
    text = re.sub(f"i[\u0307{among(text, 'M')}]+", lambda match: match[0].replace("\u0307", ""), text)
    return replace(text, ("-{2,}", "-"), (" +(?=[.,;:!?])", ""), ("(?<=[,;:!?])(?=[^ .,;:!?])", " "),
                   (r"\.+(?=[ ,;:!?]|\Z)", "")).strip(BLANK)


def fold_further_marks(text: str) -> str:
    """Step 8 of "Memorable information"."""
    folded = re.sub(r"([\u1200-\u135a][0-9 ]*)::|([\u0900-\u0b7f][0-9 ]*)\|+", r"\1\2 ", text)
    folded = folded.translate({ord(mark): character(code) for mark, code in mapping("furtherMarks").items()})
    return text if folded == text else drop_typed_extras(re.sub(" +", " ", folded)) or text


def normalize_memorable(text: str, early: bool = False) -> str:
    """Follows "Memorable information": memorable-2, or memorable-1 if `early`."""
    require(utf16_length(text) <= 8192, "MEMORABLE_TOO_LONG")
    if not early:
        text = re.sub("(?<=[\xab\u2039])[\xa0\u2009\u202f]|[\xa0\u2009\u202f](?=[\xbb\u203a])", "", text)
    text = re.sub(f"[{WHITE}]+", " ", text)
    require(not among(text, "Cc"), "MEMORABLE_CONTROL_CHARACTER")
    require(not among(text, "Cs"), "MEMORABLE_MALFORMED")  # Cn passes: it may just be newer than this Python.
    marks = mark_folding()
    text = fold_case(text) if early else fold_case(normalize("NFC", text).translate(marks)).translate(marks)
    text = re.sub(f"[{WHITE}]+", " ", text).strip(BLANK)
    if not early:
        text = normalize("NFKC", drop_typed_extras(text))
        require(len(text.encode()) <= 1024, "MEMORABLE_TOO_LONG")
    require(text, "MEMORABLE_EMPTY")
    return text


def bare_words(text: str) -> str | None:
    """Follows "Generated phrases". Returns None if the text is not one."""
    words, checksum = [], 1
    for run in "".join(among(c, "L", "M") or " " for c in normalize("NFKC", text)).split():
        start = re.sub("[\u0300-\u036f]", "", normalize("NFKD", run.lower()))
        word = next((word for word in table("bip39") if word[:max(4, len(start))] == start), None)
        if word is None:
            return None
        words.append(word)
        checksum = checksum << 1 ^ (0x805 if checksum >= 1024 else 0) ^ table("bip39").index(word)
    return " ".join(words) if len(words) == 8 and checksum == 0 else None


def parse_mrz(text: str) -> tuple[str, str] | None:
    """Follows "Machine-readable lines" (ICAO Doc 9303). Returns None if the text is not one."""
    text = "".join(c for c in text if not among(c, "Cf"))
    text = replace(text.upper(), ("\xab", "<<"), ("\uff1c", "<"), ("[^\0-\uffff]", "??"))  # Two UTF-16 units.
    units = re.findall(f"[^{WHITE}][{WHITE}]*", text)  # Each keeps the white space that follows it.
    units = {88: units[:44], 72: units[:36], 90: units[-30:]}.get(len(units), units)
    line = "".join(unit[0] for unit in units)
    if "<<" not in line or not re.fullmatch("[A-Z<]+", line):
        return None
    known = line[2:5] in table("states")
    if line.startswith("P<") or (known and line[0] in "PVIAC"):
        if len(line) in (44, 36) or (known and re.match("P[<PDSMT]", line)):
            line, units = line[5:], units[5:]
        else:
            require(line[1] != "<" or len(line) == 30, "MRZ_MALFORMED")
    require(line.rstrip("<") and not re.search(f"[A-Z][{WHITE}]+[A-Z]", "".join(units)), "MRZ_MALFORMED")
    surname, _, given = line.replace("<", " ").partition("  ")
    return " ".join(surname.split()), " ".join(given.split())


def look_up_letter(char: str, language: str | None, first: bool, last: bool) -> tuple[str, str]:
    """Steps 2 to 4 of "Transliteration". Returns the output and the script."""
    sources = [("latin", "Latin")]
    if first and language == "uk":
        sources.append(("ukrainianInitials", "Cyrillic"))
    if language:
        sources.append((f"cyrillic-{language}", "Cyrillic"))
    rest = char
    while rest:
        if re.fullmatch("[A-Z]", rest):
            return rest, "Latin"
        if rest == "\u0629":
            return "XAH" if last else "XTA", "Arabic"
        for name, script in [*sources, ("cyrillic", "Cyrillic"), ("arabic", "Arabic")]:
            if rest in mapping(name):
                return mapping(name)[rest], script
        rest = normalize("NFC", normalize("NFD", rest)[:-1])
    raise OpenError("SCRIPT_NOT_SUPPORTED" if among(char, "L", "M") else "IDENTITY_MALFORMED")


def transliterate(component: str, language: str | None) -> tuple[str, set[str]]:
    """Step 7 of "Names". Returns the word and its script, if it has one."""
    text = re.sub("[`\xb4\u02b9-\u02bf\u02c8\u02ca\u02cb]", "", component)
    text = normalize("NFC", "".join(c for c in text if not among(c, "P", "Cf")))
    word, output, scripts = "", "", set()
    for i, char in enumerate(text):
        if char == "\u0651":  # The Arabic shadda doubles a letter.
            word += output
        elif char not in characters("removableMarks"):
            output, script = look_up_letter(char, language, i == 0, all(among(c, "M") for c in text[i + 1:]))
            word += output
            scripts.add(script)
            require(len(scripts) == 1, "SCRIPT_NOT_SUPPORTED")
    return word, scripts


@functools.cache
def rewrites(name: str) -> list[tuple[str, str]]:
    rules = (re.sub(r"\{(\w+)\}", lambda match: character(match[1]), rule).replace("_", " ") for rule in table(name))
    return [(pattern, result.replace("$", "\\")) for pattern, result in (rule.split(">") for rule in rules)]


def own_words(component: str) -> tuple[list[str], str] | None:
    """Follows "Other scripts". Returns the words and their script."""
    text = re.sub("['`\xb4\u02b9-\u02bf\u05f3\u2018\u2019]", "", component)
    text = normalize("NFD", "".join(" " if among(c, "P") else c for c in text if not among(c, "Cf")))
    for entry in table("ownShifts"):
        first, last, target = (int(code, 16) for code in re.split("[-=]", entry))
        text = text.translate({code: code - first + target for code in range(first, last + 1)})
    words = re.findall("[^ ]+", normalize("NFC", replace(text, *rewrites("ownRewrites"))))
    for script, ranges in (entry.split("=") for entry in table("ownLetters")):
        letters = re.sub(r"(\w+),?", lambda match: character(match[1]), ranges)
        if re.fullmatch(f"[{letters}]+", "".join(words)) and not any(among(word[0], "M") for word in words):
            return words, script.title()
    return None


def fold_word(word: str) -> str:
    return replace(word, ("A[AE]+", "A"), ("OE+", "O"), ("U(E|XX)+", "U"), ("N(XX)+", "N"), ("DJ+", "D"))


def capitalize(text: str) -> str:
    return normalize("NFC", normalize("NFC", text).upper())


def remove_other_names(text: str, other_surnames: bool) -> str:
    """Step 5 of "Names"."""
    def clause(name: str) -> str:
        markers = "|".join(table(name)).replace("_", " ").replace(r"\s", f"[{BLANK}]")
        return f"(?<![^{BLANK},;])({markers})(?=[{BLANK}:]).*"

    text = replace(text, (r"\([^)]*\)?|\[[^\]]*\]?|\uff08[^\uff09]*\uff09?", " "), (clause("otherName"), " "))
    if other_surnames and (letters := among(text, "L")):
        if match := re.compile(clause("otherSurname")).search(text, text.index(letters[0]) + 1):
            return text[:match.start()]
    return text


def name_words(text: str, language: str | None, early: bool, other_surnames: bool) -> tuple[list[str], list[str]]:
    """Steps 4 to 8 of "Names". Returns one field's names and titles."""
    text = capitalize("".join(normalize("NFKC", c) if among(c, "L", "Nl") and c not in mapping("latin") else c
                              for c in capitalize(text)))
    if not early:
        text = remove_other_names(text, other_surnames)
    names, titles, scripts = [], [], set()
    for component in re.split(f"[{WHITE}{re.escape(among(text, 'Pd'))},<\u2212\u060c\u3001\uff0c\uff1c]", text):
        try:
            word, script = transliterate(component, language)
        except OpenError:
            if early or not (own := own_words(component)):
                raise
            names += map(fold_word, own[0])
            scripts.add(own[1])
            continue
        folded = fold_word(word)
        if word and early:
            names.append(replace(word, ("N(XX)+", "N"), ("U(XX)+", "UE")))
        elif folded in table("titles") or (component.endswith(".") and component.rstrip(".") in table("dottedTitles")):
            titles.append(folded)
        elif word and folded not in table("placeholders"):
            names.append(folded)
            scripts |= script
    require(len(scripts) <= 1, "SCRIPT_NOT_SUPPORTED")
    return names, titles


def ascii_digits(text: str) -> str:
    return re.sub(r"\d", lambda digit: str(int(digit[0])), text)


def plain_date(text: str) -> str:
    return "".join({"Cf": "", "Pd": "-"}.get(unicodedata.category(c), c) for c in ascii_digits(text))


def normalize_identity(identity: Json, early: bool = False) -> str:
    """Follows "Names", given surname, givenNames, dateOfBirth and optionally cyrillicLanguage."""
    members = ("surname", "givenNames", "dateOfBirth", "cyrillicLanguage")
    require(identity.keys() <= set(members), "IDENTITY_MALFORMED", f"the only members allowed are {', '.join(members)}")
    surname, given = identity.get("surname", ""), identity.get("givenNames", "")
    language = identity.get("cyrillicLanguage") or None
    require(language in (None, "be", "bg", "mk", "sr", "uk"), "IDENTITY_MALFORMED", "unknown Cyrillic language")
    require(all(isinstance(text, str) and utf16_length(text) <= 200 for text in (surname, given)), "IDENTITY_MALFORMED")
    if not early and (fields := parse_mrz(surname) or parse_mrz(given)):
        require(surname == given or not surname.strip(BLANK) or not given.strip(BLANK), "MRZ_MALFORMED")
        surname, given = fields
    names, titles = name_words(surname, language, early, other_surnames=bool(given.strip(BLANK)))
    more_names, more_titles = name_words(given, language, early, other_surnames=False)
    with failing_as("IDENTITY_DATE_INVALID"):
        date = re.sub("-[Xx]{2}", "-01", plain_date(identity["dateOfBirth"]))
        check(re.fullmatch("[0-9]{4}-[0-9]{2}-[0-9]{2}", date) and datetime.date.fromisoformat(date).year >= 1850)
    words = sorted(names + more_names or titles + more_titles)
    result = f"v{1 if early else 2}|{' '.join(words)}|{date}"
    require(words and (early or len(result.encode()) <= 900), "IDENTITY_MALFORMED")
    return result


def spellings(identity: Json) -> list[str]:
    """Follows "Other spellings". Returns canonical identities, beginning with the one entered."""
    found = [normalize_identity(identity)]
    for style in table("styles"):
        rules = [(f"[{BLANK}]+", " ")] + [rule for habit in style.split(",") for rule in rewrites(f"habit-{habit}")]
        fields = {name: replace(normalize("NFC", identity.get(name, "")), *rules).strip(" ")
                  for name in ("surname", "givenNames")}
        with contextlib.suppress(OpenError):  # A spelling that is refused cannot have been enrolled.
            found.append(normalize_identity(identity | fields))
    return list(dict.fromkeys(found))


# ---- "The file": each layer is an iterator of chunks, so no file is ever held whole ----

CHUNK, MAX_LINE = 65536, 64 * 2**20
AGE, ARMOR, PLAIN = b"age-encryption.org/v1\n", b"-----BEGIN AGE ENCRYPTED FILE-----", b'{"wardkeep":"share-file"'
UTF16_MARKS = (codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)


class ChunkStream(io.RawIOBase):
    """Lets io.BufferedReader read from an iterator."""

    def __init__(self, chunks: Iterable[bytes]) -> None:
        self.chunks, self.rest = filter(None, chunks), b""

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        data = self.rest or next(self.chunks, b"")
        data, self.rest = data[:len(buffer)], data[len(buffer):]
        buffer[:len(data)] = data
        return len(data)


def remove_armor(chunks: Iterable[bytes]) -> Iterator[bytes]:
    """Decodes base64 up to the dashes of the END line. age itself detects a missing end."""
    pending = b""
    for chunk in chunks:
        text, end, _ = chunk.partition(b"-")
        pending += b"".join(text.split())
        whole = len(pending) // 4 * 4
        yield base64.b64decode(pending[:whole], validate=True)
        pending = pending[whole:]
        if end:
            return


def passphrase_forms(entered: Sequence[str]) -> list[str]:
    """The forms that "Encryption" lists, without repeats."""
    normal = [normalize_passphrase(text) for text in entered]
    ended = [text + end for end in ("\n", "\r\n") for text in normal]
    cut = [re.sub(end, "", text) for end in (r"\r?\n\Z", r"(?s)[\r\n].*") for text in entered]
    return list(dict.fromkeys([*normal, *entered, *ended, *cut]))


def unwrap_file_key(salt: bytes, work: int, wrapped: bytes, passphrases: Iterable[str]) -> bytes:
    code = "PASSPHRASE_MISSING"
    for passphrase in passphrases:
        with failing_as("SCRYPT_UNAVAILABLE"):
            key = hashlib.scrypt(passphrase.encode(errors="replace"), salt=b"age-encryption.org/v1/scrypt" + salt,
                                 n=2**work, r=8, p=1, maxmem=2**31 - 1, dklen=32)
        with contextlib.suppress(ValueError):
            return decrypt(key, bytes(12), wrapped)
        code = "PASSPHRASE_WRONG"
    raise OpenError(code)


Sheet = tuple[bytes, bytes]  # The age identity, and the root key's fingerprint.


def parse_sheet(text: str, name: str) -> Sheet:
    """Follows "Rescue sheets"."""
    text = re.sub(r"(?im)^[#> \t]*(guardian|storage|made)[ \t]*:.*", "", re.sub("[\r\u2028\u2029]", "\n", text))
    title = re.search(r"(?i)rescue\s+sheet\W+format\s+([0-9]{1,6})", text)
    require(not title or int(title[1]) <= 1, "RESCUE_SHEET_NEWER", name)
    text = re.sub("[^A-Z0-9]", "", normalize("NFKD", ascii_digits(text)).upper())

    def read(what: str, pattern: str, prefix: str, constant: int) -> bytes:
        with failing_as("RESCUE_SHEET_INVALID", f"the {what} of {name}"):
            (code,) = {found.translate(str.maketrans("OI1B", "0LL8")) for found in re.findall(pattern, text)}
            return unbech32(prefix, code, constant)

    return (read("key", "AGESECRETKEYPQ[1IL](.{58})", "age-secret-key-pq-", 1),
            read("fingerprint", "WKR[O0]{2}T[1IL](.{32})", "wkroot", 0x2BC830A3))


@dataclass(repr=False)
class Keys:
    """What may open one file. `fingerprint` is that of the sheet that did."""

    passphrases: Iterable[str]
    sheets: Callable[[], list[Sheet]]
    fingerprint: bytes | None = None

    def unwrap(self, stanzas: str) -> bytes:
        if match := re.fullmatch(r"-> scrypt (\S{22}) ([1-9]|1[0-9]|20)\n(\S{43})\n", stanzas):
            return unwrap_file_key(unbase64(match[1]), int(match[2]), unbase64(match[3]), self.passphrases)
        check(hybrids := re.findall(r"-> mlkem768x25519 (\S{1494})\n(\S{43})\n", stanzas))
        for (identity, fingerprint), (share, wrapped) in itertools.product(self.sheets(), hybrids):
            with contextlib.suppress(ValueError):
                file_key = hpke_open(identity, unbase64(share), unbase64(wrapped), b"age-encryption.org/mlkem768x25519")
                self.fingerprint = fingerprint
                return file_key
        raise OpenError("RESCUE_SHEET_WRONG" if self.sheets() else "RESCUE_SHEET_MISSING")


def decrypt_age(chunks: Iterable[bytes], keys: Keys) -> Iterator[bytes]:
    """age v1 (c2sp.org/age) for a passphrase or a rescue sheet."""
    stream = io.BufferedReader(ChunkStream(chunks))
    header = b""
    while b"\n---" not in header and (line := stream.readline(2048)):
        header += line
        check(len(header) <= 16384)
    nonce = stream.read(16)
    require(len(nonce) == 16, "SHARE_FILE_TRUNCATED")
    match = re.fullmatch(r"(.+\n((?s:.+))---) (\S{43})\n", header.decode())
    if not match:
        raise OpenError("SHARE_FILE_ALTERED")
    signed, stanzas, mac = match.groups()
    file_key = keys.unwrap(stanzas)
    check(hmac.digest(hkdf(file_key, b"", "header", "sha256"), signed.encode(), "sha256") == unbase64(mac))
    key, number, last = hkdf(file_key, nonce, "payload", "sha256"), 0, False
    while not last:
        sealed, last = stream.read(CHUNK + 16), not stream.peek(1)
        with failing_as("SHARE_FILE_TRUNCATED" if last else "SHARE_FILE_ALTERED"):
            yield decrypt(key, number.to_bytes(11, "big") + bytes([last]), sealed)
        number += 1


def read_chunks(path: str) -> Iterator[bytes]:
    with open(path, "rb") as file:
        while chunk := file.read(CHUNK):
            yield chunk
            if file.seekable() and file.tell() % (256 * CHUNK) == 0:
                say(f"Reading: {file.tell() >> 20} MiB", end="\r")


def read_content(path: str, keys: Keys) -> Iterator[bytes]:
    chunks = read_chunks(path)
    start = next(chunks, b"")
    if start.startswith(UTF16_MARKS):
        chunks = map(str.encode, codecs.iterdecode(itertools.chain([start], chunks), "utf-16", "replace"))
        start = next(chunks, b"")
    start = start.removeprefix(codecs.BOM_UTF8).lstrip(b" \t\r\n")
    while len(start) < len(ARMOR) and (more := next(chunks, b"")):
        start = (start + more).lstrip(b" \t\r\n")
    require(start.startswith((AGE, ARMOR, PLAIN)), "SHARE_FILE_UNKNOWN")
    chunks = itertools.chain([start.removeprefix(ARMOR)], chunks)
    if start.startswith(ARMOR):
        chunks = remove_armor(chunks)
    return chunks if start.startswith(PLAIN) else decrypt_age(chunks, keys)


def read_lines(chunks: Iterable[bytes]) -> Iterator[Any]:
    """Follows "Lines": yields every value but the last, against which it verifies the others."""
    stream, digest, rows = io.BufferedReader(ChunkStream(chunks), CHUNK), hashlib.sha256(), 0
    require(stream.peek(len(PLAIN)).startswith(PLAIN), "SHARE_FILE_UNKNOWN")
    while line := stream.readline(MAX_LINE + 3):
        check(len(line) <= MAX_LINE + 2)  # The limit, and CR LF.
        with failing_as("SHARE_FILE_ALTERED" if line.endswith(b"\n") else "SHARE_FILE_TRUNCATED"):
            if not (line := line.rstrip(b" \r\n")):
                continue
            value = json.loads(line)
        if isinstance(value, dict) and value.keys() >= {"rows", "digest"}:
            check(value["rows"] == rows and unbase64(value["digest"]) == digest.digest())
            check(all(rest.isspace() for rest in iter(lambda: stream.read(CHUNK), b"")))
            return
        digest.update(line + b"\n")
        rows += isinstance(value, list)
        yield value
    raise OpenError("SHARE_FILE_TRUNCATED")


def read_rows(lines: Iterable[Any]) -> Iterator[tuple[str, Json]]:
    heading: Json = {}
    for line in lines:
        if isinstance(line, dict):
            heading = line
        else:
            check(isinstance(line, list) and len(line) == len(heading["columns"]))
            yield heading["table"], {column: line[i] for i, column in enumerate(heading["columns"])}


@dataclass(repr=False)
class ShareFile:
    """What one guardian's file holds about one owner. Dictionaries are by manifest id, `renewals` by backup id."""

    name: str
    early: bool
    federation: str
    epoch: int
    index: int
    threshold: int
    created_at: int
    storage_key: bytes = b""
    names: list[str] = field(default_factory=list)  # The canonical identities that were looked up.
    rows: dict[str, Json] = field(default_factory=dict)
    renewals: dict[str, int] = field(default_factory=dict)
    overrides: list[Json] = field(default_factory=list)
    epoch_parts: dict[str, str] = field(default_factory=dict)
    sealed_parts: dict[str, dict[str, str]] = field(default_factory=dict)
    payloads: dict[str, str] = field(default_factory=dict)


def read_share_file(path: str, keys: Keys, identity: Json) -> ShareFile:
    """Follows "Rows" and "The early format"."""
    lines = read_lines(read_content(path, keys))
    header = next(lines)
    require(header["format"] in (1, 1001), "SHARE_FILE_NEWER")
    require(place := header["place"], "SHARE_UNFIT")
    numbers = [place[name] for name in ("epoch", "index", "recoverThreshold")] + [header["createdAt"]]
    check(all(isinstance(number, int) and number > 0 for number in numbers))
    file = ShareFile(path, header["format"] == 1001, place["federationId"], *numbers)
    root_key, federation_id = unbase64(next(lines, {"rootKey": ""})["rootKey"]), unbase64(file.federation)
    check(len(root_key) == len(federation_id) == 32)
    fingerprint = hashlib.sha256(b"wardkeep/v1/root-key-fingerprint" + root_key).digest()[:16]
    require(keys.fingerprint in (None, fingerprint), "SHARE_FILE_FORGED")
    say(f"{path}: made {format_time(file.created_at)} by {header['guardian']} of {place['federation']}; epoch "
        f"{file.epoch}, which needs {file.threshold} guardians{'; matches its rescue sheet' * bool(keys.fingerprint)}")
    file.names = [normalize_identity(identity, early=True)] if file.early else spellings(identity)
    lookup_ids = (argon2id(name.encode(), federation_id, 65536, 3, 4, 32) for name in file.names)
    tags = {hmac.digest(hkdf(root_key, b"", "wardkeep/1/root/lookup"), each, "sha256") for each in lookup_ids}
    key_row: Json = {}
    for name, row in read_rows(lines):
        version, current = row.get("manifest_id", ""), file.early or row.get("epoch") == file.epoch
        if name == "node_keys" and (file.early or (current and row["kind"] == "storage")):
            key_row = row
        elif name == "statements" and row["type"] == "commit":
            number = re.search('"backupVersion":([0-9]+)', row["text"])
            if number and int(number[1]) > file.renewals.get(row["backup_id"], 1):
                file.renewals[row["backup_id"]] = int(number[1])
        elif name == "owner_key_overrides":
            file.overrides.append(row)
        elif name == "backups" and unbase64(row["lookup_tag"] or "") in tags:
            file.rows[version] = row
            if file.early:
                file.epoch_parts[version] = row["epoch_part"]
        elif version not in file.rows:
            continue
        elif name == "epoch_parts" and current:
            file.epoch_parts[version] = row["text"]
        elif name == "backup_parts" and current:
            file.sealed_parts.setdefault(version, {})[row["path"]] = row["sealed"]
        elif name == "payloads":
            file.payloads[version] = sys.intern(row["content"] or "")  # Equal copies share their memory.
    own = {row.get("backup_id") for row in file.rows.values()}
    file.renewals = {backup: number for backup, number in file.renewals.items() if backup in own}
    with failing_as("SHARE_UNFIT"):
        context = "wardkeep/1/node-key/storage/" + ("1" if file.early else f"{file.epoch}/{key_row['generation']}")
        wrapping_key = hkdf(root_key, b"", "wardkeep/1/root/node-keys")
        file.storage_key = open_box(wrapping_key, unbase64(key_row["wrapped"]), context.encode())
    return file


def lacking(files: list[ShareFile]) -> int:
    """How many more guardians' files the best set needs. Several files of one guardian count once."""
    sets: dict[tuple[bool, str, int, int], set[int]] = {}
    for file in files:
        sets.setdefault((file.early, file.federation, file.epoch, file.threshold), set()).add(file.index)
    return min((max(0, threshold - len(indexes)) for (*_, threshold), indexes in sets.items()), default=1)


def read_share_files(paths: list[str], keys_for: Callable[[str], Keys], identity: Json) -> list[ShareFile]:
    """Follows "Sets of files": leaves out unusable files, as long as some set is complete."""
    files, errors, strays = [], [], []
    for path in paths:
        try:
            with failing_as("SHARE_FILE_ALTERED"):
                files.append(read_share_file(path, keys_for(path), identity))
            continue
        except OpenError as error:
            failure = OpenError(error.code, path)
        except OSError as error:
            failure = OpenError("FILE_ERROR", f"{path}: {error.strerror}")
        stray = failure.code == "SHARE_FILE_UNKNOWN" and not path.endswith(".wkshare")
        (strays if stray else errors).append(failure)
        say(f"Left out: {path} is not a share file." if stray else f"Left out: {failure}")
    if not lacking(files):
        return files
    if errors or (strays and not files):
        raise (errors + strays)[0]
    detail = f"guardians lacking: {lacking(files)}" if files else "no files"
    require(len({(file.federation, file.early) for file in files}) <= 1, "SHARES_OF_FEDERATIONS", detail)
    require(len({file.epoch for file in files}) <= 1, "SHARES_OF_EPOCHS", detail)
    require(len({file.index for file in files}) == len(files), "SHARES_ALIKE", detail)
    raise OpenError("SHARES_TOO_FEW", detail)


# ---- "Versions", "Shares", "Keys" and "The bundle" ----

PEDERSEN = hash_to_point(b"", b"wardkeep/2/pedersen-generator")
Share = tuple[int, int, int, bytes]  # k, s, b and the shard.


def find_manifest(files: list[ShareFile], version: str) -> Json | None:
    """Returns the body of the first copy that verifies."""
    for file in files:
        with contextlib.suppress(*MALFORMED):
            manifest = json.loads(file.rows[version]["manifest"])
            body, header = manifest["body"], manifest["body"]["header"]
            signed = b"wardkeep/1/manifest\n" + canonical(body)
            check(has_digest(signed, version) and body["federationId"] == file.federation)
            check(any(is_signed(unbase64(entry["key"]), signed, unbase64(entry["signature"]))
                      for entry in manifest["signatures"] if entry["key"] == header["ownerKey"]))
            check(list(map(type, (header["backupId"], header["backupVersion"], body["issuedAt"]))) == [str, int, int])
            return body
    return None


def commit(value: int, blinding: int = 0) -> bytes:
    return encode_point(add(multiply(value, BASE), multiply(blinding, PEDERSEN)))


def evaluate(commitments: list[str], index: int) -> bytes:
    """The committed polynomial at `index`, by Horner's rule."""
    total = NEUTRAL
    for commitment in reversed(commitments):
        total = add(multiply(index, total), decode_point(unbase64(commitment)))
    return encode_point(total)


def verify_share(file: ShareFile, version: str, header: Json, path: str) -> tuple[bytes, Share]:
    """Returns the file's commitments, in a comparable form, and its share."""
    blinded = header["suite"] == "wardkeep-2"
    context = f"wardkeep/1/at-rest/{file.epoch}/backup_parts/sealed/{version}/{path}{'/blinded' if blinded else ''}"
    data = open_box(file.storage_key, unbase64(file.sealed_parts[version][path]), context.encode())
    k, s, b, shard = little(data[:32]), little(data[32:64]), little(data[64:-73]), data[-73:]
    check(len(data) == (96 if blinded else 64) + 73 and max(k, s, b) < ORDER)
    record = json.loads(file.epoch_parts[version])
    part = record.get("part") or record["body"]
    check(part["manifestId"] == version)
    public = part["paths"][path]
    for name, expected in (("oprf", commit(k)), ("release", commit(s, b))):
        commitments = public[name + "Commitments"]
        check(len(commitments) == file.threshold and commitments[0] == header["paths"][path][name + "Key"])
        check(evaluate(commitments, file.index) == expected)
    check(any(entry["index"] == file.index and has_digest(shard, entry["digest"]) for entry in public["shardDigests"]))
    return canonical(public), (k, s, b, shard)


def combine_shares(holders: list[ShareFile], version: str, body: Json, path: str) -> tuple[int, int, int, bytes]:
    """Returns the latest epoch that has enough shares, the OPRF key k, the release secret s and the encrypted key E."""
    require(not lacking(holders), "BACKUP_INCOMPLETE")
    groups: dict[tuple[int, int, bytes], dict[int, Share]] = {}
    for file in holders:
        try:
            commitments, share = verify_share(file, version, body["header"], path)
            groups.setdefault((file.epoch, file.threshold, commitments), {})[file.index] = share
        except MALFORMED:
            say(f"Left out: {OpenError('SHARE_UNFIT', file.name)}")
    complete = [(epoch, group) for (epoch, threshold, _), group in groups.items() if len(group) >= threshold]
    require(complete, "SHARE_UNFIT")
    # More than t verified shares interpolate to the same values.
    epoch, chosen = max(complete, key=lambda entry: (entry[0], len(entry[1])))
    k = combine_scalars({index: share[0] for index, share in chosen.items()})
    s = combine_scalars({index: share[1] for index, share in chosen.items()})
    b = combine_scalars({index: share[2] for index, share in chosen.items()})
    encrypted_key = combine_bytes({shard[-1]: shard[:-1] for *_, shard in chosen.values()})
    lock = body["header"]["paths"][path]
    check(commit(k) == unbase64(lock["oprfKey"]) and commit(s, b) == unbase64(lock["releaseKey"]))
    check(has_digest(encrypted_key, body["encryptedKeyDigests"][path]))
    return epoch, k, s, encrypted_key


def parse_kdf(kdf: Json) -> tuple[int, int, int]:
    floor, ceiling = (dict(entry.split("=") for entry in table(name)) for name in ("kdfFloor", "kdfCeiling"))
    check(kdf["name"] == "argon2id")
    check(all(isinstance(kdf[name], int) and int(floor[name]) <= kdf[name] <= int(ceiling[name]) for name in floor))
    return kdf["memoryKib"], kdf["passes"], kdf["parallelism"]


WORDLESS = ("name", "quorum")


def unlock(lock: Json, path: str, oprf_key: int, file: ShareFile, ask_words: Callable[[], str]) -> bytes:
    """Returns seed || rwd for the words that yield the path's claim key."""
    salt, early = unbase64(lock["salt"]), file.early
    with failing_as("BACKUP_UNSUPPORTED"):
        check(lock["unlock"] in ("memorable", "phrase", *WORDLESS))
        check(lock["normalization"] == ("memorable-1" if early else "memorable-2"))
        costs = parse_kdf(lock["kdf"])
    if lock["unlock"] in WORDLESS:
        texts = file.names if lock["unlock"] == "name" else ["wardkeep/1/quorum"]
    else:
        require(entered := ask_words(), "MEMORABLE_MISSING")
        bare = bare_words(entered) if lock["unlock"] == "phrase" and not early else None
        texts = [text for text in (bare, entered) if text]
    for words in texts:
        text = normalize_memorable(words, early)
        if salt.startswith(b"wkm3"):
            text = fold_further_marks(text)
        stretched = argon2id(text.encode(), salt, *costs, 64)
        material = stretched[:32] + oprf(oprf_key, stretched[32:])
        if is_key_pair(hkdf(material, salt, f"wardkeep/1/claim-key/{path}"), unbase64(lock["claimKey"])):
            return material
    raise OpenError("BACKUP_DAMAGED" if lock["unlock"] == "name" else "WRONG_MEMORABLE")


def get_payload(files: list[ShareFile], version: str, expected: Json) -> bytes:
    for file in files:
        with contextlib.suppress(*MALFORMED):
            payload = unbase64(file.payloads[version])
            if len(payload) == expected["length"] and has_digest(payload, expected["digest"]):
                return payload
    raise OpenError("BACKUP_DAMAGED", "no file has its ciphertext intact")


def parse_bundle(padded: bytes) -> Json:
    marked = padded.rstrip(b"\0")
    exponent = len(marked).bit_length() - 1
    padding = -len(marked) % 2**(exponent - exponent.bit_length())  # The Padme scheme.
    check(marked.endswith(b"\x80") and len(padded) == len(marked) + padding)
    bundle = json.loads(marked[:-1])
    check(bundle["version"] == 1 and 1 <= len(bundle["secrets"]) <= 64)
    secrets: list[Json] = [{"label": str(entry["label"]), "kind": str(entry["kind"]), "bytes": unbase64(entry["bytes"])}
                           for entry in bundle["secrets"]]
    named = len(secrets) > 1 and secrets[-1]["kind"] == "wardkeep-label"
    return {"name": secrets.pop()["bytes"].decode(errors="replace") if named else None, "secrets": secrets}


def find_cautions(file: ShareFile, version: str, body: Json, epoch: int, held_at: int) -> dict[str, bool]:
    """Follows "Cautions", for one file."""
    backup, number, key = (body["header"][name] for name in ("backupId", "backupVersion", "ownerKey"))
    own, latest = file.rows.get(version, {}), max(number, file.renewals.get(backup, 1))
    last = [row for row in file.rows.values() if row["backup_id"] == backup and row["backup_version"] >= latest]
    overrides = [row for row in file.overrides if (row["backup_id"], row["owner_key"]) == (backup, key)]
    return {
        "replaced": latest > number,
        "deleted": any(row["status"] == "deleted" or (row["delete_at"] and row["status"] != "superseded")
                       for row in last),
        "discarded": latest == number and own.get("status") in ("superseded", "quarantined"),
        "disputed": any((row.get("since") or 0) < (own.get("committed_at") or body["issuedAt"]) for row in overrides),
        "absent": not own and file.created_at > held_at,
        "later-epoch": file.epoch > epoch,
    }


def open_version(
    files: list[ShareFile], version: str, body: Json, paths: list[str], ask_words: Callable[[], str]
) -> Json:
    """Opens it by the first path that fits. Damage may hide the right one, so it is reported before wrong words."""
    require(body["header"]["suite"] in ("wardkeep-1", "wardkeep-2") and paths, "BACKUP_UNSUPPORTED")
    errors = []
    for path in paths:
        try:
            with failing_as("BACKUP_DAMAGED"):
                return open_path(files, version, body, path, ask_words)
        except OpenError as error:
            errors.append(error)
    raise min(errors, key=lambda error: error.code == "WRONG_MEMORABLE")


def open_path(files: list[ShareFile], version: str, body: Json, path: str, ask_words: Callable[[], str]) -> Json:
    header, federation = body["header"], {"federationId": body["federationId"]}
    holders = [file for file in files if version in file.sealed_parts]
    epoch, k, s, encrypted_key = combine_shares(holders, version, body, path)
    lock = header["paths"][path]
    material, salt = unlock(lock, path, k, files[0], ask_words), unbase64(lock["salt"])
    core = {name: body[name] for name in ("header", "encryptedKeyDigests", "payload")}
    mac = hmac.digest(hkdf(material, salt, f"wardkeep/1/manifest-key/{path}"),
                      b"wardkeep/1/manifest-mac\n" + canonical(federation | {"core": core}), "sha256")
    check(mac == unbase64(body["macs"][path]))
    header_hash = hashlib.sha256(b"wardkeep/1/header\n" + canonical(federation | {"header": header})).digest()
    kek = hkdf(material + s.to_bytes(32, "little"), salt, f"wardkeep/1/kek/{path}")
    dek = open_box(kek, encrypted_key, f"wardkeep/1/E/{path}".encode() + header_hash)
    padded = open_box(dek, get_payload(files, version, body["payload"]), b"wardkeep/1/C" + header_hash)
    held_at = max(file.created_at for file in holders)
    shown = [(file.name, find_cautions(file, version, body, epoch, held_at)) for file in files if not file.early]
    cautions = [{"reason": reason, "files": names} for reason in CAUTIONS
                if (names := [name for name, reasons in shown if reasons[reason]])]
    return {"path": path, "unlock": lock["unlock"], "heldAt": held_at, "cautions": cautions, **parse_bundle(padded)}


def open_versions(files: list[ShareFile], ask_words: Callable[[], str]) -> tuple[list[Json], list[Json]]:
    """Follows "Versions", for the files of one federation and format."""
    bodies = {version: find_manifest(files, version) for version in {v for file in files for v in file.sealed_parts}}
    failed: list[Json] = [{"manifestId": v, "code": "BACKUP_DAMAGED"} for v, body in bodies.items() if not body]
    ordered = sorted((body["header"]["backupVersion"], body["issuedAt"], v, body) for v, body in bodies.items() if body)
    opened: list[Json] = []
    for number, issued_at, version, body in reversed(ordered):
        backup = body["header"]["backupId"]
        about = {"manifestId": version, "backupId": backup, "backupVersion": number, "issuedAt": issued_at}
        holders = [file for file in files if version in file.sealed_parts]
        about["files"] = [file.name for file in holders]
        about["unfinished"] = all(not file.early and file.rows[version]["status"] == "staged" for file in holders)
        newer = [other for other in opened
                 if other["backupId"] == backup and not (about["unfinished"] or other["unfinished"])
                 and all(caution["reason"] != "disputed" for caution in other["cautions"])]
        is_replaced = newer and not files[0].early
        if is_replaced and any(other["unlock"] not in WORDLESS for other in newer):
            continue
        try:
            with failing_as("BACKUP_DAMAGED"):
                locks = body["header"]["paths"]
                paths = [path for path in ("recovery", "inheritance") if locks.get(path)]
                worded = [path for path in paths if locks[path]["unlock"] not in WORDLESS]
                wordless = [path for path in paths
                            if path not in worded and (locks[path]["unlock"] == "name" or not is_replaced)]
                if is_replaced and not (wordless or (worded and ask_words())):
                    continue
                result = open_version(files, version, body, worded + wordless, ask_words)
            if (is_replaced and worded) or all(bytes_of(result) != bytes_of(other) for other in newer):
                opened.append(about | result)
        except OpenError as error:
            if not (is_replaced and error.code == "WRONG_MEMORABLE"):
                failed.append(about | {"code": error.code})
    return opened, failed


def bytes_of(version: Json) -> list[bytes]:
    return [secret["bytes"] for secret in version["secrets"]]


def recover(files: list[ShareFile], ask_words: Callable[[], str]) -> tuple[list[Json], list[Json]]:
    """Returns the versions that opened, and those that did not. Raises if none opened."""
    results = [open_versions([file for file in files if (file.federation, file.early) == kind], ask_words)
               for kind in sorted({(file.federation, file.early) for file in files})]
    opened, failed = ([version for result in results for version in result[side]] for side in (0, 1))
    erased = "this person's were erased, so ask for older files" if any(file.rows for file in files) else ""
    require(opened or failed, "BACKUP_NOT_FOUND", erased)
    for failure in failed:
        where = f", only in {', '.join(failure['files'])}" if failure["code"] == "BACKUP_INCOMPLETE" else ""
        say(f"Not opened: {OpenError(failure['code'], describe(failure) + where)}")
    if not opened:  # Of several reasons, give the one that is easiest to put right.
        codes = [failure["code"] for failure in failed]
        if {"WRONG_MEMORABLE", "BACKUP_INCOMPLETE"} <= set(codes):
            raise OpenError("WRONG_MEMORABLE", "or the words are those of a version that needs more or newer files")
        raise OpenError(max(codes, key=lambda code: ("MEMORABLE" in code, code != "BACKUP_INCOMPLETE")))
    return sorted(opened, key=lambda result: (result["unfinished"], -result["issuedAt"])), failed


def format_time(time: int) -> str:
    return f"{datetime.datetime(1970, 1, 1) + datetime.timedelta(milliseconds=time):%Y-%m-%d %H:%M} UTC"


def describe(version: Json) -> str:
    with contextlib.suppress(*MALFORMED):
        day = format_time(version["issuedAt"])
        return f"backup {version['backupId'][:8]}, version {version['backupVersion']} of {day}"
    return f"manifest {version['manifestId']}"


# ---- The command line ----

# How the files of word processors and browsers begin.
DOCUMENTS = ("{\\rtf", "<!doctype html", "<html", "<?xml", "%pdf-", "pk\x03\x04")
# What systems and editors leave in folders.
STRAY = re.compile(r"\..*|(eh)?thumbs\.db|desktop\.ini|lost\+found|__macosx|@eadir|\$recycle\.bin"
                   r"|system volume information|.*(~|\.bak|\.orig|\.swp|\.tmp)", re.IGNORECASE)


def list_files(path: Path) -> list[str]:
    """The path itself, or every file below a folder. Links to folders inside it are not followed."""
    if not path.is_dir():
        return [str(path)]
    return [file for entry in sorted(path.iterdir()) if not STRAY.fullmatch(entry.name)
            and (entry.is_file() or (entry.is_dir() and not entry.is_symlink())) for file in list_files(entry)]


def read_text(path: str, option: str, verbatim: bool = False) -> str:
    """Errors name the option and not the path, in case a secret was typed in its place.

    A `verbatim` text only draws warnings, because an earlier release may have accepted the same file as a secret.
    """
    try:
        data = sys.stdin.buffer.read() if path == "-" else Path(path).read_bytes()
    except OSError as error:
        raise OpenError("FILE_ERROR", f"{option}: {error.strerror}") from None
    with failing_as("TEXT_MALFORMED", option):
        text = data.decode("utf-16" if data.startswith(UTF16_MARKS) else "utf-8-sig")
    if "\0" in text or text.lstrip().lower().startswith(DOCUMENTS):
        require(verbatim, "TEXT_MALFORMED", option)
        say(f"Warning: {option} is not plain text. If it opens nothing, save it as plain text, in UTF-8.")
    if verbatim and text.isascii() and re.search(r"(?<!\S)\?{2,}(?!\S)|\?{5}", text):
        say(f"Warning: {option} has question marks in place of letters. Pipes in Windows PowerShell 5 cause that.")
    return text


def ask(question: str) -> str:
    say(question, end=": ")
    return input().strip()


def ask_secret(question: str) -> str:
    """Reads every line of a paste, so that none is lost or left for the shell to run. Ignores cursor keys."""
    if not sys.stdin.isatty():
        return ""
    prompt = f"{question} (hidden; Enter to skip): "
    text = read_hidden_on_windows(prompt) if sys.platform == "win32" else read_hidden(prompt)
    return re.sub(r"\x1b(\[[0-?]*[ -/]*[@-~]|O.)", "", text).rstrip("\n")


def read_hidden(prompt: str) -> str:
    import termios

    saved, mode, typed = termios.tcgetattr(0), termios.tcgetattr(0), b""
    mode[0] &= ~termios.ICRNL
    mode[3] &= ~(termios.ECHO | termios.ICANON)
    mode[6][termios.VMIN], mode[6][termios.VTIME] = 1, 0
    try:
        termios.tcsetattr(0, termios.TCSANOW, mode)
        say(prompt, end="")
        # A line break ends the entry unless more follows at once.
        while not typed.endswith((b"\r", b"\n")) or select.select([0], [], [], 0.06)[0]:
            if (byte := os.read(0, 1)) in (b"", b"\x04"):
                break
            typed += byte
    finally:
        termios.tcsetattr(0, termios.TCSANOW, saved)
        say("")
    text = ""
    for char in typed.decode(sys.stdin.encoding, "replace").rpartition("\x15")[2]:  # Ctrl-U starts again.
        text = text[:-1] if char in "\b\x7f" else text + char
    return re.sub("\r\n?", "\n", text)


def read_hidden_on_windows(prompt: str) -> str:
    import msvcrt

    lines = [getpass.getpass(prompt)]
    while msvcrt.kbhit():
        lines.append(getpass.getpass(""))
    return "\n".join(lines)


def without_repeats(members: list[tuple[str, Any]]) -> Json:
    require(len(dict(members)) == len(members), "IDENTITY_MISSING", "the file repeats a key")
    return dict(members)


def get_identity(path: str | None) -> Json:
    if path:
        with failing_as("IDENTITY_MISSING", "the file is not a JSON object"):
            try:
                return {**json.loads(read_text(path, "--identity-file"), object_pairs_hook=without_repeats)}
            except json.JSONDecodeError as error:
                raise OpenError("IDENTITY_MISSING", f"line {error.lineno} of the file is not JSON") from None
    require(sys.stdin.isatty(), "IDENTITY_MISSING")
    identity = {"surname": ask("Owner's surname"), "givenNames": ask("All given names"),
                "dateOfBirth": ask("Date of birth (Gregorian calendar, YYYY-MM-DD)")}
    if re.search("[\u0400-\u04ff]", identity["surname"] + identity["givenNames"]):
        identity["cyrillicLanguage"] = ask("Language, if the owner chose one (be, bg, mk, sr, uk; else Enter)")
    return identity


def describe_identity(identity: Json) -> str:
    """Fails, before any file is read, for an identity that neither format accepts."""
    try:
        return normalize_identity(identity)
    except OpenError:
        with contextlib.suppress(OpenError):
            return normalize_identity(identity, early=True)
        raise


def ask_sheets() -> list[Sheet]:
    sheets: list[Sheet] = []
    while text := ask_secret(f"Key on {'another' if sheets else 'any'} guardian's rescue sheet").strip():
        if "WKROOT" not in text.upper():  # A pasted sheet has both codes.
            text += "\n" + ask("Check code on that sheet, from WKROOT")
        try:
            sheets.append(parse_sheet(text, "this sheet"))
        except OpenError as error:
            say(str(error))
    return sheets


def offer_passphrases(known: list[str], path: str) -> Iterator[str]:
    """The caller stops at the right passphrase, which then stays in `known` for the guardian's other files."""
    yield from passphrase_forms(known)
    while entered := ask_secret(f"Passphrase of {path!r}"):
        known.insert(0, entered)
        yield from passphrase_forms([entered])
        del known[0]
        say(ADVICE["PASSPHRASE_WRONG"])


def recover_with_prompts(files: list[ShareFile]) -> tuple[list[Json], list[Json]]:
    """Asks for words only if a backup needs them, and again while they are wrong."""
    question = "The heirs' phrase, or the owner's memorable information"
    while True:
        try:
            return recover(files, functools.cache(lambda: ask_secret(question)))
        except OpenError as error:
            if "MEMORABLE" not in error.code or error.code == "MEMORABLE_MISSING":
                raise


def may_be_shifted(seed: bytes, passphrase: bytes) -> bool:
    """Whether an English seed is also valid without its first word, and with the passphrase's first word at its end."""
    words = seed.decode(errors="replace").split()[1:] + passphrase.decode(errors="replace").lower().split()[:1]
    if len(words) not in (12, 15, 18, 21, 24) or not set(words) <= set(table("bip39")):
        return False
    bits = len(words) // 3
    entropy, checksum = divmod(int("".join(f"{table('bip39').index(word):011b}" for word in words), 2), 2**bits)
    return hashlib.sha256(entropy.to_bytes(4 * bits, "big")).digest()[0] >> (8 - bits) == checksum


def file_name(label: str) -> str:
    """Keeps a label's words in any script, with their marks and joiners, and the end of a long one."""
    label = os.fsdecode(label.encode(sys.getfilesystemencoding(), "replace"))
    kept = "".join(c for c in among(label, "M", "P", "S") if not c.isascii())
    return re.sub(rf"[^\w{kept}\u200c\u200d .-]+", "_", label).encode()[-230:].decode(errors="ignore").strip(". ")


def write_secrets(backups: list[Json], folder: Path) -> None:
    """Moves each secret's bytes to a file. The numbers keep names distinct, and clear of devices such as NUL."""
    taken = [int(match[1]) for name in os.listdir(folder) if (match := re.match("([0-9]+)-[0-9]+-", name))]
    for number, backup in zip((n for n in itertools.count(1) if n not in taken), backups):
        say(f"Opened {describe(backup)}" + (f": {backup['name']}" if backup["name"] else ""))
        if backup["unfinished"]:
            say("  The owner had not finished saving this version when the files were made, and may have abandoned it.")
        if backup["unlock"] in WORDLESS:
            say("  It needed no words, so anyone could have made it in the owner's name. Treat instructions with care.")
        for caution in backup["cautions"]:
            say(f"  CAUTION: {CAUTIONS[caution['reason']]} Shown by: {', '.join(caution['files'])}")
        say(f"  The newest file with it was made {format_time(backup['heldAt'])}. The owner may have changed it since.")
        if any(after["kind"] == "bip39-passphrase" and may_be_shifted(seed["bytes"], after["bytes"])
               for seed, after in zip(backup["secrets"], backup["secrets"][1:])):
            say("  If the seed opens an empty wallet, its first word may be a label. Leave that word out, and move the "
                "first word of the passphrase to the end of the seed.")
        for position, secret in enumerate(backup["secrets"], 1):
            name = file_name(secret["label"])
            if secret["kind"] in ("bip39", "seed", "bip39-passphrase", "wallet-app", "fedimint-wallet", "note"):
                name = name.removesuffix(".txt") + ".txt"
            elif secret["kind"] == "vault-share":
                name = name.removesuffix(".vult") + ".vult"
            secret["file"] = str(folder / f"{number}-{position}-{name}")
            with open(secret["file"], "xb", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
                file.write(secret.pop("bytes"))
            say(f"  {secret['file']} ({secret['kind']})")


def parse_arguments(arguments: Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter,
                                     allow_abbrev=False)
    option = parser.add_argument
    option("files", nargs="+", metavar="SHARE_FILE", help="guardians' .wkshare files of any dates, or folders of them")
    option("--out", type=Path, default="recovered", metavar="FOLDER", help="for the secrets (default: recovered)")
    option("--identity-file", metavar="FILE", help="JSON: surname, givenNames, dateOfBirth, optional cyrillicLanguage")
    option("--memorable-file", metavar="FILE", help="holds the memorable information or the heirs' phrase")
    option("--passphrase-file", action="append", default=[], metavar="FILE", help="holds one passphrase; repeatable")
    option("--sheet", action="append", default=[], metavar="FILE", help="holds one rescue sheet as text; repeatable")
    option("--json", action="store_true", help="list the results, without the secrets, on standard output")
    parser.epilog = ("One FILE may be -, for standard input. WARDKEEP_LIBARGON2 in the environment gives the path of "
                     "libargon2, or `none` to do without it.")
    options, unknown = parser.parse_known_intermixed_args(arguments)
    if unknown:  # argparse would repeat them, and they might be secrets.
        parser.error("unknown option. Passphrases and words are never arguments: see --help.")
    if [options.identity_file, options.memorable_file, *options.passphrase_file, *options.sheet].count("-") > 1:
        parser.error("only one FILE can be standard input.")
    return options


def run(options: argparse.Namespace) -> None:
    for number, path in enumerate(options.files, 1):
        require(os.path.exists(path), "FILE_ERROR", f"share file {number} is missing")
    paths = [file for path in options.files for file in list_files(Path(path))]
    known = [read_text(path, "--passphrase-file", verbatim=True) for path in options.passphrase_file]
    given = [parse_sheet(read_text(path, "--sheet"), f"sheet {number}") for number, path in enumerate(options.sheet, 1)]
    sheets = functools.cache(lambda: given or ask_sheets())
    words = options.memorable_file and read_text(options.memorable_file, "--memorable-file", verbatim=True)
    options.out.mkdir(mode=0o700, parents=True, exist_ok=True)  # Fail before the slow work.
    identity = get_identity(options.identity_file)
    say(f"Searching for {describe_identity(identity)} (names are simplified and sorted)")
    files = read_share_files(paths, lambda path: Keys(offer_passphrases(known, path), sheets), identity)
    if options.memorable_file:
        opened, failed = recover(files, lambda: words)
    else:
        opened, failed = recover_with_prompts(files)
    write_secrets(opened, options.out)
    if failed:
        say("Some versions did not open (see above), so these secrets may be incomplete or out of date.")
    if options.json:
        read = [{"name": file.name, "createdAt": file.created_at, "epoch": file.epoch} for file in files]
        print(json.dumps({"backups": opened, "unopened": failed, "files": read}, indent=2))


def main(arguments: Sequence[str] | None = None) -> int:
    try:
        run(parse_arguments(arguments))
        return 0
    except OpenError as error:
        failure = error
    except OSError as error:
        failure = OpenError("FILE_ERROR", f"{error.filename or 'input or output'}: {error.strerror}")
    except MemoryError:
        failure = OpenError("OUT_OF_MEMORY")
    except (KeyboardInterrupt, EOFError):
        failure = OpenError("INTERRUPTED")
    except Exception as error:
        failure = OpenError("INTERNAL_ERROR", type(error).__name__)
    say(str(failure))
    return 1


# ---- "Tables" ----

TABLES = r"""
$kdfFloor
memoryKib=65536 passes=3 parallelism=4

$kdfCeiling
memoryKib=1048576 passes=16 parallelism=16

$ignorable
00AD 034F 061C 115F-1160 17B4-17B5 180B-180F 200B-200F 202A-202E 2060-206F 3164 FE00-FE0F FEFF FFA0 FFF0-FFF8
1BCA0-1BCA3 1D173-1D17A E0000-E0FFF

$marks
0060=0027 00B4=0027 02B9=0027 02BB=0027 02BC=0027 02BD=0027 02C8=0027 02CA=0027 02CB=0027 05F3=0027 2018=0027
2019=0027 201A=0027 201B=0027 2032=0027 2035=0027 2039=0027 203A=0027 A78C=0027 00AB=0022 00BB=0022 02BA=0022
02DD=0022 02EE=0022 05F4=0022 201C=0022 201D=0022 201E=0022 201F=0022 2033=0022 2036=0022 2E42=0022 301D=0022
301E=0022 301F=0022 058A=002D 05BE=002D 1400=002D 1806=002D 2010=002D 2011=002D 2012=002D 2013=002D 2014=002D
2015=002D 2043=002D 207B=002D 208B=002D 2212=002D 2E17=002D 2E1A=002D 2E3A=002D 2E3B=002D 2E40=002D 2E5D=002D
30A0=002D FE31=002D FE32=002D FE58=002D FE63=002D FF0D=002D 10D6E=002D 10EAD=002D 301C=007E 0589=002E 06D4=002E
0964=002E 3002=002E FF61=002E 0131=0069 060C=002C 061B=003B 061F=003F 2044=002F 2215=002F 015F=0219 0163=021B
03AC=03B1 03AD=03B5 03AE=03B7 03AF=03B9 03CC=03BF 03CD=03C5 03CE=03C9 0649=06CC 064A=06CC 0643=06A9

$zeros
0660 06F0 07C0 0966 09E6 0A66 0AE6 0B66 0BE6 0C66 0CE6 0D66 0DE6 0E50 0ED0 0F20 1040 1090 17E0 1810 1946 19D0 1A80
1A90 1B50 1BB0 1C40 1C50 A620 A8D0 A900 A9D0 A9F0 AA50 ABF0 104A0 10D30 10D40 11066 110F0 11136 111D0 112F0 11450
114D0 11650 116C0 116D0 116DA 11730 118E0 11950 11BF0 11C50 11D50 11DA0 11DE0 11F50 16130 16A60 16AC0 16B50 16D70
1E140 1E2F0 1E4F0 1E5F1 1E950

$otherName
NÉE? GEB\.? GEBORENE?R? ÉPOUSE EPOUSE ÉPSE\.? EPSE\.? ÉP\.? EP\. E/V ECHTGENO(?:TE|OT)_VAN VEUVE VVE\.? VERH\. VERW\.
GESCH\. ROZENÁ ROZ\. Z_DOMU Z_D\. FOSTĂ CONIUGATA ROĐ\. ROĐENA FÖDD FØDT FØDD FORMERLY A/K/A

$otherSurname
NEE BORN EP USAGE E\.\s?V\. O\.\s?S\. A\.\s?K\.\s?A\.?

$placeholders
FNU LNU NFN NLN XXX

$titles
DR DRA DDR DRS PROF DIPL ING MAG MGR MUDR MVDR MDDR JUDR PADDR PHDR RNDR RSDR THDR CSC DRSC PHD MSC BSC MBA LLM HC SIR
MR MRS MS SRA SRTA ESQ JR JNR SR SNR II III IV VII VIII

$dottedTitles
ARCH BC DENT HABIL HON IR IUR JUR KFM MED MULT NAT OEC PHIL POL RER REV TECHN THEOL UNIV VET

$latin
00C0=A 00C1=A 00C2=A 00C3=A 0100=A 0102=A 0104=A 00C5=AA 00C4=AE 00C6=AE 00C7=C 0106=C 0108=C 010A=C 010C=C 00D0=D
010E=D 0110=D 00C8=E 00C9=E 00CA=E 00CB=E 0112=E 0114=E 0116=E 0118=E 011A=E 011C=G 011E=G 0120=G 0122=G 0124=H 0126=H
00CC=I 00CD=I 00CE=I 00CF=I 0128=I 012A=I 012C=I 012E=I 0130=I 0131=I 0132=IJ 0134=J 0136=K 0139=L 013B=L 013D=L
013F=L 0141=L 00D1=N 0143=N 0145=N 0147=N 014A=N 00D2=O 00D3=O 00D4=O 00D5=O 014C=O 014E=O 0150=O 00D6=OE 00D8=OE
0152=OE 0154=R 0156=R 0158=R 015A=S 015C=S 015E=S 0160=S 1E9E=SS 0162=T 0164=T 0166=T 00DE=TH 00D9=U 00DA=U 00DB=U
0168=U 016A=U 016C=U 016E=U 0170=U 0172=U 00DC=UE 0174=W 00DD=Y 0176=Y 0178=Y 0179=Z 017B=Z 017D=Z 0138=Q

$cyrillic
0401=E 0402=D 0403=G 0404=IE 0405=DZ 0406=I 0407=I 0408=J 0409=LJ 040A=NJ 040B=C 040C=K 040E=U 040F=DZ 0410=A 0411=B
0412=V 0413=G 0414=D 0415=E 0416=ZH 0417=Z 0418=I 0419=I 041A=K 041B=L 041C=M 041D=N 041E=O 041F=P 0420=R 0421=S
0422=T 0423=U 0424=F 0425=KH 0426=TS 0427=CH 0428=SH 0429=SHCH 042A=IE 042B=Y 042C= 042D=E 042E=IU 042F=IA 046A=U
0474=Y 0490=G 0492=G 04BA=C

$cyrillic-be
0401=IO 0413=H

$cyrillic-bg
0429=SHT

$cyrillic-mk
0403=GJ 040C=KJ 040F=DJ 0425=H 0426=C 0492=GJ

$cyrillic-sr
0416=Z 0425=H 0426=C 0427=C 0428=S

$cyrillic-uk
0413=H 0418=Y

$ukrainianInitials
0404=YE 0407=YI 0419=Y 042E=YU 042F=YA

$arabic
0621=XE 0622=XAA 0623=XAE 0624=U 0625=I 0626=XI 0627=A 0628=B 062A=T 062B=XTH 062C=J 062D=XH 062E=XKH 062F=D 0630=XDH
0631=R 0632=Z 0633=S 0634=XSH 0635=XSS 0636=XDZ 0637=XTT 0638=XZZ 0639=E 063A=G 0641=F 0642=Q 0643=K 0644=L 0645=M
0646=N 0647=H 0648=W 0649=XAY 064A=Y 0671=XXA 0679=XXT 067C=XRT 067E=P 0681=XKE 0685=XXH 0686=XC 0688=XXD 0689=XDR
0691=XXR 0693=XRR 0696=XRX 0698=XJ 069A=XXS 06A4=V 06A5=XF 06A9=XKK 06AB=XXK 06AD=XNG 06AF=XGG 06BA=XNN 06BC=XXN
06BE=XDO 06C0=XYH 06C1=XXG 06C2=XGE 06C3=XTG 06CC=XYA 06CD=XXY 06D0=Y 06D2=XYB 06D3=XBE 0640= 064B= 064C= 064D= 064E=
064F= 0650= 0652= 0670= 069C= 06A2= 06A7= 06A8=

$ownLetters
latin=41-5A greek=391-3A1,3A3-3A9 cyrillic=400-481,483-52F armenian=531-556 hebrew=5D0-5EA
arabic=620-65F,66E-6D3,6D5,6EE-6EF,6FA-6FC,6FF,750-77F syriac=710-72F thaana=780-7B1 nko=7CA-7F5
devanagari=900-963,971-97F
bengali=980-983,985-98C,98F-990,993-9A8,9AA-9B0,9B2,9B6-9B9,9BC-9C4,9C7-9C8,9CB-9CE,9D7,9DC-9DD,9DF-9E3,9F0-9F1
gurmukhi=A01-A03,A05-A0A,A0F-A10,A13-A28,A2A-A30,A32-A33,A35-A36,A38-A39,A3C,A3E-A42,A47-A48,A4B-A4D,A51,A59-A5C,A5E,A70-A75
gujarati=A81-A83,A85-A8D,A8F-A91,A93-AA8,AAA-AB0,AB2-AB3,AB5-AB9,ABC-AC5,AC7-AC9,ACB-ACD,AD0,AE0-AE3
odia=B01-B03,B05-B0C,B0F-B10,B13-B28,B2A-B30,B32-B33,B35-B39,B3C-B44,B47-B48,B4B-B4D,B56-B57,B5C-B5D,B5F-B63,B71
tamil=B82-B83,B85-B8A,B8E-B90,B92-B95,B99-B9A,B9C,B9E-B9F,BA3-BA4,BA8-BAA,BAE-BB9,BBE-BC2,BC6-BC8,BCA-BCD,BD0,BD7
telugu=C00-C0C,C0E-C10,C12-C28,C2A-C39,C3D-C44,C46-C48,C4A-C4D,C55-C56,C58-C5A,C60-C63
kannada=C80-C83,C85-C8C,C8E-C90,C92-CA8,CAA-CB3,CB5-CB9,CBC-CC4,CC6-CC8,CCA-CCD,CD5-CD6,CDE,CE0-CE3
malayalam=D00-D03,D05-D0C,D0E-D10,D12-D44,D46-D48,D4A-D4E,D54-D57,D5F-D63,D7A-D7F
sinhala=D82-D83,D85-D96,D9A-DB1,DB3-DBB,DBD,DC0-DC6,DCA,DCF-DD4,DD6,DD8-DDF,DF2-DF3 thai=E01-E3A,E40-E4E
lao=E81-E82,E84,E87-E88,E8A,E8D,E94-E97,E99-E9F,EA1-EA3,EA5,EA7,EAA-EAB,EAD-EB9,EBB-EBD,EC0-EC4,EC6,EC8-ECD,EDC-EDF
tibetan=F40-F47,F49-F6C,F71-F84,F86-F97,F99-FBC myanmar=1000-103F,1050-108F,109A-109D georgian=10D0-10FA
ethiopic=1200-1248,124A-124D,1250-1256,1258,125A-125D,1260-1288,128A-128D,1290-12B0,12B2-12B5,12B8-12BE,12C0,12C2-12C5,12C8-12D6,12D8-1310,1312-1315,1318-135A,135D-135F,1380-138F,2D80-2D96
cherokee=13A0-13F5 canadian=1401-166C,166F-167F khmer=1780-17D2 mongolian=1820-1877 olchiki=1C5A-1C7D
tifinagh=2D30-2D67,2D6F han=3005,3041-3096,3099-309A,309D-309F,30A1-30FA,30FC-30FF,3400-4DB5,4E00-9FEF,20000-2A6D6
yi=A000-A48C lisu=A4D0-A4FD vai=A500-A60C meetei=ABC0-ABEA,ABEC-ABED hangul=AC00-D7A3 rohingya=10D00-10D27
chakma=11100-11134 adlam=1E900-1E921,1E944-1E94A

$ownShifts
1210-1216=1200 1280-1286=1200 1220-1227=1230 12D0-12D6=12A0 1340-1346=1338 1C90-1CBA=10D0

$ownRewrites
[{0300}-{036F}{0591}-{05C7}{0640}{064B}-{065F}{0670}{0730}-{074A}{093C}]> [{180B}-{180D}{FE00}-{FE0F}{E0100}-{E01EF}]>
{0181}>B {018A}>D {0189}>D {0190}>E {018E}>E {018F}>A {0191}>F {0194}>G {0197}>I {0196}>I {0198}>K {019D}>N {014A}>N
{0186}>O {0244}>U {01B1}>U {01B2}>V {01B3}>Y {0643}>{06A9} {0649}>{06CC} {064A}>{06CC} {06BE}>{0647} {06C1}>{0647}
{06D5}>{0647} {1203}>{1200} {12A3}>{12A0} {FA11}>{5D0E} {0535}{0552}>{0535}{054E} {093E}{0947}>{094B}
{093E}{0948}>{094C} {0905}{093E}>{0906} {0905}{094B}>{0913} {0901}>{0902}
({092C}{0939}{093E}{0926}{0941}{0930}|{092A}{094D}{0930}{0938}{093E}{0926}|{0915}{0941}{092E}{093E}{0930}|{0926}{0947}{0935}{0940}|{092E}{093E}{092F}{093E})>_$1
{0985}{09BE}>{0986} {09CE}>{09A4}{09CD} {0983}>_ ([{0D7A}-{0D7F}])>$1{0D4D} {0D7A}>{0D23} {0D7B}>{0D28} {0D7C}>{0D30}
{0D7D}>{0D32} {0D7E}>{0D33} {0D7F}>{0D15} {0E40}{0E40}>{0E41} {0EC0}{0EC0}>{0EC1}
([{0E48}-{0E4C}{0EC8}-{0ECC}])([{0E31}{0E34}-{0E37}{0E4D}{0EB1}{0EB4}-{0EB7}{0EBB}{0ECD}])>$2$1
{17D2}{178A}>{17D2}{178F} {1040}>{101D} {1025}(?={1037}?{103A})>{1009} ([{102F}{1030}])([{102D}{102E}])>$2$1
{1036}{102F}>{102F}{1036} ([^{1039}])(?=[{1000}-{102A}{1075}-{1081}])(?!.{1037}?[{1039}{103A}])>$1_
([{1100}-{1112}])>_$1 ([{3005}{3400}-{9FFF}{20000}-{2A6D6}])>_$1_

$habit-persian
{0643}>{06A9} [{0649}{064A}]>{06CC} [{0629}{06C1}{06C3}]>{0647} [{0623}{0625}]>{0627}

$habit-arabic
{06A9}>{0643} [{0649}{06CC}]>{064A} [{06BE}{06C1}]>{0647} {06C3}>{0629}

$habit-urdu
{0647}>{06C1}

$habit-careful
([^{0644}]{0644}?){0647}(_|$)>$1{0629}$2
(^|_){0627}(?={0628}{0631}{0627}|{0633}{0645}{0627}{0639}|{064A}{0645}{0627})>$1{0625} (^|_){0627}(?!{0644})>$1{0623}

$habit-dotless
{064A}(_|$)>{0649}$1

$habit-apart
[.]_?>._ {200C}>_ ({0639}{0628}{062F})(?={0627}{0644})>$1_

$habit-joined
(^|_)([Mm][Dd]|[Mm][Ss][Tt]|[Mm][Oo][Hh][Dd]|[Ss][Kk])_>$1$2. ([.]|{0639}{0628}{062F})_>$1

$habit-initials
[.]_(?=.[.])>.

$styles
arabic persian apart joined apart,initials arabic,careful persian,arabic persian,urdu arabic,dotless arabic,apart
arabic,joined persian,apart persian,joined

$furtherMarks
0701=0020 0702=0020 0965=0020 09F7=0020 0F0D=0020 0F0E=0020 104B=0020 1361=0020 1362=0020 166E=0020 17D4=0020 17D5=0020
1803=0020 1B5F=0020 1C7E=0020 1C7F=0020 A4FF=0020 A60E=0020 A6F3=0020 A9C9=0020 ABEB=0020 11141=0020 055D=002C 07F8=002C
104A=002C 1363=002C 1365=002C 1802=002C 3001=002C A4FE=002C A60D=002C 1364=003B 1366=003A 1367=003F A60F=003F 07F9=0021
06C1=0647 1369=0031 136A=0032 136B=0033 136C=0034 136D=0035 136E=0036 136F=0037 1370=0038 1371=0039

$states
ABW AFG AGO AIA ALA ALB AND ARE ARG ARM ASM ATA ATF ATG AUS AUT AZE BDI BEL BEN BES BFA BGD BGR BHR BHS BIH BLM BLR
BLZ BMU BOL BRA BRB BRN BTN BVT BWA CAF CAN CCK CHE CHL CHN CIV CMR COD COG COK COL COM CPV CRI CUB CUW CXR CYM CYP
CZE DEU DJI DMA DNK DOM DZA ECU EGY ERI ESH ESP EST ETH FIN FJI FLK FRA FRO FSM GAB GBR GEO GGY GHA GIB GIN GLP GMB
GNB GNQ GRC GRD GRL GTM GUF GUM GUY HKG HMD HND HRV HTI HUN IDN IMN IND IOT IRL IRN IRQ ISL ISR ITA JAM JEY JOR JPN
KAZ KEN KGZ KHM KIR KNA KOR KWT LAO LBN LBR LBY LCA LIE LKA LSO LTU LUX LVA MAC MAF MAR MCO MDA MDG MDV MEX MHL MKD
MLI MLT MMR MNE MNG MNP MOZ MRT MSR MTQ MUS MWI MYS MYT NAM NCL NER NFK NGA NIC NIU NLD NOR NPL NRU NZL OMN PAK PAN
PCN PER PHL PLW PNG POL PRI PRK PRT PRY PSE PYF QAT REU ROU RUS RWA SAU SDN SEN SGP SGS SHN SJM SLB SLE SLV SMR SOM
SPM SRB SSD STP SUR SVK SVN SWE SWZ SXM SYC SYR TCA TCD TGO THA TJK TKL TKM TLS TON TTO TUN TUR TUV TWN TZA UGA UKR
UMI URY USA UZB VAT VCT VEN VGB VIR VNM VUT WLF WSM YEM ZAF ZMB ZWE D<< EUE GBD GBN GBO GBP GBS IAO RKS UNA UNK UNO
UTO XBA XCC XCE XCO XCT XDC XEC XES XIM XKX XMP XOM XPO XXA XXB XXC XXX

$removableMarks
0300-036F 0483-0489 0610-061A 064B-065F 0670 06D6-06DC 06DF-06E4 06E7-06E8 06EA-06ED 0897-089F 08CA-08E1 08E3-08FF
0951-0954 1AB0-1ADD 1AE0-1AEB 1CD0-1CD2 1CD4-1CE0 1CE2-1CE8 1CED 1CF4 1CF8-1CF9 1DC0-1DFF 20D0-20F0 2DE0-2DFF
302A-302D 3099-309A A66F-A672 A674-A67D A69E-A69F FE00-FE0F FE20-FE2F 101FD 102E0 10EFA-10EFF 1133B 1CF00-1CF2D
1CF30-1CF46 1D167-1D169 1D17B-1D182 1D185-1D18B 1D1AA-1D1AD 1E08F E0100-E01EF

$arabicScript
0600-0604 0606-060B 060D-061A 061C-061E 0620-063F 0641-064A 0656-066F 0671-06DC 06DE-06FF 0750-077F 0870-0891
0897-08E1 08E3-08FF FB50-FD3D FD40-FDCF FDF0-FDFF FE70-FE74 FE76-FEFC 10E60-10E7E 10EC2-10EC7 10ED0-10ED8 10EFA-10EFF
1EE00-1EE03 1EE05-1EE1F 1EE21-1EE22 1EE24 1EE27 1EE29-1EE32 1EE34-1EE37 1EE39 1EE3B 1EE42 1EE47 1EE49 1EE4B
1EE4D-1EE4F 1EE51-1EE52 1EE54 1EE57 1EE59 1EE5B 1EE5D 1EE5F 1EE61-1EE62 1EE64 1EE67-1EE6A 1EE6C-1EE72 1EE74-1EE77
1EE79-1EE7C 1EE7E 1EE80-1EE89 1EE8B-1EE9B 1EEA1-1EEA3 1EEA5-1EEA9 1EEAB-1EEBB 1EEF0-1EEF1

$pictographic
00A9 00AE 203C 2049 2122 2139 2194-2199 21A9-21AA 231A-231B 2328 23CF 23E9-23F3 23F8-23FA 24C2 25AA-25AB 25B6 25C0
25FB-25FE 2600-2604 260E 2611 2614-2615 2618 261D 2620 2622-2623 2626 262A 262E-262F 2638-263A 2640 2642 2648-2653
265F-2660 2663 2665-2666 2668 267B 267E-267F 2692-2697 2699 269B-269C 26A0-26A1 26A7 26AA-26AB 26B0-26B1 26BD-26BE
26C4-26C5 26C8 26CE-26CF 26D1 26D3-26D4 26E9-26EA 26F0-26F5 26F7-26FA 26FD 2702 2705 2708-270D 270F 2712 2714 2716
271D 2721 2728 2733-2734 2744 2747 274C 274E 2753-2755 2757 2763-2764 2795-2797 27A1 27B0 27BF 2934-2935 2B05-2B07
2B1B-2B1C 2B50 2B55 3030 303D 3297 3299 1F004 1F02C-1F02F 1F094-1F09F 1F0AF-1F0B0 1F0C0 1F0CF-1F0D0 1F0F6-1F0FF
1F170-1F171 1F17E-1F17F 1F18E 1F191-1F19A 1F1AE-1F1E5 1F201-1F20F 1F21A 1F22F 1F232-1F23A 1F23C-1F23F 1F249-1F25F
1F266-1F321 1F324-1F393 1F396-1F397 1F399-1F39B 1F39E-1F3F0 1F3F3-1F3F5 1F3F7-1F3FA 1F400-1F4FD 1F4FF-1F53D
1F549-1F54E 1F550-1F567 1F56F-1F570 1F573-1F57A 1F587 1F58A-1F58D 1F590 1F595-1F596 1F5A4-1F5A5 1F5A8 1F5B1-1F5B2
1F5BC 1F5C2-1F5C4 1F5D1-1F5D3 1F5DC-1F5DE 1F5E1 1F5E3 1F5E8 1F5EF 1F5F3 1F5FA-1F64F 1F680-1F6C5 1F6CB-1F6D2
1F6D5-1F6E5 1F6E9 1F6EB-1F6F0 1F6F3-1F6FF 1F7DA-1F7FF 1F80C-1F80F 1F848-1F84F 1F85A-1F85F 1F888-1F88F 1F8AE-1F8AF
1F8BC-1F8BF 1F8C2-1F8CF 1F8D9-1F8FF 1F90C-1F93A 1F93C-1F945 1F947-1F9FF 1FA58-1FA5F 1FA6E-1FAFF 1FC00-1FFFD

$bip39
abandon ability able about above absent absorb abstract absurd abuse access accident account accuse achieve acid
acoustic acquire across act action actor actress actual adapt add addict address adjust admit adult advance advice
aerobic affair afford afraid again age agent agree ahead aim air airport aisle alarm album alcohol alert alien all
alley allow almost alone alpha already also alter always amateur amazing among amount amused analyst anchor ancient
anger angle angry animal ankle announce annual another answer antenna antique anxiety any apart apology appear apple
approve april arch arctic area arena argue arm armed armor army around arrange arrest arrive arrow art artefact artist
artwork ask aspect assault asset assist assume asthma athlete atom attack attend attitude attract auction audit august
aunt author auto autumn average avocado avoid awake aware away awesome awful awkward axis baby bachelor bacon badge
bag balance balcony ball bamboo banana banner bar barely bargain barrel base basic basket battle beach bean beauty
because become beef before begin behave behind believe below belt bench benefit best betray better between beyond
bicycle bid bike bind biology bird birth bitter black blade blame blanket blast bleak bless blind blood blossom blouse
blue blur blush board boat body boil bomb bone bonus book boost border boring borrow boss bottom bounce box boy
bracket brain brand brass brave bread breeze brick bridge brief bright bring brisk broccoli broken bronze broom
brother brown brush bubble buddy budget buffalo build bulb bulk bullet bundle bunker burden burger burst bus business
busy butter buyer buzz cabbage cabin cable cactus cage cake call calm camera camp can canal cancel candy cannon canoe
canvas canyon capable capital captain car carbon card cargo carpet carry cart case cash casino castle casual cat
catalog catch category cattle caught cause caution cave ceiling celery cement census century cereal certain chair
chalk champion change chaos chapter charge chase chat cheap check cheese chef cherry chest chicken chief child chimney
choice choose chronic chuckle chunk churn cigar cinnamon circle citizen city civil claim clap clarify claw clay clean
clerk clever click client cliff climb clinic clip clock clog close cloth cloud clown club clump cluster clutch coach
coast coconut code coffee coil coin collect color column combine come comfort comic common company concert conduct
confirm congress connect consider control convince cook cool copper copy coral core corn correct cost cotton couch
country couple course cousin cover coyote crack cradle craft cram crane crash crater crawl crazy cream credit creek
crew cricket crime crisp critic crop cross crouch crowd crucial cruel cruise crumble crunch crush cry crystal cube
culture cup cupboard curious current curtain curve cushion custom cute cycle dad damage damp dance danger daring dash
daughter dawn day deal debate debris decade december decide decline decorate decrease deer defense define defy degree
delay deliver demand demise denial dentist deny depart depend deposit depth deputy derive describe desert design desk
despair destroy detail detect develop device devote diagram dial diamond diary dice diesel diet differ digital dignity
dilemma dinner dinosaur direct dirt disagree discover disease dish dismiss disorder display distance divert divide
divorce dizzy doctor document dog doll dolphin domain donate donkey donor door dose double dove draft dragon drama
drastic draw dream dress drift drill drink drip drive drop drum dry duck dumb dune during dust dutch duty dwarf
dynamic eager eagle early earn earth easily east easy echo ecology economy edge edit educate effort egg eight either
elbow elder electric elegant element elephant elevator elite else embark embody embrace emerge emotion employ empower
empty enable enact end endless endorse enemy energy enforce engage engine enhance enjoy enlist enough enrich enroll
ensure enter entire entry envelope episode equal equip era erase erode erosion error erupt escape essay essence estate
eternal ethics evidence evil evoke evolve exact example excess exchange excite exclude excuse execute exercise exhaust
exhibit exile exist exit exotic expand expect expire explain expose express extend extra eye eyebrow fabric face
faculty fade faint faith fall false fame family famous fan fancy fantasy farm fashion fat fatal father fatigue fault
favorite feature february federal fee feed feel female fence festival fetch fever few fiber fiction field figure file
film filter final find fine finger finish fire firm first fiscal fish fit fitness fix flag flame flash flat flavor
flee flight flip float flock floor flower fluid flush fly foam focus fog foil fold follow food foot force forest
forget fork fortune forum forward fossil foster found fox fragile frame frequent fresh friend fringe frog front frost
frown frozen fruit fuel fun funny furnace fury future gadget gain galaxy gallery game gap garage garbage garden garlic
garment gas gasp gate gather gauge gaze general genius genre gentle genuine gesture ghost giant gift giggle ginger
giraffe girl give glad glance glare glass glide glimpse globe gloom glory glove glow glue goat goddess gold good goose
gorilla gospel gossip govern gown grab grace grain grant grape grass gravity great green grid grief grit grocery group
grow grunt guard guess guide guilt guitar gun gym habit hair half hammer hamster hand happy harbor hard harsh harvest
hat have hawk hazard head health heart heavy hedgehog height hello helmet help hen hero hidden high hill hint hip hire
history hobby hockey hold hole holiday hollow home honey hood hope horn horror horse hospital host hotel hour hover
hub huge human humble humor hundred hungry hunt hurdle hurry hurt husband hybrid ice icon idea identify idle ignore
ill illegal illness image imitate immense immune impact impose improve impulse inch include income increase index
indicate indoor industry infant inflict inform inhale inherit initial inject injury inmate inner innocent input
inquiry insane insect inside inspire install intact interest into invest invite involve iron island isolate issue item
ivory jacket jaguar jar jazz jealous jeans jelly jewel job join joke journey joy judge juice jump jungle junior junk
just kangaroo keen keep ketchup key kick kid kidney kind kingdom kiss kit kitchen kite kitten kiwi knee knife knock
know lab label labor ladder lady lake lamp language laptop large later latin laugh laundry lava law lawn lawsuit layer
lazy leader leaf learn leave lecture left leg legal legend leisure lemon lend length lens leopard lesson letter level
liar liberty library license life lift light like limb limit link lion liquid list little live lizard load loan
lobster local lock logic lonely long loop lottery loud lounge love loyal lucky luggage lumber lunar lunch luxury
lyrics machine mad magic magnet maid mail main major make mammal man manage mandate mango mansion manual maple marble
march margin marine market marriage mask mass master match material math matrix matter maximum maze meadow mean
measure meat mechanic medal media melody melt member memory mention menu mercy merge merit merry mesh message metal
method middle midnight milk million mimic mind minimum minor minute miracle mirror misery miss mistake mix mixed
mixture mobile model modify mom moment monitor monkey monster month moon moral more morning mosquito mother motion
motor mountain mouse move movie much muffin mule multiply muscle museum mushroom music must mutual myself mystery myth
naive name napkin narrow nasty nation nature near neck need negative neglect neither nephew nerve nest net network
neutral never news next nice night noble noise nominee noodle normal north nose notable note nothing notice novel now
nuclear number nurse nut oak obey object oblige obscure observe obtain obvious occur ocean october odor off offer
office often oil okay old olive olympic omit once one onion online only open opera opinion oppose option orange orbit
orchard order ordinary organ orient original orphan ostrich other outdoor outer output outside oval oven over own
owner oxygen oyster ozone pact paddle page pair palace palm panda panel panic panther paper parade parent park parrot
party pass patch path patient patrol pattern pause pave payment peace peanut pear peasant pelican pen penalty pencil
people pepper perfect permit person pet phone photo phrase physical piano picnic picture piece pig pigeon pill pilot
pink pioneer pipe pistol pitch pizza place planet plastic plate play please pledge pluck plug plunge poem poet point
polar pole police pond pony pool popular portion position possible post potato pottery poverty powder power practice
praise predict prefer prepare present pretty prevent price pride primary print priority prison private prize problem
process produce profit program project promote proof property prosper protect proud provide public pudding pull pulp
pulse pumpkin punch pupil puppy purchase purity purpose purse push put puzzle pyramid quality quantum quarter question
quick quit quiz quote rabbit raccoon race rack radar radio rail rain raise rally ramp ranch random range rapid rare
rate rather raven raw razor ready real reason rebel rebuild recall receive recipe record recycle reduce reflect reform
refuse region regret regular reject relax release relief rely remain remember remind remove render renew rent reopen
repair repeat replace report require rescue resemble resist resource response result retire retreat return reunion
reveal review reward rhythm rib ribbon rice rich ride ridge rifle right rigid ring riot ripple risk ritual rival river
road roast robot robust rocket romance roof rookie room rose rotate rough round route royal rubber rude rug rule run
runway rural sad saddle sadness safe sail salad salmon salon salt salute same sample sand satisfy satoshi sauce
sausage save say scale scan scare scatter scene scheme school science scissors scorpion scout scrap screen script
scrub sea search season seat second secret section security seed seek segment select sell seminar senior sense
sentence series service session settle setup seven shadow shaft shallow share shed shell sheriff shield shift shine
ship shiver shock shoe shoot shop short shoulder shove shrimp shrug shuffle shy sibling sick side siege sight sign
silent silk silly silver similar simple since sing siren sister situate six size skate sketch ski skill skin skirt
skull slab slam sleep slender slice slide slight slim slogan slot slow slush small smart smile smoke smooth snack
snake snap sniff snow soap soccer social sock soda soft solar soldier solid solution solve someone song soon sorry
sort soul sound soup source south space spare spatial spawn speak special speed spell spend sphere spice spider spike
spin spirit split spoil sponsor spoon sport spot spray spread spring spy square squeeze squirrel stable stadium staff
stage stairs stamp stand start state stay steak steel stem step stereo stick still sting stock stomach stone stool
story stove strategy street strike strong struggle student stuff stumble style subject submit subway success such
sudden suffer sugar suggest suit summer sun sunny sunset super supply supreme sure surface surge surprise surround
survey suspect sustain swallow swamp swap swarm swear sweet swift swim swing switch sword symbol symptom syrup system
table tackle tag tail talent talk tank tape target task taste tattoo taxi teach team tell ten tenant tennis tent term
test text thank that theme then theory there they thing this thought three thrive throw thumb thunder ticket tide
tiger tilt timber time tiny tip tired tissue title toast tobacco today toddler toe together toilet token tomato
tomorrow tone tongue tonight tool tooth top topic topple torch tornado tortoise toss total tourist toward tower town
toy track trade traffic tragic train transfer trap trash travel tray treat tree trend trial tribe trick trigger trim
trip trophy trouble truck true truly trumpet trust truth try tube tuition tumble tuna tunnel turkey turn turtle twelve
twenty twice twin twist two type typical ugly umbrella unable unaware uncle uncover under undo unfair unfold unhappy
uniform unique unit universe unknown unlock until unusual unveil update upgrade uphold upon upper upset urban urge
usage use used useful useless usual utility vacant vacuum vague valid valley valve van vanish vapor various vast vault
vehicle velvet vendor venture venue verb verify version very vessel veteran viable vibrant vicious victory video view
village vintage violin virtual virus visa visit visual vital vivid vocal voice void volcano volume vote voyage wage
wagon wait walk wall walnut want warfare warm warrior wash wasp waste water wave way wealth weapon wear weasel weather
web wedding weekend weird welcome west wet whale what wheat wheel when where whip whisper wide width wife wild will
win window wine wing wink winner winter wire wisdom wise wish witness wolf woman wonder wood wool word work world
worry worth wrap wreck wrestle wrist write wrong yard year yellow you young youth zebra zero zone zoo
"""

if __name__ == "__main__":
    sys.exit(main())
