import { Injectable } from '@nestjs/common';
import type { Request } from 'express';
import { ProblemError } from '../problem/index.js';
import { callerOf } from './client-address.js';
import { LoginCookieService } from './login-cookie.service.js';
import { RateLimitService } from './rate-limit.service.js';
import { contextOf } from './request-context.js';

/**
 * Charges a request to its address. Behind a tunnel, strangers can share that address with the operators, so an
 * operator's known devices have a reserve of their own.
 */
@Injectable()
export class RequestRateService {
  constructor(
    private readonly rates: RateLimitService,
    private readonly cookie: LoginCookieService,
  ) {}

  /** @throws ProblemError `RATE_LIMITED`. */
  take(bucket: string, request: Request): void {
    try {
      this.rates.take(bucket, callerOf(request));
    } catch (error) {
      const hasReserve = error instanceof ProblemError && contextOf(request).listener === 'admin';
      const device = hasReserve ? this.cookie.findDevice(request) : null;
      if (device === null) throw error;
      this.rates.take(bucket, `devices of ${device.operator}`);
    }
  }
}
