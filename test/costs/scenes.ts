import type { Federation, Size } from '../simulation/world/federation.js';
import { measureCheckUps } from './check-ups.js';
import { measureWaits } from './waits.js';

export interface Scene {
  readonly size: Size;
  play(federation: Federation, only: RegExp): Promise<unknown>;
}

export const SCENES = {
  'check-ups': { size: '3-of-4', play: measureCheckUps },
  waits: { size: '3-of-5', play: measureWaits },
} satisfies Record<string, Scene>;
