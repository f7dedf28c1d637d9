/** Fetches a case for a command that signs a decision on it. A guardian need not have run `case show` before. */
import type { CaseView } from '@wardkeep/operator';
import type { NodeConsole } from '../node/node-console.js';
import { confirmSigning } from '../terminal/confirm.js';
import { joinLines } from '../terminal/safe-terminal.js';
import type { Terminal } from '../terminal/terminal.js';
import { contestedLines } from './contested.view.js';
import { findCase, getCase } from './find-case.js';
import { findQuestionHistories } from './key-history.js';
import { questionLines } from './key-question.view.js';

const otherNamesIn = ({ keyQuestions = [] }: CaseView) => keyQuestions.filter(({ kind }) => kind === 'other-name');

/** Returns the named case. Warns on standard error of contested claims on its person, and of a key reported under another name. */
export async function reviewCase(node: NodeConsole, named: string, terminal: Terminal): Promise<CaseView> {
  const view = await getCase(node, await findCase(node, named));
  const reported = otherNamesIn(view);
  const histories = await findQuestionHistories(node, view.claimId, reported);
  const warning = [...contestedLines(view), ...reported.flatMap((each) => questionLines(each, view, histories))];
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
  if (contestedLines(view).length > 0 || otherNamesIn(view).length > 0)
    await confirmSigning(!terminal.isInteractive, [], terminal);
  return view;
}
