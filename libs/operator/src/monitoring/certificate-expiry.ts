/** When a TLS certificate is overdue for renewal. */

const CERTIFICATE_NOTICE_MS = 14 * 86_400_000;

/** ACME clients renew with a third of the lifetime left, so even a short-lived certificate is overdue at a sixth. */
export function isCertificateExpiring(validity: { readonly from: number; readonly to: number }, now: number): boolean {
  return validity.to - now < Math.min(CERTIFICATE_NOTICE_MS, (validity.to - validity.from) / 6);
}
