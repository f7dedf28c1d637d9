/** How the queries and actions of both apps behave on a bad connection. */
import { type Query, QueryClient, type QueryClientConfig } from '@tanstack/react-query';
import { errorCode } from '../feedback/error-code.js';

const CONNECTION_CODES = ['UNREACHABLE', 'GUARDIAN_UNREACHABLE', 'TOO_FEW_GUARDIANS'];
const RETRY_STEP_MS = 5000;
const LONGEST_RETRY_MS = 30_000;

/** `fetch` and `import` report a lost connection as a TypeError. Guardians that ask to wait give their own code. */
const lacksConnection = ({ state: { error } }: Query): boolean =>
  error instanceof TypeError || error?.name === 'TooFewGuardiansError' || CONNECTION_CODES.includes(errorCode(error));

/**
 * A query that failed for lack of a connection repeats itself until it succeeds. An action is never queued: it fails at
 * once, so that nothing is signed after the user has walked away.
 *
 * Requests are sent even if the browser reports that it is offline, because a node on the same machine still responds.
 */
export function createQueries({ defaultOptions, ...config }: QueryClientConfig = {}): QueryClient {
  return new QueryClient({
    ...config,
    defaultOptions: {
      mutations: { networkMode: 'always' },
      queries: {
        networkMode: 'always',
        retry: false,
        refetchOnReconnect: (query) => lacksConnection(query) && 'always',
        refetchInterval: (query) =>
          lacksConnection(query) && Math.min(query.state.errorUpdateCount * RETRY_STEP_MS, LONGEST_RETRY_MS),
        ...defaultOptions?.queries,
      },
    },
  });
}
