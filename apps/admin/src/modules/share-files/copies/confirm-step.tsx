import { Button, Checkbox, Stack, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { ageRecipientOf } from '@wardkeep/crypto/internal';
import type { RescueSheet } from '@wardkeep/protocol/internal';
import { ErrorNotice, ErrorText, Form, Hint } from '@wardkeep/ui';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { send } from '../../../api/request.js';
import { useStepUp } from '../../auth/step-up.js';
import { useKeyProof } from '../../seal/key-proof.js';
import { StepCard } from './step-card.js';
import type { ChosenStorage } from './storage-step.js';

/** The only step that changes the node. Copies hold the root key, so it needs the same proof as a download. */
export function ConfirmStep(props: {
  readonly storage: ChosenStorage;
  /** Null if the present sheet stays. */
  readonly sheet: RescueSheet | null;
  readonly onSaved: () => void;
  readonly onBack: () => void;
}): React.JSX.Element {
  const { t } = useTranslation();
  const { storage, sheet } = props;
  const queries = useQueryClient();
  const withStepUp = useStepUp();
  const keyProof = useKeyProof();
  const [isPromised, setPromised] = useState(false);
  const save = useMutation({
    gcTime: 0,
    mutationFn: async () => {
      const proof = await keyProof.prove();
      const recipient = sheet === null ? undefined : await ageRecipientOf(sheet.identity);
      await withStepUp(() => send('setCopies', { body: { recipient, storage: storage.form, ...proof } }));
      // The next step must not take the former sheet's copies for new ones.
      await queries.invalidateQueries({ queryKey: ['copies'] }, { throwOnError: true });
    },
    onSuccess: props.onSaved,
  });
  return (
    <StepCard step="confirm">
      <Form noValidate onSubmit={() => save.mutate()}>
        <Stack>
          <Text>{t(sheet === null ? 'copies.confirm.sameSheet' : 'copies.confirm.newSheet')}</Text>
          <Text className="ward-mono">{storage.name}</Text>
          {sheet === null ? null : (
            <Checkbox
              label={t('copies.confirm.building')}
              checked={isPromised}
              onChange={(event) => setPromised(event.currentTarget.checked)}
            />
          )}
          {keyProof.fields}
          <Hint>{t('copies.confirm.announced')}</Hint>
          <ErrorNotice error={save.error} />
          {save.isError && sheet !== null ? <ErrorText>{t('copies.confirm.failed')}</ErrorText> : null}
          <Button type="submit" disabled={sheet !== null && !isPromised} loading={save.isPending}>
            {t('copies.confirm.submit')}
          </Button>
          <Button variant="subtle" disabled={save.isPending} onClick={props.onBack}>
            {t('copies.confirm.back')}
          </Button>
        </Stack>
      </Form>
    </StepCard>
  );
}
