import type { Federation, Size } from '../simulation/world/federation.js';
import { measureCheckUps } from './check-ups.js';
import { BY_NAME, HEIRS, OWNER, RESTORE, WILLS } from './growth-stories.js';
import { measureGrowth } from './growth.js';
import { measurePolling } from './polling.js';
import { measureSlowRenewal } from './slow-renewal.js';
import { measureWaits } from './waits.js';

export interface Scene {
  readonly size: Size;
  play(federation: Federation, only: RegExp): Promise<unknown>;
}

export const SCENES = {
  'check-ups': { size: '3-of-4', play: measureCheckUps },
  waits: { size: '3-of-5', play: measureWaits },
  'slow-renewal': { size: '3-of-4', play: measureSlowRenewal },
  'growth-owner': { size: '2-of-3', play: measureGrowth(OWNER) },
  'growth-restore': { size: '2-of-3', play: measureGrowth(RESTORE) },
  'growth-by-name': { size: '2-of-3', play: measureGrowth(BY_NAME) },
  'growth-wills': { size: '2-of-3', play: measureGrowth(WILLS) },
  'growth-heirs': { size: '2-of-3', play: measureGrowth(HEIRS) },
  polling: { size: '3-of-4', play: measurePolling },
} satisfies Record<string, Scene>;
