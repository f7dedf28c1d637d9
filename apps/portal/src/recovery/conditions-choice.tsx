import { Button, Paper, Radio, Stack, Text } from '@mantine/core';
import type { OfferedConditions } from '@wardkeep/client/internal';
import { ErrorNotice, Hint, useFormat } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Conditions } from './kept-conditions.js';

/** Conditions with their dates. Inside a radio group, each `isOption`. */
export function OfferList(props: {
  readonly offered: readonly OfferedConditions[];
  readonly isOption?: boolean;
}): React.JSX.Element {
  const { t } = useTranslation();
  const format = useFormat();
  return (
    <Stack gap="sm" mt="sm">
      {props.offered.map(({ id, issuedAt, isVoid, paths, plan }) => {
        const label = t('choice.setOn', { when: format.time(issuedAt) });
        return (
          <Paper key={id} withBorder p="sm">
            <Stack gap="sm">
              {props.isOption === true ? <Radio size="md" value={id} label={label} /> : <Text>{label}</Text>}
              {isVoid ? (
                <Text size="sm" fw={600}>
                  {t('choice.void')}
                </Text>
              ) : null}
              <Conditions paths={paths} plan={plan} isCompared />
            </Stack>
          </Paper>
        );
      })}
    </Stack>
  );
}

/** Asks which conditions are the owner's. Of several, none is preselected, because the date of an override can be too early. */
export function ConditionsChoice(props: {
  readonly offered: readonly OfferedConditions[];
  readonly task: { readonly isRunning: boolean; readonly error: unknown };
  readonly onChoose: (id: string) => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { offered, task, onChoose } = props;
  const [chosen, setChosen] = useState(offered.length === 1 ? (offered[0]?.id ?? '') : '');
  return (
    <>
      <Radio.Group
        size="md"
        label={t('choice.title')}
        description={t('choice.text')}
        value={chosen}
        onChange={setChosen}
      >
        <OfferList offered={offered} isOption />
      </Radio.Group>
      <ErrorNotice error={task.error} />
      <Button
        size="lg"
        loading={task.isRunning}
        disabled={offered.every(({ id }) => id !== chosen)}
        onClick={() => onChoose(chosen)}
      >
        {t('restoring.confirm.keep')}
      </Button>
      <Hint>{t('choice.otherwise')}</Hint>
    </>
  );
}
