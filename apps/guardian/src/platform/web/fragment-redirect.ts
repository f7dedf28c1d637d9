import { repairLink, withoutFragment } from '@wardkeep/protocol/internal';
import type { RequestHandler } from 'express';

/** Leads to the app when a messenger has encoded a link's `#`, so that the browser sent the fragment to this node. */
export const fragmentRedirect: RequestHandler = ({ method, url, path }, response, next) => {
  const base = withoutFragment(url);
  if (method !== 'GET' || base === url || !/^\/(\?|$)/.test(base)) {
    next();
    return;
  }
  // Relative, because a proxy may serve this node below a path.
  const root = `.${'/..'.repeat(path.split('/').length - 2)}`;
  response.set('Cache-Control', 'no-store').redirect(root + repairLink(url));
};
