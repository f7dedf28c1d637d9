/** Finds options of `enrol` and `renew` that would have no effect. */
import { CliError } from '../command/cli-error.js';
import type { Terminal } from '../terminal/terminal.js';

/**
 * A label or kind without a file means a forgotten secret, or a label that lacks its quotes. Scripts only get a warning,
 * because earlier releases let them pass.
 *
 * @throws CliError USAGE on a terminal
 */
export function checkSurplus(
  options: Readonly<Record<'label' | 'kind', readonly string[]>>,
  files: number,
  terminal: Terminal,
): void {
  for (const name of ['label', 'kind'] as const) {
    const { length } = options[name];
    if (length <= files) continue;
    const fault = `--${name} has ${String(length)} values, but --secret-file has ${String(files)}: give one for each file, in quotes if it has spaces`;
    if (terminal.isInteractive) throw new CliError('USAGE', fault);
    terminal.err(`Warning: ${fault}. The surplus is ignored.\n`);
  }
}
