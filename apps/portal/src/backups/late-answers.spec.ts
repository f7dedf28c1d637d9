import { expect, it } from '@jest/globals';
import { QueryClient } from '@tanstack/react-query';
import type { CheckUpResult } from '@wardkeep/client/internal';
import { checkUpInStages } from './late-answers.js';

const queryKey = ['check-up'];
const resultOf = (fourth: string, claimIds: readonly string[] = []) =>
  ({
    backups: [],
    deaths: [],
    isHeard: true,
    outcomes: ['ok', 'ok', 'ok', fourth].map((outcome, at) => ({ index: at + 1, outcome })),
    claims: claimIds.map((claimId) => ({ claimId, backupId: 'b', reports: new Map([[4, {}]]) })),
  }) as unknown as CheckUpResult;

function openPage() {
  const queries = new QueryClient({ defaultOptions: { queries: { gcTime: Infinity } } });
  const late: ((result: CheckUpResult) => void)[] = [];
  const fully = () => new Promise<CheckUpResult>((resolve) => void late.push(resolve));
  const checkUp = (result: CheckUpResult) =>
    queries.query({
      queryKey,
      queryFn: () => checkUpInStages(queries, queryKey, { quickly: async () => result, fully }),
    });
  const shownClaims = async (): Promise<unknown> => {
    await new Promise((resolve) => setImmediate(resolve));
    return queries.getQueryData<CheckUpResult>(queryKey)?.claims.map(({ claimId }) => claimId);
  };
  return { late, checkUp, shownClaims };
}

it('asks once if every guardian has answered', async () => {
  const { late, checkUp } = openPage();
  await checkUp(resultOf('unreachable'));
  expect(late).toEqual([]);
});

it('shows a claim that only the slow guardian knows when it arrives, and keeps it while he is slow', async () => {
  const { late, checkUp, shownClaims } = openPage();
  await checkUp(resultOf('skipped'));
  expect(await shownClaims()).toEqual([]);
  late[0]!(resultOf('ok', ['his']));
  expect(await shownClaims()).toEqual(['his']);
  await checkUp(resultOf('skipped'));
  expect(await shownClaims()).toEqual(['his']);
});

it('drops a late answer once a newer check-up has begun', async () => {
  const { late, checkUp, shownClaims } = openPage();
  await checkUp(resultOf('skipped'));
  await checkUp(resultOf('ok'));
  late[0]!(resultOf('ok', ['vetoed since']));
  expect(await shownClaims()).toEqual([]);
});
