import { Text } from '@mantine/core';
import { useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { isSamePerson } from '../../backups/enrolment/same-owner.js';
import { type ExecutorDraft, fullName } from './family-draft.js';

interface PeopleChangesProps {
  readonly before: readonly ExecutorDraft[];
  readonly after: readonly ExecutorDraft[];
  /** Number of beneficiaries named on another device, who stay. */
  readonly unreadableCount: number;
  readonly hasPhrase: boolean;
}

/** Says what removing a beneficiary does, before the owner saves. */
export function PeopleChanges(props: PeopleChangesProps): React.JSX.Element | null {
  const { before, after, unreadableCount, hasPhrase } = props;
  const { t } = useTranslation('later');
  const format = useFormat();
  const removed = before.filter(({ identity }) => !after.some((each) => isSamePerson(each.identity, identity)));
  if (removed.length === 0) return null;
  const names = format.list(removed.map(({ identity }) => fullName(identity)));
  if (after.length + unreadableCount === 0)
    return hasPhrase ? <Text fw={600}>{t('family.effect.nobodyLeft', { names })}</Text> : null;
  return (
    <Text>
      <strong>{t('family.effect.removed', { names })}</strong> {hasPhrase ? t('family.effect.newPhrase') : null}
    </Text>
  );
}
