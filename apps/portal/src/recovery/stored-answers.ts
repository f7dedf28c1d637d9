/** This browser's answers to “Are these yours too?”. If they are lost, the portal asks again. */
import type { ClaimStatusReport } from '@wardkeep/client/internal';
import { useSyncExternalStore } from 'react';
import { type Answer, type AnsweredReport, withAnswers } from './other-items.js';

const CHANGED = 'wardkeep-answered';
let changes = 0;

const keyOf = (claimId: string, backupId: string): string => `wardkeep-answer ${claimId} ${backupId}`;

/** @param answer - null to ask again */
export function storeAnswer(claimId: string, backupIds: readonly string[], answer: Answer | null): void {
  for (const id of backupIds) {
    if (answer === null) localStorage.removeItem(keyOf(claimId, id));
    else localStorage.setItem(keyOf(claimId, id), answer);
  }
  changes += 1;
  window.dispatchEvent(new Event(CHANGED));
}

export const withStoredAnswers = (report: ClaimStatusReport): AnsweredReport =>
  withAnswers(report, (backupId) => {
    const stored = localStorage.getItem(keyOf(report.claimId, backupId));
    return stored === 'mine' || stored === 'not-mine' ? stored : null;
  });

function subscribe(listener: () => void): () => void {
  window.addEventListener(CHANGED, listener);
  return () => window.removeEventListener(CHANGED, listener);
}

/** As {@link withStoredAnswers}, and renders again after each answer. */
export function useAnswered(report: ClaimStatusReport | null | undefined): AnsweredReport | undefined {
  useSyncExternalStore(subscribe, () => changes);
  return report ? withStoredAnswers(report) : undefined;
}
