/** Whether the portal runs as an installed app. */
export const isInstalled = window.matchMedia('(display-mode: standalone)').matches;
