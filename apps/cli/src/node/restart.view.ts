/**
 * Warns between the installation of a release and the node's restart. A node answers in full only to the commands of its own release.
 *
 * @param installed - from `readVersion`, with the commit
 */
export function restartLines(running: string, installed: string): string[] {
  const [release = ''] = installed.split('+');
  if (release === running) return [];
  return [`Version ${release} is installed. Until you restart the node, this report may omit health conditions.`];
}
