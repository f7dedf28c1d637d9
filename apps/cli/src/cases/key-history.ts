/** Fetches what an owner key has done to the items of a case. */
import { actsOnItems, type CaseKey, type KeyHistory, type KeyQuestionView } from '@wardkeep/operator';
import { NodeError } from '../command/cli-error.js';
import type { NodeConsole } from '../node/node-console.js';
import type { QuestionHistories } from './key-question.view.js';

/** Null for a node from before 0.12. */
export async function findHistory(
  node: NodeConsole,
  claimId: string,
  { ownerKey, backupIds }: Pick<CaseKey, 'ownerKey' | 'backupIds'>,
): Promise<KeyHistory | null> {
  try {
    const history = await node.send('keyHistory', { params: { claimId, ownerKey } });
    return { ...history, acts: actsOnItems(history.acts, backupIds) };
  } catch (error) {
    if (error instanceof NodeError && error.code === 'NOT_FOUND') return null;
    throw error;
  }
}

export async function findQuestionHistories(
  node: NodeConsole,
  claimId: string,
  questions: readonly KeyQuestionView[],
): Promise<QuestionHistories> {
  const histories = new Map<string, KeyHistory | null>();
  for (const question of questions) histories.set(question.id, await findHistory(node, claimId, question));
  return histories;
}
