/** docs/reference/webhooks.md, from the claim events and the types of the request. */
import ts from 'typescript';
import { findNodes } from './find-nodes.js';
import { code, page, table } from './markdown.js';
import { describe, getDeclaration, nameOf } from './source.js';

function membersOf(name: string): string[][] {
  return findNodes(getDeclaration('apps/guardian/', name), ts.isPropertySignature).map((member) => {
    const outer = ts.findAncestor(member.parent, ts.isPropertySignature);
    const path = `${outer ? `${nameOf(outer)}.` : ''}${nameOf(member)}`;
    return [code(path), describe(member, path)];
  });
}

export function webhooksPage(): string {
  const events = findNodes(getDeclaration('libs/protocol/', 'CLAIM_NOTIFICATION_EVENTS'), ts.isStringLiteral);
  return page(
    'Webhooks',
    'A node can POST claim events and health alerts to one URL, in the [Standard Webhooks](https://www.standardwebhooks.com) format. An admin sets ' +
      'the URL in the admin app, or with `PUT /admin/v1/webhook`. Each change creates a new secret (`whsec_…`), which is shown ' +
      'only once. Messages contain ids and times, but no personal data.',
    '## Claim events',
    table(
      ['Type', 'Meaning'],
      events.map((event) => [code(`claim.${event.text}`), describe(event, event.text)]),
    ),
    'Reminders and death notices are not sent.',
    table(['Field', 'Description'], membersOf('WebhookPayload')),
    '## Condition events',
    'A node sends `condition.raised` when a [health condition](conditions.md) is raised, and `condition.cleared` when it clears. It ' +
      'sends them while it is sealed too, and drops one that is still undelivered after three days.',
    table(['Field', 'Description'], membersOf('ConditionPayload')),
    '## Signature',
    table(['Header', 'Description'], membersOf('WebhookHeaders')),
    'Verify the raw body with a Standard Webhooks library:',
    [
      '```js',
      "import { Webhook } from 'standardwebhooks';",
      '',
      '// Throws if the signature is wrong or the timestamp is too old.',
      'const { type, data } = new Webhook(secret).verify(rawBody, request.headers);',
      '```',
    ].join('\n'),
    '## Delivery',
    table(
      ['Response', 'What the node does'],
      [
        ['2xx', 'Counts the message as delivered.'],
        ['410', 'Disables the webhook. Messages stay queued, and none is sent until an admin resumes delivery.'],
        [
          '301, 308, or any other 4xx except 408, 409, 421, 425 and 429',
          'Keeps that message without retrying it, until an admin resumes delivery. Other messages are still sent.',
        ],
        [
          'Any other status with `Retry-After`',
          'Sends nothing until then, for at most 6 hours. It can be seconds or a date.',
        ],
        ['429, 502 or 504 without it', 'Sends nothing for a minute.'],
        ['Anything else, or no response in 15 seconds', 'Retries with exponential backoff, at least every 5 minutes.'],
      ],
    ),
    'The node follows no redirects, and keeps a claim event for 60 days. A message can arrive more than once and out of order, so ' +
      'deduplicate by `webhook-id`. `GET /admin/v1/webhook` shows the queue and the last error. `POST /admin/v1/webhook/resume` ' +
      'resumes delivery and keeps the secret; saving a URL also resumes it.',
  );
}
