import { PAUSE_PAGE_PATH } from '@wardkeep/protocol/internal';
import type { RequestHandler } from 'express';
import { contextOf } from '../http/request-context.js';

export const PAUSE_QUERY = 'pause';

/**
 * Leads from a warning's link to the node's own pause page. The link cannot name that page: a browser that keeps an
 * offline copy shows nothing else of this origin, and opens the pause screen of the guardian's page instead. Browsers keep the fragment.
 */
export const pauseRedirect: RequestHandler = (request, response, next) => {
  const isLink = request.method === 'GET' && request.path === '/' && Object.hasOwn(request.query, PAUSE_QUERY);
  if (isLink && contextOf(request).listener === 'public') response.redirect(`.${PAUSE_PAGE_PATH}`);
  else next();
};
