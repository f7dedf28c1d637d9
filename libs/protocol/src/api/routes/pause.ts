/** The routes behind the link in an owner's warning (docs/protocol/claims.md). The token is never sent in a URL. */
import * as z from 'zod';
import { timestampField } from '../../statements/fields.js';
import { ANYONE } from './access.js';
import type { RouteTable } from './declaration.js';
import { PAUSE_PAGE_PATH, PAUSE_PATH, PAUSE_STATUS_PATH } from './paths.js';

const pauseRequest = z.object({ token: z.string().max(256) });
export type PauseRequest = z.infer<typeof pauseRequest>;

const pauseResponse = z.object({
  /**
   * `open`: this link has not paused the claim. `unconfirmed`: fewer than n − q + 1 guardians are known to hold the pause.
   * `over`: its week has passed for an item. `ended`: it is over or vetoed for every item, so there is nothing to pause.
   */
  status: z.enum(['open', 'unconfirmed', 'paused', 'over', 'ended']),
  /** With `paused`: the claim opens nothing before this time. */
  until: timestampField.nullable(),
  /** The texts to show, in the language of the warning. `{date}` stands for `until`, in the reader's time zone. */
  page: z.object({
    language: z.string(),
    title: z.string(),
    text: z.string(),
    /** The label of the button that pauses; null if pressing it would change nothing. */
    button: z.string().nullable(),
    advice: z.array(z.string()),
    guardians: z.array(z.string()),
  }),
});
export type PauseResponse = z.infer<typeof pauseResponse>;

export const PAUSE_API = {
  pausePage: {
    method: 'GET',
    path: PAUSE_PAGE_PATH,
    summary: 'Get the page on which an owner pauses a claim',
    access: ANYONE,
    rateBucket: 'none',
    mediaTypes: ['text/html'],
  },
  pauseStatus: {
    method: 'POST',
    path: PAUSE_STATUS_PATH,
    summary: 'Get the status of the claim that a warning is about',
    access: ANYONE,
    body: pauseRequest,
    response: pauseResponse,
  },
  pauseByLink: {
    method: 'POST',
    path: PAUSE_PATH,
    summary: 'Pause the claim that a warning is about',
    access: ANYONE,
    body: pauseRequest,
    response: pauseResponse,
  },
} as const satisfies RouteTable;
