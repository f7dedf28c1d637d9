import { Global, Module } from '@nestjs/common';
import { KemKeyService } from './kem-key.service.js';
import { ReadinessGuardService } from './readiness-guard.service.js';
import { GuardianStatesService } from './guardian-states.service.js';
import { DepartureService } from './departure.service.js';
import { VersionFloorService } from './version-floor.service.js';
import { HelloClient } from './hello.client.js';
import { HttpPeerTransport } from './http-peer.transport.js';
import { NodeClient } from './node.client.js';
import { NonceRepository } from '../../platform/nonces/nonce.repository.js';
import { AgreedClockService } from './agreed-clock.service.js';
import { PeerRepository } from './peer.repository.js';
import { PeerAuthService } from './peer-auth.service.js';
import { PeerClient } from './peer.client.js';
import { PeerStatusService } from './peer-status.service.js';
import { PeerTransport } from './transport.js';

const EXPORTED = [
  AgreedClockService,
  ReadinessGuardService,
  DepartureService,
  VersionFloorService,
  GuardianStatesService,
  HelloClient,
  KemKeyService,
  NodeClient,
  NonceRepository,
  PeerAuthService,
  PeerClient,
  PeerRepository,
  PeerStatusService,
];

/** Node-to-node transport, authentication and readiness. Global, because several flows call peers. */
@Global()
@Module({
  providers: [{ provide: PeerTransport, useClass: HttpPeerTransport }, ...EXPORTED],
  exports: [PeerTransport, ...EXPORTED],
})
export class PeersModule {}
