import { X509Certificate } from 'node:crypto';
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeCertificate, SUBJECT, type CertificateFiles } from '../faults/self-signed.js';

/** Replaces Mozilla's root certificates in a cargo project with one for loopback, so that the default HTTP runs unchanged. */
export async function trustNewCertificate(project: string): Promise<CertificateFiles> {
  const files = await makeCertificate(join(project, 'server'), ['localhost'], false);
  const { publicKey } = new X509Certificate(await readFile(files.cert));
  // A trust anchor omits the tag and length of the outer sequence.
  const key = publicKey.export({ type: 'spki', format: 'der' }).subarray(2);
  const lock = await readFile(join(project, 'Cargo.lock'), 'utf8');
  const [nameAndVersion] = /name = "webpki-roots"\n.*/.exec(lock) ?? [];
  if (nameAndVersion === undefined) throw new Error('the crate no longer uses webpki-roots');

  const manifest = `[package]\n${nameAndVersion}\nedition = "2024"\n[dependencies]\nrustls-pki-types = "1"\n`;
  const source = `use rustls_pki_types::{Der, TrustAnchor};
    pub const TLS_SERVER_ROOTS: &[TrustAnchor<'static>] = &[TrustAnchor {
        subject: Der::from_slice(&[${SUBJECT.join()}]),
        subject_public_key_info: Der::from_slice(&[${key.join()}]),
        name_constraints: None,
    }];`;
  await mkdir(join(project, 'roots/src'), { recursive: true });
  await writeFile(join(project, 'roots/Cargo.toml'), manifest);
  await writeFile(join(project, 'roots/src/lib.rs'), source);
  await appendFile(join(project, 'Cargo.toml'), '\n[patch.crates-io]\nwebpki-roots = { path = "roots" }\n');
  return files;
}
