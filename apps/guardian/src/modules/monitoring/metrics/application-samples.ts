// Gauges that come from the current application, which is replaced when the node is sealed or unsealed.
import type { INestApplicationContext } from '@nestjs/common';
import { CONDITION_IDS } from '@wardkeep/operator';
import { suiteOf } from '@wardkeep/protocol/internal';
import { ReadinessService } from '../../../platform/health/readiness.service.js';
import { FederationService } from '../../membership/federation.service.js';
import { PeerStatusService } from '../../peers/peer-status.service.js';
import { ConditionsService } from '../conditions/conditions.service.js';
import type { Sample } from './gauges.js';

const ANY_MODULE = { strict: false };

export async function readReadiness(app: INestApplicationContext): Promise<Sample[]> {
  const checks = await app.get(ReadinessService, ANY_MODULE).collect();
  return [['wardkeep_ready', Number(Object.values(checks).every(Boolean))]];
}

export async function readConditions(app: INestApplicationContext): Promise<Sample[]> {
  const { raised } = await app.get(ConditionsService, ANY_MODULE).show();
  return CONDITION_IDS.map((id) => ['wardkeep_condition', Number(raised.some((each) => each.id === id)), id]);
}

/** @param app - The application of an unsealed node. */
export async function readFederation(app: INestApplicationContext): Promise<Sample[]> {
  const federation = app.get(FederationService, ANY_MODULE);
  const current = (await federation.find())?.current;
  if (current === undefined) return [];
  const samples: Sample[] = [
    ['wardkeep_federation_epoch', current.epoch],
    ['wardkeep_federation_guardians', current.size.guardians],
    ['wardkeep_federation_quorum', current.size.approvalThreshold],
    ['wardkeep_federation_suite', suiteOf(current) === 'wardkeep-2' ? 2 : 1],
  ];
  const self = federation.findSelf(current)?.index;
  const others = current.guardians.map(({ index }) => index).filter((index) => index !== self);
  for (const status of await app.get(PeerStatusService, ANY_MODULE).list(others)) {
    const { reachable, lastSeenAt, latencyMs, clockDifferenceMs } = status;
    const peer = String(status.index);
    if (reachable !== null) samples.push(['wardkeep_peer_up', Number(reachable), peer]);
    if (lastSeenAt !== null) samples.push(['wardkeep_peer_last_seen_timestamp_seconds', lastSeenAt / 1000, peer]);
    if (latencyMs !== null) samples.push(['wardkeep_peer_latency_seconds', latencyMs / 1000, peer]);
    if (clockDifferenceMs !== null)
      samples.push(['wardkeep_peer_clock_offset_seconds', clockDifferenceMs / 1000, peer]);
  }
  return samples;
}
