import { Alert, Button, Radio, Stack, Text } from '@mantine/core';
import type { CopiesResponse } from '@wardkeep/operator';
import { ErrorNotice, Icon, useFormat } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../../api/queries.js';
import { useAction } from '../../../api/use-action.js';

const AFFECTED = ['copies', 'survival', 'conditions'];
const NAMES_SHOWN = 3;

interface Props {
  readonly status: CopiesResponse;
  readonly isAdmin: boolean;
}

/** A folder can be a second disk in the same machine, or a drive across town. Only the guardian knows. */
function BuildingQuestion({ status: { building, storage }, isAdmin }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const answer = useAction('setCopyBuilding', { refetch: AFFECTED });
  if (building === null || storage?.kind !== 'node-file') return null;
  const { path } = storage;
  return (
    <>
      <Radio.Group
        label={t('copies.building.ask', { path })}
        description={t(building === 'assumed' ? 'copies.building.assumed' : 'copies.building.text')}
        style={{ overflowWrap: 'anywhere' }}
        value={building}
        onChange={(value) => answer.mutate({ body: { path, isInAnotherBuilding: value === 'other' } })}
      >
        <Stack gap="xs" mt="xs">
          {(['other', 'same'] as const).map((each) => (
            <Radio key={each} value={each} label={t(`copies.building.${each}`)} disabled={!isAdmin} />
          ))}
        </Stack>
      </Radio.Group>
      <ErrorNotice error={answer.error} />
    </>
  );
}

function VanishedNotice({ status: { vanished }, isAdmin }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  const acknowledge = useAction('acknowledgeVanished', { refetch: AFFECTED });
  if (vanished === null) return null;
  const { count, at } = vanished;
  return (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('conditions.list.copies-vanished.summary')}>
      <Stack gap="xs" align="flex-start">
        <Text size="sm">{t('copies.vanished.text', { count, time: format.time(at) })}</Text>
        <ErrorNotice error={acknowledge.error} />
        {isAdmin ? (
          <Button
            variant="default"
            size="sm"
            loading={acknowledge.isPending}
            onClick={() => acknowledge.mutate({ body: { at } })}
          >
            {t('copies.vanished.done')}
          </Button>
        ) : null}
      </Stack>
    </Alert>
  );
}

function ExposedNotice({ status }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  const format = useFormat();
  if (status.exposedLogins.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('conditions.list.exposed-storage-key.summary')}>
      <Stack gap="xs">
        {status.exposedLogins.map(({ storage, workedAt }) => (
          <Text key={`${storage} ${workedAt}`} size="sm" fw={600} style={{ overflowWrap: 'anywhere' }}>
            {workedAt === null
              ? t('copies.exposed.unknown', { storage })
              : t('copies.exposed.works', { storage, time: format.time(workedAt) })}
          </Text>
        ))}
        <Text size="sm">{t('conditions.list.exposed-storage-key.remedy')}</Text>
        <Text size="sm">{t('copies.exposed.again')}</Text>
      </Stack>
    </Alert>
  );
}

function ForeignNotice({ status: { foreignFiles } }: Props): React.JSX.Element | null {
  const { t } = useTranslation();
  if (foreignFiles.length === 0) return null;
  return (
    <Alert color="orange" icon={<Icon name="warning" />} title={t('conditions.list.shared-storage.summary')}>
      <Stack gap="xs">
        <Text size="sm">{t('conditions.list.shared-storage.remedy')}</Text>
        {foreignFiles.slice(0, NAMES_SHOWN).map((name) => (
          <Text key={name} size="xs" className="ward-mono" translate="no" style={{ overflowWrap: 'anywhere' }}>
            {name}
          </Text>
        ))}
        <Text size="sm">{t('copies.foreign', { count: foreignFiles.length })}</Text>
      </Stack>
    </Alert>
  );
}

/** What the guardian has to answer or look into about her storage, even while copies arrive. */
export function StorageNotices({ status }: Pick<Props, 'status'>): React.JSX.Element {
  const props = { status, isAdmin: useMe().data?.role === 'admin' };
  return (
    <>
      <BuildingQuestion {...props} />
      <ExposedNotice {...props} />
      <VanishedNotice {...props} />
      <ForeignNotice {...props} />
    </>
  );
}
