import { isIP } from 'node:net';
import { FileHelper, z } from '@start9labs/start-sdk';
import { i18n } from './i18n';
import { sdk } from './sdk';

const Addresses = z.object({ publicUrl: z.string(), adminUrl: z.string() });
export type Addresses = z.infer<typeof Addresses>;

export const addressesFile = FileHelper.json({ base: sdk.volumes.settings, subpath: 'addresses.json' }, Addresses);

function parseOrigin(typed: string): URL {
  const text = typed.includes('://') ? typed.trim() : `https://${typed.trim()}`;
  const url = URL.canParse(text) ? new URL(text) : null;
  // Passkeys need a name, not an IP address.
  if (url === null || url.href !== `https://${url.host}/` || isIP(url.hostname.replace(/^\[|\]$/g, '')) !== 0)
    throw new Error(i18n('Enter each address as https://name.example, without a path.'));
  return url;
}

export function parseAddresses(typed: Addresses): Addresses {
  const [portal, admin] = [parseOrigin(typed.publicUrl), parseOrigin(typed.adminUrl)];
  if (portal.hostname === admin.hostname) throw new Error(i18n('The two addresses need different host names.'));
  return { publicUrl: portal.origin, adminUrl: admin.origin };
}
