/** Finds options of `enrol` and `renew` that would have no effect. */
import { CliError } from '../command/cli-error.js';

interface Given {
  readonly label: readonly string[];
  readonly kind: readonly string[];
  readonly delay?: number | undefined;
  readonly approvals?: number | undefined;
}

/**
 * A label without a file can mean a forgotten secret, and a will's `--delay` a wait that its heirs will not have.
 *
 * @throws CliError USAGE
 */
export function checkSurplus(
  options: Given,
  { files, isWill }: { readonly files: number; readonly isWill: boolean },
): void {
  for (const name of ['label', 'kind'] as const) {
    const { length } = options[name];
    if (length > files)
      throw new CliError(
        'USAGE',
        `--${name} has ${String(length)} values, but --secret-file has ${String(files)}: give one for each file, in quotes if it has spaces`,
      );
  }
  for (const name of ['delay', 'approvals'] as const) {
    if (isWill && options[name] !== undefined)
      throw new CliError(
        'USAGE',
        `--${name} is for your own recovery, but only heirs can open this backup: set their conditions with --policy-file`,
      );
  }
}
