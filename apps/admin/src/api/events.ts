import { useQueryClient } from '@tanstack/react-query';
import { ADMIN_API, adminEvent, type AdminEvent } from '@wardkeep/operator';
import { useEffect, useState } from 'react';

/** Query keys to invalidate for each kind of event. */
const REFETCH: Readonly<Record<AdminEvent['kind'], readonly string[]>> = {
  // Open cases too: a change without a statement, such as new evidence, names no case.
  cases: ['cases', 'case', 'estateRecord', 'ownerCalls'],
  case: ['case', 'cases', 'estateRecord', 'ownerCalls'],
  federation: [
    'federation',
    'proposals',
    'card',
    'configHistory',
    'terms',
    'home',
    'invites',
    'reshares',
    'invitation',
    'shareFiles',
    'copies',
    'members',
    'backupHealth',
    'conditions',
    'outlook',
  ],
  invites: ['invites', 'members'],
  peers: ['federation'],
  log: ['log', 'checkpoint', 'equivocations', 'deathNotices', 'erasures'],
  operators: ['operators', 'officers', 'logins', 'passkeys', 'operatorPasskeys', 'me', 'audit', 'keySource'],
};

function readEvent(data: string): AdminEvent | null {
  try {
    return adminEvent.safeParse(JSON.parse(data)).data ?? null;
  } catch {
    return null;
  }
}

/** Delay before reopening a connection that the browser has given up on. */
const AGAIN_MS = 5000;

/** Subscribes to the node's events, and reconnects when `loginId` changes. Returns whether the stream is connected. */
export function useLiveUpdates(loginId: string): boolean {
  const queries = useQueryClient();
  const [isLive, setLive] = useState(true);
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const reopenLater = (): void => {
      timer = setTimeout(() => setAttempt((count) => count + 1), AGAIN_MS);
    };
    const source = new EventSource(ADMIN_API.events.path);
    source.onopen = () => {
      setLive(true);
      void queries.invalidateQueries();
    };
    source.onerror = () => {
      setLive(false);
      // Browsers reconnect automatically, except after a response that is not an event stream.
      if (source.readyState === EventSource.CLOSED) reopenLater();
    };
    source.onmessage = (message: MessageEvent<string>) => {
      const event = readEvent(message.data);
      for (const key of event === null ? [] : REFETCH[event.kind]) void queries.invalidateQueries({ queryKey: [key] });
    };
    // The node is stopping, or the login has ended. Refetching `me` then fails, which brings up the sign-in form.
    source.addEventListener('end', () => {
      source.close();
      reopenLater();
      void queries.invalidateQueries({ queryKey: ['me'] });
    });
    return () => {
      clearTimeout(timer);
      source.close();
    };
  }, [queries, loginId, attempt]);
  return isLive;
}
