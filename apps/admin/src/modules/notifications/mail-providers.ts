/** Presets of the mail form. Microsoft is missing because it is replacing passwords with OAuth, which the node lacks. */
export const MAIL_PROVIDERS = [
  { name: 'Gmail', host: 'smtp.gmail.com', port: 465, security: 'tls', credentials: 'appPassword' },
  { name: 'iCloud', host: 'smtp.mail.me.com', port: 587, security: 'starttls', credentials: 'appPassword' },
  { name: 'Yahoo', host: 'smtp.mail.yahoo.com', port: 465, security: 'tls', credentials: 'appPassword' },
  { name: 'Fastmail', host: 'smtp.fastmail.com', port: 465, security: 'tls', credentials: 'appPassword' },
  { name: 'GMX', host: 'mail.gmx.com', port: 587, security: 'starttls', credentials: 'enabled' },
  { name: 'Proton', host: 'smtp.protonmail.ch', port: 587, security: 'starttls', credentials: 'smtp' },
  { name: 'Brevo', host: 'smtp-relay.brevo.com', port: 587, security: 'starttls', credentials: 'smtp' },
  { name: 'Mailgun', host: 'smtp.mailgun.org', port: 465, security: 'tls', credentials: 'smtp' },
] as const;

export const findProvider = (host: string): (typeof MAIL_PROVIDERS)[number] | undefined =>
  MAIL_PROVIDERS.find((provider) => provider.host === host.trim().toLowerCase());
