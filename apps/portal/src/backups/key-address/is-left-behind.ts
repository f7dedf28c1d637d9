import type { FederationView } from '@wardkeep/client/browser';

const LOCAL_HOSTS = ['localhost', '127.0.0.1', '[::1]'];

/** Whether keys stored under `origin` should move, because its guardian has left or has another address now. */
export function isLeftBehind(
  { guardians, formerGuardians = [] }: Pick<FederationView, 'guardians' | 'formerGuardians'>,
  origin: string,
): boolean {
  const isHere = ({ urls }: { readonly urls: readonly string[] }) => urls.some((url) => new URL(url).origin === origin);
  if (guardians.some(isHere)) return false;
  // A copy that the owner serves herself is safer than any guardian's page.
  return formerGuardians.some(isHere) || !LOCAL_HOSTS.includes(new URL(origin).hostname);
}
