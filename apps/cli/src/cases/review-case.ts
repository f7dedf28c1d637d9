/** Fetches a case for a command that signs a decision on it. A guardian need not have run `case show` before. */
import type { CaseView } from '@wardkeep/protocol/internal';
import type { NodeConsole } from '../node/node-console.js';
import { confirmSigning } from '../terminal/confirm.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { contestedLines } from './contested.view.js';
import { findCase, getCase } from './find-case.js';

/** Returns the named case, and warns on standard error if other claims on its person were contested. */
export async function reviewCase(node: NodeConsole, named: string, terminal: Terminal): Promise<CaseView> {
  const view = await getCase(node, await findCase(node, named));
  const warning = contestedLines(view);
  if (warning.length > 0) terminal.err(joinLines(warning));
  return view;
}

/**
 * Like {@link reviewCase}, for a decision in the claimant's favour. A person must confirm the warning, and a script goes on.
 *
 * @throws CliError NOT_CONFIRMED
 */
export async function reviewAndConfirm(node: NodeConsole, named: string, terminal: Terminal): Promise<CaseView> {
  const view = await reviewCase(node, named, terminal);
  if (contestedLines(view).length > 0) await confirmSigning(!terminal.isInteractive, [], terminal);
  return view;
}
