import { Anchor, Text } from '@mantine/core';
import { checkWebAssembly } from '@wardkeep/client/internal';
import { ErrorNotice } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';
import { Link, useLocation } from 'react-router';
import SheetsPage from '../kit/sheets-page.js';
import { useWebAssemblyCheck } from '../shell/use-webassembly-check.js';
import { EmergencyPage } from './emergency-page.js';

const SHEETS = '/sheets';

/** Recovery from share files, plus reassembly of the owner's split kit, whose note may hold forgotten information. */
export function EmergencyPages(): React.JSX.Element {
  const { t } = useTranslation('later');
  const { t: say } = useTranslation('emergency');
  // This page has no worker.
  const webAssembly = useWebAssemblyCheck(checkWebAssembly);
  const isOfSheets = useLocation().pathname === SHEETS;
  const back = (
    <Anchor component={Link} to="/">
      {say('back')}
    </Anchor>
  );
  return (
    <>
      {/* Hidden rather than unmounted, to keep the chosen files and the input. */}
      <div hidden={isOfSheets}>
        <ErrorNotice error={webAssembly.refusal} />
        <EmergencyPage />
        <Text mt="lg">
          <Anchor component={Link} to={SHEETS}>
            {t('recover.sheets')}
          </Anchor>
        </Text>
      </div>
      {isOfSheets ? (
        <>
          <SheetsPage next={back} />
          <Text mt="lg">{back}</Text>
        </>
      ) : null}
    </>
  );
}
