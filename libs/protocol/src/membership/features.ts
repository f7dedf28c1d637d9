/** Features that wait for other guardians to upgrade, because earlier releases reject their statements (docs/protocol/statements.md). */

/** The first release with each feature, as major and minor version. */
const FIRST_RELEASES = {
  addedNames: [0, 6],
  datedOverrides: [0, 12],
  claimPause: [0, 12],
  deathConfirmation: [0, 7],
  lostRenewals: [0, 11],
  noSpare: [0, 13],
  otherPerson: [0, 12],
  ownScripts: [0, 13],
  rehearsal: [0, 6],
  suite2: [0, 8],
  willTakeOver: [0, 6],
} as const;

export type Feature = keyof typeof FIRST_RELEASES;
export const FEATURES = /* @__PURE__ */ Object.keys(FIRST_RELEASES) as readonly Feature[];

/**
 * Whether a guardian's release has a feature. The version is its own unsigned report, so no safety rule may rest on this.
 *
 * @param softwareVersion - null if it has not reported one
 */
export function supportsFeature(softwareVersion: string | null, feature: Feature): boolean {
  const [, major, minor] = /^(\d{1,9})\.(\d{1,9})\.\d/.exec(softwareVersion ?? '') ?? [];
  if (major === undefined) return false;
  const [firstMajor, firstMinor] = FIRST_RELEASES[feature];
  return (Number(major) - firstMajor || Number(minor) - firstMinor) >= 0;
}
