/**
 * Compares the access rules of every controller, including those of a sealed or restoring node, with
 * `test/repository/route-access.txt`. That file is edited by hand, so that each change of access shows in a review.
 */
import 'reflect-metadata';
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from '@jest/globals';
import { RequestMethod } from '@nestjs/common';
import { HTTP_CODE_METADATA, METHOD_METADATA, PATH_METADATA } from '@nestjs/common/constants.js';
import { needsStepUp } from '@wardkeep/protocol/internal';
import { describeCaller } from './platform/http/routes.js';
import { findRoute } from './platform/http/route.js';

type Controller = new () => object;

async function loadControllers(): Promise<Controller[]> {
  const files = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' });
  const modules = await Promise.all(
    files.filter((file) => file.endsWith('.controller.ts')).map((file) => import(`./${file.replace(/ts$/, 'js')}`)),
  );
  return modules
    .flatMap((module) => Object.values<Controller>(module))
    .filter((each) => typeof each === 'function' && Reflect.hasMetadata(PATH_METADATA, each));
}

function describeAccess(controller: Controller, handler: object): string {
  const read = (key: string) => Reflect.getMetadata(key, handler);
  const method = RequestMethod[read(METHOD_METADATA)]!;
  const segments = [controller, handler].flatMap((each) => Reflect.getMetadata(PATH_METADATA, each).split('/'));
  const path = `/${segments.filter(Boolean).join('/')}`;
  const route = findRoute(handler)!;
  return [
    `${method} ${path}`,
    route.access.listener,
    describeCaller(route.access),
    read(HTTP_CODE_METADATA),
    needsStepUp(route) && 'step-up',
    route.token && `token ${route.token}`,
    route.rateBucket && `rate ${route.rateBucket}`,
    route.query && 'query',
    route.body && `body ${route.bodyLimit ?? 'default'}`,
    route.payloadLimit && `payload ${route.payloadLimit}`,
    /^(Sealed|Restoring)/.exec(controller.name)?.[0].toLowerCase(),
  ]
    .filter(Boolean)
    .join(' | ');
}

it('every route has the access that route-access.txt records', async () => {
  const found = (await loadControllers()).flatMap((controller) =>
    Object.values(Object.getOwnPropertyDescriptors(controller.prototype))
      .filter(({ value }) => typeof value === 'function' && Reflect.hasMetadata(METHOD_METADATA, value))
      .map(({ value }) => describeAccess(controller, value)),
  );
  const recorded = readFileSync(new URL('../../../test/repository/route-access.txt', import.meta.url), 'utf8');
  expect(found.sort()).toEqual(recorded.trimEnd().split('\n'));
});
