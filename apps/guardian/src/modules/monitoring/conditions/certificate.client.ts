import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { Injectable } from '@nestjs/common';

const TIMEOUT_MS = 10_000;

export interface TlsEndpoint {
  readonly host: string;
  readonly port: number;
  /** The name by which the server selects its certificate. */
  readonly servername: string;
}

/** The period in which a certificate is valid, in milliseconds since 1970. */
export interface CertificateValidity {
  readonly from: number;
  readonly to: number;
}

/** Reads the dates of the certificate that a server presents. Nothing is sent after the handshake. */
export function readCertificateValidity(
  { host, port, servername }: TlsEndpoint,
  stopping?: AbortSignal,
): Promise<CertificateValidity> {
  return new Promise((resolve, reject) => {
    // Unverified, because verification would fail for the expired certificate that has to be reported.
    // Server Name Indication does not allow addresses (RFC 6066 §3).
    const socket = connect({ host, port, rejectUnauthorized: false, ...(isIP(servername) === 0 && { servername }) });
    const abort = (): void => void socket.destroy(new Error('the TLS handshake did not finish'));
    const timer = setTimeout(abort, TIMEOUT_MS);
    stopping?.addEventListener('abort', abort);
    socket.on('error', reject);
    socket.once('close', () => {
      clearTimeout(timer);
      stopping?.removeEventListener('abort', abort);
      reject(new Error('the server presented no certificate'));
    });
    socket.once('secureConnect', () => {
      const certificate = socket.getPeerX509Certificate();
      if (certificate !== undefined)
        resolve({ from: Date.parse(certificate.validFrom), to: Date.parse(certificate.validTo) });
      socket.destroy();
    });
  });
}

@Injectable()
export class CertificateClient {
  read(endpoint: TlsEndpoint, stopping?: AbortSignal): Promise<CertificateValidity> {
    return readCertificateValidity(endpoint, stopping);
  }
}
