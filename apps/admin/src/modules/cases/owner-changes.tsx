import { Alert, List, Text } from '@mantine/core';
import type { CaseBackup } from '@wardkeep/operator';
import { Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { RenamedNotice } from './renamed-notice.js';
import { readableName } from './readable-name.js';

/** Shows the named people, a deletion and a pending change, which guardians need before matching or overriding. */
export function OwnerChanges({ backup }: { readonly backup: CaseBackup }): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  const { deletedAt, isSuperseded, heirs } = backup;
  const { change, named = [] } = heirs ?? {};
  return (
    <>
      <RenamedNotice renamedAt={backup.renamedAt} />
      {deletedAt === null ? null : (
        <Alert
          color="red"
          icon={<Icon name="warning" />}
          title={t('changes.deleted', { time: format.time(deletedAt) })}
        >
          {t(isSuperseded ? 'changes.deletedInForce' : 'changes.deletedPending')}
        </Alert>
      )}
      {change === undefined ? null : (
        <Alert
          color="yellow"
          icon={<Icon name="clock" />}
          title={t('changes.changed', { time: format.time(change.changedAt) })}
        >
          {t('changes.changedText', {
            fields: format.list(change.fields.map((field) => t(`changes.fields.${field}`))),
            time: format.time(change.effectiveAt),
          })}
          {named.some((each) => each.change === 'added') ? ` ${t('changes.matchAnyway')}` : null}
        </Alert>
      )}
      {named.length === 0 ? null : (
        <div>
          <Text fw={600}>{t('changes.named')}</Text>
          <List size="sm">
            {named.map((each, at) => (
              <List.Item key={each.digest}>
                {readableName(each.identity) ?? t('match.namedUnknown', { number: at + 1 })}
                {each.change === undefined || each.isSuspect === true ? null : (
                  <strong> ({t(`changes.people.${each.change}`)})</strong>
                )}
                {each.namedAt === undefined ? null : `, ${t('changes.namedAt', { date: format.date(each.namedAt) })}`}
                {each.isSuspect === true ? <strong> ({t('changes.suspect')})</strong> : null}
                {each.suspectChange === 'removed' ? <strong> ({t('changes.struckOut')})</strong> : null}
              </List.Item>
            ))}
          </List>
        </div>
      )}
    </>
  );
}
