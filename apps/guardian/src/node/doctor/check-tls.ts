import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { isCertificateExpiring } from '@wardkeep/operator';
import { loadCertificate } from '../../platform/config/tls-files.js';
import type { Setup } from './check-configuration.js';
import { conditionFinding, failed, type Finding, formatTime, ok } from './finding.js';

/** Checks the certificate and key that the node would load at its next start or reload. */
export function checkTlsFiles({ folder, file }: Setup): Finding[] {
  const loaded = file && loadCertificate({ file, resolve: (path) => resolve(folder, path) });
  if (loaded === null) return [];
  const { validFrom, validTo } = new X509Certificate(loaded.cert);
  const expiry = checkExpiry('The certificate in tls.certFile', validFrom, validTo);
  return [expiry ?? ok(`The certificate and key files match, and are valid until ${formatTime(Date.parse(validTo))}.`)];
}

/** @returns Null if the certificate is valid and not due for renewal. */
export function checkExpiry(subject: string, validFrom: string, validTo: string): Finding | null {
  const [from, to, now] = [Date.parse(validFrom), Date.parse(validTo), Date.now()];
  if (from > now) return failed(`${subject} is not valid before ${formatTime(from)}.`, "Check this machine's clock.");
  if (!isCertificateExpiring({ from, to }, now)) return null;
  return conditionFinding('certificate-expiry', `${subject} ${to < now ? 'expired' : 'expires'} at ${formatTime(to)}.`);
}
