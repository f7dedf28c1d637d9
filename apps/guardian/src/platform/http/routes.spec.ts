import 'reflect-metadata';
import { Controller, Get, type INestApplication } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { describe, expect, it } from '@jest/globals';
import { ADMIN_API } from '@wardkeep/operator';
import { PEER_API } from '@wardkeep/protocol/internal';
import { AuthenticationService } from './authentication.service.js';
import { assertRoutesGuarded } from './routes.js';
import { Route } from './route.js';

@Controller('v1')
class Forgotten {
  @Get('forgotten')
  get(): void {}
}

@Controller()
class Peers {
  @Route(PEER_API.repairSignal)
  post() {
    return {};
  }
}

@Controller()
class Misplaced {
  @Route({ method: 'GET', path: '/v1/x', summary: '', access: { listener: 'public', who: 'peer' } })
  get(): void {}
}

@Controller('peer')
class Prefixed {
  @Route(ADMIN_API.logOut)
  post(): void {}
}

async function appWith(controller: new () => object): Promise<INestApplication> {
  const module = await Test.createTestingModule({
    imports: [DiscoveryModule],
    controllers: [controller],
    providers: [AuthenticationService],
  }).compile();
  return module.createNestApplication({ logger: false });
}

describe('assertRoutesGuarded', () => {
  it.each([
    ['has no access rule', Forgotten, 'Forgotten.get'],
    ['is not served at its declared path', Prefixed, '/admin/v1/logout'],
    ['has no authenticator', Peers, 'POST /peer/v1/health/repair'],
    ['is for peers but outside /peer', Misplaced, 'GET /v1/x'],
  ])('throws ROUTES_UNSAFE when a route %s', async (_, controller, route) => {
    const app = await appWith(controller);
    expect(() => assertRoutesGuarded(app)).toThrow(
      expect.objectContaining({ code: 'ROUTES_UNSAFE', message: expect.stringContaining(route) }),
    );
  });

  it('accepts a route whose authenticator is registered', async () => {
    const app = await appWith(Peers);
    app.get(AuthenticationService).register('peer', async () => ({ caller: 1, bodyDigest: '' }));
    expect(() => assertRoutesGuarded(app)).not.toThrow();
  });
});
