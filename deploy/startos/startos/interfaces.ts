import { ADMIN_PORT, PUBLIC_PORT } from './container';
import { i18n } from './i18n';
import { sdk } from './sdk';

export const PUBLIC_NODE = {
  name: i18n('Public node'),
  description: i18n('For owners, heirs and other guardians. It needs a public domain.'),
};
export const ADMIN = { name: i18n('Admin app'), description: i18n('For you. It needs a host name of its own.') };

/** Each listener is a host of its own, so that it gets its own domains. The one that accepts passwords is not exported. */
export const setInterfaces = sdk.setupInterfaces(async ({ effects }) => {
  const expose = async (id: string, port: number, labels: typeof PUBLIC_NODE) => {
    const origin = await sdk.MultiHost.of(effects, id).bindPort(port, { protocol: 'http' });
    const address = { masked: false, schemeOverride: null, username: null, path: '', query: {} };
    return origin.export([sdk.createInterface(effects, { id, type: 'ui', ...labels, ...address })]);
  };
  return [await expose('portal', PUBLIC_PORT, PUBLIC_NODE), await expose('admin', ADMIN_PORT, ADMIN)];
});
