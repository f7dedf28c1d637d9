import { Button, Group, Stack } from '@mantine/core';
import { ErrorNotice, EstateSheet, Icon, Page } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, useParams } from 'react-router';
import { useAdminQuery } from '../../../api/queries.js';
import { Loading } from '../../../shell/loading.js';
import { PrintButton } from '../../../shell/print-button.js';
import { CASES_EVERY_MS } from '../use-cases.js';

/** This node's record of an estate, for reading and printing. */
export default function EstatePage(): React.JSX.Element {
  const { t } = useTranslation();
  const claimId = useParams().claimId ?? '';
  const record = useAdminQuery('estateRecord', { params: { claimId }, everyMs: CASES_EVERY_MS });
  const links = (
    <Group gap="sm">
      <Button
        component={Link}
        to={`/cases/${claimId}?show=overview`}
        variant="subtle"
        px="sm"
        leftSection={<Icon name="back" size={16} />}
      >
        {t('steps.back')}
      </Button>
      {record.data === undefined ? null : <PrintButton />}
    </Group>
  );
  return (
    <Stack gap="lg">
      <div className="ward-no-print">
        <Page title={t('estateRecord.title')} text={t('estateRecord.text')} aside={links}>
          <ErrorNotice error={record.error} />
          {record.isPending ? <Loading /> : null}
        </Page>
      </div>
      {record.data === undefined ? null : <EstateSheet record={record.data} reader="guardian" />}
    </Stack>
  );
}
