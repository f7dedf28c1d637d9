/** The mail providers that can drop warnings without saying so. docs/adr/notifications.md has the sources. */

/** Each stops delivering to a recipient who has unsubscribed from any one mail, or has reported it as spam. */
const BLOCKING_PROVIDERS = [
  { name: 'Brevo', host: /(^|\.)(brevo|sendinblue)\.com$/ },
  { name: 'Mailgun', host: /(^|\.)mailgun\.org$/ },
  { name: 'Amazon SES', host: /^email-smtp(-fips)?\.[\w-]+\.(amazonaws\.com|api\.aws)$/ },
  { name: 'Postmark', host: /(^|\.)postmarkapp\.com$/ },
  { name: 'Resend', host: /(^|\.)resend\.com$/ },
  { name: 'SendGrid', host: /(^|\.)sendgrid\.net$/ },
] as const;

/** The name of the blocking provider that runs an SMTP host, as it was typed. Null only means that none is known. */
export function findBlockingMailProvider(host: string): string | null {
  const name = host.trim().toLowerCase().replace(/\.$/, '');
  return BLOCKING_PROVIDERS.find((provider) => provider.host.test(name))?.name ?? null;
}
