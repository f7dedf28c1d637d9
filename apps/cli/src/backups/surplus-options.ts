/** Finds options of `enrol` and `renew` that would have no effect. */
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';

interface Given {
  readonly label: readonly string[];
  readonly kind: readonly string[];
  readonly delay?: number | undefined;
  readonly approvals?: number | undefined;
}

/**
 * A label without a file can mean a forgotten secret, and a will's `--delay` a wait that its heirs will not have. Scripts
 * only get a warning, because earlier releases let them pass.
 *
 * @throws CliError USAGE on a terminal
 */
export function checkSurplus(
  options: Given,
  { files, isWill }: { readonly files: number; readonly isWill: boolean },
  terminal: Terminal,
): void {
  const report = (fault: string): void => {
    if (terminal.isInteractive) throw new CliError('USAGE', fault);
    terminal.err(`Warning: ${fault}. The surplus is ignored.\n`);
  };
  for (const name of ['label', 'kind'] as const) {
    const { length } = options[name];
    if (length > files)
      report(
        `--${name} has ${String(length)} values, but --secret-file has ${String(files)}: give one for each file, in quotes if it has spaces`,
      );
  }
  for (const name of ['delay', 'approvals'] as const) {
    if (isWill && options[name] !== undefined)
      report(
        `--${name} is for your own recovery, but only heirs can open this backup: set their conditions with --policy-file`,
      );
  }
}
