import { ADMIN_ROUTES, type AdminRoute } from '@wardkeep/protocol/internal';
import type { AccessRule } from './access.js';

/** Admins' actions that change no setting, or that only stop or confirm what a step-up began. */
const ROUTINE: readonly AdminRoute[] = [
  'callOffReshare',
  'cancelKeyChange',
  'checkCard',
  'checkMail',
  'createInvite',
  'practise',
  'resumeWebhook',
  'revokeInvite',
  'scrub',
  'setFirstRun',
  'testMail',
  'testNtfy',
  'verifyKey',
];

export const isReading = (method: string): boolean => method === 'GET' || method === 'HEAD';

/** Whether a route needs step-up even without `@StepUp`, so that a new setting cannot forget it. `path` is its pattern. */
export function isAdminChange(rule: AccessRule, method: string, path: string): boolean {
  if (rule.listener !== 'admin' || rule.role !== 'admin' || isReading(method)) return false;
  return !ROUTINE.some((name) => ADMIN_ROUTES[name].method === method && ADMIN_ROUTES[name].path === path);
}
