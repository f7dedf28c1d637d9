import type { Federation, Size } from '../simulation/world/federation.js';
import { measureCheckUps } from './check-ups.js';

export interface Scene {
  readonly size: Size;
  play(federation: Federation, only: RegExp): Promise<unknown>;
}

export const SCENES = {
  'check-ups': { size: '3-of-4', play: measureCheckUps },
} satisfies Record<string, Scene>;
