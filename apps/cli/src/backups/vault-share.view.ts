import type { VaultShareInspection } from '@wardkeep/client/internal';

/** Tells the owner which Vultisig share she has saved. */
export function vaultShareLines({
  vault,
  isEncrypted,
  isOtherRound,
  isArchived,
  fileName,
}: VaultShareInspection): string[] {
  if (vault === null) {
    return [
      `“${fileName}” is a password-protected Vultisig vault share: keep its password too. To identify the share, pass --vault-password-file.`,
    ];
  }
  const { name, device, signers } = vault;
  const others = signers.filter((each) => each !== device).join(', ');
  return [
    `Vultisig vault “${name}”: the share of ${device}, which signs together with ${others}. ${isArchived === true ? 'It stays inside its archive.' : `It will be recovered as “${fileName}”.`}`,
    ...(isEncrypted ? ['The share stays encrypted with its password: keep the password too.'] : []),
    ...(isOtherRound
      ? ['The guardians also keep an earlier share of this device. Each works only with others from the same round.']
      : []),
  ];
}
