import { Button, Group, Stack, Text } from '@mantine/core';
import { encodeRescueSheet, parseRescueSheet } from '@wardkeep/protocol/internal';
import { RescueSheetInput, SectionCard } from '@wardkeep/ui';
import { useTranslation } from 'react-i18next';

export interface ChosenSheet {
  /** Only the key and the fingerprint, so that a sheet has one text however it was entered. */
  readonly text: string;
  readonly name: string;
}

/** Collects any number of guardians' rescue sheets. */
export function RescueSheets(props: {
  readonly sheets: readonly ChosenSheet[];
  readonly onChange: (sheets: readonly ChosenSheet[]) => void;
}): React.JSX.Element {
  const { t } = useTranslation('emergency');
  const { sheets, onChange } = props;
  const without = (text: string): ChosenSheet[] => sheets.filter((sheet) => sheet.text !== text);
  const add = (entered: string): void => {
    const sheet = parseRescueSheet(entered);
    const text = encodeRescueSheet({ ...sheet, guardian: null, storage: null, madeOn: null });
    sheet.identity.wipe();
    onChange([...without(text), { text, name: sheet.guardian ?? sheet.fingerprint }]);
  };
  return (
    <SectionCard title={t('rescueSheets')} text={t('rescueSheetsText')}>
      <Stack>
        {sheets.map(({ text, name }, at) => (
          <Group key={at} justify="space-between">
            <Text role="status" fw={600} style={{ overflowWrap: 'anywhere' }}>
              {t('sheetAdded', { name })}
            </Text>
            <Button size="xs" variant="subtle" onClick={() => onChange(without(text))}>
              {t('remove')}
            </Button>
          </Group>
        ))}
        <RescueSheetInput onText={add} ownMessages="emergency" />
      </Stack>
    </SectionCard>
  );
}
