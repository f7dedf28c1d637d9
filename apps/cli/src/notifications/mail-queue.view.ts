import { isSignInRefusal, type MailQueue, type MailResponse, SIGN_IN_REMEDY } from '@wardkeep/operator';
import { formatTime } from '../terminal/time.js';

const QUEUE_NAMES: Readonly<Record<MailQueue['name'], string>> = Object.freeze({
  notices: 'Warnings and reminders to owners and heirs',
  operators: 'Mail to operators',
  codes: 'Confirmation codes',
});

/** The mail server of a node and every queue, with its failures. */
export function mailStatusLines({ settings, queues, push }: MailResponse): string[] {
  return [
    settings === null
      ? 'No mail server is configured, so all mail stays queued. Set one in the admin app under Notifications.'
      : `Mail server: ${settings.host}:${String(settings.port)}`,
    ...queues.flatMap((queue) => queueLines(QUEUE_NAMES[queue.name], queue)),
    ...queueLines('Push messages to browsers', push),
    ...(queues.some(({ lastError }) => isSignInRefusal(lastError ?? '')) ? [SIGN_IN_REMEDY] : []),
  ];
}

/** One line for `guardian status` if mail is not getting out, otherwise none. */
export function mailProblemLines({ settings, waiting, lastError }: MailResponse): string[] {
  const problem = settings === null && waiting > 0 ? 'no mail server is configured' : lastError;
  return problem === null ? [] : [`Mail is failing, ${String(waiting)} waiting (${problem}): wardkeep guardian mail`];
}

const queueLines = (name: string, { waiting, lastError, rejected, lastRejection }: MailResponse['push']): string[] => [
  `${name}: ${String(waiting)} waiting`,
  ...(lastError === null ? [] : [`  Last error: ${lastError}`]),
  ...(lastRejection === null
    ? []
    : [`  Permanently rejected: ${String(rejected)}, last on ${formatTime(lastRejection.at)}: ${lastRejection.error}`]),
];
