/** A confirmation dialog for leaving a screen that has unsaved content. */
import { Button, Stack, Text, Title } from '@mantine/core';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useLocation, useNavigate } from 'react-router';
import { guardLeaving, type Destination } from './leave-guard.js';

interface LeaveQuestionProps {
  readonly what: 'secret' | 'left' | 'typed' | 'documents';
  readonly isNeeded: boolean;
}

export function LeaveQuestion({ what, isNeeded }: LeaveQuestionProps): React.JSX.Element {
  const { t } = useTranslation('ui');
  const navigate = useNavigate();
  const { key } = useLocation();
  const heading = useId();
  const dialog = useRef<HTMLDialogElement>(null);
  const letGo = useRef<() => void>(() => undefined);
  const [way, setWay] = useState<Destination | null>(null);
  useEffect(() => {
    if (!isNeeded) return;
    letGo.current = guardLeaving((wanted) => {
      setWay(wanted);
      dialog.current?.showModal();
    });
    return () => letGo.current();
    // Each step of a screen is a new history entry.
  }, [isNeeded, key]);
  const leave = (): void => {
    letGo.current();
    dialog.current?.close();
    if (typeof way === 'number') void navigate(way);
    else if (way !== null) void navigate(way);
  };
  return (
    <dialog ref={dialog} className="ward-question" aria-labelledby={heading}>
      <Stack gap="md">
        <Title order={2} id={heading}>
          {t(`leave.${what}.title`)}
        </Title>
        <Text>{t(`leave.${what}.text`)}</Text>
        <div className="ward-answers">
          <Button size="lg" autoFocus onClick={() => dialog.current?.close()}>
            {t('leave.stay')}
          </Button>
          <Button size="lg" variant="default" onClick={leave}>
            {t(`leave.${what}.go`)}
          </Button>
        </div>
      </Stack>
    </dialog>
  );
}
