import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createSecureContext } from 'node:tls';
import { findText } from '@wardkeep/protocol/internal';
import { StartError } from '../start-error.js';
import { toStartError } from '../system-fault.js';
import type { NodeConfig, NodeFile } from './node-config.js';

type Certificate = { readonly cert: Buffer; readonly key: Buffer; readonly minVersion: 'TLSv1.2' };

/**
 * Reads the node's TLS certificate and key, and checks that a listener could use them.
 *
 * @returns Null if the node does not terminate TLS itself.
 * @throws StartError `TLS_INVALID`, or a file system error.
 */
export function loadCertificate(
  config: Pick<NodeConfig, 'resolve'> & { readonly file: Pick<NodeFile, 'tls'> },
): Certificate | null {
  const { tls } = config.file;
  if (tls === undefined) return null;
  const cert = read(config.resolve(tls.certFile));
  const key = read(config.resolve(tls.keyFile));
  const certificate = { cert, key, minVersion: 'TLSv1.2' } as const;
  try {
    createSecureContext(certificate);
    new X509Certificate(cert);
  } catch (cause) {
    const what = 'certFile must be a PEM certificate with its chain, and keyFile its unencrypted PEM key';
    throw new StartError('TLS_INVALID', what, { cause });
  }
  return certificate;
}

function read(path: string): Buffer {
  try {
    // OpenSSL does not read UTF-16, which Windows PowerShell writes. It skips comments in any other encoding.
    const bytes = readFileSync(path);
    const text = findText(bytes);
    return text === null ? bytes : Buffer.from(text);
  } catch (cause) {
    throw toStartError(cause, 'tls file cannot be read');
  }
}
