import { Global, Module } from '@nestjs/common';
import { APP_FILTER, APP_GUARD, APP_INTERCEPTOR, DiscoveryModule } from '@nestjs/core';
import { AccessGuard } from './access.guard.js';
import { AuthenticationService } from './authentication.service.js';
import { BodyBudgetService } from './body-budget.service.js';
import { BodyReaderService } from './body-reader.service.js';
import { HandlerInterceptor } from './handler.interceptor.js';
import { LoginCookieService } from './login-cookie.service.js';
import { ProblemFilter } from './problem.filter.js';
import { RateLimitService } from './rate-limit.service.js';
import { RequestRateService } from './request-rate.service.js';
import { ResponseSigner } from './response-signer.js';

/** Access control, limits and error handling for every route. */
@Global()
@Module({
  imports: [DiscoveryModule],
  providers: [
    AuthenticationService,
    BodyBudgetService,
    BodyReaderService,
    LoginCookieService,
    RateLimitService,
    RequestRateService,
    ResponseSigner,
    { provide: APP_GUARD, useClass: AccessGuard },
    { provide: APP_FILTER, useClass: ProblemFilter },
    { provide: APP_INTERCEPTOR, useClass: HandlerInterceptor },
  ],
  exports: [AuthenticationService, LoginCookieService, RateLimitService, RequestRateService],
})
export class HttpModule {}
