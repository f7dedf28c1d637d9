import { expect, it } from '@jest/globals';
import { findBlockingMailProvider } from './blocking-mail-providers.js';

it.each([
  ['smtp-relay.brevo.com', 'Brevo'],
  [' SMTP-Relay.Brevo.com. ', 'Brevo'],
  ['smtp-relay.sendinblue.com', 'Brevo'],
  ['smtp.mailgun.org', 'Mailgun'],
  ['smtp.eu.mailgun.org', 'Mailgun'],
  ['email-smtp.eu-west-1.amazonaws.com', 'Amazon SES'],
  ['smtp.postmarkapp.com', 'Postmark'],
  ['smtp.resend.com', 'Resend'],
  ['smtp.sendgrid.net', 'SendGrid'],
  ['ec2-192-0-2-7.eu-west-1.compute.amazonaws.com', null],
  ['smtp.notbrevo.com', null],
  ['brevo.com.example.org', null],
  ['', null],
])('takes the host "%s" for %s', (host, provider) => {
  expect(findBlockingMailProvider(host)).toBe(provider);
});
