import { Button, Text } from '@mantine/core';
import type { RescueSheet } from '@wardkeep/protocol/internal';
import { Hint, Icon, RescueSheetInput, useSaving } from '@wardkeep/ui';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { PrintedSheet } from './printed-sheet.js';
import { StepCard } from './step-card.js';
import { readPrintedSheet } from './unfinished-sheet.js';

/** A restored node knows its sheet's key, but not which storage the paper names. */
export function NamedStep(props: {
  readonly storage: string;
  readonly onYes: () => void;
  readonly onNo: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  return (
    <StepCard step="named">
      <Text className="ward-mono">{props.storage}</Text>
      <Button onClick={props.onYes}>{t('copies.named.yes')}</Button>
      <Button variant="default" onClick={props.onNo}>
        {t('copies.named.no')}
      </Button>
    </StepCard>
  );
}

export function PrintStep(props: {
  readonly sheet: RescueSheet;
  readonly storage: string;
  readonly onPrinted: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const saving = useSaving();
  return (
    <>
      <StepCard step="print">
        <Text>{t('copies.print.text')}</Text>
        <Button leftSection={<Icon name="print" />} onClick={() => saving.print()}>
          {t('common.print')}
        </Button>
        {saving.notice}
        <Hint>{t('copies.print.byHand')}</Hint>
        <Button variant="default" onClick={props.onPrinted}>
          {t('copies.print.done')}
        </Button>
      </StepCard>
      <PrintedSheet sheet={props.sheet} storage={props.storage} />
    </>
  );
}

/** The sheet is off the screen here, so that the key can only come from the paper. */
export function ScanStep(props: {
  readonly expectedId: string | undefined;
  readonly onScanned: (sheet: RescueSheet) => void;
  readonly children: ReactNode;
}): React.JSX.Element {
  const { t } = useTranslation();
  const take = async (text: string): Promise<void> => {
    props.onScanned(await readPrintedSheet(text, props.expectedId));
  };
  return (
    <StepCard step="scan">
      <Text>{t('copies.scan.text')}</Text>
      <RescueSheetInput onText={take} />
      {props.children}
    </StepCard>
  );
}
