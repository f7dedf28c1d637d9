import { X509Certificate } from 'node:crypto';
import { appendFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { makeCertificate, type CertificateFiles } from '../faults/self-signed.js';

/** Replaces Mozilla's root certificates in a cargo project with one for loopback, so that the default HTTP runs unchanged. */
export async function trustNewCertificate(project: string): Promise<CertificateFiles> {
  const files = await makeCertificate(join(project, 'server'), ['localhost'], false);
  const { raw } = new X509Certificate(await readFile(files.cert));
  const lock = await readFile(join(project, 'Cargo.lock'), 'utf8');
  const [nameAndVersion] = /name = "webpki-root-certs"\n.*/.exec(lock) ?? [];
  if (nameAndVersion === undefined) throw new Error('the crate no longer uses webpki-root-certs');

  const manifest = `[package]\n${nameAndVersion}\nedition = "2024"\n[dependencies]\nrustls-pki-types = "1"\n`;
  const source = `use rustls_pki_types::CertificateDer;
    pub const TLS_SERVER_ROOT_CERTS: &[CertificateDer<'static>] = &[CertificateDer::from_slice(&[${raw.join()}])];`;
  await mkdir(join(project, 'roots/src'), { recursive: true });
  await writeFile(join(project, 'roots/Cargo.toml'), manifest);
  await writeFile(join(project, 'roots/src/lib.rs'), source);
  await appendFile(join(project, 'Cargo.toml'), '\n[patch.crates-io]\nwebpki-root-certs = { path = "roots" }\n');
  return files;
}
