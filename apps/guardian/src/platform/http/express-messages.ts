// Lets Node.js create requests and responses with Express's methods. Express would otherwise replace the prototype of
// each, which defeats V8's inline caches in all stream and HTTP code that touches them.
import { IncomingMessage, ServerResponse } from 'node:http';
import express, { type Express } from 'express';

class ExpressRequest extends IncomingMessage {}
class ExpressResponse<Request extends IncomingMessage = IncomingMessage> extends ServerResponse<Request> {}
Object.setPrototypeOf(ExpressRequest.prototype, express.request);
Object.setPrototypeOf(ExpressResponse.prototype, express.response);

/** Options for a server whose requests go to an application from {@link createExpress}. */
export const EXPRESS_MESSAGES = { IncomingMessage: ExpressRequest, ServerResponse: ExpressResponse };

/** Creates an Express application that keeps the prototypes of {@link EXPRESS_MESSAGES}. */
export function createExpress(): Express {
  const app = express();
  Object.assign(app, { request: ExpressRequest.prototype, response: ExpressResponse.prototype });
  // Express reads settings such as `trust proxy` through `app`, which cannot be on prototypes that applications share.
  return app.use((request, response, next) => {
    request.app = app;
    response.app = app;
    next();
  });
}
