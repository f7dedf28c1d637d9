import type { DynamicModule, INestApplication } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ExpressAdapter } from '@nestjs/platform-express';
import { AppModule, SealedAppModule } from '../app.module.js';
import { EventStreamService } from '../modules/events/event-stream.service.js';
import { FederationService } from '../modules/membership/federation.service.js';
import { OwnCardService } from '../modules/membership/own-card.service.js';
import { SealedConditionsModule } from '../modules/monitoring/conditions/conditions.module.js';
import { SealedModule, type SealParts } from '../modules/seal/seal.module.js';
import { RestoringModule } from '../modules/share-files/upload/restore-upload.module.js';
import type { RestoreUploadService } from '../modules/share-files/upload/restore-upload.service.js';
import { DatabaseReadiness } from '../platform/health/database-readiness.js';
import { ReadinessService } from '../platform/health/readiness.service.js';
import { createExpress } from '../platform/http/express-messages.js';
import { cors, ownHost, requestLog, securityHeaders } from '../platform/http/middleware.js';
import { OpenApiController } from '../platform/http/openapi.controller.js';
import { RequestRateService } from '../platform/http/request-rate.service.js';
import { assertRoutesGuarded } from '../platform/http/routes.js';
import { trustProxy } from '../platform/http/trusted-proxies.js';
import { nestLogger } from '../platform/logging/logger.js';
import type { NodeResources } from '../platform/platform.module.js';
import { RollbackService } from '../platform/rollback/rollback.service.js';
import { AppFolder } from '../platform/web/app-folder.js';
import { pauseRedirect } from '../platform/web/pause-redirect.js';
import { WebPages } from '../platform/web/web-pages.js';
import { fragmentRedirect } from '../platform/web/fragment-redirect.js';

/** An initialised application, with every route guarded, that is not yet attached to a listener. */
export type BuiltApp = {
  readonly app: INestApplication;
  /** Closes the event streams, which would otherwise never end. */
  endStreams(): void;
  /** Reloads cached state that another process of this guardian can change. */
  reload(): Promise<void>;
};

/** Builds the application of an unsealed node. */
export async function createApp(
  resources: NodeResources,
  seal: SealParts,
  uploads: RestoreUploadService,
): Promise<BuiltApp> {
  const { config } = resources;
  const folders = { public: new AppFolder(config.portalApp), admin: new AppFolder(config.adminApp) };
  const pages = new WebPages(folders, resources.rng);
  const app = await build(AppModule.with(resources, seal, uploads), pages, resources);
  const readiness = app.get(DatabaseReadiness);
  app.get(ReadinessService).add('database', () => readiness.check());
  app.get(OpenApiController).attach(app);
  await initialise(app, pages);
  const reload = async (): Promise<void> => {
    await app.get(RollbackService, { strict: false }).reload();
    await app.get(FederationService, { strict: false }).refresh();
    await app.get(OwnCardService, { strict: false }).reload();
  };
  return { app, reload, endStreams: () => app.get(EventStreamService, { strict: false }).close() };
}

/** Builds the application of a sealed node. */
export async function createSealedApp(resources: NodeResources, seal: SealParts): Promise<BuiltApp> {
  const pages = new WebPages({ admin: new AppFolder(resources.config.adminApp) }, resources.rng);
  // Order matters: `SealedModule` has the catch-all route.
  const imports = [SealedConditionsModule, SealedModule.with(resources, seal)];
  const app = await build({ module: SealedAppModule, imports }, pages, resources);
  app.get(ReadinessService, { strict: false }).add('unsealed', () => false);
  await initialise(app, pages);
  return { app, reload: () => Promise.resolve(), endStreams: () => undefined };
}

/** Builds the application that receives a share file. It never uses the database, which may be closed. */
export async function createRestoringApp(
  resources: NodeResources,
  uploads: RestoreUploadService,
): Promise<INestApplication> {
  const pages = new WebPages({ admin: new AppFolder(resources.config.adminApp) }, resources.rng);
  const app = await build(RestoringModule.with(resources, uploads), pages, resources);
  app.get(ReadinessService, { strict: false }).add('restored', () => false);
  await initialise(app, pages);
  return app;
}

async function build(module: DynamicModule, pages: WebPages, resources: NodeResources): Promise<INestApplication> {
  const { config, log } = resources;
  const server = createExpress();
  server.set('trust proxy', trustProxy(config.file, log));
  server.set('query parser', 'simple');
  server.set('etag', false);
  server.disable('x-powered-by');
  server.use(requestLog(log), securityHeaders, ownHost(config), cors, fragmentRedirect, pauseRedirect, pages.handler);
  // eslint-disable-next-line @typescript-eslint/no-unsafe-class-instance-assignment -- Nest takes options as a plain object
  return NestFactory.create(module, new ExpressAdapter(server), {
    bodyParser: false,
    abortOnError: false,
    logger: nestLogger(log),
  });
}

async function initialise(app: INestApplication, pages: WebPages): Promise<void> {
  try {
    await app.init();
    assertRoutesGuarded(app);
  } catch (error) {
    // Stops the workers that have already started, because the process continues in sealed mode.
    await app.close();
    throw error;
  }
  pages.attach(app.get(RequestRateService, { strict: false }));
}
