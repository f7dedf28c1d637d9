/** Local Network Access: browsers ask before a public page may call a home network, a VPN or this device. */

/** The permissions' names in this browser. Chrome 142 to 144 have one for both. */
const namesIn = (userAgent: string): readonly string[] =>
  /Chrome\/14[2-4]\./.test(userAgent) ? ['local-network-access'] : ['local-network', 'loopback-network'];

/** The permissions' live states. A blocked request fails like any other, so only these tell. Empty if the browser has none. */
export async function findNetworkPermissions(
  browser: Pick<Navigator, 'userAgent'> & Partial<Pick<Navigator, 'permissions'>>,
): Promise<readonly PermissionStatus[]> {
  const found = await Promise.allSettled(
    namesIn(browser.userAgent).map(async (name) => browser.permissions?.query({ name: name as PermissionName })),
  );
  // A browser rejects a name that it does not know.
  return found.flatMap((each) => (each.status === 'fulfilled' ? (each.value ?? []) : []));
}
