import { lookup } from 'node:dns/promises';
import { domainToASCII } from 'node:url';
import { SetupError } from './system.mjs';

const NAME = /^([a-z\d]([a-z\d-]{0,61}[a-z\d])?\.)+[a-z][a-z\d-]{0,61}[a-z\d]$/;
/** A guardian's URL has at most 200 characters. */
const LONGEST = 200 - 'https://admin.'.length;

/** Accepts a domain name as it is typed or copied from a browser, and returns it in ASCII. */
export function parseDomain(text) {
  const bare = text.trim().replace(/^https?:\/\/|\.?\/?$/gi, '');
  // domainToASCII would silently drop a path or a line break.
  const domain = /[\s/\\?#%]/.test(bare) ? '' : domainToASCII(bare);
  if (NAME.test(domain) && domain.length <= LONGEST) return domain;
  const advice = 'Give a name such as guardian.example.org, without a port or path. An IP address does not work.';
  throw new SetupError('DOMAIN_INVALID', `${JSON.stringify(text)} is not a domain name. ${advice}`);
}

/** Checked before Caddy asks for a certificate, because authorities allow only a few failed requests an hour. */
export async function requireInDns(name) {
  await lookup(name).catch(({ code }) => {
    const advice =
      "At your domain's provider, add a DNS record that points it to this server. Try again in a few minutes.";
    throw new SetupError('DOMAIN_NOT_FOUND', `${name} was not found (${code}). ${advice}`);
  });
}
