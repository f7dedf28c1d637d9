/** Fetches what an owner key has done to the items of a case. */
import { actsOnItems, type CaseKey, type KeyHistory, type KeyQuestionView } from '@wardkeep/operator';
import type { NodeConsole } from '../node/node-console.js';
import type { QuestionHistories } from './key-question.view.js';

export async function findHistory(
  node: NodeConsole,
  claimId: string,
  { ownerKey, backupIds }: Pick<CaseKey, 'ownerKey' | 'backupIds'>,
): Promise<KeyHistory> {
  const history = await node.send('keyHistory', { params: { claimId, ownerKey } });
  return { ...history, acts: actsOnItems(history.acts, backupIds) };
}

export async function findQuestionHistories(
  node: NodeConsole,
  claimId: string,
  questions: readonly KeyQuestionView[],
): Promise<QuestionHistories> {
  const histories = new Map<string, KeyHistory>();
  for (const question of questions) histories.set(question.id, await findHistory(node, claimId, question));
  return histories;
}
