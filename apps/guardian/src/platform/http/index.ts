export { Caller, Operator, Origin, RawPayload, refuseOnInternet, type RequestOrigin, Token } from './access.js';
export {
  type Admitted,
  AuthenticationService,
  type AuthenticationRequest,
  type TokenCarrier,
} from './authentication.service.js';
export type { Payload } from './body-reader.service.js';
export { callerOf, networkOf } from './client-address.js';
export { type KnownDevice, LoginCookieService } from './login-cookie.service.js';
export { RateLimitService } from './rate-limit.service.js';
export { isFromInternet, type OperatorCaller, type Sender } from './request-context.js';
export { RequestRateService } from './request-rate.service.js';
export { Route } from './route.js';
export { streamResponse } from './stream-response.js';
