import 'reflect-metadata';
import { Controller, Get, type INestApplication } from '@nestjs/common';
import { DiscoveryModule } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import { describe, expect, it } from '@jest/globals';
import { Access } from './access.js';
import { AuthenticationService } from './authentication.service.js';
import { assertRoutesGuarded } from './routes.js';

@Controller('v1')
class Forgotten {
  @Get('forgotten')
  get(): void {}
}

@Controller('peer/v1')
class Peers {
  @Get('x')
  @Access({ listener: 'public', who: 'peer', by: 'header' })
  get(): void {}
}

@Controller('v1')
class Misplaced {
  @Get('x')
  @Access({ listener: 'public', who: 'peer' })
  get(): void {}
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
    ['has no access rule', Forgotten, 'GET /v1/forgotten'],
    ['has no authenticator', Peers, 'GET /peer/v1/x'],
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
