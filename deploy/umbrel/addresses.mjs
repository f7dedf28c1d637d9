/** People also paste one of the two addresses, or the name with the final dot of DNS. */
const TAILNET = /^(?:https?:\/\/)?(?:wardkeep(?:-admin)?\.)?([a-z\d-]{1,63}\.ts\.net)\.?\/?$/;

/**
 * @param {string} [setting] the tailnet's name, as typed into the app's settings
 * @returns the node's addresses, or null if the setting names no tailnet
 */
export function findAddresses(setting = '') {
  const [, tailnet] = TAILNET.exec(setting.trim().toLowerCase()) ?? [];
  if (tailnet === undefined) return null;
  return { publicUrl: `https://wardkeep.${tailnet}`, adminUrl: `https://wardkeep-admin.${tailnet}` };
}
