/** docs/reference/conditions.md, from the list of health conditions. */
import { CONDITION_IDS, CONDITIONS } from '@wardkeep/operator';
import { code, page, table } from './markdown.js';
import { describe, getDeclaration, nameOf, propertiesOf } from './source.js';

function durationOf(minutes: number): string {
  if (minutes === 0) return 'at once';
  return minutes % 1440 === 0 ? `${minutes / 1440} days` : `${minutes} min`;
}

export function conditionsPage(): string {
  const properties = ['CONDITIONS', 'COPY_CONDITIONS'].flatMap((name) =>
    propertiesOf(getDeclaration('libs/operator/', name)),
  );
  const causes = new Map(properties.map((each) => [nameOf(each), describe(each, nameOf(each))]));
  return page(
    'Health conditions',
    'A node checks these conditions every 30 seconds. They appear in the admin app, in `wardkeep guardian status` and at ' +
      '`GET /admin/v1/conditions`. Operators get an email, an ntfy message and a [webhook](webhooks.md#condition-events) when one is raised and ' +
      'when it clears.',
    'A condition is **pending** while its cause is present, and **raised** once the cause has lasted for the time below. A node ' +
      'raises nothing in its first ten minutes. A raised condition clears when its cause has been gone for the second time below.',
    table(
      ['Id', 'Severity', 'Raised after', 'Clears after', 'Summary'],
      CONDITION_IDS.map((id) => {
        const { severity, raiseAfterMinutes, clearAfterMinutes, summary } = CONDITIONS[id];
        return [
          `[${code(id)}](#${id})`,
          severity,
          durationOf(raiseAfterMinutes),
          durationOf(clearAfterMinutes),
          summary,
        ];
      }),
    ),
    '## When conditions apply',
    table(
      ['State of the node', 'Conditions'],
      [
        ['A current guardian, also while the federation winds down', 'All.'],
        [
          'Not yet in a federation, departed, or replaced by another machine',
          'Only `node-sealed`, `database-failure`, `disk-space`, `certificate-expiry` and `undelivered-notifications`. The others clear.',
        ],
        [
          'Sealed',
          'Only `node-sealed`, `database-failure`, `disk-space` and `certificate-expiry`. The others keep their last state.',
        ],
        ['Restored from a share file', 'All, starting with none raised.'],
        [
          'Several processes on one database',
          'A cause is present while any process sees it. Each change is announced once, or by each process while the database is lost.',
        ],
      ],
    ),
    '## Causes and remedies',
    ...CONDITION_IDS.flatMap((id) => [`### ${id}`, causes.get(id)!, `**Remedy:** ${CONDITIONS[id].remedy}`]),
  );
}
