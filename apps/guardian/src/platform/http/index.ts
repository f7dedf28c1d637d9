export { Caller, Operator, RawPayload, refuseOnInternet, Subscriber, Token } from './access.js';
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
export { isFromInternet, type OperatorCaller } from './request-context.js';
export { Route } from './route.js';
export { streamResponse } from './stream-response.js';
