/** Which keys must leave the address of this page. */
import type { DeviceOverview, FederationView } from '@wardkeep/client/browser';
import { isClosedStatus } from '@wardkeep/protocol/internal';

type Held = Pick<DeviceOverview, 'federations' | 'backups' | 'enrolments' | 'claims' | 'joins' | 'pendingActs'>;

/** The address of this page as a home is written: it may have a path, and has no final slash. */
export const ownAddress = (): string => new URL('.', window.location.href).href.slice(0, -1);

/** The federations with which this browser has something that would be lost with its storage. */
export function federationsWithKeys({ federations, claims, ...held }: Held): FederationView[] {
  const inUse = claims.filter(
    ({ status, guesses, isFinished = false }) =>
      !isFinished && (!isClosedStatus(status) || guesses.some((guess) => guess.status === 'right')),
  );
  const entries = [...held.backups, ...held.enrolments, ...inUse, ...held.joins, ...held.pendingActs];
  return federations.filter(({ federationId }) => entries.some((entry) => entry.federationId === federationId));
}

/** Browsers store keys by origin. At a home on this origin they have already arrived, and the “old copy” is the only one. */
export const isOnOrigin = ({ home }: Pick<FederationView, 'home'>, address: string): boolean =>
  home !== undefined && new URL(home.url).origin === new URL(address).origin;

/** Whether the app at `address` was this federation's home. Any other copy is one that she chose, so she may stay. */
export const isFormerHome = (federation: Pick<FederationView, 'home' | 'formerHomes'>, address: string): boolean =>
  federation.formerHomes?.includes(address) === true && !isOnOrigin(federation, address);
