import { Button, Divider, Modal, PasswordInput, Stack, Text } from '@mantine/core';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { ErrorNotice, Form, Icon } from '@wardkeep/ui';
import { createContext, type ReactNode, useCallback, useContext, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useMe } from '../../api/queries.js';
import { proveByPasskey, proveByPassword, withStepUp } from './prove.js';

type Work = <T>(work: () => Promise<T>) => Promise<T>;

const StepUpContext = createContext<Work>((work) => work());

/** Returns a wrapper that opens the step-up dialog on STEP_UP_REQUIRED and then retries the call. */
export const useStepUp = (): Work => useContext(StepUpContext);

interface Asked {
  readonly answer: (isProven: boolean) => void;
}

export function StepUpProvider({ children }: { readonly children: ReactNode }): React.JSX.Element {
  const [asked, setAsked] = useState<Asked | null>(null);
  const work = useCallback<Work>(
    (run) => withStepUp(run, () => new Promise<boolean>((answer) => setAsked({ answer }))),
    [],
  );
  const answer = (isProven: boolean): void => {
    asked?.answer(isProven);
    setAsked(null);
  };
  return (
    <StepUpContext value={work}>
      {children}
      {asked === null ? null : <StepUpDialog onProved={() => answer(true)} onCancel={() => answer(false)} />}
    </StepUpContext>
  );
}

function StepUpDialog(props: { readonly onProved: () => void; readonly onCancel: () => void }): React.JSX.Element {
  const { t } = useTranslation();
  const queries = useQueryClient();
  const me = useMe().data;
  const isPasskeyOnly = me?.passkeyOnly === true;
  const [password, setPassword] = useState('');
  const proof = useMutation({
    mutationFn: (by: 'passkey' | 'password') => (by === 'passkey' ? proveByPasskey() : proveByPassword(password)),
    onSuccess: () => {
      void queries.invalidateQueries({ queryKey: ['me'] });
      props.onProved();
    },
  });
  return (
    <Modal
      opened
      centered
      onClose={props.onCancel}
      title={t('stepUp.title')}
      closeButtonProps={{ 'aria-label': t('common.close') }}
    >
      <Stack>
        <Text size="sm">{t(isPasskeyOnly ? 'stepUp.passkeyText' : 'stepUp.text')}</Text>
        {(me?.passkeys ?? 0) > 0 ? (
          <>
            <Button leftSection={<Icon name="key" />} loading={proof.isPending} onClick={() => proof.mutate('passkey')}>
              {t('stepUp.passkey')}
            </Button>
            {isPasskeyOnly ? null : <Divider label={t('common.or')} />}
          </>
        ) : null}
        {isPasskeyOnly ? null : (
          <Form onSubmit={() => proof.mutate('password')}>
            <Stack>
              <PasswordInput
                label={t('signIn.password')}
                autoComplete="current-password"
                data-autofocus
                value={password}
                onChange={(event) => setPassword(event.currentTarget.value)}
              />
              <Button type="submit" variant="light" disabled={password === ''} loading={proof.isPending}>
                {t('stepUp.confirm')}
              </Button>
            </Stack>
          </Form>
        )}
        <ErrorNotice error={proof.error} />
      </Stack>
    </Modal>
  );
}
